package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.erasure.Schemes;
import io.ozone.wire.om.BucketLayout;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ErasureCodedFileTest {
    @Test
    void aShortPutThatBeganEarlierDoesNotReplaceAFile(@TempDir File directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.toPath())
                        .ephemeralPorts()
                        .withoutS3()
                        .start();
                OzoneClient client = cluster.client()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket(
                    "v1",
                    "b1",
                    BucketOptions.DEFAULT
                            .withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
                            .withReplication(Schemes.parse("xor-2-1")));
            OzoneBucket bucket = client.bucket("v1", "b1");
            KeyOutputStream earlier = bucket.put("file", PutOptions.DEFAULT);
            earlier.write(1);
            bucket.files().create("file", PutOptions.DEFAULT, true, true).close();

            assertThatThrownBy(earlier::close).hasMessageContaining("began later");
        }
    }

    @Test
    void aFileIsSyncedReadAndCounted(@TempDir File directory) throws IOException {
        byte[] bytes = new byte[6 << 20];
        new Random(1).nextBytes(bytes);
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.toPath())
                        .ephemeralPorts()
                        .withoutS3()
                        .start();
                OzoneClient client = cluster.client();
                FileSystem files = FileSystem.newInstance(
                        URI.create("ofs://" + cluster.address("om.client")), new Configuration())) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket(
                    "v1",
                    "b1",
                    BucketOptions.DEFAULT
                            .withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
                            .withReplication(Schemes.parse("xor-2-1")));
            Path file = new Path("/v1/b1/file");
            try (FSDataOutputStream out = files.create(file)) {
                out.write(bytes, 0, 300_001);
                out.hsync();
                try (FSDataInputStream in = files.open(file)) {
                    assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOf(bytes, 300_001));
                }
                out.write(bytes, 300_001, bytes.length - 300_001);
            }

            assertThat(files.getContentSummary(file.getParent()).getSpaceConsumed())
                    .isEqualTo(9 << 20);
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            assertThat(ByteBuffer.wrap(files.getFileChecksum(file).getBytes()).getInt())
                    .isEqualTo((int) crc.getValue());
            assertThat(files.getFileChecksum(file, bytes.length)).isEqualTo(files.getFileChecksum(file));
            cluster.killDatanode(0);
            try (FSDataInputStream in = files.open(file)) {
                in.seek(7);
                assertThat(Arrays.mismatch(in.readAllBytes(), Arrays.copyOfRange(bytes, 7, bytes.length)))
                        .isEqualTo(-1);
            }
        }
    }
}
