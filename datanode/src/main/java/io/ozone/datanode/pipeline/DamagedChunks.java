package io.ozone.datanode.pipeline;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaEvent;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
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
    private final ListMultimap<Long, Damage> byContainer = ArrayListMultimap.create();

    /**
     * @param committed whether Raft is known to have committed the chunk's entry
     * @param bcsid the replica's BCSID before that entry
     */
    private record Damage(WriteChunk chunk, boolean committed, long bcsid) {
        boolean isRepeatedBy(WriteChunk other) {
            return chunk.getBlock().equals(other.getBlock())
                    && chunk.getOffset() == other.getOffset()
                    && chunk.getExtent().getLength() == other.getExtent().getLength()
                    && chunk.getChecksum().equals(other.getChecksum());
        }
    }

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

    /** A chunk without checksums marks its replica at once, because its row would pass off zeros as data. */
    void addCommitted(Container container, WriteChunk chunk) {
        if (isEmpty()) {
            closePipeline.accept("in container " + container.id() + ", " + describe(chunk));
        }
        if (hasChecksums(chunk)) {
            byContainer.put(container.id(), new Damage(chunk, true, 0));
        } else {
            mark(container, chunk);
        }
    }

    /**
     * Adds a chunk that Raft has not applied in this process.
     *
     * @return false when the chunk must get no row
     */
    boolean addUnapplied(Container container, WriteChunk chunk) {
        if (hasChecksums(chunk)) {
            byContainer.put(
                    container.id(),
                    new Damage(
                            chunk,
                            container.hasCommittedChunk(chunk),
                            container.stats().getBcsid()));
        }
        return hasChecksums(chunk);
    }

    /** A writer's repetition of a chunk is acknowledged and freed, so its bytes must first replace the damaged ones. */
    void repairFrom(Container container, WriteChunk chunk) throws IOException {
        if (isEmpty()) {
            return;
        }
        for (Damage damage : List.copyOf(byContainer.get(container.id()))) {
            Optional<ByteBuffer> bytes = damage.isRepeatedBy(chunk) ? read(container, chunk) : Optional.empty();
            if (bytes.isPresent()) {
                container.write(damage.chunk().getExtent().getPosition(), bytes.get());
                byContainer.remove(container.id(), damage);
            }
        }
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
        if (!byContainer.containsKey(container.id()) || container.isOffline()) {
            return;
        }
        List<Damage> inBlocks = byContainer.get(container.id()).stream()
                .filter(damage -> container.hasCommittedChunk(damage.chunk()))
                .toList();
        List<Damage> doubtful =
                inBlocks.stream().filter(damage -> !damage.committed()).toList();
        inBlocks.stream().filter(Damage::committed).findFirst().ifPresent(damage -> mark(container, damage.chunk()));
        if (!doubtful.isEmpty()) {
            snapshot.skipped(container.id());
            // The state comes first: after a crash, an open replica would not know that it lacks blocks.
            container.change(ReplicaEvent.QUASI_CLOSE, new Provenance("", true, logTerm, logIndex));
            if (!container.isAway()) {
                doubtful.forEach(damage -> BlockChanges.leaveOut(
                        container, damage.chunk().getBlock().getLocalId(), damage.bcsid()));
                container.volume().store().flush();
            }
            containers.changed(container.id());
        }
        if (!container.isDamaged()) {
            container.restoreLength();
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
