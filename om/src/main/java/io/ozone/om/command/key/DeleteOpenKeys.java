package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.DeleteOpenKeysCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Deletes write sessions that were open too long. A session that was committed since is skipped. */
public final class DeleteOpenKeys {
    private DeleteOpenKeys() {}

    public static OmReply apply(Tx tx, Stamp stamp, DeleteOpenKeysCommand command) {
        Map<BlockId, Block> ends = new HashMap<>();
        command.getEndsList().forEach(end -> ends.put(end.getId(), end));
        for (String row : command.getRowsList()) {
            Optional<Block> growing = SyncedFiles.growingIn(TreeTx.of(tx).stored(), row);
            Block end = growing.isPresent() ? ends.get(growing.get().getId()) : Block.getDefaultInstance();
            if (end != null) {
                AbortKey.end(tx, stamp, row, end);
            } else if (command.getLeaveGrowing()) {
                revoke(tx, stamp, row);
            }
        }
        return OmReply.getDefaultInstance();
    }

    /** Snapshots and operators find open files by their sessions, so the row stays. */
    private static void revoke(Tx tx, Stamp stamp, String row) {
        Key open = tx.get(OmTables.OPEN_KEYS, row).orElseThrow();
        FreedBlocks.add(tx, stamp, row, open.getReplication(), open.getBlocksList());
        tx.put(
                OmTables.OPEN_KEYS,
                row,
                open.toBuilder().clearBlocks().setRevoked(true).build());
    }
}
