package io.ozone.datanode.pipeline;

import io.ozone.datanode.container.Container;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Separates replicas from the logs of their pipelines, so that no entry writes into them or needs them any more: before
 * a replica is deleted, or gets data that its pipeline did not write.
 */
public final class Detachment {
    private static final Logger LOG = LoggerFactory.getLogger(Detachment.class);

    private final Pipelines pipelines;
    /** Last entry that may concern a replica, by container. It is taken at the first attempt, after the close. */
    private final Map<Long, Long> lastEntries = new ConcurrentHashMap<>();

    public Detachment(Pipelines pipelines) {
        this.pipelines = pipelines;
    }

    /** @return false when this or another member may still need entries of the replica: try again later */
    public boolean detach(Container container) {
        if (!pipelines.writersOf(container).stream().allMatch(pipeline -> isDoneWith(pipeline, container))) {
            return false;
        }
        pipelines.drop(container.id());
        forget(container.id());
        return true;
    }

    private boolean isDoneWith(String pipeline, Container container) {
        if (!container.isUnhealthy()) {
            return hasSaved(pipeline, container, pipelines.appliedIndex(pipeline));
        }
        // It may lack acknowledged entries that are not applied yet. When Raft stops, also during this check, the log
        // is set aside with them.
        OptionalLong end = pipelines.lastIndex(pipeline);
        return end.isPresent()
                && hasSaved(pipeline, container, end.getAsLong())
                && pipelines.lastIndex(pipeline).isPresent();
    }

    private boolean hasSaved(String pipeline, Container container, long latest) {
        // A new leader may have shortened the log.
        long index = lastEntries.merge(container.id(), latest, Math::min);

        if (pipelines.unneededIndex(pipeline) < index) {
            // It fails if a replica lacks entries, and that ends the pipeline.
            snapshot(pipeline);
        }
        return pipelines.unneededIndex(pipeline) >= index;
    }

    /** Forgets a replica that is gone. */
    public void forget(long containerId) {
        lastEntries.remove(containerId);
    }

    private void snapshot(String pipeline) {
        try {
            pipelines.snapshot(pipeline);
        } catch (IOException e) {
            LOG.info("Pipeline {} could not take a snapshot: {}", pipeline, e.getMessage());
        }
    }
}
