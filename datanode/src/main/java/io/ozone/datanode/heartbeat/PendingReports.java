package io.ozone.datanode.heartbeat;

import io.ozone.datanode.pipeline.PipelineEvents;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.PipelineFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes on this datanode that every Storage Container Manager must learn without waiting for the next
 * heartbeat.
 */
public final class PendingReports implements PipelineEvents {
    private static final Logger LOG = LoggerFactory.getLogger(PendingReports.class);

    private final List<ReportQueue> queues = new CopyOnWriteArrayList<>();
    private final Map<String, String> failedPipelines = new ConcurrentHashMap<>();

    /** @param scmCount number of Storage Container Managers */
    public PendingReports(int scmCount) {
        for (int i = 0; i < scmCount; i++) {
            queues.add(new ReportQueue());
        }
    }

    ReportQueue queue(int scm) {
        return queues.get(scm);
    }

    /** For an SCM that has joined its group later. The registration with it reports all that came before. */
    ReportQueue addQueue() {
        ReportQueue queue = new ReportQueue();
        queues.add(queue);
        return queue;
    }

    void removeQueue(ReportQueue queue) {
        queues.remove(queue);
    }

    public void containerChanged(long id) {
        queues.forEach(queue -> queue.containerChanged(id));
    }

    /** A disk was added or taken out of use. */
    public void disksChanged() {
        queues.forEach(ReportQueue::disksChanged);
    }

    @Override
    public void pipelineChanged(String pipelineId) {
        queues.forEach(ReportQueue::wake);
    }

    @Override
    public void pipelineFailed(String pipelineId, String reason) {
        if (failedPipelines.putIfAbsent(pipelineId, reason) == null) {
            LOG.error("Pipeline {} failed on this datanode: {}", pipelineId, reason);
            queues.forEach(ReportQueue::wake);
        }
    }

    void pipelineRemoved(String pipelineId) {
        failedPipelines.remove(pipelineId);
        queues.forEach(ReportQueue::wake);
    }

    @Override
    public void blocksDeleted(long transactionId) {
        queues.forEach(queue -> queue.blocksDeleted(transactionId));
    }

    /** A copy of a container could not be made. */
    public void copyFailed(CopyFailure failure) {
        queues.forEach(queue -> queue.copyFailed(failure));
    }

    List<PipelineFailure> failures() {
        return failedPipelines.entrySet().stream()
                .map(entry -> PipelineFailure.newBuilder()
                        .setPipelineId(entry.getKey())
                        .setReason(entry.getValue())
                        .build())
                .toList();
    }
}
