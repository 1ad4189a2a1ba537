package io.ozone.om.state;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.DeletedBlocks;
import java.util.List;

/** Queues blocks for deletion, in a row of {@link OmTables#DELETED}. */
public final class FreedBlocks {
    private FreedBlocks() {}

    /** @param row of the key, session or part that had the blocks; a command may use each only once */
    public static void add(Tx tx, Stamp stamp, String row, Replication replication, List<Block> blocks) {
        if (blocks.isEmpty()) {
            return;
        }
        tx.put(
                OmTables.DELETED,
                Rows.deleted(row, stamp.index()),
                DeletedBlocks.newBuilder()
                        .addAllBlocks(blocks)
                        .setReplication(replication)
                        .setDeletedMillis(stamp.timeMillis())
                        .build());
    }
}
