package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.Block;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PurgeKeysCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has SCM delete the blocks of deleted keys, and then deletes their rows. After a crash in between SCM gets the same
 * blocks again, which is harmless; in the reverse order they would be lost.
 *
 * <p>A block without commit id was handed out to a session that did not use it in the end. A chunk of it may still be
 * on its way to a datanode, and would create the block again after its deletion. So it is kept for some minutes.
 *
 * <p>Backups hold the rows from some time on ({@link DeletionHolds}), and held rows can be hundreds of millions. Rows
 * are ordered by time ({@link FreedBlocks}), so a pass over the table stops at the first held row.
 *
 * <p>Rows from before cluster version 4 are ordered by key, so a pass must read them all. Therefore the table is read
 * again only when the hold has moved. A run continues where the last one stopped, so the deletions of one bucket can't
 * starve the buckets after it.
 */
public final class KeyDeletion implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(KeyDeletion.class);
    /** Keeps the command that deletes the rows below the 4 MB of a log entry; a char takes up to 3 bytes there. */
    private static final int MAX_NAME_CHARS = 1_000_000;

    private static final int MAX_BLOCKS = 10_000;
    private static final int MAX_COUNTED = 1_000_000;
    private static final int MAX_READ = 100_000;
    private static final long HELD_RECOUNT_MILLIS = Duration.ofMinutes(10).toMillis();

    private final Proposals proposals;
    private final ScmCalls scm;
    private final LongSupplier millis;
    private final Duration unusedDelay;
    private final int limit;
    private volatile Waiting waiting = new Waiting();
    private long countedMillis;
    private Pass pass = new Pass(DeletionHolds.NONE, 0);

    /**
     * @param millis the time with which rows are stamped
     * @param unusedDelay longer than any call of a client that writes a chunk
     * @param limit most rows handled by one run
     */
    public KeyDeletion(Proposals proposals, ScmCalls scm, LongSupplier millis, Duration unusedDelay, int limit) {
        this.proposals = proposals;
        this.scm = scm;
        this.millis = millis;
        this.unusedDelay = unusedDelay;
        this.limit = limit;
    }

    /** What a run has left; at least that, when it is {@link #MAX_COUNTED} rows. */
    private static final class Waiting {
        long rows;
        long blocks;
        long bytes;
        long oldestMillis = Long.MAX_VALUE;

        void add(DeletedBlocks row) {
            rows++;
            blocks += row.getBlocksCount();
            row.getBlocksList().forEach(block -> bytes += block.getLength());
            oldestMillis = Math.min(oldestMillis, row.getDeletedMillis());
        }
    }

    /** One reading of the table, which can take several runs. */
    private static final class Pass {
        final long heldFromMillis;
        final long startMillis;
        /** The last row that is done with; null = none. */
        String last;

        boolean hasSkipped;
        /** Whether all remaining rows are held. Later rows are too, because stamps never decrease. */
        boolean isComplete;

        Pass(long heldFromMillis, long startMillis) {
            this.startMillis = startMillis;
            this.heldFromMillis = heldFromMillis;
        }
    }

    private static final class Batch {
        final List<String> rows = new ArrayList<>();
        final List<Block> blocks = new ArrayList<>();
        int chars;
        /** The last row that was read, also when it is not in the batch; null = there was none. */
        String last;
        /** Whether only held rows follow these, if any. A pass ends there, however fast new rows follow. */
        boolean isLast;

        boolean isFull() {
            return chars >= MAX_NAME_CHARS || blocks.size() >= MAX_BLOCKS;
        }

        void add(String row, List<Block> itsBlocks) {
            rows.add(row);
            chars += row.length();
            blocks.addAll(itsBlocks);
        }
    }

    /** The figures are those after the last run, and 0 while another OM leads. */
    public void describe(Metrics metrics) {
        metrics.gauge(
                "ozone.om.deletion.keys",
                "Shows the number of deleted keys and abandoned writes whose blocks OM has not yet passed to SCM. OM"
                        + " counts up to a million. The value is 0 on followers.",
                () -> waiting.rows);
        metrics.gauge(
                "ozone.om.deletion.blocks",
                "Shows the number of blocks that belong to the keys in ozone_om_deletion_keys.",
                () -> waiting.blocks);
        metrics.gauge(
                "ozone.om.deletion.bytes",
                "Shows the bytes of the blocks in ozone_om_deletion_blocks, counting one replica of each block.",
                () -> waiting.bytes);
        metrics.gauge(
                "ozone.om.deletion.oldest.seconds",
                "Shows the age, in seconds, of the oldest deletion in ozone_om_deletion_keys. The value is 0 if no"
                        + " deletion is waiting.",
                () -> {
                    Waiting now = waiting;
                    return now.rows == 0 ? 0 : Math.max(0, (millis.getAsLong() - now.oldestMillis) / 1000);
                });
    }

    @Override
    public void run() throws InterruptedException {
        try {
            boolean resumes = !pass.isComplete && pass.last != null;
            int done = resumes ? continuePass(limit) : 0;
            if (!resumes || pass.isComplete) {
                choosePass();
                done += continuePass(limit - done);
            }
            if (done > 0) {
                LOG.debug("SCM has queued the blocks of {} deleted keys for deletion", done);
            }
        } finally {
            if (!proposals.isLeader()) {
                waiting = new Waiting();
            } else if (!pass.isComplete
                    || pass.heldFromMillis == DeletionHolds.NONE
                    || Math.abs(millis.getAsLong() - countedMillis) >= HELD_RECOUNT_MILLIS) {
                countedMillis = millis.getAsLong();
                waiting = count();
            }
        }
    }

    /** Returns the number of deleted rows. */
    private int continuePass(int maxRows) throws InterruptedException {
        int done = 0;
        while (done < maxRows && !pass.isComplete && proposals.isLeader()) {
            Batch batch = next(maxRows - done);
            if (!batch.rows.isEmpty() && !deleteBlocks(batch)) {
                break;
            }
            done += batch.rows.size();
            pass.last = batch.last;
            pass.isComplete = batch.isLast;
        }
        return done;
    }

    private void choosePass() {
        try (Snapshot rows = proposals.rows()) {
            long heldFrom = DeletionHolds.heldFromMillis(rows);
            if (heldFrom == DeletionHolds.NONE
                    || heldFrom != pass.heldFromMillis
                    || (pass.isComplete && pass.hasSkipped)) {
                pass = new Pass(heldFrom, millis.getAsLong());
            }
        }
    }

    private Batch next(int maxRows) {
        long now = millis.getAsLong();
        long lateWrites = now - unusedDelay.toMillis();
        Batch batch = new Batch();
        try (Snapshot rows = proposals.rows().withoutCaching();
                Cursor<String, DeletedBlocks> deleted = rows.scan(OmTables.DELETED, null, pass.last)) {
            // From the same snapshot as the rows: a hold may have begun during this pass.
            long heldFrom = DeletionHolds.heldFromMillis(rows);
            for (int read = 0; read < MAX_READ && batch.rows.size() < maxRows && !batch.isFull(); read++) {
                if (!deleted.next()) {
                    batch.isLast = true;
                    break;
                }
                DeletedBlocks row = deleted.value();
                batch.last = deleted.key();
                if (row.getDeletedMillis() >= heldFrom) {
                    if (FreedBlocks.isOrderedByTime(deleted.key())) {
                        batch.isLast = true;
                        break;
                    }
                    continue;
                }
                // Newer rows could keep the pass in one bucket. Rows from a clock that was ahead need not wait.
                if (row.getDeletedMillis() > pass.startMillis && row.getDeletedMillis() <= now) {
                    pass.hasSkipped = true;
                } else if (row.getDeletedMillis() < lateWrites
                        || row.getBlocksList().stream().allMatch(block -> block.getBcsid() > 0)) {
                    batch.add(deleted.key(), row.getBlocksList());
                } else {
                    pass.hasSkipped = true;
                }
            }
        }
        return batch;
    }

    private Waiting count() {
        Waiting left = new Waiting();
        try (Snapshot rows = proposals.rows().withoutCaching();
                Cursor<String, DeletedBlocks> deleted = rows.scan(OmTables.DELETED, null, null)) {
            while (left.rows < MAX_COUNTED && deleted.next()) {
                left.add(deleted.value());
            }
        }
        return left;
    }

    /** False when SCM is unreachable or this OM no longer leads; the next run tries again. */
    private boolean deleteBlocks(Batch batch) throws InterruptedException {
        try {
            scm.deleteBlocks(batch.blocks);
            proposals.propose(OmCommand.newBuilder()
                    .setPurgeKeys(PurgeKeysCommand.newBuilder().addAllRows(batch.rows))
                    .build());
            return true;
        } catch (OzoneException e) {
            if (e.code().retry() == ErrorCode.Retry.NEVER) {
                throw e;
            }
            LOG.info("{} deleted keys keep their blocks until the next run: {}", batch.rows.size(), e.getMessage());
            return false;
        }
    }
}
