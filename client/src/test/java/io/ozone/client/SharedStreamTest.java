package io.ozone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Block;
import io.ozone.wire.om.OmCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams that several threads use, and streams that are closed after an exception. */
@Timeout(60)
class SharedStreamTest {
    private static final int RECORD = 100;

    private final FakeCluster cluster = new FakeCluster();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final KeyOutputStream out = cluster.bucket.put("k", PutOptions.DEFAULT);
    private final AtomicInteger writes = new AtomicInteger();
    private final CompletableFuture<Void> arrived = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void stop() {
        released.complete(null);
        threads.shutdownNow();
        cluster.close();
    }

    @Test
    void aWriterContinuesWhileASyncWaitsAndItsBytesFollowTheSyncedOnes() throws Exception {
        out.write(new byte[] {1, 2});
        Future<?> sync = heldSync();
        out.write(new byte[] {3, 4, 5});
        assertThat(sync).isNotDone();
        released.complete(null);
        sync.get();
        assertThat(syncedBytes()).isEqualTo(2);
        out.close();
        assertThat(cluster.read("k")).containsExactly(1, 2, 3, 4, 5);
    }

    @Test
    void waitingSyncsShareOneWriteAndASyncOfNothingIsFree() throws Exception {
        out.write(1);
        List<Future<?>> syncs = new ArrayList<>(List.of(heldSync()));
        for (int i = 0; i < 5; i++) {
            out.write(2);
            syncs.add(start(out::sync));
        }
        released.complete(null);
        for (Future<?> sync : syncs) {
            sync.get();
        }
        int commands = cluster.om.commands.size();
        out.sync();

        assertThat(writes).hasValue(2);
        assertThat(cluster.om.commands).hasSize(commands);
        assertThat(syncedBytes()).isEqualTo(6);
    }

    @Test
    void aSyncThatFailsInAnotherThreadPreventsTheCommit() throws Exception {
        out.write(1);
        Future<?> sync = heldSync();
        out.write(2);
        cluster.om.failures.add(ErrorCode.QUOTA_EXCEEDED.failure("full"));
        Future<?> close = start(out::close);
        released.complete(null);
        assertThatThrownBy(sync::get).hasMessageContaining("full");
        assertThatThrownBy(close::get).hasMessageContaining("full");
        assertThat(cluster.om.key("k")).isNull();
        assertThat(cluster.om.openSessions()).isZero();
        assertThat(out.kept()).isZero();
    }

    @Test
    void everySyncCoversTheBytesWrittenBeforeItAndNoByteChanges() throws Exception {
        AtomicInteger written = new AtomicInteger();
        List<Future<?>> syncs = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            syncs.add(start(() -> {
                for (int round = 0; round < 20; round++) {
                    int before = written.get();
                    out.sync();
                    assertThat(syncedBytes()).isGreaterThanOrEqualTo(before);
                }
            }));
        }
        byte[] data = FakeCluster.bytes(200_000 * RECORD, 1);
        while (written.get() < data.length) {
            out.write(data, written.get(), RECORD);
            written.addAndGet(RECORD);
        }
        for (Future<?> sync : syncs) {
            sync.get();
        }
        out.close();
        assertThat(cluster.read("k")).isEqualTo(data);
    }

    @Test
    void closeCommitsNothingAfterAnUncheckedException() throws IOException {
        out.write(1);
        assertThatThrownBy(() -> out.write(new byte[1], 1, 1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> out.write(2)).isInstanceOf(IOException.class);
        assertThatThrownBy(out::close).isInstanceOf(IOException.class);
        assertThat(cluster.om.key("k")).isNull();
        assertThat(cluster.om.openSessions()).isZero();
        assertThat(out.kept()).isZero();
    }

    @Test
    void readersOfOneStreamGetEachByteOnce() throws Exception {
        out.write(new byte[2 << 20]);
        out.close();
        try (KeyInputStream in = cluster.bucket.get("k")) {
            Callable<Long> reader = () -> in.transferTo(new ByteArrayOutputStream());
            long bytes = 0;
            for (Future<Long> read : threads.invokeAll(List.of(reader, reader, reader))) {
                bytes += read.get();
            }
            assertThat(bytes).isEqualTo(2 << 20);
        }
    }

    /** Starts a sync, and returns when its chunk waits at the datanode for {@link #released}. */
    private Future<?> heldSync() {
        cluster.first.suffer((request, applied) -> {
            writes.addAndGet(applied ? 0 : 1);
            arrived.complete(null);
            released.join();
        });
        Future<?> sync = start(out::sync);
        arrived.join();
        return sync;
    }

    private long syncedBytes() {
        return cluster.om.commands.stream()
                .filter(OmCommand::hasSyncFile)
                .flatMap(command -> command.getSyncFile().getBlocksList().stream())
                .collect(Collectors.toMap(Block::getId, Block::getLength, Math::max))
                .values()
                .stream()
                .reduce(0L, Long::sum);
    }

    private interface Step {
        void run() throws IOException;
    }

    private Future<?> start(Step step) {
        return threads.submit(() -> {
            step.run();
            return null;
        });
    }
}
