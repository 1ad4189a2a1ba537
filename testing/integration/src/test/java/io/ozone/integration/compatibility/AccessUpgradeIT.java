package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.integration.access.AccessTrial;
import io.ozone.integration.access.AccessTrial.Way;
import io.ozone.integration.access.AccessWorld;
import io.ozone.integration.access.SecureEndpoints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A secure cluster of the previous release gets random policies, ACLs, modes and links. One model gives its answers,
 * those of this release before the upgrade is finalized, and those afterwards.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class AccessUpgradeIT {
    private static final int WORLDS = 12;
    private static final int REQUESTS = 80;

    @Test
    void anUpgradeChangesNoAnswer(@TempDir Path directory) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .distribution(Release.PREVIOUS.distribution())
                        .shape(new Shape(1, 1, 1, 1))
                        .secure()
                        .with("ozone.acl.enabled", "true")
                        .with("ozone.s3g.secret.cache.time", "0s")
                        .with("ozone.s3g.access.cache.time", "0s")
                        .start();
                OzoneClient administrator = cluster.client()) {
            SecureEndpoints endpoints = SecureEndpoints.of(
                    administrator,
                    cluster.s3Endpoints().get(0),
                    cluster.settings().get(SecuritySettings.CERTIFICATE_FILE).get(0));
            List<Way> earlier = List.of(Way.S3, Way.TOKEN);
            List<AccessTrial> trials = LongStream.rangeClosed(1, WORLDS)
                    .mapToObj(seed -> new AccessTrial(
                            new AccessWorld(endpoints, seed),
                            List.of(earlier, earlier, List.of(Way.values())),
                            REQUESTS))
                    .toList();
            for (AccessTrial trial : trials) {
                trial.runRound(false);
                trial.disconnect();
            }

            List<Daemon> daemons = Stream.of(Role.SCM, Role.OM, Role.DATANODE, Role.GATEWAY)
                    .flatMap(role -> cluster.all(role).stream())
                    .toList();
            daemons.reversed().forEach(Daemon::stop);
            daemons.forEach(daemon -> daemon.install(null));
            daemons.forEach(Daemon::start);
            daemons.forEach(Daemon::awaitUp);
            for (AccessTrial trial : trials) {
                trial.runRound(false);
                trial.disconnect();
            }

            Awaitility.await("the upgrade is finalized, and the links are recorded")
                    .atMost(Duration.ofMinutes(3))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        Invocation.output(cluster.settings(), "admin upgrade finalize");
                        for (int seed = 3; seed <= WORLDS; seed += 3) {
                            assertThat(administrator
                                            .access()
                                            .planUnification("s3v", "world" + seed, "")
                                            .getS3NamesList())
                                    .containsExactly("world" + seed);
                        }
                    });
            for (AccessTrial trial : trials) {
                trial.runRound(true);
                trial.close();
            }
            administrator.createBucket("s3v", "later", BucketOptions.DEFAULT);
            assertThat(administrator.access().isUnified("s3v", "later")).isFalse();
        }
    }
}
