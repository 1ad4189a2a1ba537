package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.Rights;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.time.Clock;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.PrincipalRows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** What the starts of peers with different key pairs do to the users of these pairs. */
final class FirstAdministratorIT {
    @Test
    void onlyTheUserOfTheLatestPairHasRights(@TempDir Path directory) {
        try (EmbeddedCluster cluster = cluster(directory);
                OzoneClient client = cluster.client()) {
            assertThat(start(client, "first", "one")).containsExactly("first");
            try (S3Client session = session(cluster, "first", "one")) {
                session.createBucket(request -> request.bucket("own"));
                assertThat(start(client, "second", "two")).containsExactly("second");
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(
                                () -> assertThatThrownBy(() -> session.listObjectsV2(request -> request.bucket("own")))
                                        .hasMessageContaining("Status Code: 403"));
            }
            assertThat(start(client, "first", "one")).as("an outdated peer").containsExactly("second");

            // Releases before 0.4 replaced nobody.
            Iam iam = new Iam(client.identities(), Clock.SYSTEM);
            iam.change(rows -> Users.makeFirstAdministrator(rows, "first"));
            assertThat(start(client, "second", "two"))
                    .as("the older appointment")
                    .containsExactly("first", "second");
            assertThat(start(client, "first", "one"))
                    .as("the newer appointment")
                    .containsExactly("first");
            assertThat(start(client, "second", "three")).containsExactly("second");

            iam.change(rows -> AccessKeys.update(
                    rows,
                    "first",
                    AccessKeys.create(rows, "first", 0).key().getName(),
                    key -> key.addAncestors("another")));
            assertThat(start(client, "first", "four")).as("a refused successor").containsExactly("second");
            iam.change(rows -> Grants.attach(rows, Kind.USER, "first", BuiltInPolicy.ADMINISTRATOR.arn()));
            assertThat(start(client, "first", "five")).as("the advised steps").containsExactly("first");

            start(client, "third", "six");
            detach(client, "third");
            assertThat(start(client, "second", "seven"))
                    .as("a predecessor without the policy")
                    .containsExactly("second");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedAdministratorReturnsOnlyWithANewSecret(boolean replaced, @TempDir Path directory) {
        try (EmbeddedCluster cluster = cluster(directory);
                OzoneClient client = cluster.client()) {
            start(client, "first", "one");
            detach(client, "first");
            client.revokeS3Secret("first");
            assertThat(client.identities().principal(Kind.USER.row("first")).hasPrincipal())
                    .isFalse();
            assertThat(start(client, "first", "one")).isEmpty();
            if (replaced) {
                assertThat(start(client, "second", "two")).containsExactly("second");
            }
            assertThat(start(client, "first", "three")).containsExactly("first");
            assertThat(new Iam(client.identities(), Clock.SYSTEM).run(Users::firstAdministrators))
                    .containsExactly("first");
        }
    }

    private static EmbeddedCluster cluster(Path directory) {
        return EmbeddedCluster.at(directory).ephemeralPorts().datanodes(1).start();
    }

    private static void detach(OzoneClient client, String user) {
        new Iam(client.identities(), Clock.SYSTEM)
                .change(rows -> Grants.detach(rows, Kind.USER, user, BuiltInPolicy.ADMINISTRATOR.arn()));
    }

    private static S3Client session(EmbeddedCluster cluster, String user, String secret) {
        try (StsClient sts = StsClient.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create(user, secret))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            Credentials issued = sts.getSessionToken().credentials();
            return S3Client.builder()
                    .endpointOverride(cluster.s3Endpoint())
                    .region(Region.US_EAST_1)
                    .forcePathStyle(true)
                    .credentialsProvider(() -> AwsSessionCredentials.create(
                            issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken()))
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .build();
        }
    }

    /** Returns the users who have rights afterwards. */
    private static List<String> start(OzoneClient client, String user, String secret) {
        new FirstAdministrator(user, secret).install(client, true);
        return Stream.of("first", "second", "third")
                .map(name -> client.identities().principal(Kind.USER.row(name)))
                .filter(PrincipalRows::hasPrincipal)
                .map(Rights::of)
                .filter(rights -> rights.isAdministrator() || rights.hasDefaultRights())
                .map(rights -> rights.principal().getName())
                .toList();
    }
}
