package io.ozone.scm.node;

import io.ozone.wire.Datanode;
import io.ozone.wire.VersionRange;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.PipelineFailure;
import io.ozone.wire.scm.PipelineReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** The latest report of one datanode. Its heartbeats write it under its own lock; volatile fields need none to read. */
final class Node {
    /** The reports of what a log has written may arrive this long after the news that the log is finished. */
    private static final long LAST_REPORTS_NANOS = Duration.ofSeconds(5).toNanos();

    private final Replicas all;
    volatile Datanode datanode;
    volatile long heartbeatNanos;
    /** Whether another datanode has registered at its address since its last heartbeat. */
    volatile boolean replaced;

    volatile long heartbeatMillis;
    volatile NodeReport report;
    volatile Map<String, PipelineReport> pipelines;
    /** Containers that it copies from other datanodes. */
    volatile Set<Long> copying = Set.of();

    volatile Map<Long, Long> copySteps = Map.of();
    /** The pipelines that recent heartbeats have listed as failed, with the time of the last such heartbeat. */
    final Map<String, Long> failedPipelines = new ConcurrentHashMap<>();

    /** Those that the last heartbeat has listed. */
    private List<PipelineFailure> lastFailures = List.of();

    volatile Set<String> keptLogs = Set.of();
    /** A registration says nothing about logs. */
    volatile boolean logsReported;

    volatile VersionRange versions = VersionRange.getDefaultInstance();
    /** Highest term of an SCM whose commands it has received. */
    volatile long term;
    /** The datanode's number in {@link Replicas}. */
    private final int number;
    /** Containers of which it has a replica. Guarded by this. */
    final Roaring64Bitmap replicas = new Roaring64Bitmap();
    /** The process that has registered. */
    volatile long process;
    /** Of that process's latest registration or heartbeat with reports of replicas. */
    volatile long reportNumber;

    /** When it last reported all replicas. Guarded by this. */
    long allReportedMillis;
    /** When it last reported a replica, for those that it has reported since then. Guarded by this. */
    final Map<Long, Long> reportedMillis = new HashMap<>();

    Node(Replicas all, Datanode datanode, int number, NodeReport report, Map<String, PipelineReport> pipelines) {
        this.all = all;
        this.datanode = datanode;
        this.number = number;
        this.report = report;
        this.pipelines = pipelines;
    }

    Disks disks() {
        return new Disks(true, report.getVolumesList());
    }

    void takeLogs(Heartbeat heartbeat) {
        // The time counts from the first heartbeat that does not list the pipeline.
        Stream.concat(lastFailures.stream(), heartbeat.getFailedPipelinesList().stream())
                .forEach(failure -> failedPipelines.put(failure.getPipelineId(), heartbeatNanos));
        failedPipelines.values().removeIf(nanos -> heartbeatNanos - nanos > LAST_REPORTS_NANOS);
        lastFailures = heartbeat.getFailedPipelinesList();
        keptLogs = Set.copyOf(heartbeat.getKeptLogsList());
        logsReported = true;
    }

    /** Returns the reports that have changed, and adds the missing replicas to {@code gone}. */
    List<ContainerReport> takeReplicas(Heartbeat heartbeat, List<Long> gone) {
        heartbeat.getGoneContainersList().forEach(id -> dropReplica(id));
        if (heartbeat.getFullContainerReport()) {
            return putAll(heartbeat.getContainersList(), gone);
        }
        heartbeat.getContainersList().forEach(report -> reportedMillis.put(report.getContainerId(), heartbeatMillis));
        return put(heartbeat.getContainersList());
    }

    /** As {@link #takeReplicas}, for a complete list. */
    List<ContainerReport> putAll(List<ContainerReport> reports, List<Long> gone) {
        Roaring64Bitmap missing = replicas.clone();
        reports.forEach(report -> missing.removeLong(report.getContainerId()));
        missing.forEach((long id) -> {
            dropReplica(id);
            gone.add(id);
        });
        allReportedMillis = heartbeatMillis;
        reportedMillis.clear();
        return put(reports);
    }

    private List<ContainerReport> put(List<ContainerReport> reports) {
        List<ContainerReport> changed = new ArrayList<>();
        for (ContainerReport report : reports) {
            replicas.addLong(report.getContainerId());
            if (all.put(number, report)) {
                changed.add(report);
            }
        }
        return changed;
    }

    private void dropReplica(long id) {
        replicas.removeLong(id);
        reportedMillis.remove(id);
        all.remove(number, id);
    }
}
