package io.ozone.om.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;

/**
 * Gives rows another wanted replication, and marks the blocks that are stored otherwise.
 *
 * @param leastStriped bytes below which a key gets three replicas in place of an erasure code
 */
public record Conversion(Replication target, long leastStriped) {
    /** @throws OzoneException unless keys can be converted to this replication */
    public static Replication checked(Replication target) {
        Schemes.check(target);
        if (target.equals(Schemes.ONE_COPY)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Keys are not converted to one replica, because one failed disk would lose them. Name three replicas or an erasure code");
        }
        return target;
    }

    /** Returns the row as it would be, or an equal row. */
    public Key of(Reader stored, Bucket bucket, Key row) {
        if (!row.hasReplication() || row.getDeleteMarker() || (Directories.isDirectory(row) && row.getLength() == 0)) {
            return row;
        }
        boolean isShort = Schemes.isStriped(target) && row.getLength() > 0 && row.getLength() < leastStriped;
        Replication wanted = isShort && !row.getReplication().equals(target) ? Schemes.THREE_COPIES : target;
        Key resolved = SharedBlocks.resolve(stored, bucket, row);
        Key.Builder converted = row.toBuilder().setReplication(wanted).clearBlocks();
        for (int i = 0; i < row.getBlocksCount(); i++) {
            Block block = row.getBlocks(i);
            converted.addBlocks(BlockMarks.inRow(wanted, block, BlockMarks.storedAs(row, block))
                    .setConverting(
                            !BlockMarks.storedAs(row, resolved.getBlocks(i)).equals(wanted)));
        }
        return converted.build();
    }

    /** How much the usage of the row's bucket grows. No quota counts saved rows. */
    public static long growth(KeyRow name, Key before, Key after) {
        return KeyRows.isLive(name) ? Quotas.replicatedBytes(after) - Quotas.replicatedBytes(before) : 0;
    }

    public static boolean fits(Reader stored, Bucket bucket, long growth) {
        return growth <= 0 || growth <= Quotas.freeBytes(stored, bucket);
    }

    /** @param stored below the snapshots, which show the converted row too. The row keeps its generation */
    public static void store(Tx stored, Bucket bucket, KeyRow name, Key before, Key after) {
        stored.put(KeyRows.table(name), name.getRow(), after);
        long growth = growth(name, before, after);
        if (growth != 0) {
            stored.put(OmTables.BUCKETS, Rows.bucketOf(name.getRow()), Quotas.used(bucket, growth, 0));
        }
    }
}
