package io.ozone.datanode.pipeline;

import io.ozone.datanode.container.Container;
import java.io.IOException;
import java.util.Map;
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
    /** Last entry of its pipeline that may concern a replica, by container. */
    private final Map<Long, Long> lastEntries = new ConcurrentHashMap<>();

    public Detachment(Pipelines pipelines) {
        this.pipelines = pipelines;
    }

    /** @return false when this or another member may still need entries of the replica: try again later */
    public boolean detach(Container container) {
        String pipeline = container.pipelineId();
        if (container.isDamaged()
                && pipelines.unsavedWriters(container).findAny().isPresent()) {
            // A log may have acknowledged entries that the replica could not take, and is set aside with them.
            // A snapshot that fails ends its pipeline.
            pipelines
                    .unsavedWriters(container)
                    .filter(id -> !pipelines.unfinished().contains(id))
                    .toList()
                    .forEach(this::snapshot);
            return false;
        }
        long last = lastEntries.computeIfAbsent(container.id(), any -> pipelines.appliedIndex(pipeline));
        if (pipelines.reclaimableIndex(pipeline) < last) {
            snapshot(pipeline);
        }
        if (pipelines.reclaimableIndex(pipeline) < last) {
            return false;
        }
        pipelines.drop(container.id());
        lastEntries.remove(container.id());
        return true;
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
