package io.ozone.datanode.container;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.server.DurableFiles;
import io.ozone.wire.Checksum;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportedBlock;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.datanode.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of a container that this datanode receives. Its files are in a temporary directory until they and the rows are
 * on stable storage. One rename then makes the replica visible. The start removes unfinished ones.
 *
 * <p>Each chunk is verified, and chunks are stored one after the other, so a copy has no gaps of deleted blocks. The
 * bytes of each reply go straight to the disk: clients would wait for a disk that is given many of them at once. When a
 * stream breaks, the next one goes on at {@link #nextLocalId}.
 *
 * <p>One thread uses it.
 */
public final class IncomingReplica implements ChunkSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingReplica.class);
    /** Where the page cache must be used, syncing often keeps the disk from being busy for seconds at the end. */
    private static final long SYNC_BYTES = 32 << 20;

    private final ReplicaFiles files;
    private final Consumer<Container> onEnd;
    private final DeletedBlocks deletedBlocks;
    private final Volume volume;
    private final long id;
    private final Path directory;
    private final DataFile file;
    private long expected;

    /** As the first stream described the source; null before that. */
    private ExportedReplica source;

    private long deletedTransaction;
    private long position;
    private long syncedPosition;

    private long nextLocalId;

    // The block that has arrived in part.
    private BlockRow partial;
    private BlockRow.Builder stored;
    private long partialPosition;

    private final Set<Long> lost = new TreeSet<>();
    private boolean finished;

    /** @param onEnd gets the finished replica, or null if the copy is given up */
    IncomingReplica(ReplicaFiles files, Volume volume, long id, long bytes, Consumer<Container> onEnd) {
        this.files = files;
        this.onEnd = onEnd;
        this.deletedBlocks = new DeletedBlocks(volume, id);
        this.volume = volume;
        this.id = id;
        this.directory = volume.incomingContainers().resolve(Long.toString(id));
        try {
            if (Files.exists(directory)) {
                ReplicaRemoval.deleteFiles(directory);
            }
            Path target = ReplicaFiles.directory(volume, id);
            if (Files.exists(target) && ReplicaFiles.isUnfinished(target, id)) {
                ReplicaRemoval.deleteFiles(target);
            }
            ReplicaRemoval.dropRows(volume, id);
            DurableFiles.createDirectories(directory);
            Files.createFile(DataFile.pathIn(directory, id));
            file = files.dataFile(volume, directory, id);
        } catch (IOException e) {
            throw failure(e);
        }
        expect(bytes);
    }

    public Volume volume() {
        return volume;
    }

    /** The block at which the next stream must begin. */
    public long nextLocalId() {
        return nextLocalId;
    }

    /** Records that the blocks before this one need not be computed again. */
    public void computedUpTo(long localId) {
        nextLocalId = localId;
    }

    public long storedBytes() {
        return position;
    }

    /**
     * Called before a stream from another source. What a quasi-closed replica has depends on the member that wrote it,
     * so a copy of one can't go on from another source and starts again.
     */
    public void changeSource() {
        dropPartial();
        if (source != null && source.getState() != ContainerState.CONTAINER_CLOSED) {
            ReplicaRemoval.dropRows(volume, id);
            source = null;
            position = 0;
            syncedPosition = 0;
            lost.clear();
            nextLocalId = 0;
        }
    }

    /**
     * Stores the blocks of a reply, all or none.
     *
     * @param all its data
     * @throws OzoneException CHECKSUM_MISMATCH, CORRUPT when the reply contradicts itself, IO_ERROR
     */
    public void add(ExportReply reply, ByteBuffer all) {
        if (reply.hasReplica()) {
            begin(reply.getReplica());
        }
        if (source == null) {
            throw corrupt("the stream does not begin with the replica");
        }
        long resumeAt = nextLocalId;
        long resumePosition = partial == null ? position : partialPosition;
        try {
            addAll(reply, all);
        } catch (RuntimeException e) {
            // No row of this reply is written, so the next stream must send its blocks again.
            nextLocalId = resumeAt;
            position = resumePosition;
            partial = null;
            throw e;
        }
    }

    private void addAll(ExportReply reply, ByteBuffer all) {
        position = DataFile.aligned(position);

        ByteBuffer data = all.duplicate();
        long start = position;
        Batch batch = volume.store().batch();
        for (ExportedBlock block : reply.getBlocksList()) {
            add(block, data, batch);
        }
        if (data.hasRemaining()) {
            throw corrupt("a reply has bytes of no block");
        }
        write(all, start);
        reply.getDeletedBlocksList().forEach(localId -> deletedBlocks.add(batch, localId));
        volume.store().write(batch);
    }

    /** Stores a chunk that was computed here, and returns its row. It counts with {@link #addBlock}. */
    @Override
    public ChunkRow addChunk(long offset, Checksum checksum, ByteBuffer data) {
        long start = DataFile.aligned(position);
        position = start + data.remaining();
        write(data, start);
        return ChunkRow.newBuilder()
                .setOffset(offset)
                .setChecksum(checksum)
                .setExtent(Extent.newBuilder().setPosition(start).setLength(data.remaining()))
                .build();
    }

    @Override
    public void dropChunks(List<ChunkRow> chunks) {
        if (!chunks.isEmpty()) {
            position = ChunkRun.position(chunks.get(0));
        }
    }

    public void addBlock(long localId, BlockRow row) {
        Batch batch = volume.store().batch();
        batch.put(VolumeTables.BLOCKS, RowKey.of(id, localId), row);
        volume.store().write(batch);
    }

    /** Records a block that the sources have deleted. */
    public void addDeleted(long localId) {
        Batch batch = volume.store().batch();
        deletedBlocks.add(batch, localId);
        volume.store().write(batch);
    }

    /** Records a block that can't be computed, so that it is reported. */
    public void addLost(long localId) {
        if (lost.add(localId) && lost.size() > BlockChanges.MAX_LOST_BLOCKS) {
            // A replica that reported only some of them could later pass for an intact one.
            throw corrupt("more than " + BlockChanges.MAX_LOST_BLOCKS
                    + " of its blocks are lost; start dead datanodes, and mount failed disks");
        }
    }

    /** The next stream sends the block that has arrived in part again. */
    private void dropPartial() {
        if (partial != null) {
            position = partialPosition;
            partial = null;
        }
    }

    /** Before the blocks of a source. */
    public void begin(ExportedReplica replica) {
        dropPartial();
        long deleted = replica.getStats().getDeletedTransaction();
        if (source == null) {
            source = replica;
            deletedTransaction = deleted;
        }
        replica.getStats().getLostBlocksList().forEach(this::addLost);
        // A deletion that one of the sources has missed may be missing here.
        deletedTransaction = Math.min(deletedTransaction, deleted);
    }

    private void add(ExportedBlock block, ByteBuffer data, Batch batch) {
        if (block.hasRow()) {
            if (partial != null || block.getLocalId() < nextLocalId) {
                throw corrupt("block " + block.getLocalId() + " is out of order");
            }
            partial = block.getRow();
            stored = partial.toBuilder().clearChunks();
            partialPosition = position;

            nextLocalId = block.getLocalId();
        } else if (partial == null || block.getLocalId() != nextLocalId) {
            throw corrupt("block " + block.getLocalId() + " has no beginning");
        }
        for (int i = 0; i < block.getChunks(); i++) {
            store(data);
        }
        if (stored.getChunksCount() == partial.getChunksCount()) {
            batch.put(VolumeTables.BLOCKS, RowKey.of(id, nextLocalId), stored.build());

            nextLocalId++;
            partial = null;
        }
    }

    private void store(ByteBuffer data) {
        if (stored.getChunksCount() == partial.getChunksCount()) {
            throw corrupt("block " + nextLocalId + " has too many chunks");
        }
        ChunkRow chunk = partial.getChunks(stored.getChunksCount());
        int length = Math.toIntExact(chunk.getExtent().getLength());
        if (length > data.remaining()) {
            throw corrupt("block " + nextLocalId + " is cut off");
        }
        Checksums.verify(
                chunk.getChecksum(),
                data.slice(data.position(), length),
                "copy of block " + id + "/" + nextLocalId + " at offset " + chunk.getOffset());
        data.position(data.position() + length);
        stored.addChunks(chunk.toBuilder()
                .setExtent(Extent.newBuilder().setPosition(position).setLength(length)));
        position += length;
    }

    private void write(ByteBuffer data, long at) {
        try {
            file.writeDirect(at, data);
            expect(Math.max(0, expected - data.remaining()));
            if (position - syncedPosition >= SYNC_BYTES) {
                file.sync();
                syncedPosition = position;
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void expect(long bytes) {
        volume.expect(bytes - expected);
        expected = bytes;
    }

    /** Makes it a replica that has lost rows: it is damaged, and claims no commit. */
    void markIncomplete() {
        source = source.toBuilder()
                .setState(ContainerState.CONTAINER_UNHEALTHY)
                .clearStats()
                .build();
    }

    /** Makes the replica durable and visible. */
    public void finish() {
        onEnd.accept(complete());
    }

    /** Makes the replica durable; the caller makes it visible, or else erases it. */
    Container complete() {
        return complete(DurableFiles::syncDirectory);
    }

    /** The system call. */
    interface DirectorySync {
        void sync(Path directory) throws IOException;
    }

    Container complete(DirectorySync directories) {
        if (source == null || partial != null) {
            throw corrupt("the stream ended too early");
        }
        lost.removeIf(localId -> volume.store().contains(VolumeTables.BLOCKS, RowKey.of(id, localId))
                || deletedBlocks.contains(localId));
        ContainerStats stats = ContentChecksum.ofRows(volume, id)
                .addAllLostBlocks(lost)
                .setBcsid(source.getStats().getBcsid())
                .setEnd(position)
                .setDeletedTransaction(deletedTransaction)
                .build();
        Descriptor descriptor = new Descriptor(
                id,
                source.getState(),
                "",
                source.getCreatedMillis(),
                0,
                new Provenance(source.getOrigin(), source.getIncomplete(), source.getLogTerm(), source.getLogIndex()),
                source.getReplicaIndex());
        Path target = ReplicaFiles.directory(volume, id);
        try {
            file.truncate(position);
            if (file.size() < position) {
                // The last reply had no bytes, and nothing has filled the last block.
                file.write(position - 1, ByteBuffer.allocate(1));
            }
            file.sync();
            file.close();
            Batch batch = volume.store().batch();
            batch.put(VolumeTables.STATS, id, stats);
            volume.store().write(batch);
            volume.store().flush();
            descriptor.write(Descriptor.pathIn(directory, id));
            moveTo(target, directories);
        } catch (IOException e) {
            throw failure(e);
        }
        finished = true;
        expect(0);
        volume.spaceChanged();
        LOG.info("Container {} is copied: {} bytes in {} blocks", id, stats.getUsedBytes(), stats.getBlockCount());
        return files.open(descriptor, volume, target);
    }

    private void moveTo(Path target, DirectorySync directories) throws IOException {
        DurableFiles.createDirectories(target.getParent());
        Files.move(directory, target, StandardCopyOption.ATOMIC_MOVE);
        try {
            directories.sync(target.getParent());
        } catch (IOException e) {
            try {
                // It would block each later copy, and the next start would find a replica without rows.
                Files.move(target, directory, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Removes an unfinished copy. */
    @Override
    public void close() {
        if (finished) {
            return;
        }
        expect(0);
        try {
            file.close();
            ReplicaRemoval.dropRows(volume, id);
            ReplicaRemoval.deleteFiles(directory);
        } catch (IOException | OzoneException e) {
            LOG.warn("The unfinished copy {} can't be removed; the next start tries again", directory, e);
        } finally {
            onEnd.accept(null);
        }
    }

    private OzoneException corrupt(String what) {
        return ErrorCode.CORRUPT.failure("The copy of container %d can't be used: %s", id, what);
    }

    private OzoneException failure(IOException e) {
        return new OzoneException(
                ErrorCode.IO_ERROR, "A copy of container " + id + " can't be written to " + directory + ": " + e, e);
    }
}
