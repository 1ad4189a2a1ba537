package io.ozone.scm.service;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.ContainerRepair;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ContainerRows;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.AdoptContainersReply;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ReplicaInfo;
import io.ozone.wire.scm.ScmOverview;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What administrators ask about containers, and do to them. */
@NullMarked
public record ContainerAdmin(
        BlockSpace space, Nodes nodes, ContainerCloser closer, ContainerRepair repair, SafeMode safeMode) {
    private static final int MAX_CONTAINERS = 4096;
    private static final int DEFAULT_SAMPLE = 100;
    private static final int SCANNED_IN_CALL = 20_000;

    ListContainersReply list(ListContainersRequest request) {
        int limit = request.getLimit() <= 0 ? MAX_CONTAINERS : Math.min(request.getLimit(), MAX_CONTAINERS);
        ContainerState state = request.getState();
        ListContainersReply.Builder reply = ListContainersReply.newBuilder();
        long bytes = 0;
        ContainerRows rows = space.containers();
        for (ContainerRow row = rows.higher(request.getStartAfter()).orElse(null);
                row != null;
                row = rows.higher(row.getId()).orElse(null)) {
            if (state != ContainerState.CONTAINER_STATE_UNSPECIFIED && row.getState() != state) {
                continue;
            }
            if (reply.getContainersCount() == limit || bytes > Channels.MAX_MESSAGE_BYTES / 2) {
                reply.setTruncated(true);
                break;
            }
            ContainerInfo info = describe(row);
            bytes += info.getSerializedSize();
            reply.addContainers(info);
        }
        return reply.build();
    }

    ContainerReportReply report(ContainerReportRequest request) {
        int sample = request.getSample() <= 0 ? DEFAULT_SAMPLE : Math.min(request.getSample(), MAX_CONTAINERS);
        return repair.report(sample, request.getHealth(), request.getStartAfter());
    }

    InspectContainersReply inspect(List<Long> ids) {
        InspectContainersReply.Builder reply = InspectContainersReply.newBuilder();
        for (long id : ids) {
            reply.addFindings(repair.inspect(id))
                    .addContainers(describe(space.container(id).orElseThrow()));
        }
        return reply.build();
    }

    void reconcile(List<Long> ids) {
        if (ids.size() > MAX_CONTAINERS) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%d containers are too many at once; name up to %d", ids.size(), MAX_CONTAINERS);
        }
        repair.reconcile(ids);
    }

    AdoptContainersReply adopt(AdoptContainersRequest request) {
        return safeMode.adopt(request, reports -> {
            closer.reported(reports);
            repair.reported(reports);
        });
    }

    /** An open container that has lost all its replicas looks like one that was never written. Only OM's keys tell. */
    ScmOverview.Builder vacantAfter(long after) {
        ScmOverview.Builder overview = ScmOverview.newBuilder().setScanned(after);
        for (int i = 0; i < SCANNED_IN_CALL; i++) {
            ContainerRow row = space.containers().higher(overview.getScanned()).orElse(null);
            if (row == null) {
                return overview.clearScanned();
            }
            boolean withoutData = switch (row.getState()) {
                case CONTAINER_CLOSING, CONTAINER_DELETING, CONTAINER_DELETED -> true;
                case CONTAINER_CLOSED -> row.getBcsid() == 0;
                default -> false;
            };
            if (withoutData
                    && !row.getSuppressed()
                    && nodes.replicas(row.getId()).isEmpty()) {
                overview.addVacant(row.getId());
            }
            overview.setScanned(row.getId());
        }
        return overview;
    }

    /** A container's row has its size only once it is closed; until then the size is that of its fullest replica. */
    private ContainerInfo describe(ContainerRow row) {
        ContainerRow.Builder shown = row.toBuilder();
        long reportedMillis = row.getUsedBytes() > 0 ? row.getStateChangedMillis() : 0;
        ContainerInfo.Builder container = ContainerInfo.newBuilder();
        for (Map.Entry<String, ContainerReport> replica :
                nodes.replicas(row.getId()).entrySet()) {
            String uuid = replica.getKey();
            ContainerReport report = replica.getValue();
            long thisMillis = nodes.reportedMillis(uuid, row.getId());
            if (report.getUsedBytes() > shown.getUsedBytes()) {
                reportedMillis = thisMillis;
            } else if (report.getUsedBytes() == shown.getUsedBytes()) {
                reportedMillis = Math.max(reportedMillis, thisMillis);
            }
            shown.setUsedBytes(Math.max(shown.getUsedBytes(), report.getUsedBytes()));
            shown.setKeyCount(Math.max(shown.getKeyCount(), report.getKeyCount()));
            container.addReplicas(ReplicaInfo.newBuilder()
                    .setDatanode(nodes.datanode(uuid)
                            .orElseGet(() -> Datanode.newBuilder().setUuid(uuid).build()))
                    .setReport(report)
                    .setReportedMillis(thisMillis));
        }
        return container.setRow(shown).setReportedMillis(reportedMillis).build();
    }
}
