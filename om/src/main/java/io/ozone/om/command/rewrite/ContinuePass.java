package io.ozone.om.command.rewrite;

import io.ozone.kv.Tx;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ContinueRewritePassCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.LeftRows;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RewritePass;

/**
 * Applies a pass to one page of rows, and stores its position. The leader has only chosen the rows; what becomes of
 * each is decided here, by its current value.
 *
 * <p>A conversion ends with a round that finds nothing, and during which no unconverted row has moved: renames take
 * rows behind its position, and files that are being written have to wait.
 */
public final class ContinuePass {
    private static final long SHORTEST_REST_MILLIS = 5_000;
    private static final long LONGEST_REST_MILLIS = 6 * 3_600_000;

    private ContinuePass() {}

    public static OmReply apply(Tx tx, Stamp stamp, ContinueRewritePassCommand command) {
        RewritePass stored = tx.get(OmTables.REWRITE_PASSES, command.getName()).orElse(null);
        if (stored == null || stored.getNumber() != command.getNumber() || stored.getSteps() != command.getSteps()) {
            return OmReply.getDefaultInstance();
        }
        RewritePass.Builder pass = stored.toBuilder()
                .setSteps(stored.getSteps() + 1)
                .setReadRows(stored.getReadRows() + command.getReadRows());
        pass.getRoundLeftBuilder().setOpen(stored.getRoundLeft().getOpen() + command.getOpen());
        for (KeyRow name : command.getRowsList()) {
            KeyRows.get(tx, name)
                    .ifPresent(row -> KeyRows.bucket(tx, name)
                            .ifPresent(bucket ->
                                    change(tx, pass, bucket, name, row, Passes.apply(tx, stored, bucket, row))));
        }
        if (command.hasPosition()) {
            tx.put(
                    OmTables.REWRITE_PASSES,
                    pass.getName(),
                    pass.setPosition(command.getPosition()).build());
        } else {
            endRound(tx, stamp, pass);
        }
        return OmReply.getDefaultInstance();
    }

    private static void change(Tx tx, RewritePass.Builder pass, Bucket bucket, KeyRow name, Key row, Key wanted) {
        if (wanted.equals(row)) {
            return;
        }
        LeftRows.Builder left = pass.getRoundLeftBuilder();
        if (KeyRows.isInUse(bucket, name, row)) {
            left.setOpen(left.getOpen() + 1);
        } else if (!pass.getName().equals(Passes.PROTECT)
                && !Conversion.fits(tx, bucket, Conversion.growth(name, row, wanted))) {
            left.setOverQuota(left.getOverQuota() + 1);
        } else {
            Conversion.store(tx, bucket, name, row, wanted);
            pass.setChangedRows(pass.getChangedRows() + 1)
                    .setRoundConverted(
                            pass.getRoundConverted() || !wanted.getReplication().equals(row.getReplication()));
        }
    }

    private static void endRound(Tx tx, Stamp stamp, RewritePass.Builder pass) {
        boolean converted = pass.getRoundConverted();
        boolean waits = pass.getRoundMoved() || !pass.getRoundLeft().equals(LeftRows.getDefaultInstance());
        pass.setLeft(pass.getRoundLeft())
                .clearRoundLeft()
                .clearRoundConverted()
                .clearRoundMoved()
                .clearPosition();
        if (pass.getName().equals(Passes.SWEEP)) {
            tx.put(OmTables.REWRITE_PASSES, pass.getName(), pass.setEnded(true).build());
        } else if (converted || waits) {
            // The rests grow, so a file that stays open for months costs few rounds.
            long rest = converted
                    ? 0
                    : Math.clamp(
                            (stamp.timeMillis() - pass.getBegunMillis()) / 2,
                            SHORTEST_REST_MILLIS,
                            LONGEST_REST_MILLIS);
            tx.put(
                    OmTables.REWRITE_PASSES,
                    pass.getName(),
                    pass.setResumeMillis(stamp.timeMillis() + rest).build());
        } else {
            tx.delete(OmTables.REWRITE_PASSES, pass.getName());
        }
    }
}
