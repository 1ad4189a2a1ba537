package io.ozone.om.state;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.DeletedBlocks;
import java.util.List;

/** Queues blocks for deletion, in a row of {@link OmTables#DELETED}. */
public final class FreedBlocks {
    /** No volume has this name. */
    private static final String OF_LEASES = "/#lease/";

    private FreedBlocks() {}

    /** @param row of the key, session or part that had the blocks; a command may use each only once */
    public static void add(Tx tx, Stamp stamp, String row, Replication replication, List<Block> blocks) {
        add(
                tx,
                stamp,
                row,
                DeletedBlocks.newBuilder().setReplication(replication).addAllBlocks(blocks));
    }

    /** Frees what an ended lease has left. */
    public static void add(Tx tx, Stamp stamp, long number, BlockLease lease) {
        add(
                tx,
                stamp,
                OF_LEASES + number,
                DeletedBlocks.newBuilder()
                        .setReplication(lease.getReplication())
                        .addAllBlocks(lease.getBlocksList())
                        .setReplacedBytes(lease.getReplacedBytes()));
    }

    private static void add(Tx tx, Stamp stamp, String row, DeletedBlocks.Builder freed) {
        if (freed.getBlocksCount() > 0) {
            tx.put(
                    OmTables.DELETED,
                    Rows.deleted(row, stamp.index()),
                    freed.setDeletedMillis(stamp.timeMillis()).build());
        }
    }

    /** Deletes a row whose blocks SCM has taken. */
    public static void purge(Tx tx, String row) {
        if (row.startsWith(OF_LEASES)) {
            tx.get(OmTables.DELETED, row)
                    .ifPresent(freed -> Counters.add(tx, OmTables.UNFREED_BYTES, -freed.getReplacedBytes()));
        }
        tx.delete(OmTables.DELETED, row);
    }
}
