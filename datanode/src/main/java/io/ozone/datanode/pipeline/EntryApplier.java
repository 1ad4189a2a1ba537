package io.ozone.datanode.pipeline;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.BlockDeletion;
import io.ozone.datanode.container.ChunkChanges;
import io.ozone.datanode.container.ChunkResult;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Fences;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.Store;
import io.ozone.raft.ratis.ReplyMessage;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.CloseContainerEntry;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the entries of a pipeline's log to the containers of this datanode. */
final class EntryApplier {
    private static final Logger LOG = LoggerFactory.getLogger(EntryApplier.class);

    private final String pipelineId;
    private final Containers containers;
    private final PipelineEvents events;
    private final DamagedChunks damagedChunks;
    private final PipelineSnapshot snapshot;
    /** The last entry that each volume had recorded as applied at the start. */
    private final Map<Volume, AppliedIndex> recordedAtStart = new HashMap<>();
    /** Containers whose closing entry this process has applied. No member takes their later chunks. */
    private final Set<Long> closed = new HashSet<>();

    EntryApplier(
            String pipelineId,
            Containers containers,
            PipelineEvents events,
            DamagedChunks damagedChunks,
            PipelineSnapshot snapshot) {
        this.pipelineId = pipelineId;
        this.containers = containers;
        this.events = events;
        this.damagedChunks = damagedChunks;
        this.snapshot = snapshot;
    }

