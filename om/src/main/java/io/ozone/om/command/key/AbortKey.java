package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.AbortKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;

/**
 * Ends a write session without a key. A file keeps what its writer has synced. The bucket may have been
 * deleted since.
 */
public final class AbortKey {
    private AbortKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, AbortKeyCommand command) {
        String row = Rows.openKey(command.getVolume(), command.getBucket(), command.getKey(), command.getSession());
        if (tx.get(OmTables.OPEN_KEYS, row).filter(Key::getRevoked).isPresent()) {
            return OmReply.getDefaultInstance();
        }
        if (SyncedFiles.growingIn(TreeTx.of(tx).stored(), row)
                .filter(block -> !block.getId().equals(command.getEnd().getId()))
                .isPresent()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "Only datanodes know the length of '" + command.getKey() + "'; recover the file's lease");
        }
        end(tx, stamp, row, command.getEnd());
        return OmReply.getDefaultInstance();
    }

    /** Deletes the session and queues its blocks for deletion. Does nothing when the session has ended. */
    public static void end(Tx tx, Stamp stamp, String row, Block end) {
        Tx stored = TreeTx.of(tx).stored();
        SyncedFiles.fileOf(stored, row).ifPresent(file -> SyncedFiles.close(stored, stamp, file, end));
        Key open = tx.get(OmTables.OPEN_KEYS, row).orElse(null);
        if (open != null) {
            tx.delete(OmTables.OPEN_KEYS, row);
            FreedBlocks.add(tx, stamp, row, open.getReplication(), open.getBlocksList());
            FileClaims.remove(tx, row, open);
        }
    }
}
