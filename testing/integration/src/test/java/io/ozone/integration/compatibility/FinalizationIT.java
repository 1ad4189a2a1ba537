package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.backup.ClusterCalls;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.wire.Datanode;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.HoldDeletionsCommand;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(400)
final class FinalizationIT {
    private static final List<String> VERSION_FILES =
            List.of("om/om/current/VERSION", "scm/scm/current/VERSION", "datanode1/data/hdds/VERSION");

    @TempDir
    Path directory;

    private EmbeddedCluster.Builder cluster() {
        return EmbeddedCluster.at(directory).datanodes(1).ephemeralPorts().withoutS3();
    }

    @Test
    void theEarlierReleaseCanOpenEverythingUntilTheOperatorFinalizes() throws IOException {
        try (EmbeddedCluster cluster = cluster()
                        .withRecon()
                        .set("ozone.scm.initial.cluster.version", "2")
                        .start();
                OzoneClient client = cluster.client();
                ClusterCalls calls = new ClusterCalls(cluster.clientSettings())) {
            Settings settings = cluster.clientSettings();
            ReconClient recon = new ReconClient(cluster.address("recon.http"));
            client.createVolume("volume", VolumeOptions.DEFAULT);
            client.createBucket("volume", "bucket", BucketOptions.DEFAULT);
            cluster.awaitWritable(Duration.ofMinutes(1));
            client.bucket("volume", "bucket").put("key", ByteString.copyFromUtf8("value"), PutOptions.DEFAULT);
            assertThat(uploadId(client)).hasSize(17);
            assertThat(layouts()).containsExactly("1", "0", "1");
            await().untilAsserted(() -> assertThat(Invocation.output(settings, "admin om finalizationstatus"))
                    .contains("READY_TO_FINALIZE", "role=Recon", "role=datanode", "supports=2-3, active=2"));
            assertThatThrownBy(() -> calls.om(stub -> stub.holdDeletions(HoldDeletionsCommand.newBuilder()
                            .setHold(DeletionHold.newBuilder().setId("id"))
                            .build())))
                    .hasMessageContaining("A backup needs cluster version 3");
            await().untilAsserted(() ->
                    assertThat(recon.get("/problems").toString()).contains("The upgrade is not finalized"));

            cluster.killOm();
            assertThat(Invocation.of(settings, "admin upgrade finalize").err())
                    .contains("nothing has changed", "does not answer");
            assertThat(layouts()).containsExactly("1", "0", "1");

            // The command ends after SCM's step, as if it were killed.
            cluster.scm().finalizeUpgrade();
            cluster.startOm();
            await().until(() -> cluster.om().isLeader());
            assertThat(Invocation.output(settings, "admin scm finalizeupgrade"))
                    .contains("Cluster version 3 is active");
            assertThat(Invocation.output(settings, "admin upgrade status"))
                    .contains("FINALIZED")
                    .doesNotContain("active=2");
            assertThat(layouts()).containsExactly("2", "1", "2");
            assertThat(uploadId(client)).hasSize(17 + 32);
            await().untilAsserted(
                            () -> assertThat(recon.get("/problems").toString()).doesNotContain("UPGRADE_UNFINISHED"));

            try (Channels channels = new Channels()) {
                assertThatThrownBy(() -> ScmDatanodesGrpc.newBlockingStub(channels.to(cluster.address("scm.datanode")))
                                .register(RegisterRequest.newBuilder()
                                        .setDatanode(Datanode.newBuilder()
                                                .setUuid("old")
                                                .setHost("host"))
                                        .build()))
                        .hasMessageContaining("supports cluster version 2, but version 3 is active");
            }
        }
        Path version = directory.resolve(VERSION_FILES.get(0));
        Files.writeString(version, Files.readString(version).replace("layoutVersion=2", "layoutVersion=3"));
        assertThatThrownBy(() -> cluster().start()).hasMessageContaining("includes cluster version 4");
    }

    private static String uploadId(OzoneClient client) {
        return client.asGateway()
                .bucket("volume", "bucket")
                .createUpload("key", UploadOptions.DEFAULT)
                .id();
    }

    private List<String> layouts() throws IOException {
        List<String> layouts = new ArrayList<>();
        for (String file : VERSION_FILES) {
            layouts.add(Files.readString(directory.resolve(file)).replaceFirst("(?s).*layoutVersion=(\\d+).*", "$1"));
        }
        return layouts;
    }
}
