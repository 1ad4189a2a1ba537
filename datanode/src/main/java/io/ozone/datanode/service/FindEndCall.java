package io.ozone.datanode.service;

import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.SegmentRows;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.BarrierEntry;
import io.ozone.wire.datanode.FindEndReply;
import io.ozone.wire.datanode.FindEndRequest;
import io.ozone.wire.scm.ContainerReport;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Tells how far a block has grown in one replica, and whether that replica has all acknowledged segments. */
@NullMarked
final class FindEndCall {
    private FindEndCall() {}

    static CompletableFuture<FindEndReply> answer(Container container, Pipelines pipelines, FindEndRequest request) {
        boolean leads = container.isOpen() && pipelines.leads(container.pipelineId());
        if (!leads || (request.getQuick() && !request.getFence())) {
            return CompletableFuture.completedFuture(read(container, request.getBlock(), leads));
        }
        BarrierEntry.Builder barrier = BarrierEntry.newBuilder();
        if (request.getFence()) {
            barrier.setFenced(request.getBlock().getId());
        }
        // Not in the thread that applies the log.
        return pipelines
                .writes()
                .barrier(container, barrier.build())
                .handleAsync(
                        (nothing, failure) -> read(container, request.getBlock(), failure == null),
                        container.volume().threads());
    }

    private static FindEndReply read(Container container, Block known, boolean isCurrent) {
        // The state comes before the rows, which grow until the replica closes. One that has lost rows has no BCSID.
        ContainerReport report = container.report();
        return FindEndReply.newBuilder()
                .setBlock(new SegmentRows(container, known).grown())
                .setLeads(isCurrent && report.getState() == ContainerState.CONTAINER_OPEN)
                .setState(report.getState())
                .setOrigin(report.getOrigin())
                .setIncomplete(report.getIncomplete() || report.getBcsid() < known.getBcsid())
                .build();
    }
}
