package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.Rights;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.time.Clock;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the starts of {@code ozone local --secure} do to the user of the key pair. */
class LocalAdministratorIT {
    @Test
    void neitherThePublicSecretNorADeletedKeyHasAnAdministratorsRights(@TempDir Path directory) {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .datanodes(1)
                        .set("ozone.security.enabled", "true")
                        .start();
                OzoneClient client = cluster.client()) {
            assertThat(LocalAdministrator.isRevoked(cluster, "ozone")).isFalse();
            assertThat(administersAfterStart(cluster, client, "private")).isTrue();
            assertThat(administersAfterStart(cluster, client, LocalKeyPair.PUBLIC_SECRET))
                    .isFalse();
            assertThat(administersAfterStart(cluster, client, "private")).isTrue();
            assertThat(LocalAdministrator.isRevoked(cluster, "ozone")).isFalse();

            client.setS3Secret("earlier", LocalKeyPair.PUBLIC_SECRET, "");
            FirstAdministrator.appoint(client, "earlier");
            assertThat(administersAfterStart(cluster, client, "private")).isTrue();
            assertThat(new LocalAdministrator(cluster, "ozone").warnings())
                    .singleElement()
                    .asString()
                    .contains("the user earlier");

            client.revokeS3Secret("ozone");
            assertThat(LocalAdministrator.isRevoked(cluster, "ozone")).isTrue();

            client.setS3Secret("next", "private", "");
            new LocalAdministrator(cluster, "next").appoint();
            assertThat(rights(client, "ozone").isAdministrator()).isFalse();
            assertThat(LocalAdministrator.isRevoked(cluster, "ozone"))
                    .as("after a start with another key")
                    .isTrue();
            new Iam(client.identities(), Clock.SYSTEM).change(rows -> {
                Grants.detach(rows, Kind.USER, "next", BuiltInPolicy.ADMINISTRATOR.arn());
                AccessKeys.delete(rows, "next", "next");
                Users.delete(rows, "next");
            });
            assertThat(LocalAdministrator.isRevoked(cluster, "next"))
                    .as("a deleted user")
                    .isTrue();
        }
    }

    @Test
    void aRestartNeitherRevivesASecretNorPromotesAStrangersKey(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .datanodes(1)
                        .start();
                OzoneClient client = cluster.client()) {
            LocalKeyPair.overwrite(directory, client, "ozone", "leaked");
            client.setS3Secret("ozone", "replacement", "");
            LocalKeyPair.install(directory, client, "ozone", "leaked");
            LocalKeyPair.install(directory, client, "ozone", null);
            assertThat(client.s3Secret("ozone").secret()).isEqualTo("replacement");

            LocalKeyPair.install(directory, client, "ozone", "private");
            LocalKeyPair.overwrite(directory, client, "ozone", LocalKeyPair.PUBLIC_SECRET);
            LocalKeyPair.install(directory, client, "ozone", null);
            assertThat(client.s3Secret("ozone").secret()).isEqualTo("private");

            new Iam(client.identities(), Clock.SYSTEM)
                    .change(rows -> AccessKeys.update(
                            rows,
                            "ozone",
                            AccessKeys.create(rows, "ozone", 0).key().getName(),
                            key -> key.addAncestors("ozone")));
            assertThat(administersAfterStart(cluster, client, "private"))
                    .as("with a stranger's key")
                    .isFalse();
            new Iam(client.identities(), Clock.SYSTEM)
                    .change(rows -> AccessKeys.update(rows, "ozone", "ozone", key -> key.setInactive(true)));
            assertThat(new LocalAdministrator(cluster, "ozone").warnings().toString())
                    .contains("is inactive", "created keys as ozone");
            assertThat(new LocalAdministrator(cluster, "other").warnings().toString())
                    .contains("created keys as ozone");
        }
    }

    private static boolean administersAfterStart(EmbeddedCluster cluster, OzoneClient client, String secret) {
        client.setS3Secret("ozone", secret, "");
        new LocalAdministrator(cluster, "ozone").appoint();
        return rights(client, "ozone").isAdministrator();
    }

    private static Rights rights(OzoneClient client, String user) {
        return Rights.of(client.identities().principal(Kind.USER.row(user)));
    }
}
