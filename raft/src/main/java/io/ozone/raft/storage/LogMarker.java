package io.ozone.raft.storage;

import io.ozone.common.raftlog.SyncedMark;
import io.ozone.common.time.Background;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates the {@link SyncedMark} of a running log once a second, so that commits do not wait for it. */
public final class LogMarker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogMarker.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final SyncedMark mark;
    private final RaftServer.Division division;
    private final ShutdownState shutdown;
    private final Background.Repetition updates = Background.shared().repetition(INTERVAL, this::run);
    private volatile long lastWritten;
    /** The first entries of truncations that have not reached the disk. Ratis counts the old entries until then. */
    private final Queue<Long> truncations = new ConcurrentLinkedQueue<>();

    /** @param last last entry of the log when it was opened; -1 = none */
    public LogMarker(SyncedMark mark, long last, RaftServer.Division division, ShutdownState shutdown) {
        this.mark = mark;
        this.lastWritten = last;
        this.division = division;
        this.shutdown = shutdown;
    }

    /** Starts the updates. Called when the log is open. */
    public void start() {
        updates.start(INTERVAL);
    }

    private void run() {
        try {
            advance();
        } catch (IOException | RuntimeException e) {
            if (!updates.isClosed()) {
                shutdown.fail("marking how far the Raft log is on stable storage failed", e);
            }
        }
    }

    void advance() throws IOException {
        mark.advance(this::synced);
    }

    /**
     * The last synced entry. Ratis alone would also count entries of an installed snapshot, which were never in this
     * log.
     */
    private long synced() {
        long kept = truncations.stream().mapToLong(from -> from - 1).min().orElse(Long.MAX_VALUE);
        return Math.min(kept, Math.min(lastWritten, division.getRaftLog().getFlushIndex()));
    }

    /**
     * Called before the entries from {@code index} on are removed. A crash would otherwise leave the mark ahead.
     *
     * @return for the thread that writes the log, which gets its result when it has cut the files
     */
    public CompletableFuture<Void> beforeTruncation(long index) throws IOException {
        truncations.add(index);
        mark.lowerTo(index - 1);
        return new CompletableFuture<>() {
            @Override
            public Void get() throws InterruptedException, ExecutionException {
                lastWritten = Math.min(lastWritten, index - 1);
                truncations.remove(index);
                complete(null);
                return super.get();
            }
        };
    }

    /**
     * Called before each sync, on the thread that writes the log.
     *
     * @param last last entry that the sync will cover
     */
    public void beforeSync(long last) throws IOException {
        mark.lowerTo(division.getRaftLog().getFlushIndex());
        lastWritten = last;
    }

    /** Ratis drops its queued truncations when it installs a snapshot. */
    public void snapshotInstalled() {
        truncations.clear();
    }

    /** Writes the final mark. Called after the log was closed. */
    @Override
    public void close() throws IOException {
        updates.close();
        try (mark) {
            if (!shutdown.killed()) {
                advance();
            }
        } catch (IOException e) {
            log.warn("{}: the end of the log could not be marked", division.getMemberId(), e);
        }
    }
}
