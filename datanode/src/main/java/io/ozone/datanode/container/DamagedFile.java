package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the data file of a damaged replica fit for a repair in place. A write behind the end of a short file leaves
 * holes, which read as zeros. Only the replica's state and the checksums of its chunks then show the damage.
 */
@NullMarked
public final class DamagedFile {
    private DamagedFile() {}

    /** Why the file is not as the replica's rows say, without a look at its data; empty = it is. */
    public static Optional<String> findFlaw(Container replica) {
        return ReplicaLoading.findFlaw(replica);
    }

    /**
     * @param refill whether other replicas will fill a new file
     * @throws OzoneException when the file must not be written
     */
    public static void prepare(Container replica, boolean refill) throws IOException {
        if (findFlaw(replica).isPresent()) {
            replica.requireRecordedDamage();
        }
        DataFile file = replica.data();
        boolean exists = Files.exists(file.path());
        if (exists) {
            // The operator may have put another file in its place. The scan reads that one, and so must all others.
            file.suspend();
        }
        requireChecksumsBehind(replica, exists ? file.size() : 0);
        if (!exists && refill) {
            replica.volume().requireReadable();
            replica.volume().requireSpace(replica.stats().getUsedBytes());
            file.createIfMissing();
        }
    }

    /**
     * Keeps new blocks out of all old extents, even if the statistics are lost and the file is short. Bytes without a
     * row may be all that is left of a block, and the space of deleted and uncommitted blocks may be freed later.
     */
    public static void reserveOldExtents(Container replica) throws IOException {
        replica.reserveUpTo(Math.max(replica.data().size(), replica.endOfBlocks()));
        reserve(replica, VolumeTables.OPEN_CHUNKS, ChunkRow::getExtent);
        reserve(replica, VolumeTables.RECLAIM, ReclaimRow::getExtent);
        reserve(replica, VolumeTables.FRAGMENTS, Function.identity());
    }

    private static <V> void reserve(Container replica, Table<RowKey, V> table, Function<V, Extent> extentOf) {
        try (Cursor<RowKey, V> rows = replica.volume().store().scan(table, RowKey.of(replica.id()), null)) {
            while (rows.next()) {
                Extent extent = extentOf.apply(rows.value());
                replica.reserveUpTo(extent.getPosition() + extent.getLength());
            }
        }
    }

    private static void requireChecksumsBehind(Container replica, long fileEnd) {
        for (CommittedBlocks blocks = new CommittedBlocks(replica, 0); blocks.hasNext(); ) {
            CommittedBlocks.Row row = blocks.next();
            for (ChunkRow chunk : row.block().getChunksList()) {
                if (chunk.getExtent().getLength() > 0
                        && ChunkRun.end(chunk) > fileEnd
                        && chunk.getChecksum().getValues().isEmpty()) {
                    throw ErrorCode.CONTAINER_UNHEALTHY.failure(
                            "%s lacks block %d, which has no checksums, and can't be repaired in place. SCM replaces"
                                    + " the replica when another datanode has room for a copy",
                            replica.data().path(), row.localId());
                }
            }
        }
    }
}
