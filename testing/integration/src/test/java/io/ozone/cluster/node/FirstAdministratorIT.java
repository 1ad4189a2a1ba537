package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rights;
import io.ozone.wire.om.PrincipalRows;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the starts of peers with different key pairs do to the users of these pairs. */
final class FirstAdministratorIT {
    @Test
    void onlyTheUserOfTheLatestPairHasRights(@TempDir Path directory) {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .datanodes(1)
                        .withoutS3()
                        .start();
                OzoneClient client = cluster.client()) {
            assertThat(start(client, "first", "one")).containsExactly("first");
            assertThat(start(client, "second", "two")).containsExactly("second");
            assertThat(start(client, "first", "one")).as("an outdated peer").containsExactly("second");

            FirstAdministrator.appoint(client, "first");
            assertThat(start(client, "second", "two"))
                    .as("after a release that has left both")
                    .containsExactly("second");
            assertThat(start(client, "first", "three")).containsExactly("first");
        }
    }

    /** Returns the users who have rights afterwards. */
    private static List<String> start(OzoneClient client, String user, String secret) {
        new FirstAdministrator(user, secret).install(client, true);
        return Stream.of("first", "second")
                .map(name -> client.identities().principal(Kind.USER.row(name)))
                .filter(PrincipalRows::hasPrincipal)
                .map(Rights::of)
                .filter(rights -> rights.isAdministrator() || rights.hasDefaultRights())
                .map(rights -> rights.principal().getName())
                .toList();
    }
}
