package io.ozone.om.state;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.DeletedBlocks;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Queues blocks for deletion, in a row of {@link OmTables#DELETED}.
 *
 * <p>A row's name has the row that had the blocks, which begins with a slash, and the command's number. From cluster
 * version 4 on, the time of the deletion precedes them in 16 hexadecimal digits. So these rows sort by time, and after
 * all rows of earlier versions.
 */
@NullMarked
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
            String time = stamp.version() < ClusterVersion.PROVISIONING
                    ? ""
                    : HexFormat.of().toHexDigits(stamp.timeMillis());
            tx.put(
                    OmTables.DELETED,
                    time + Rows.deleted(row, stamp.index()),
                    freed.setDeletedMillis(stamp.timeMillis()).build());
        }
    }

    /** Whether no row after this one has an earlier time. */
    public static boolean isOrderedByTime(String row) {
        return !row.startsWith("/");
    }

    /** The part of a row's name that begins with the row that had the blocks. */
    public static String withoutTime(String row) {
        return row.substring(Math.max(0, row.indexOf('/')));
    }

    /** Deletes a row whose blocks SCM has taken. */
    public static void purge(Tx tx, String row) {
        if (withoutTime(row).startsWith(OF_LEASES)) {
            tx.get(OmTables.DELETED, row)
                    .ifPresent(freed -> Counters.add(tx, OmTables.UNFREED_BYTES, -freed.getReplacedBytes()));
        }
        tx.delete(OmTables.DELETED, row);
    }
}