    /** Reads from each volume which entries its rows contain. */
    void open(Volumes volumes) {
        for (Volume volume : volumes.working()) {
            try {
                volume.requireStore(() -> volume.store().get(VolumeTables.APPLIED, pipelineId))
                        .ifPresent(applied -> recordedAtStart.put(volume, applied));
            } catch (OzoneException e) {
                // No entry is applied to the replicas of a failed volume.
                if (!volume.isFailed()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Returns the container. At the pipeline's first chunk of it here, creates it and records it in the snapshot, so
     * that a restart notices when its directory is missing. Empty when this datanode has deleted its replica or copied
     * one from another datanode: entries of it are skipped.
     */
    Optional<Container> containerOf(long containerId) {
        return containerOf(containerId, 0);
    }

    /** A replica with an index is created before its first entry is proposed, so entries need not name the index. */
    Optional<Container> containerOf(long containerId, int replicaIndex) {
        boolean known = snapshot.containers().contains(containerId);
        if (!known && !snapshot.isCut(containerId) && containers.isCopy(containerId, pipelineId)) {
            snapshot.cut(containerId);
        }
        if (snapshot.isCut(containerId)) {
            return Optional.empty();
        }
        Container container = containers.getOrCreate(containerId, pipelineId, replicaIndex);
        if (!known && snapshot.add(containerId)) {
            containers.changed(containerId);
        }
        // A copy may have taken its place since the first look, and the log's extents mean nothing in that file.
        return snapshot.isCut(containerId) ? Optional.empty() : Optional.of(container);
    }

    /**
     * @param replayed whether Raft applies an entry from before the start, whose large chunk may be lost
     * @return for the proposer: a {@link ReplyMessage} with a {@link ChunkResult} for each chunk; empty = success
     */
    Message apply(LogEntry entry, AppliedIndex at, boolean replayed) throws IOException {
        switch (entry.getEntryCase()) {
            case WRITE_CHUNK, WRITE_BLOCKS:
                return applyChunks(chunksOf(entry), at, replayed);
            case CLOSE_CONTAINER:
                return applyClose(entry.getCloseContainer(), at);
            case DELETE_BLOCKS:
                return applyDelete(entry.getDeleteBlocks(), at);
            case BARRIER:
                BlockId fenced = entry.getBarrier().getFenced();
                containers
                        .find(fenced.getContainerId())
                        .filter(Container::isOpen)
                        .ifPresent(container -> Fences.add(container, fenced.getLocalId(), at));
                return Message.EMPTY;
            default:
                throw ErrorCode.CORRUPT.failure(
                        "entry %d has a type that this release does not support", at.getIndex());
        }
    }

    /** The chunks of an entry, which belong to one container. */
    static List<WriteChunk> chunksOf(LogEntry entry) {
        return entry.hasWriteChunk()
                ? List.of(entry.getWriteChunk())
                : entry.getWriteBlocks().getChunksList();
    }

    private Message applyChunks(List<WriteChunk> chunks, AppliedIndex at, boolean replayed) throws IOException {
        // A large chunk, and one of a later segment, is always alone in its entry.
        WriteChunk last = chunks.get(chunks.size() - 1);
        Optional<Container> found = containerOf(last.getBlock().getContainerId());
        if (found.isEmpty()) {
            return new ReplyMessage(Collections.nCopies(
                    chunks.size(),
                    ChunkResult.refused(ErrorCode.CONTAINER_NOT_OPEN.failure(
                            "Container %d is closed", last.getBlock().getContainerId()))));
        }
        Container container = found.get();
        if (replayed
                && container.isOpen()
                && damagedChunks.read(container, last).isEmpty()) {
            damagedChunks.addCommitted(container, last);
        }
        if (!container.isOpen()) {
            chunks.forEach(chunk -> skip(container, chunk, at.getIndex()));
        }
        if (container.isUnhealthy()) {
            if (replayed) {
                return Message.EMPTY;
            }
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("container %d is damaged on this member", container.id());
        }
        if (container.isOpen()) {
            writeData(container, chunks);
        }

        AppliedIndex applied = at;
        if (isRecorded(container, at.getIndex())) {
            if (!container.isOpen() || isInRows(container, last, at.getIndex())) {
                return Message.EMPTY;
            }
            applied = recordedAtStart.get(container.volume());
        }
        // Read first, because an entry that fails is applied again.
        boolean fenced = Fences.stop(container, last.getBlock().getLocalId());
        List<ChunkResult> results = ChunkChanges.addChunks(container, chunks, pipelineId, at.getIndex(), applied);
        return new ReplyMessage(IntStream.range(0, chunks.size())
                .mapToObj(i -> acknowledge(chunks.get(i), results.get(i), fenced))
                .toList());
    }

    private void writeData(Container container, List<WriteChunk> chunks) throws IOException {
        ByteString data = ByteString.copyFrom(Lists.transform(chunks, WriteChunk::getData));
        if (!data.isEmpty()) {
            container.writes().write(chunks.get(0).getExtent().getPosition(), data.asReadOnlyByteBuffer());
        }
        for (WriteChunk chunk : chunks) {
            damagedChunks.repairFrom(container, chunk);
        }
        snapshot.wrote(container);
    }

    /** Some chunks are stored, but not acknowledged. */
    private ChunkResult acknowledge(WriteChunk chunk, ChunkResult result, boolean fenced) {
        if (result.refusal() != null) {
            return result;
        }
        if (fenced) {
            return ChunkResult.refused(ErrorCode.SESSION_NOT_FOUND.failure(
                    "The file can't be written further: another client has recovered its lease"));
        }
        if (chunk.getEndOfBlock() && damagedChunks.affects(chunk.getBlock())) {
            // The writer still has the bytes, and writes them to another block.
            return ChunkResult.refused(ErrorCode.CONTAINER_UNHEALTHY.failure(
                    "Block %d/%d is damaged here: write another block",
                    chunk.getBlock().getContainerId(), chunk.getBlock().getLocalId()));
        }
        return result;
    }

    private boolean isRecorded(Container container, long index) {
        AppliedIndex recorded = recordedAtStart.get(container.volume());
        return recorded != null && index <= recorded.getIndex();
    }

    /**
     * An earlier process may have skipped a replica's entries while it applied others to the same volume, so each
     * replica records its own last chunk. Without that record, the replica has got no chunk, or all from a release
     * before 0.3; then only the end of its data tells. After a rollback, that release has left the record behind.
     */
    private boolean isInRows(Container container, WriteChunk chunk, long index) {
        if (!isRecorded(container, index)) {
            return false;
        }
        ContainerStats stats = container.stats();
        long end = chunk.getExtent().getPosition() + chunk.getExtent().getLength();
        boolean byEnd = end <= stats.getEnd() && (stats.getEnd() > 0 || index <= stats.getBcsid());
        return container
                .volume()
                .store()
                .get(VolumeTables.APPLIED, VolumeTables.lastChunkOf(container.id()))
                .map(last -> index <= last.getIndex()
                        || (container.isOpen()
                                && ((stats.getBcsid() > last.getIndex() && byEnd) || container.hasOpenChunk(chunk))))
                .orElse(byEnd);
    }

    /**
     * For a chunk whose replica is not open: keeps the log, unless the rows prove that the replica does not need it.
     */
    void skip(Container container, WriteChunk chunk, long index) {
        if (!chunk.getEndOfBlock() || container.mayReopen()) {
            // Only the last chunk makes a block. The log waits for a replica that may reopen in any case.
            return;
        }
        Provenance from = container.provenance();
        boolean afterClose = container.state() == ReplicaState.CLOSED && from.logIndex() > 0 && index > from.logIndex();
        if (!afterClose && !closed.contains(container.id()) && !provesBlock(container, chunk, index)) {
            snapshot.skipped(container.id());
        }
    }

    private boolean provesBlock(Container container, WriteChunk chunk, long index) {
        if (container.state().isOffline()) {
            return false;
        }
        try {
            // Releases before 0.3 did not remember deleted blocks.
            boolean appliedBefore = !container.provenance().incomplete() && isInRows(container, chunk, index);
            return appliedBefore || container.hasOrDeleted(chunk.getBlock().getLocalId());
        } catch (OzoneException e) {
            if (!Store.showsDamage(e)) {
                throw e;
            }
            LOG.warn("The rows of container {} can't be read, so its log is kept", container.id(), e);
            return false;
        }
    }

    private Message applyClose(CloseContainerEntry entry, AppliedIndex at) {
        long containerId = entry.getContainerId();
        if (entry.getCreate() || containers.find(containerId).isPresent()) {
            closed.add(containerId);
        }
        if (entry.getCreate() && containers.find(containerId).isEmpty()) {
            createToClose(containerId);
        }
        containers
                .find(containerId)
                .filter(container -> container.isWrittenBy(pipelineId))
                .ifPresent(container -> {
                    damagedChunks.resolve(container, at.getTerm(), at.getIndex());
                    if (close(container, at)) {
                        snapshot.closed(container);
                    }
                    containers.changed(containerId);
                });
        return Message.EMPTY;
    }

    private boolean close(Container container, AppliedIndex at) {
        boolean cut = snapshot.isCut(container.id());
        synchronized (container) {
            // A replica whose entries are skipped may lack blocks, and so may one that was salvaged since.
            return cut || container.provenance().incomplete()
                    ? container.change(ReplicaState.Event.QUASI_CLOSE, Provenance.WITHOUT_LOG)
                    : container.change(
                            ReplicaState.Event.CLOSE, new Provenance("", false, at.getTerm(), at.getIndex()));
        }
    }

    /**
     * The leader creates its replica before the first chunk is in the log. Should that chunk follow the closing entry,
     * it would create an open replica here, and only the leader would refuse it.
     */
    private void createToClose(long containerId) {
        try {
            containerOf(containerId);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.DISK_OUT_OF_SPACE) {
                throw e;
            }
            // Full disks are a common reason for a close, and must not stop the pipeline.
            snapshot.cut(containerId);
        }
    }

    private Message applyDelete(DeleteBlocksEntry entry, AppliedIndex at) {
        Optional<Container> container = containers.find(entry.getContainerId());
        boolean done = container.isEmpty() || delete(container.get(), entry, at);
        if (done) {
            // The report shows the deletion, and goes before the confirmation or with it.
            containers.changed(entry.getContainerId());
            events.blocksDeleted(entry.getTransactionId());
        }
        return Message.EMPTY;
    }

    private boolean delete(Container container, DeleteBlocksEntry entry, AppliedIndex at) {
        if (container.state().isOffline() || container.mayReopen()) {
            // The volume would record this entry as applied, and skip the chunks before it when it works again.
            return false;
        }
        if (isRecorded(container, at.getIndex())) {
            return container.stats().getDeletedTransaction() >= entry.getTransactionId();
        }
        return BlockChanges.delete(
                container,
                new BlockDeletion(entry.getLocalIdsList(), entry.getTransactionId(), entry.getPrevious()),
                pipelineId,
                at.getIndex(),
                at);
    }
}
