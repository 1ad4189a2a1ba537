package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.ReplicaState.Event;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.BlockId;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.datanode.WriteChunk;
import io.ozone.wire.scm.ContainerReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a container: a unit of replication full of blocks.
 *
 * <p><b>On disk.</b> A directory with an append-only data file and a descriptor with the state. Rows in the volume's
 * store say where data lies in the file: one for each block with the extents of its chunks, and one with the
 * container's statistics. So billions of small blocks need no inodes, one fdatasync serves many of them, and a copy
 * is one sequential read. Rejected: a file for each block.
 *
 * <p><b>Life cycle.</b> {@link ReplicaState} has the states and transitions, and only {@link #change} and
 * {@link #scanned} make them. A deletion keeps the state, for the readers that still run.
 *
 * <p><b>Threads.</b> While the container is open, the thread that applies its pipeline's log writes its rows.
 * Afterwards, commands of Storage Container Manager change them. Both hold this object's lock. Data is written and
 * read without it.
 *
 * <p><b>Durability.</b> Rows and data reach the page cache when an entry is applied, and stable storage at the
 * pipeline's next snapshot; until then the pipeline's log keeps them. {@link #change} makes everything durable before
 * it writes the descriptor.
 */
public final class Container {
    private static final Logger LOG = LoggerFactory.getLogger(Container.class);
    private static final int REPORTED_LOST_BLOCKS = 1_000;

    /** How far a deletion has got. */
    private enum Presence {
        PRESENT,
        /** Its deletion is being proved. */
        LEAVING,
        /** It is deleted or moved. A descriptor written now would bring back a replica without data. */
        GONE
    }

    private final long id;
    private final Volume volume;
    private final Path directory;
    private final DataFile data;
    private final DataWrites writes;
    private final OpenBlocks openBlocks;
    private final DeletedBlocks deletedBlocks;
    private final NextSegments nextSegments = new NextSegments();
    private final AtomicInteger exports = new AtomicInteger();
    private final AtomicInteger rowLosses = new AtomicInteger();

    /** Without the failure of its disk, which {@link #state()} adds. */
    private volatile ReplicaState ownState;

    private volatile Presence presence = Presence.PRESENT;
    private volatile Descriptor descriptor;
    private volatile ContainerStats stats;
    /** What SCM is told. It deletes all replicas of an empty container, and with them all records of the deletions. */
    private volatile ContainerStats reported;

    Container(Descriptor descriptor, ReplicaState state, Volume volume, Path directory, DataFile data) {
        this.id = descriptor.containerId();
        this.volume = volume;
        this.directory = directory;
        this.data = data;
        this.descriptor = descriptor;
        this.ownState = state;
        this.stats = volume.store().get(VolumeTables.STATS, id).orElse(ContainerStats.getDefaultInstance());
        if (descriptor.replicaIndex() > 0 && !stats.getChecksumOfStripes()) {
            this.stats = stats.toBuilder().clearDataChecksum().build();
        }
        this.reported = stats;
        this.writes = new DataWrites(volume, data, stats.getEnd());
        this.deletedBlocks = new DeletedBlocks(volume, id);
        this.openBlocks = new OpenBlocks(id);
        if (isOpen()) {
            openBlocks.load(volume.store());
        }
    }

    public ReplicaState state() {
        ReplicaState own = ownState;
        return volume.isFailed() ? own.after(Event.LOSE_DISK).orElse(own) : own;
    }

    /** As {@link #state}, but waits for a record of damage that is under way, which must not pass for a failed one. */
    public ReplicaState awaitState() {
        ReplicaState now = state();
        if (now != ReplicaState.DAMAGE_UNRECORDED) {
            return now;
        }
        synchronized (this) {
            return state();
        }
    }

    /** See {@link ReplicaState#mayReopen}. */
    public boolean mayReopen() {
        return awaitState().mayReopen();
    }

    public boolean isOpen() {
        return state() == ReplicaState.OPEN;
    }

    /** Whether SCM must replace it. Data that is read from it must be verified against its checksums. */
    public boolean isUnhealthy() {
        return state().reported() == ContainerState.CONTAINER_UNHEALTHY;
    }

    /** As {@link #change(Event, Provenance)}, with the provenance that the replica has. */
    public synchronized boolean change(Event event) {
        return change(event, provenance());
    }

    /**
     * Makes a transition. A replica stops taking writes only with durable rows and data.
     *
     * @param provenance what the replica was made from
     * @return whether the state changed
     */
    public synchronized boolean change(Event event, Provenance provenance) {
        Optional<ReplicaState> found = state().after(event);
        if (found.isEmpty() || isGone()) {
            return false;
        }
        ReplicaState next = found.get();
        nextSegments.clear();
        try {
            if (next.isSealed()) {
                dropUncommitted();
                data.sync();
                volume.store().flush();
            }
            enter(next, descriptor.with(next.reported(), provenance));
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR, "Container " + id + " can't be recorded as " + next + ": " + e, e);
        }
        LOG.info("Container {} is {} ({} bytes in {} blocks)", id, next, stats.getUsedBytes(), stats.getBlockCount());
        return true;
    }

    private void enter(ReplicaState next, Descriptor changed) throws IOException {
        if (next.isStored()) {
            changed.write(Descriptor.pathIn(directory, id));
            descriptor = changed;
        }
        ownState = next;
    }

    /**
     * Frees the chunks of uncommitted blocks. Committed rows and marks of lost blocks stay: a merge may have fetched
     * the same block from a member that has committed it.
     */
    private void dropUncommitted() {
        List<Long> localIds = openBlocks.localIds();
        if (!localIds.isEmpty()) {
            long applied = volume.store()
                    .get(VolumeTables.APPLIED, pipelineId())
                    .map(AppliedIndex::getIndex)
                    .orElse(0L);
            RowChange change = begin(pipelineId());
            localIds.forEach(localId -> change.free(openBlocks.remove(change.batch(), localId), applied));
            commit(change);
        }
    }

    /** Records that all data has been read and found intact. */
    public synchronized void scanned(long millis) throws IOException {
        ReplicaState now = state();
        if (!isGone() && !now.isOffline()) {
            ReplicaState next = now.after(Event.RECORD).orElse(now);
            enter(next, descriptor.with(next.reported(), provenance()).scanned(millis));
        }
    }

    /**
     * Marks the replica as damaged. It takes no more writes, clients read it when no other replica is left, and
     * Storage Container Manager replaces it.
     */
    public void damage(String reason) {
        LOG.error(
                "Container {} in {} is damaged: {}. It is kept as it is and reported as unhealthy",
                id,
                directory,
                reason);
        if (isOpen()) {
            // A restart applies no chunk of a damaged replica again.
            tryFlush();
        }
        try {
            synchronized (this) {
                if (change(Event.DAMAGE)) {
                    change(Event.RECORD);
                }
            }
        } catch (OzoneException e) {
            LOG.error("The damage of container {} can't be recorded", id, e);
        }
    }

    /** Flushes data and rows of a damaged replica, which may still be the last copy of its other blocks. */
    public boolean tryFlush() {
        if (state().isOffline()) {
            return false;
        }
        try {
            try {
                data.sync();
            } finally {
                volume.store().flush();
            }
            return true;
        } catch (IOException | OzoneException e) {
            LOG.warn("Container {} can't be flushed", id, e);
            return false;
        }
    }

    /** While this is set, the replica takes no blocks, and no other replica may count on it. */
    public synchronized void setLeaving(boolean isLeaving) {
        if (!isGone()) {
            presence = isLeaving ? Presence.LEAVING : Presence.PRESENT;
        }
    }

    /** Called before the files are deleted. */
    synchronized void markGone() {
        presence = Presence.GONE;
    }

    /** Whether its deletion is being proved, or is done. */
    public boolean isLeaving() {
        return presence != Presence.PRESENT;
    }

    boolean isGone() {
        return presence == Presence.GONE;
    }

    /**
     * Call it after rows were read. A replica that is deleted or moved loses its rows, and must not pass for one with
     * fewer.
     *
     * @throws OzoneException CONTAINER_NOT_FOUND
     */
    public void requirePresent() {
        if (isGone()) {
            throw ErrorCode.CONTAINER_NOT_FOUND.failure(
                    "The replica of container %d has just been deleted or moved", id);
        }
    }

    public long id() {
        return id;
    }

    NextSegments nextSegments() {
        return nextSegments;
    }

    Descriptor descriptor() {
        return descriptor;
    }

    public String pipelineId() {
        return descriptor.pipelineId();
    }

    /** Whether the pipeline writes this replica. A copy from another datanode belongs to no pipeline. */
    public boolean isWrittenBy(String pipeline) {
        return pipelineId().equals(pipeline);
    }

    /** Of an erasure-coded container; else 0. */
    public int replicaIndex() {
        return descriptor.replicaIndex();
    }

    public Provenance provenance() {
        return descriptor.provenance();
    }

    public long createdMillis() {
        return descriptor.createdMillis();
    }

    /** When all data was last read and found whole; 0 = never. */
    public long scannedMillis() {
        return descriptor.scannedMillis();
    }

    /** How often this process has found that rows were lost. A repair does not reset it. */
    int rowLosses() {
        return rowLosses.get();
    }

    void noticeRowLoss() {
        rowLosses.incrementAndGet();
    }

    public Volume volume() {
        return volume;
    }

    public DataFile data() {
        return data;
    }

    public DataWrites writes() {
        return writes;
    }

    public DeletedBlocks deletedBlocks() {
        return deletedBlocks;
    }

    public Path directory() {
        return directory;
    }

    public ContainerStats stats() {
        return stats;
    }

    OpenBlocks openBlocks() {
        return openBlocks;
    }

    /** @throws OzoneException CONTAINER_NOT_OPEN or CONTAINER_UNHEALTHY */
    public void requireOpen(String byPipeline) {
        if (isUnhealthy()) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged here", id);
        }
        if (!isOpen()) {
            throw ErrorCode.CONTAINER_NOT_OPEN.failure(
                    "Container %d is %s; write to a block of an open one", id, state());
        }
        if (!pipelineId().equals(byPipeline)) {
            throw ErrorCode.CONTAINER_NOT_OPEN.failure(
                    "Container %d is written by pipeline %s, not by %s", id, pipelineId(), byPipeline);
        }
    }

    /**
     * The row of a committed block. A damaged replica serves the rows it has, and can't tell which ones it lacks.
     *
     * @param bcsid commit id that the reader expects; 0 = any. A closed replica ignores it: a deposed leader may have
     *     stored the block under a lower index than the leader that acknowledged the repeated write.
     * @throws OzoneException BLOCK_NOT_COMMITTED when this replica has not applied that commit, BLOCK_NOT_FOUND,
     *     CONTAINER_UNHEALTHY
     */
    public BlockRow block(BlockId block, long bcsid) {
        // Read before the row, because the block may be committed between the two.
        long applied = stats.getBcsid();
        boolean open = openBlocks.contains(block.getLocalId());
        Optional<BlockRow> row = row(block.getLocalId());
        if (row.isPresent() && (row.get().getBcsid() >= bcsid || !isOpen())) {
            return row.get();
        }
        if (isUnhealthy()) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure(
                    "Container %d is damaged here and lacks block %d; read another replica", id, block.getLocalId());
        }
        // The commit id of a shard does not tell whether a restart has still to apply it from the log.
        if (row.isPresent() || bcsid > applied || open || replicaIndex() > 0 && isOpen()) {
            throw ErrorCode.BLOCK_NOT_COMMITTED.failure(
                    "Block %d/%d at commit %d has not reached this replica, which is at %d; read another one",
                    id, block.getLocalId(), bcsid, applied);
        }
        throw ErrorCode.BLOCK_NOT_FOUND.failure("Container %d has no block %d", id, block.getLocalId());
    }

    Optional<BlockRow> row(long localId) {
        return volume.store().get(VolumeTables.BLOCKS, RowKey.of(id, localId));
    }

    /** Whether an uncommitted block has this very chunk, and not only a repetition of it. */
    public boolean hasOpenChunk(WriteChunk chunk) {
        ChunkRow row = openBlocks.at(chunk.getBlock().getLocalId(), chunk.getOffset());
        return row != null && row.getExtent().equals(chunk.getExtent());
    }

    /** Whether a committed block has this very chunk, and not only a repetition of it. */
    public boolean hasCommittedChunk(WriteChunk chunk) {
        return row(chunk.getBlock().getLocalId()).stream()
                .flatMap(row -> row.getChunksList().stream())
                .anyMatch(row -> row.getExtent().equals(chunk.getExtent()));
    }

    /** Whether the block is committed here, or Storage Container Manager has had it deleted. */
    public boolean hasOrDeleted(long localId) {
        return volume.store().contains(VolumeTables.BLOCKS, RowKey.of(id, localId)) || deletedBlocks.contains(localId);
    }

    /** Whether the block table has a committed block, or a block is lost. */
    boolean hasBlocks() {
        try (Cursor<RowKey, BlockRow> rows = volume.store().scan(VolumeTables.BLOCKS, RowKey.of(id), null)) {
            return rows.next() || stats.getLostBlocksCount() > 0;
        }
    }

    /** Keeps the space of deleted blocks until {@link #endExport}, because their bytes may be on the way. */
    public void beginExport() {
        exports.incrementAndGet();
    }

    public void endExport() {
        exports.decrementAndGet();
    }

    public boolean isExported() {
        return exports.get() > 0;
    }

    /** Begins a change that no pipeline's log concerns. */
    RowChange begin() {
        return begin("");
    }

    RowChange begin(String pipelineId) {
        return new RowChange(id, pipelineId, volume.store().batch(), stats.toBuilder());
    }

    /** Writes the rows with the new statistics, and publishes them. */
    synchronized void commit(RowChange change) {
        Batch batch = change.batch();
        ContainerStats next = change.stats().build();
        if (!next.equals(stats)) {
            batch.put(VolumeTables.STATS, id, next);
        }
        volume.store().write(batch);
        stats = next;
        if (isEmpty(next) && !isEmpty(reported) && !isOpen()) {
            // Otherwise a crash could bring the blocks back for good. An open replica is flushed when it closes.
            volume.store().flush();
        }
        reported = next;
    }

    private static boolean isEmpty(ContainerStats stats) {
        return stats.getBlockCount() == 0 && stats.getLostBlocksCount() == 0;
    }

    /** What a copy of it takes over. */
    public ExportedReplica describe() {
        Provenance from = provenance();
        return ExportedReplica.newBuilder()
                .setState(state().reported())
                .setPipelineId(pipelineId())
                .setCreatedMillis(createdMillis())
                .setOrigin(from.origin())
                .setIncomplete(from.incomplete())
                .setLogTerm(from.logTerm())
                .setLogIndex(from.logIndex())
                .setReplicaIndex(replicaIndex())
                .setStats(stats)
                .build();
    }

    public ContainerReport report() {
        // The state comes first: a closed state must never be paired with the figures of the open replica.
        ReplicaState current = state();
        ContainerStats now = reported;
        Provenance provenance = descriptor.provenance();
        return ContainerReport.newBuilder()
                .setContainerId(id)
                .setState(current.reported())
                .setUsedBytes(now.getUsedBytes())
                .setKeyCount(now.getBlockCount())
                .setBcsid(now.getBcsid())
                .setPipelineId(pipelineId())
                .setDeletedTransaction(now.getDeletedTransaction())
                .setOrigin(provenance.origin())
                .setIncomplete(provenance.incomplete())
                .setLogTerm(provenance.logTerm())
                .setLogIndex(provenance.logIndex())
                .setReplicaIndex(replicaIndex())
                .setSlow(volume.isSlow())
                .setDiskFailed(current.isOffline())
                .setLeaving(isLeaving())
                .setDataChecksum(isUnhealthy() || isOpen() ? 0 : ContentChecksum.of(now))
                .addAllLostBlocks(
                        now.getLostBlocksList().subList(0, Math.min(REPORTED_LOST_BLOCKS, now.getLostBlocksCount())))
                .build();
    }

    @Override
    public String toString() {
        return "container " + id + " (" + state() + ")";
    }
}
