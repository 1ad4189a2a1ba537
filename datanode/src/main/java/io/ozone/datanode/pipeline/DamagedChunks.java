package io.ozone.datanode.pipeline;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.DamagedFile;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The large chunks of a log whose bytes are damaged or missing, until their replicas close.
 *
 * <p>A damaged replica takes no entries, so marking it at once would hide the intact blocks behind the chunk. Instead
 * the chunk gets its row like any other, and the rows stay equal to those of the other members. The row's checksums
 * protect readers, and let a repair fetch the bytes.
 *
 * <p>Nothing of this is stored. The pipeline takes no snapshot meanwhile, so a restart finds the chunks again. Only the
 * thread that applies the log uses this class.
 */
final class DamagedChunks {
    private final PipelineData data;
    private final PipelineSnapshot snapshot;
    private final Containers containers;
    private final Consumer<String> closePipeline;
    private final ListMultimap<Long, WriteChunk> byContainer = ArrayListMultimap.create();
    /** Damaged blocks whose last entry Raft may never have committed, each with its replica's BCSID before it. */
    private final Map<BlockId, Long> doubtful = new HashMap<>();

    DamagedChunks(PipelineData data, PipelineSnapshot snapshot, Containers containers, Consumer<String> closePipeline) {
        this.data = data;
        this.snapshot = snapshot;
        this.containers = containers;
        this.closePipeline = closePipeline;
    }

    boolean isEmpty() {
        return byContainer.isEmpty();
    }

    /**
     * The chunk's bytes, if they are intact.
     *
     * @throws IOException see {@link PipelineData#findWhole}
     */
    Optional<ByteBuffer> read(Container container, WriteChunk chunk) throws IOException {
        if (!chunk.getData().isEmpty() || chunk.getExtent().getLength() == 0) {
            return Optional.of(chunk.getData().asReadOnlyByteBuffer());
        }
        // In a file that has lost bytes, its length is no evidence for a chunk without checksums.
        return hasChecksums(chunk) || !byContainer.containsKey(container.id())
                ? data.findWhole(container, chunk)
                : Optional.empty();
    }

    boolean affects(BlockId block) {
        return !isEmpty()
                && byContainer.get(block.getContainerId()).stream()
                        .anyMatch(chunk -> chunk.getBlock().equals(block));
    }

    /** Returns false for a chunk without checksums, which must get no row: the row would pass off zeros as data. */
    boolean add(Container container, WriteChunk chunk) {
        container.data().noticeDamagedChunk();
        if (hasChecksums(chunk)) {
            byContainer.put(container.id(), chunk);
            return true;
        }
        // Later small chunks may have rows already, and their only bytes in the log.
        snapshot.skipped(container.id());
        if (container.hasCommittedChunk(chunk)) {
            mark(container, chunk);
        }
        return false;
    }

    /** Adds a chunk that Raft has committed. A chunk without checksums marks its replica at once. */
    void addCommitted(Container container, WriteChunk chunk) {
        if (isEmpty()) {
            closePipeline.accept("in container " + container.id() + ", " + describe(chunk));
        }
        if (!add(container, chunk) && container.isOpen()) {
            mark(container, chunk);
        }
    }

    /** Called before any chunk is applied without Raft. */
    void beforeFinishing(Container container, WriteChunk chunk) {
        BlockId block = chunk.getBlock();
        if (chunk.getEndOfBlock() && affects(block) && !container.hasOrDeleted(block.getLocalId())) {
            doubtful.put(block, container.stats().getBcsid());
        }
    }

    /** A writer's repetition of a chunk is acknowledged and freed, so its bytes must first replace the damaged ones. */
    void repairFrom(Container container, WriteChunk chunk) throws IOException {
        if (!affects(chunk.getBlock())) {
            return;
        }
        for (WriteChunk damaged : List.copyOf(byContainer.get(container.id()))) {
            Optional<ByteBuffer> bytes = repeats(chunk, damaged) ? read(container, chunk) : Optional.empty();
            if (bytes.isPresent()) {
                container.writes().write(damaged.getExtent().getPosition(), bytes.get());
                byContainer.remove(container.id(), damaged);
            }
        }
    }

    private static boolean repeats(WriteChunk chunk, WriteChunk other) {
        return chunk.getBlock().equals(other.getBlock())
                && chunk.getOffset() == other.getOffset()
                && chunk.getExtent().getLength() == other.getExtent().getLength()
                && chunk.getChecksum().equals(other.getChecksum());
    }

    /**
     * Called before a replica closes. Marks it as damaged if a committed block has a damaged chunk.
     *
     * <p>An entry that is not known to be committed may be a write that a power failure has torn. No other member may
     * have its block, and a replica with that block could be neither repaired nor removed. So the replica is
     * quasi-closed as incomplete, without the block, and the log is kept. A merge fetches the block from a member
     * that has it intact.
     */
    void resolve(Container container, long logTerm, long logIndex) {
        if (!byContainer.containsKey(container.id()) || container.state().isOffline()) {
            return;
        }
        List<WriteChunk> inBlocks = byContainer.get(container.id()).stream()
                .filter(container::hasCommittedChunk)
                .toList();
        List<BlockId> leftOut = inBlocks.stream()
                .map(WriteChunk::getBlock)
                .filter(doubtful::containsKey)
                .toList();
        inBlocks.stream()
                .filter(chunk -> !doubtful.containsKey(chunk.getBlock()))
                .findFirst()
                .ifPresent(chunk -> mark(container, chunk));
        if (!leftOut.isEmpty()) {
            snapshot.skipped(container.id());
            // The state comes first: after a crash, an open replica would not know that it lacks blocks.
            container.change(ReplicaState.Event.QUASI_CLOSE, new Provenance("", true, logTerm, logIndex));
            if (!container.mayReopen()) {
                leftOut.forEach(block -> BlockChanges.leaveOut(container, block.getLocalId(), doubtful.get(block)));
                container.volume().store().flush();
            }
            containers.changed(container.id());
        }
        if (!container.isUnhealthy()) {
            DamagedFile.restoreLength(container);
        }
        byContainer.removeAll(container.id());
    }

    private void mark(Container container, WriteChunk chunk) {
        container.damage(describe(chunk));
        containers.changed(container.id());
    }

    private static String describe(WriteChunk chunk) {
        return "the chunk at " + chunk.getExtent().getPosition() + " is missing or does not match its log entry";
    }

    private static boolean hasChecksums(WriteChunk chunk) {
        return !chunk.getChecksum().getValues().isEmpty();
    }
}
