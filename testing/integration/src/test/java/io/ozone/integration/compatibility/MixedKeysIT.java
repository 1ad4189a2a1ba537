package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketChange;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.client.rewrite.Rewriter;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.harness.Invocation;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Payload;
import io.ozone.wire.Replication;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The previous release's client knows neither the small codes nor blocks that are stored otherwise than their key. */
@Tag("soak")
@Timeout(900)
final class MixedKeysIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    private static final Replication CODE = Schemes.parse("rs-2-1");
    private static final int BLOCK_BYTES = 2 << 20;

    @TempDir
    Path directory;

    private final Map<String, Long> written = new TreeMap<>();
    private long lastWrite;

    /** In place of the gateway's, so that keys can have their code before their blocks do. */
    private Rewriter rewriter;

    @AfterEach
    void stopRewriter() {
        if (rewriter != null) {
            rewriter.close();
        }
    }

    @Test
    void theEarlierClientReadsAndWritesEveryKindOfBlock() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                        .ephemeralPorts()
                        .set("ozone.scm.initial.cluster.version", "3")
                        .set("ozone.s3g.rewrite.bandwidth", "0")
                        .set("ozone.scm.block.size", BLOCK_BYTES + "B")
                        .start();
                OzoneClient client = cluster.client();
                Rewrites rewrites = new Rewrites(cluster.clientSettings());
                URLClassLoader release = EarlierClient.load(Release.PREVIOUS.distribution())) {
            cluster.awaitWritable(LONGEST_WAIT);
            client.createVolume("volume", VolumeOptions.DEFAULT);
            client.createBucket("volume", "bucket", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("volume", "bucket");
            Path events = Files.createFile(directory.resolve("events.txt"));
            try (BucketClient earlier = new EarlierClient(
                    release, EarlierClient.Api.JAVA, cluster.clientSettings(), "volume", "bucket", events)) {
                write(earlier, "converted", events);
                write(earlier, "forwarded", events);
                requireRefusals(client, bucket);
                Invocation.output(cluster.clientSettings(), "admin upgrade finalize");
                await().atMost(LONGEST_WAIT).until(() -> client.clusterVersion() > Release.PREVIOUS.clusterVersion());

                KeyInfo source = bucket.lookup("forwarded");
                bucket.share(source, "copy", PutOptions.DEFAULT.withMetadata(source.metadata()));
                written.put("copy", written.get("forwarded"));
                client.setBucket("volume", "bucket", BucketChange.NONE.withReplication(CODE));
                bucket.rewrites().start(null);
                await().atMost(LONGEST_WAIT)
                        .until(() -> !bucket.rewrites().status().hasPass());
                assertThat(bucket.head("converted").replication()).isEqualTo(CODE);
                assertThat(storedAs(bucket, "converted")).containsOnly(Schemes.THREE_COPIES);
                readAll(earlier, events);

                rewriter = Rewriter.start(cluster.clientSettings(), null, 100 << 20);
                rewrites.awaitCopied();
                write(earlier, "striped", events);
                written.keySet()
                        .forEach(
                                key -> assertThat(storedAs(bucket, key)).as(key).containsOnly(CODE));
                readAll(earlier, events);

                writeAcrossAnOutage(cluster, bucket);
                write(earlier, "fallback", events);
                assertThat(storedAs(bucket, "fallback")).containsOnly(Schemes.THREE_COPIES);
                readAll(earlier, events);

                cluster.startDatanode(0);
                rewrites.awaitCopied();
                written.keySet()
                        .forEach(
                                key -> assertThat(storedAs(bucket, key)).as(key).containsOnly(CODE));
                readAll(earlier, events);
            }
        }
    }

    /** An error that clients would repeat would reach the user only after their timeout. */
    private static void requireRefusals(OzoneClient client, OzoneBucket bucket) {
        List<Runnable> uses = List.of(
                () -> client.createBucket("volume", "other", BucketOptions.DEFAULT.withReplication(CODE)),
                () -> client.setBucket("volume", "bucket", BucketChange.NONE.withReplication(CODE)),
                () -> bucket.put("early", ByteBuffer.allocate(BLOCK_BYTES), PutOptions.DEFAULT.withReplication(CODE)),
                () -> bucket.createUpload("early", UploadOptions.DEFAULT.withReplication(CODE)),
                () -> bucket.rewrites().start(CODE));
        assertThat(uses)
                .allSatisfy(use -> assertThatThrownBy(use::run)
                        .hasMessageContaining("ozone admin upgrade finalize")
                        .isInstanceOfSatisfying(
                                OzoneException.class,
                                refusal -> assertThat(refusal.code().retry()).isEqualTo(ErrorCode.Retry.NEVER)));
    }

    private void writeAcrossAnOutage(EmbeddedCluster cluster, OzoneBucket bucket) throws IOException {
        long write = nextLongWrite();
        byte[] content = Payload.of(write);
        bucket.write(
                "mixed", PutOptions.DEFAULT.withMetadata(Map.of("x-amz-meta-write", Long.toString(write))), out -> {
                    out.write(content, 0, BLOCK_BYTES + 1);
                    out.flush();
                    cluster.killDatanode(0);
                    out.write(content, BLOCK_BYTES + 1, content.length - BLOCK_BYTES - 1);
                });
        written.put("mixed", write);
        assertThat(storedAs(bucket, "mixed")).containsOnly(CODE, Schemes.THREE_COPIES);
    }

    private long nextLongWrite() {
        do {
            lastWrite++;
        } while (Payload.of(lastWrite).length <= 2 * BLOCK_BYTES);
        return lastWrite;
    }

    private void write(BucketClient client, String key, Path events) {
        written.put(key, nextLongWrite());
        Outcome outcome = client.put(key, lastWrite);
        assertThat(events).as(key).hasContent("");
        assertThat(outcome).isEqualTo(Outcome.DONE);
    }

    /** The client compares the bytes, and notes differences and failures as events. */
    private void readAll(BucketClient client, Path events) {
        written.forEach((key, write) -> {
            BucketClient.Found found = client.get(key);
            assertThat(events).as(key).hasContent("");
            assertThat(found).isEqualTo(new BucketClient.Found(Outcome.DONE, write));
        });
        assertThat(client.list("")).isEqualTo(written.keySet());
    }

    private static List<Replication> storedAs(OzoneBucket bucket, String key) {
        return bucket.lookup(key).locations().stream()
                .map(location -> location.getPipeline().getReplication())
                .toList();
    }
}
