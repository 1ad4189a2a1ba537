package io.ozone.om.command;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.HoldDeletionsCommand;
import io.ozone.wire.om.LimitHoldsCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReleaseHoldCommand;

/** Changes the holds by which backups keep deleted blocks. The start of a hold only moves forward. */
final class HoldCommands {
    private HoldCommands() {}

    static OmReply hold(Tx tx, Stamp stamp, HoldDeletionsCommand command) {
        DeletionHold wanted = command.getHold();
        long now = stamp.timeMillis();
        // Blocks that were deleted before this command may be gone already.
        DeletionHold stored = tx.get(OmTables.DELETION_HOLDS, wanted.getId())
                .orElse(DeletionHold.newBuilder()
                        .setFromMillis(now)
                        .setCreatedMillis(now)
                        .build());
        if (stored.getWriter() != wanted.getWriter()
                && stored.getWriterUntilMillis() > now
                && stored.getRenewals() != command.getLastRenewal()) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT, "Another process writes the backup in " + stored.getDestination());
        }
        tx.put(
                OmTables.DELETION_HOLDS,
                wanted.getId(),
                wanted.toBuilder()
                        .setFromMillis(Math.max(stored.getFromMillis(), Math.min(wanted.getFromMillis(), now)))
                        .setBackedUpMillis(
                                wanted.getBackedUpMillis() > 0
                                        ? Math.min(wanted.getBackedUpMillis(), now)
                                        : stored.getBackedUpMillis())
                        .setWriterUntilMillis(now + command.getWriterMillis())
                        .setWriterMillis(command.getWriterMillis())
                        .setRenewals(stored.getRenewals() + 1)
                        .setWriters(stored.getWriters() + (stored.getWriter() == wanted.getWriter() ? 0 : 1))
                        .setCreatedMillis(stored.getCreatedMillis())
                        .build());
        return OmReply.getDefaultInstance();
    }

    static OmReply release(Tx tx, Stamp stamp, ReleaseHoldCommand command) {
        DeletionHold hold = tx.get(OmTables.DELETION_HOLDS, command.getId())
                .orElseThrow(() -> new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "No backup has the id '" + command.getId() + "'; 'ozone backup status' lists them"));
        if (hold.getWriterUntilMillis() > stamp.timeMillis()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "A process still writes the backup in " + hold.getDestination() + "; stop it first");
        }
        tx.delete(OmTables.DELETION_HOLDS, command.getId());
        return OmReply.getDefaultInstance();
    }

    static OmReply limit(Tx tx, Stamp stamp, LimitHoldsCommand command) {
        long from = Math.min(command.getFromMillis(), stamp.timeMillis());
        DeletionHolds.all(tx).stream()
                .filter(hold -> hold.getFromMillis() < from)
                .forEach(hold -> tx.put(
                        OmTables.DELETION_HOLDS,
                        hold.getId(),
                        hold.toBuilder().setFromMillis(from).build()));
        return OmReply.getDefaultInstance();
    }
}
