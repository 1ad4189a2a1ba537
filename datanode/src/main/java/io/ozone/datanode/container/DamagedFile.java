package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the data file of a damaged replica fit for a repair in place. A write behind the end of a short file leaves
 * holes, which read as zeros. Only the replica's state and the checksums of its chunks then show the damage.
 */
@NullMarked
public final class DamagedFile {
    private DamagedFile() {}

    /**
     * @param refill whether other replicas will fill a new file
     * @throws OzoneException when the file must not be written
     */
    public static void prepare(Container replica, boolean refill) throws IOException {
        if (ReplicaFiles.findFlaw(replica).isPresent()) {
            requireRecordedDamage(replica);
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
     * Call it before a change that would hide the damage from the next start.
     *
     * @throws OzoneException IO_ERROR when the damage is known only in memory, and can't be recorded now
     */
    static void requireRecordedDamage(Container replica) {
        Path descriptor = Descriptor.pathIn(replica.directory(), replica.id());
        synchronized (replica) {
            if (replica.state() == ReplicaState.DAMAGE_UNRECORDED) {
                replica.change(ReplicaState.Event.RECORD);
            }
            replica.requirePresent();
            ReplicaState state = replica.state();
            if (state.isOffline()) {
                throw ErrorCode.IO_ERROR.failure(
                        "The disk of container %d has failed, or its log is missing", replica.id());
            }
            if (state == ReplicaState.NO_DESCRIPTOR && !Files.notExists(descriptor)) {
                // It may become readable again, and is the only record of an open replica's pipeline.
                throw ErrorCode.IO_ERROR.failure(
                        "%s was unreadable at the start. Make it readable and restart the datanode. Move it away only if"
                                + " its content is lost, because no log can be applied to the replica without it",
                        descriptor);
            }
        }
    }

    /** Extends a data file whose missing end belongs to no block. A short file would count as damage for ever. */
    public static void restoreLength(Container replica) {
        DataFile data = replica.data();
        long end = replica.stats().getEnd();
        try {
            if (Files.exists(data.path()) && data.size() < end && data.size() >= endOfBlocks(replica)) {
                replica.writes().write(end - 1, ByteBuffer.allocate(1));
                data.sync();
            }
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, data + " can't be extended: " + e, e);
        }
    }

    private static long endOfBlocks(Container replica) {
        long end = 0;
        for (CommittedBlocks blocks = new CommittedBlocks(replica, 0); blocks.hasNext(); ) {
            end = blocks.next().block().getChunksList().stream()
                    .mapToLong(ChunkRun::end)
                    .reduce(end, Math::max);
        }
        return end;
    }

    /**
     * Keeps new blocks out of all old extents, even if the statistics are lost and the file is short. Bytes without a
     * row may be all that is left of a block, and the space of deleted and uncommitted blocks may be freed later.
     */
    public static void reserveOldExtents(Container replica) throws IOException {
        replica.writes().reserveUpTo(Math.max(replica.data().size(), endOfBlocks(replica)));
        reserve(replica, VolumeTables.OPEN_CHUNKS, ChunkRow::getExtent);
        reserve(replica, VolumeTables.RECLAIM, ReclaimRow::getExtent);
        reserve(replica, VolumeTables.FRAGMENTS, Function.identity());
    }

    private static <V> void reserve(Container replica, Table<RowKey, V> table, Function<V, Extent> extentOf) {
        try (Cursor<RowKey, V> rows = replica.volume().store().scan(table, RowKey.of(replica.id()), null)) {
            while (rows.next()) {
                Extent extent = extentOf.apply(rows.value());
                replica.writes().reserveUpTo(extent.getPosition() + extent.getLength());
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
