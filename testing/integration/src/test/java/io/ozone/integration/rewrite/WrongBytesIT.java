package io.ozone.integration.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.primitives.Bytes;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.Content;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketRewrite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rare cases in which a rewrite could turn right bytes into wrong ones. */
@Timeout(600)
final class WrongBytesIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

    private static EmbeddedCluster cluster;
    private static Rewrites rewrites;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.om.ec.min.key.size", "0")
                .set("ozone.om.rewrite.lease", "5s")
                .set("ozone.om.block.lease.expire.threshold", "1s")
                .set("ozone.block.deleting.service.interval", "200ms")
                .set("hdds.scm.block.deleting.service.interval", "200ms")
                .set("hdds.datanode.block.deleting.service.interval", "200ms")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        rewrites = new Rewrites(cluster.clientSettings());
    }

    @AfterAll
    static void stop() {
        rewrites.close();
        cluster.close();
    }

    private static OzoneBucket create(OzoneClient client, String name, Replication replication) {
        client.createVolume(name, VolumeOptions.DEFAULT);
        client.createBucket(
                name,
                "bucket",
                BucketOptions.DEFAULT
                        .withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
                        .withReplication(replication));
        return client.bucket(name, "bucket");
    }

    private static void append(OzoneBucket bucket, byte[] bytes) throws IOException {
        try (KeyOutputStream out = bucket.files().append("file")) {
            out.write(bytes);
        }
    }

    @Test
    void aReaderKeepsItsOffsetsWhenTheCopyOfABlockIsLonger() throws IOException {
        try (OzoneClient client = cluster.client()) {
            OzoneBucket bucket = create(client, "restored", Schemes.ONE_COPY);
            bucket.put("file", ByteBuffer.wrap(Content.of(1, 100)), PutOptions.DEFAULT);
            append(bucket, Content.of(2, 100));
            bucket.snapshots().create("long");
            bucket.files().truncate("file", 150);
            append(bucket, Content.of(3, 50));
            KeyInfo opened = bucket.lookup("file");
            byte[] expected;
            try (InputStream in = bucket.get(opened, 0, 200)) {
                expected = in.readAllBytes();
            }
            bucket.snapshots().restore("long", "");

            bucket.rewrites().start(Schemes.THREE_COPIES);
            await().atMost(LONGEST_WAIT)
                    .until(() -> bucket.rewrites().status().equals(BucketRewrite.getDefaultInstance()));

            // The last block's copy is only in a snapshot, so its reader fails once the old block is freed.
            await().atMost(LONGEST_WAIT).until(() -> {
                try (InputStream in = bucket.get(opened, 0, 200)) {
                    assertThat(in.readNBytes(150)).isEqualTo(Arrays.copyOf(expected, 150));
                    assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(expected, 150, 200));
                    return false;
                } catch (IOException e) {
                    return e.getMessage().contains("was replaced");
                }
            });
        }
    }

    @Test
    void aSourceWithoutChecksumsStaysWhileItsReplicasDiffer() throws IOException {
        try (OzoneClient client =
                OzoneClient.connect(cluster.clientSettings().with("ozone.client.checksum.type", "NONE"))) {
            OzoneBucket bucket = create(client, "unchecked", Schemes.THREE_COPIES);
            byte[] bytes = Content.of(4, 10_000);
            bucket.put("file", ByteBuffer.wrap(bytes), PutOptions.DEFAULT);
            BlockId source = bucket.lookup("file").locations().get(0).getBlock().getId();
            await().atMost(LONGEST_WAIT).until(() -> flipFirstByte(source.getContainerId(), bytes));

            bucket.rewrites().start(Schemes.parse("rs-2-1"));
            await().atMost(LONGEST_WAIT)
                    .until(() -> rewrites.status().getLastFailure().contains("differs from the bytes that were copied")
                            || bucket.rewrites().status().equals(BucketRewrite.getDefaultInstance()));

            assertThat(bucket.lookup("file").locations().get(0).getBlock().getId())
                    .isEqualTo(source);
        }
    }

    /** In one replica. Returns false while none has the bytes. */
    private static boolean flipFirstByte(long container, byte[] bytes) throws IOException {
        try (Stream<Path> files = Files.walk(DiskUse.dataOf(cluster).get(0))) {
            for (Path data :
                    files.filter(file -> file.endsWith(container + ".data")).toList()) {
                int position = Bytes.indexOf(Files.readAllBytes(data), bytes);
                if (position >= 0) {
                    try (FileChannel file = FileChannel.open(data, StandardOpenOption.WRITE)) {
                        return file.write(ByteBuffer.wrap(new byte[] {(byte) ~bytes[0]}), position) == 1;
                    }
                }
            }
        }
        return false;
    }
}
