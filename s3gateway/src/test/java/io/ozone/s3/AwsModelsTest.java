package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Api;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Operations;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.protocol.MarshallLocation;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/**
 * Compares the gateway's table of operations with AWS' models, as its SDK has them. Each operation, and each header and
 * parameter of a served one, is either in that table or in a list of what gets NotImplemented. So an update of the SDK
 * fails until somebody has decided about its additions.
 */
class AwsModelsTest {
    /** Operations that differ from another only by a header, a parameter or their age. */
    private static final Map<String, String> SERVED_AS = Map.of(
            "CopyObject", "PutObject",
            "UploadPartCopy", "UploadPart",
            "ListBucketAnalyticsConfigurations", "GetBucketAnalyticsConfiguration",
            "ListBucketIntelligentTieringConfigurations", "GetBucketIntelligentTieringConfiguration",
            "ListBucketInventoryConfigurations", "GetBucketInventoryConfiguration",
            "ListBucketMetricsConfigurations", "GetBucketMetricsConfiguration");

    @Test
    void everyOperationAndParameterIsDecided() throws Exception {
        Map<String, Match> served = served();
        Set<String> refused = new TreeSet<>();
        Map.of("s3", S3Client.class, "iam", IamClient.class, "sts", StsClient.class)
                .forEach((service, client) -> requests(client).forEach((name, request) -> {
                    Match match = served.get(service + ":" + SERVED_AS.getOrDefault(name, name));
                    if (match == null) {
                        refused.add(service + ":" + name);
                    } else {
                        request.sdkFields().stream()
                                .filter(field -> !accepts(match, field))
                                .forEach(field -> refused.add(service + ":" + name + " " + field.locationName()));
                    }
                }));

        try (InputStream in = getClass().getResourceAsStream("/not-implemented.txt")) {
            assertThat(refused)
                    .containsExactlyElementsOf(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("#"))
                            .toList());
        }
    }

    @Test
    void anAllowMayNameEveryOperationOfS3() {
        for (String operation : requests(S3Client.class).keySet()) {
            Policies.check("{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"s3:%s\", \"Resource\": \"*\"}}"
                    .formatted(operation));
        }
        assertThatThrownBy(() -> Policies.check(
                        "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"s3:Gett\", \"Resource\": \"*\"}}"))
                .hasMessageContaining("s3:Gett");
    }

    private static Map<String, Match> served() {
        // The operations only keep their collaborators, and this test serves no request.
        return Operations.all(Settings.of(Map.of()), null, null, null, null, null, () -> 3, Clock.SYSTEM).stream()
                .map(Operation::match)
                .filter(match -> match.api() != Api.MINIO)
                .collect(Collectors.toMap(match -> match.api().service() + ":" + match.name(), match -> match));
    }

    private static Map<String, SdkRequest> requests(Class<?> client) {
        Map<String, SdkRequest> requests = new TreeMap<>();
        for (Method method : client.getMethods()) {
            if (method.getParameterCount() > 0 && SdkRequest.class.isAssignableFrom(method.getParameterTypes()[0])) {
                Class<?> type = method.getParameterTypes()[0];
                String name = type.getSimpleName()
                        .replaceFirst("Request$", "")
                        .replace("OpenId", "OpenID")
                        .replace("ClientId", "ClientID")
                        .replace("Mfa", "MFA")
                        .replace("Saml", "SAML")
                        .replace("Ssh", "SSH");
                try {
                    requests.put(
                            name,
                            ((SdkRequest.Builder) type.getMethod("builder").invoke(null)).build());
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
        return requests;
    }

    private static boolean accepts(Match match, SdkField<?> field) {
        String name = field.locationName();
        if (match.api() != Api.S3 || field.location() == MarshallLocation.QUERY_PARAM) {
            return match.parameters().contains(name) || match.subresource().equals(name);
        }
        if (field.location() != MarshallLocation.HEADER) {
            return true;
        }
        HttpField header = new HttpField(name, "any");
        try {
            HeaderRules.check(match, HttpFields.from(header));
            return true;
        } catch (S3Exception e) {
            return HeaderRules.hasNoEffect(match, header);
        }
    }
}
