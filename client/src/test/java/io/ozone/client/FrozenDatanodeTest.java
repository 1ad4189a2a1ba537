package io.ozone.client;

import static io.ozone.client.FakeStripedPipeline.CELL_BYTES;
import static io.ozone.client.FakeStripedPipeline.DATA;
import static io.ozone.client.FakeStripedPipeline.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.common.settings.Settings;
import io.ozone.wire.Datanode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writers that wait for a frozen datanode do not stall the client's erasure-coded writes to other pipelines. */
@Tag("slow")
class FrozenDatanodeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int OTHER_WRITERS = 3;

    /** The pool of {@link io.ozone.common.erasure.Cells} is sized for this many stripes. */
    private static final int POOLED_STRIPES =
            (int) Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16) / (SHARDS * CELL_BYTES);

    private final byte[] twoStripes = FakeCluster.bytes(2 * DATA * CELL_BYTES, 1);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The kernel accepts the connections, and no thread reads them. */
    private ServerSocket frozen;

    private FakeCluster cluster;
    private FakeStripedPipeline stalled;

    @AfterEach
    void stop() throws IOException, InterruptedException {
        threads.shutdownNow();
        boolean stopped = threads.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        frozen.close();
        cluster.close();
        assertThat(stopped).isTrue();
    }

    /** The connection queues a writer's first stripe. The writer then blocks while it holds the second stripe. */
    @Test
    void otherWritersCommitWhileStuckWritersHoldMoreCellsThanThePool() throws IOException {
        start("1GB");
        List<Future<KeyInfo>> stuck = write("stuck", POOLED_STRIPES + 2);
        await().atMost(TIMEOUT).until(() -> stalled.blocksWithStripes(2) >= POOLED_STRIPES);

        assertOtherWritersCommit();
        assertThat(stuck).noneMatch(Future::isDone);
    }

    @Test
    void otherWritersCommitWhileStuckWritersHoldTheWriteMemoryAndTheStripeLoans() throws IOException {
        start("6MB");
        List<Future<KeyInfo>> stuck = write("stuck", 8);
        await().atMost(TIMEOUT).until(() -> stalled.blocksWithStripes(1) >= stuck.size());

        assertOtherWritersCommit();
        assertThat(stuck).noneMatch(Future::isDone);
    }

    private void start(String writeMemory) throws IOException {
        frozen = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        // Writers that may not retry keep waiting for a silent datanode.
        cluster = new FakeCluster(Settings.defaults()
                .with(ClientSettings.MAX_STRIPE_RETRIES, 0)
                .with(ClientSettings.WRITE_MEMORY, writeMemory)
                .with(ClientSettings.WRITE_TIMEOUT, "10m"));
        Datanode member = Datanode.newBuilder()
                .setUuid("frozen")
                .setHost(frozen.getInetAddress().getHostAddress())
                .setDataPort(frozen.getLocalPort())
                .build();
        stalled = new FakeStripedPipeline("stalled", cluster.datanodes.subList(0, SHARDS - 1), member);
        cluster.om.allocateOnlyFrom(stalled);
    }

    /** The healthy pipeline shares four datanodes with the stalled pipeline. */
    private void assertOtherWritersCommit() {
        cluster.om.allocateOnlyFrom(new FakeStripedPipeline("healthy", cluster.datanodes.subList(0, SHARDS)));
        List<Future<KeyInfo>> others = write("other", OTHER_WRITERS);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.om.calls.stream().filter("COMMIT_KEY"::equals))
                        .as("commits")
                        .hasSize(OTHER_WRITERS));
        assertThat(others)
                .allSatisfy(writer -> assertThat(writer.get().length()).isEqualTo(twoStripes.length));
    }

    /** Opens the keys in the calling thread, so that their first blocks are on the current pipeline. */
    private List<Future<KeyInfo>> write(String prefix, int writers) {
        return IntStream.range(0, writers)
                .mapToObj(number -> cluster.bucket.put(prefix + number, PutOptions.DEFAULT))
                .map(out -> threads.submit(() -> {
                    try (out) {
                        out.write(twoStripes);
                    }
                    return out.info();
                }))
                .toList();
    }
}
