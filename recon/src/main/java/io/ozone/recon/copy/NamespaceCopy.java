package io.ozone.recon.copy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Snapshot;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.om.command.OmStateMachine;
import io.ozone.raft.state.Replica;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.recon.sums.SumTables;
import io.ozone.recon.sums.SummingStore;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.CheckpointFiles;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.Updates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of OM's store that applies OM's log with OM's own code. When the log does not continue it, it is replaced by a
 * checkpoint. It is no member of OM's group, and all in it can be fetched again.
 *
 * <p>One thread calls {@link #step}; any may read.
 */
public final class NamespaceCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceCopy.class);
    private static final int ROWS_OF_COUNT = 5_000;
    private static final Duration COUNTING = Duration.ofMillis(250);
    /** After a failure of its own files, so that it doesn't fetch one checkpoint after another. */
    private static final Duration PAUSE = Duration.ofMinutes(1);
    /** Entries collect for so long, which keeps the cost of each low for OM and for Recon. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** At {@link #INTERVAL}, asking would be a sixth of all that idle nodes do. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    private static final Duration IDLE_AFTER = Duration.ofSeconds(30);

    private final Path directory;
    private final Path scratch;
    /** A checkpoint that is being fetched. */
    private final Path received;
    /** A store that is being deleted. */
    private final Path discarded;

    private final OmFeed feed;
    private final WriteLoad load;
    private final Clock clock;
    private final Backlog backlog;
    private final Replica<OmCommand, OmReply, SummingStore> replica =
            new Replica<>(OmCommand.parser(), OmReply.parser(), new OmStateMachine(), SumTables.SCHEMA);

    private volatile ReplicatedStore store;
    private volatile Status status = new Status(-1, 0, "Recon has not heard from OM yet");
    /** When the copy last got entries, or could not follow the log. */
    private volatile long busyNanos;

    private volatile long settledMillis;
    private long resumeNanos;
    private boolean closed;

    /**
     * @param index the last entry of OM's log that the copy has
     * @param asOfMillis when OM had these rows; 0 = not known
     * @param obstacle why the copy does not follow the log; empty = it does
     */
    public record Status(long index, long asOfMillis, String obstacle) {}

    /** @param home Recon's directory */
    public NamespaceCopy(Path home, OmFeed feed, WriteLoad load, Clock clock) {
        this.directory = home.resolve("om-copy.db");
        this.scratch = home.resolve("om-copy.tmp");
        this.received = scratch.resolve("new");
        this.discarded = scratch.resolve("old");
        this.feed = feed;
        this.load = load;
        this.clock = clock;
        this.backlog = new Backlog(home.resolve("om-copy.backlog"), feed, clock);
        this.resumeNanos = clock.nanos();
        this.busyNanos = resumeNanos;
    }

    /** How long to wait for the next {@link #step}. */
    public Duration interval() {
        return clock.nanos() - busyNanos < IDLE_AFTER.toNanos() ? INTERVAL : IDLE_INTERVAL;
    }

    public Status status() {
        return status;
    }

    /** A copy of another group that is current as of this time has each bucket that this copy has seen leave. */
    long settledMillis() {
        return settledMillis;
    }

    /**
     * Of this group alone. The caller closes it.
     *
     * @throws OzoneException NOT_READY, with the reason, while there is no whole copy
     */
    public Snapshot snapshot() {
        ReplicatedStore current = store;
        if (current == null || status.index < 0) {
            throw ErrorCode.NOT_READY.failure("%s", status.obstacle);
        }
        return current.snapshot();
    }

    /**
     * Applies the next entries, and counts some rows.
     *
     * @return whether more is to be done at once
     */
    public synchronized boolean step() {
        if (closed || clock.nanos() - resumeNanos < 0) {
            return false;
        }
        try {
            if (store == null) {
                recover();
                open();
            }
            boolean behind = follow();
            return count() || behind;
        } catch (OmFeed.UnavailableException e) {
            report(e.getMessage());
        } catch (IOException | RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                fail(e);
            }
        }
        return false;
    }

    private void recover() throws IOException {
        StoreFiles.delete(discarded);
        if (Files.exists(received)) {
            // These entries follow that checkpoint, and may be of another history than the store.
            backlog.restart(Applied.NONE);
        } else {
            backlog.resume();
        }
    }

    private void open() {
        store = ReplicatedStore.open(
                directory,
                replica.schema(),
                ReplicatedStoreOptions.writeThrough().withStore(StoreOptions.forLargeStore()));
        settledMillis = clock.millis();
        replica.use(new SummingStore(store));
        status = new Status(replica.store().applied().index(), replica.lastTimeMillis(), status.obstacle);
    }

    private boolean follow() throws IOException, OmFeed.UnavailableException {
        if (!backlog.isEmpty()) {
            backlog.extend();
            apply(backlog.take(replica.store()));
            backlog.dropTaken(store::flush);
            status = new Status(replica.store().applied().index(), replica.lastTimeMillis(), "");
            return true;
        }
        long askedMillis = clock.millis();
        Updates updates = feed.after(replica.store().applied());
        if (!replica.store().claim(updates.getClusterId()) || updates.getGap()) {
            replace(feed.after(Applied.NONE));
            return true;
        }
        // An interrupted download is of no use when the log continues the copy, as a new leader's may.
        dropDownload();
        apply(updates.getEntriesList());
        long index = replica.store().applied().index();
        boolean behind = index < updates.getAppliedIndex();
        status = new Status(index, behind ? Math.max(status.asOfMillis, replica.lastTimeMillis()) : askedMillis, "");
        return behind && updates.getEntriesCount() > 0;
    }

    private void apply(List<CommittedEntry> entries) {
        for (CommittedEntry entry : entries) {
            for (OmCommand command : replica.apply(entry)) {
                load.add(entry.getTimeMillis(), command);
                MoveStepCommand step = command.getMoveStep();
                if (step.getStep() == MoveStepCommand.Step.SETTLE
                        && !step.getMove().getIsPlacement()) {
                    settledMillis = clock.millis();
                }
            }
            busyNanos = clock.nanos();
        }
        replica.store().publish();
    }

    private boolean count() {
        long start = clock.nanos();
        while (replica.store().countMore(ROWS_OF_COUNT)) {
            if (clock.nanos() - start > COUNTING.toNanos()) {
                return true;
            }
        }
        return false;
    }

    /** The old rows are served until the new ones are here. Without a checkpoint, OM still has its whole log. */
    private void replace(Updates start) throws IOException, OmFeed.UnavailableException {
        CheckpointFiles checkpoint = start.getCheckpoint();
        LOG.info(
                "OM's log does not continue entry {}; starting from its entry {}", status.index, checkpoint.getIndex());
        backlog.restart(new Applied(checkpoint.getTerm(), checkpoint.getIndex()));
        try {
            new CheckpointDownload(feed, checkpoint, received, backlog, this::report).run();
        } catch (OmFeed.UnavailableException e) {
            backlog.restart(Applied.NONE);
            throw e;
        }
        discard();
        StoreFiles.rename(received, directory);
        StoreFiles.delete(scratch);
        open();
        replica.store().claim(start.getClusterId());
    }

    /** The backlog is deleted first, because {@link #recover} would take it for that of the store. */
    private void dropDownload() throws IOException {
        backlog.restart(Applied.NONE);
        StoreFiles.delete(scratch);
    }

    /** A full disk or a failed write leaves the files right. Anything else may come from wrong rows. */
    private void fail(Exception failure) {
        LOG.error("The copy of the namespace in {} has failed; the next attempt is in a minute", directory, failure);
        report("Recon's copy of the namespace has failed: " + failure.getMessage());
        resumeNanos = clock.nanos() + PAUSE.toNanos();
        abandon();
        boolean ofDisk = failure instanceof IOException
                || (failure instanceof OzoneException error
                        && (error.code() == ErrorCode.DISK_OUT_OF_SPACE || error.code() == ErrorCode.IO_ERROR));
        try {
            dropDownload();
            if (!ofDisk) {
                discard();
            }
        } catch (IOException e) {
            LOG.error("The files in {} can't be deleted", directory.getParent(), e);
        }
    }

    /** By a rename, so that a crash leaves no half of a store. */
    private void discard() throws IOException {
        abandon();
        PrivateDirectories.create(scratch);
        StoreFiles.rename(directory, discarded);
    }

    private void abandon() {
        ReplicatedStore old = store;
        store = null;
        if (old != null) {
            old.abandon();
        }
    }

    private void report(String obstacle) {
        busyNanos = clock.nanos();
        status = new Status(status.index, status.asOfMillis, obstacle);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (store != null) {
            store.close();
        }
    }
}
