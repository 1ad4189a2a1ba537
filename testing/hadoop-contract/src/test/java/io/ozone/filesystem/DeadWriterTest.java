package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files whose writers or datanodes die, in a secure cluster. */
@Tag("slow")
class DeadWriterTest {
    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static OzoneBucket bucket;

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(3)
                .withoutS3()
                .set("ozone.security.enabled", "true")
                .set("ozone.om.lease.soft.limit", "1s")
                .set("ozone.block.deleting.service.interval", "1h")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.createVolume("volume", VolumeOptions.DEFAULT);
        client.createBucket("volume", "bucket", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        bucket = client.bucket("volume", "bucket");
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void theFilesOfADeadWriterAreFreeAfterItsLease() throws IOException {
        try (OzoneClient dying = cluster.client()) {
            create(dying, "lock");
            syncThreeBytes(create(dying, "log"));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreException(OzoneException.class)
                .untilAsserted(() -> create(client, "lock").close());
        try (KeyOutputStream out = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreException(OzoneException.class)
                .until(() -> bucket.files().append("log"), Objects::nonNull)) {
            out.write(4);
        }
        assertThat(read("log")).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aRecoveryNeedsOnlyAMajorityAndItsFenceOutlastsRestarts() throws IOException {
        KeyOutputStream out = syncThreeBytes(create(client, "fenced"));
        cluster.killDatanode(0);
        assertThat(bucket.files().recoverLease("fenced").length()).isEqualTo(3);
        cluster.startDatanode(0);
        for (int datanode = 1; datanode < 3; datanode++) {
            cluster.killDatanode(datanode);
            cluster.startDatanode(datanode);
        }
        out.write(4);
        assertThatThrownBy(out::sync).isInstanceOf(IOException.class);
        assertThat(read("fenced")).containsExactly(1, 2, 3);
    }

    @Test
    void aWriterLearnsThatItsDirectoryWasDeleted() throws IOException {
        KeyOutputStream out = syncThreeBytes(create(client, "deleted/log"));
        bucket.files().delete("deleted", true);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThatThrownBy(() -> syncThreeBytes(out)).hasMessageContaining("deleted"));
    }

    private static KeyOutputStream create(OzoneClient writer, String path) {
        return writer.bucket("volume", "bucket").files().create(path, PutOptions.DEFAULT, true, false);
    }

    private static KeyOutputStream syncThreeBytes(KeyOutputStream out) throws IOException {
        for (int value = 1; value <= 3; value++) {
            out.write(value);
            out.sync();
        }
        return out;
    }

    private static byte[] read(String path) throws IOException {
        try (KeyInputStream in = bucket.get(path)) {
            return in.readAllBytes();
        }
    }
}
