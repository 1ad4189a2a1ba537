package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.settings.Settings;
import io.ozone.common.version.ClusterVersion;
import io.ozone.harness.Invocation;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** An embedded cluster with one bucket, for the tests of interruptions. */
final class BackedUpCluster implements AutoCloseable {
    static final String KEY = "5f0c9d2e7b41a8366e1d4c0b9a7f3e28";
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final EmbeddedCluster daemons;
    final Settings settings;
    final OzoneBucket bucket;
    private final OzoneClient client;

    BackedUpCluster(Path directory) {
        this(directory, ClusterVersion.LATEST);
    }

    BackedUpCluster(Path directory, int version) {
        daemons = EmbeddedCluster.at(directory)
                .datanodes(1)
                .ephemeralPorts()
                .withoutS3()
                .set("ozone.scm.initial.cluster.version", Integer.toString(version))
                .set("ozone.scm.pipeline.destroy.timeout", "1s")
                .set("hdds.scm.replication.under.replicated.interval", "1s")
                .set("hdds.scm.pipeline.missing.timeout", "2s")
                .start();
        daemons.awaitWritable(TIMEOUT);
        settings = daemons.clientSettings();
        client = daemons.client();
        client.createVolume("volume", VolumeOptions.DEFAULT);
        client.createBucket("volume", "bucket", BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
        bucket = client.bucket("volume", "bucket");
    }

    void put(String... keys) {
        for (String key : keys) {
            bucket.put(key, ByteString.copyFromUtf8(key), PutOptions.DEFAULT);
        }
    }

    void closeContainers() {
        Invocation.output(settings, "admin pipeline close --all");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Invocation.output(settings, "admin container list"))
                        .doesNotContain("CLOSING"));
    }

    /** Restores the backup's newest state, and confirms it. */
    void restoreOm(Archive archive, Path aside) throws IOException {
        daemons.killOm();
        Path home = daemons.directory().resolve("om");
        Files.move(home, aside);
        new Restore(settings.with("ozone.metadata.dirs", home.toString()), archive, false, Steps.QUIET)
                .om(Replay.NEWEST);
        daemons.startOm();
        Invocation.output(settings, "admin restore confirm");
    }

    @Override
    public void close() {
        client.close();
        daemons.close();
    }
}
