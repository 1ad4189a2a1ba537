package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/**
 * A gateway with ACLs off, whose user alice is an administrator and owns a bucket for each test. Quotes in policies
 * are single ones here, and BUCKET stands for that bucket.
 */
abstract class IamGatewayTest extends GatewayTest {
    static final AwsCredentials ALICE = AwsBasicCredentials.create(TestGateway.ACCESS_ID, TestGateway.SECRET);

    private static int names;

    private final List<AutoCloseable> clients = new ArrayList<>();
    IamClient iam;
    /** A user without rights. */
    String user;

    AwsCredentials key;

    @BeforeAll
    static void makeAliceAnAdministrator() {
        stored().change(rows -> Grants.attach(rows, Kind.USER, "alice", BuiltInPolicy.ADMINISTRATOR.arn()));
    }

    static Iam stored() {
        return new Iam(gateway.store.identities(), gateway.clock);
    }

    @BeforeEach
    void makeUser() {
        iam = iam(ALICE);
        user = newName();
        iam.createUser(request -> request.userName(user));
        key = newKey(user);
        put("file", "text");
    }

    @AfterEach
    void closeClients() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
    }

    static String newName() {
        return "name-" + ++names;
    }

    AwsCredentials newKey(String name) {
        return credentials(
                iam.createAccessKey(request -> request.userName(name)).accessKey());
    }

    static AwsCredentials credentials(AccessKey created) {
        return AwsBasicCredentials.create(created.accessKeyId(), created.secretAccessKey());
    }

    static AwsCredentials credentials(Credentials issued) {
        return AwsSessionCredentials.create(issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken());
    }

    <T extends AutoCloseable> T closed(T client) {
        clients.add(client);
        return client;
    }

    IamClient iam(AwsCredentials credentials) {
        return iam(credentials, gateway.endpoint());
    }

    IamClient iam(AwsCredentials credentials, URI endpoint) {
        return closed(IamClient.builder()
                .endpointOverride(endpoint)
                .region(Region.AWS_GLOBAL)
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .overrideConfiguration(configuration -> configuration.retryStrategy(retries -> retries.maxAttempts(1)))
                .httpClient(UrlConnectionHttpClient.create())
                .build());
    }

    S3Client s3(AwsCredentials credentials) {
        return closed(gateway.client(credentials, true));
    }

    StsClient sts(AwsCredentials credentials) {
        return closed(gateway.sts(credentials));
    }

    String policy(String... statements) {
        return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
                .replace("BUCKET", bucket)
                .replace('\'', '"')
                .replace('`', '\'');
    }

    static String allow(String action, String resource) {
        return statement("Allow", action, resource, "");
    }

    static String deny(String action, String resource) {
        return statement("Deny", action, resource, "");
    }

    /** @param resource an ARN, a star, or what follows the prefix of S3's ARNs */
    static String statement(String effect, String action, String resource, String more) {
        String arn = resource.equals("*") || resource.startsWith("arn:") ? resource : "arn:aws:s3:::" + resource;
        return "{'Effect':'%s','Action':'%s','Resource':'%s'%s}"
                .formatted(effect, action, arn, more.isEmpty() ? "" : "," + more);
    }

    void give(String... statements) {
        iam.putUserPolicy(request -> request.userName(user).policyName("own").policyDocument(policy(statements)));
    }

    void setBucketPolicy(String... statements) {
        s3.putBucketPolicy(request -> request.bucket(bucket).policy(policy(statements)));
    }

    boolean reads(AwsCredentials who, String name) {
        return isAllowed(
                () -> s3(who).getObjectAsBytes(request -> request.bucket(bucket).key(name)));
    }

    boolean writes(AwsCredentials who, String name) {
        return isAllowed(
                () -> s3(who).putObject(request -> request.bucket(bucket).key(name), RequestBody.fromString("new")));
    }

    static boolean isAllowed(Runnable request) {
        try {
            request.run();
            return true;
        } catch (AwsServiceException e) {
            assertThat(e.awsErrorDetails().errorCode()).isEqualTo("AccessDenied");
            return false;
        }
    }

    static void assertFails(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        AwsServiceException.class,
                        e -> assertThat(e.awsErrorDetails().errorCode())
                                .as(e.getMessage())
                                .isEqualTo(code));
    }
}
