package io.ozone.scm.node;

import io.ozone.wire.Datanode;
import io.ozone.wire.VersionRange;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.PipelineFailure;
import io.ozone.wire.scm.PipelineReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** The latest report of one datanode. Its heartbeats write it under its own lock; volatile fields need none to read. */
final class Node {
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
    List<PipelineFailure> lastFailures = List.of();

    volatile Set<String> keptLogs = Set.of();
    /** A registration says nothing about logs. */
    volatile boolean logsReported;

    volatile VersionRange versions = VersionRange.getDefaultInstance();
    /** Highest term of an SCM whose commands it has received. */
    volatile long term;
    /** The datanode's number in {@link Replicas}. */
    final int number;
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

    Node(Datanode datanode, int number, NodeReport report, Map<String, PipelineReport> pipelines) {
        this.datanode = datanode;
        this.number = number;
        this.report = report;
        this.pipelines = pipelines;
    }
}
