package io.ozone.datanode.pipeline;

import io.ozone.datanode.container.Container;
import io.ozone.datanode.volume.Volume;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says what the logs of this datanode's pipelines still need of its replicas.
 *
 * <p>A log has only the extents of large chunks, and their bytes are in the replica. So a replica is <i>tied</i> to the
 * log from its first entry on: a restart replays entries into it, and other members get their chunks from it. {@link
 * #cut} ends that for good. See docs/design/replica-states.md.
 */
@NullMarked
public final class LogTies {
    private static final Logger LOG = LoggerFactory.getLogger(LogTies.class);

    private final Pipelines pipelines;
    private final long mostHeldBytes;

    LogTies(Pipelines pipelines, long mostHeldBytes) {
        this.pipelines = pipelines;
        this.mostHeldBytes = mostHeldBytes;
    }

    /**
     * Called before a replica that is not open is deleted or moved, or gets data that its pipeline did not write.
     *
     * @return false when this or another member may still need entries of the replica: try again later
     */
    public boolean cut(Container replica) {
        List<PipelineStateMachine> tied = pipelines.stateMachines().stream()
                .filter(log -> log.hasLog() && log.snapshot().isTied(replica))
                .toList();
        if (!tied.stream().allMatch(log -> isDoneWith(log, replica))) {
            return false;
        }
        tied.forEach(log -> log.snapshot().cut(replica.id()));
        return true;
    }

    private boolean isDoneWith(PipelineStateMachine log, Container replica) {
        if (!replica.isUnhealthy()) {
            return hasSaved(log, replica, pipelines.appliedIndex(log.pipelineId()));
        }
        // It may lack acknowledged entries that are not applied yet. When Raft stops, also during this check, the log
        // is set aside with them.
        OptionalLong end = lastIndex(log);
        return end.isPresent()
                && hasSaved(log, replica, end.getAsLong())
                && lastIndex(log).isPresent();
    }

    /** Last entry of the log, applied or not; empty when Raft has stopped for the pipeline. */
    private OptionalLong lastIndex(PipelineStateMachine log) {
        return pipelines
                .division(log.pipelineId())
                .filter(found -> found.getInfo().isAlive())
                .stream()
                .mapToLong(division -> division.getRaftLog().getNextIndex() - 1)
                .findAny();
    }

    private boolean hasSaved(PipelineStateMachine log, Container replica, long latest) {
        long index = log.snapshot().lastEntryOf(replica.id(), latest);
        try {
            if (unneededIndex(log.pipelineId()) < index) {
                // It fails if a replica lacks entries, and that ends the pipeline.
                pipelines.snapshot(log.pipelineId());
            }
        } catch (IOException e) {
            LOG.info("Pipeline {} could not take a snapshot: {}", log.pipelineId(), e.getMessage());
        }
        return unneededIndex(log.pipelineId()) >= index;
    }

    /**
     * Last entry whose chunk can be freed once it is deleted. A member that lacks a freed chunk must leave the pipeline
     * ({@link Placeholders}), and may then be missed in its majority. So dead members are disregarded only when they
     * hold up much space, or space that is needed.
     *
     * @param heldBytes of deleted chunks on the volume that wait for this pipeline
     */
    public long reclaimableIndex(String pipelineId, Volume volume, long heldBytes) {
        return heldBytes <= mostHeldBytes && volume.hasRoom(mostHeldBytes)
                ? unneededIndex(pipelineId)
                : upToSnapshot(
                        pipelineId, progress -> Math.max(progress.unneededIndex(), progress.committedByLiving()));
    }

    /**
     * Last entry whose bytes no member can request, and that a restart does not replay. {@link Long#MAX_VALUE} for an
     * unknown pipeline.
     */
    long unneededIndex(String pipelineId) {
        return upToSnapshot(pipelineId, MemberProgress::unneededIndex);
    }

    private long upToSnapshot(String pipelineId, ToLongFunction<MemberProgress> index) {
        return pipelines
                .division(pipelineId)
                .map(division -> (PipelineStateMachine) division.getStateMachine())
                .map(log -> Math.min(
                        index.applyAsLong(log.progress()), log.snapshot().index()))
                .orElse(Long.MAX_VALUE);
    }
}
