package io.ozone.scm.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.balance.Balancer;
import io.ozone.scm.block.WritablePipelines;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.Repairs;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ContainerRows;
import io.ozone.server.security.Identity;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.AdoptContainersReply;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.BalancerRequest;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.ChangePipelinesReply;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.CloseContainerReply;
import io.ozone.wire.scm.CloseContainerRequest;
import io.ozone.wire.scm.ClusterVersionReply;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CreatePipelineReply;
import io.ozone.wire.scm.CreatePipelineRequest;
import io.ozone.wire.scm.DeletionSummaryReply;
import io.ozone.wire.scm.DeletionSummaryRequest;
import io.ozone.wire.scm.DepartureReply;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.ExitSafeModeRequest;
import io.ozone.wire.scm.FinalizeUpgradeRequest;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ListDatanodesReply;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.ListPipelinesReply;
import io.ozone.wire.scm.ListPipelinesRequest;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.ReconcileContainersReply;
import io.ozone.wire.scm.ReconcileContainersRequest;
import io.ozone.wire.scm.ReplicaInfo;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.RestoreStatus;
import io.ozone.wire.scm.RestoreStatusRequest;
import io.ozone.wire.scm.SafeModeRequest;
import io.ozone.wire.scm.SafeModeStatus;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmInfo;
import io.ozone.wire.scm.ScmInfoRequest;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.SetOperationalStateReply;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.SuppressContainersReply;
import io.ozone.wire.scm.SuppressContainersRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The gRPC service for administrators, tools and clients. */
public final class AdminService extends ScmAdminGrpc.ScmAdminImplBase {
    private static final int MAX_CONTAINERS = 4096;
    private static final int DEFAULT_SAMPLE = 100;
    private static final int SCANNED_IN_CALL = 20_000;

    private final LeaderGate gate;
    private final BlockSpace space;
    private final Nodes nodes;
    private final WritablePipelines pipelines;
    private final PipelineChanges pipelineChanges;
    private final SafeMode safeMode;
    private final ContainerCloser containers;
    private final Repairs repairs;
    private final Balancer balancer;
    private final BlockDeletion deletion;
    private final Finalization finalization;
    private final OmServices services;
    private final Background background;
    private final Supplier<ScmInfo> info;

    /** SCM's background tasks. */
    public interface Background {
        /** Runs all tasks as soon as the task thread is free. */
        void runSoon();
    }

    public AdminService(
            LeaderGate gate,
            BlockSpace space,
            Nodes nodes,
            WritablePipelines pipelines,
            PipelineChanges pipelineChanges,
            SafeMode safeMode,
            ContainerCloser containers,
            Repairs repairs,
            Balancer balancer,
            BlockDeletion deletion,
            Finalization finalization,
            OmServices services,
            Background background,
            Supplier<ScmInfo> info) {
        this.finalization = finalization;
        this.services = services;
        this.gate = gate;
        this.space = space;
        this.nodes = nodes;
        this.pipelines = pipelines;
        this.pipelineChanges = pipelineChanges;
        this.safeMode = safeMode;
        this.containers = containers;
        this.repairs = repairs;
        this.balancer = balancer;
        this.deletion = deletion;
        this.background = background;
        this.info = info;
    }

    @Override
    public void getScmInfo(ScmInfoRequest request, StreamObserver<ScmInfo> observer) {
        UnaryCalls.answer(observer, info);
    }

    @Override
    public void getOverview(OverviewRequest request, StreamObserver<ScmOverview> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return vacantAfter(request.getScanAfter())
                    .addAllDatanodes(nodes.describe())
                    .addAllPipelines(pipelines())
                    .setContainers(
                            repairs.containers.report(DEFAULT_SAMPLE, ContainerHealth.CONTAINER_HEALTH_UNSPECIFIED, 0))
                    .setSafeMode(safeMode.status())
                    .addAllDeletions(deletion.stages())
                    .setRepair(repairs.containers.status())
                    .build();
        });
    }

    /** An open container that has lost all its replicas looks like one that was never written. Only OM's keys tell. */
    private ScmOverview.Builder vacantAfter(long after) {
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

    @Override
    public void listPipelines(ListPipelinesRequest request, StreamObserver<ListPipelinesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return ListPipelinesReply.newBuilder().addAllPipelines(pipelines()).build();
        });
    }

    /** The oldest first; empty while this SCM does not lead. */
    public List<Pipeline> pipelines() {
        return space.pipelines().stream()
                .sorted(Comparator.comparing(PipelineRow::getCreatedMillis).thenComparing(PipelineRow::getId))
                .map(pipelines::describe)
                .toList();
    }

    @Override
    public void createPipeline(CreatePipelineRequest request, StreamObserver<CreatePipelineReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            safeMode.requireOff();
            Pipeline created = pipelineChanges.create(request.getReplication());
            background.runSoon();
            return CreatePipelineReply.newBuilder().setPipeline(created).build();
        });
    }

    @Override
    public void changePipelines(ChangePipelinesRequest request, StreamObserver<ChangePipelinesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            List<String> changed = pipelineChanges.change(request);
            background.runSoon();
            return ChangePipelinesReply.newBuilder().addAllIds(changed).build();
        });
    }

    @Override
    public void listContainers(ListContainersRequest request, StreamObserver<ListContainersReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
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
        });
    }

    @Override
    public void listDatanodes(ListDatanodesRequest request, StreamObserver<ListDatanodesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return ListDatanodesReply.newBuilder()
                    .addAllDatanodes(nodes.describe())
                    .build();
        });
    }

    @Override
    public void getSafeMode(SafeModeRequest request, StreamObserver<SafeModeStatus> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return safeMode.status();
        });
    }

    @Override
    public void exitSafeMode(ExitSafeModeRequest request, StreamObserver<SafeModeStatus> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            SafeModeStatus status = safeMode.exit();
            background.runSoon();
            return status;
        });
    }

    @Override
    public void finalizeUpgrade(FinalizeUpgradeRequest request, StreamObserver<ClusterVersionReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            finalization.activate(ClusterVersion.LATEST);
            return finalization.describe();
        });
    }

    @Override
    public void getRestoreStatus(RestoreStatusRequest request, StreamObserver<RestoreStatus> observer) {
        UnaryCalls.answer(observer, this::restoreStatus);
    }

    @Override
    public void confirmRestore(RestoreStatusRequest request, StreamObserver<RestoreStatus> observer) {
        UnaryCalls.answer(observer, () -> {
            if (Identity.ofCall()
                    .filter(caller -> !caller.delegationId().isEmpty())
                    .isPresent()) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "A restore can revive cancelled tokens, so holders of tokens can't confirm it. Use Kerberos, or"
                                + " the host of an OM or SCM");
            }
            if (restoreStatus().getRestoredMillis() > 0) {
                space.confirmRestore();
                background.runSoon();
            }
            return restoreStatus();
        });
    }

    private RestoreStatus restoreStatus() {
        gate.require(ScmEndpoints.CLIENT);
        return RestoreStatus.newBuilder()
                .setRestoredMillis(space.restoredMillis())
                .addAllOmServices(services.rows().stream()
                        .filter(row -> !row.getReplaced())
                        .toList())
                .build();
    }

    @Override
    public void closeContainer(CloseContainerRequest request, StreamObserver<CloseContainerReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            containers.close(request.getContainerId());
            background.runSoon();
            return CloseContainerReply.getDefaultInstance();
        });
    }

    @Override
    public void getContainerReport(ContainerReportRequest request, StreamObserver<ContainerReportReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            int sample = request.getSample() <= 0 ? DEFAULT_SAMPLE : Math.min(request.getSample(), MAX_CONTAINERS);
            return repairs.containers.report(sample, request.getHealth(), request.getStartAfter());
        });
    }

    @Override
    public void inspectContainers(InspectContainersRequest request, StreamObserver<InspectContainersReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            InspectContainersReply.Builder reply = InspectContainersReply.newBuilder();
            for (long id : request.getIdsList()) {
                reply.addFindings(repairs.containers.inspect(id))
                        .addContainers(describe(space.container(id).orElseThrow()));
            }
            return reply.build();
        });
    }

    @Override
    public void suppressContainers(
            SuppressContainersRequest request, StreamObserver<SuppressContainersReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            repairs.containers.suppress(request.getIdsList(), request.getSuppressed());
            background.runSoon();
            return SuppressContainersReply.getDefaultInstance();
        });
    }

    @Override
    public void reconcileContainers(
            ReconcileContainersRequest request, StreamObserver<ReconcileContainersReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            if (request.getIdsCount() > MAX_CONTAINERS) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "%d containers are too many at once; name up to %d", request.getIdsCount(), MAX_CONTAINERS);
            }
            repairs.containers.reconcile(request.getIdsList());
            background.runSoon();
            return ReconcileContainersReply.getDefaultInstance();
        });
    }

    @Override
    public void adoptContainers(AdoptContainersRequest request, StreamObserver<AdoptContainersReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            AdoptContainersReply reply = safeMode.adopt(request, reports -> {
                containers.reported(reports);
                repairs.containers.reported(reports);
            });
            background.runSoon();
            return reply;
        });
    }

    @Override
    public void controlReplicationManager(
            ReplicationManagerRequest request, StreamObserver<ReplicationManagerReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            switch (request.getAction()) {
                case START -> repairs.containers.setStopped(false);
                case STOP -> repairs.containers.setStopped(true);
                default -> {
                    // The reply has the status.
                }
            }
            background.runSoon();
            return repairs.containers.status();
        });
    }

    @Override
    public void controlBalancer(BalancerRequest request, StreamObserver<BalancerStatus> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            switch (request.getAction()) {
                case START -> balancer.start(request.getOptions());
                case STOP -> balancer.stop();
                default -> {
                    return balancer.status();
                }
            }
            background.runSoon();
            return balancer.status();
        });
    }

    @Override
    public void setOperationalState(
            SetOperationalStateRequest request, StreamObserver<SetOperationalStateReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            SetOperationalStateReply reply = SetOperationalStateReply.newBuilder()
                    .addAllDatanodes(repairs.service.change(request))
                    .build();
            background.runSoon();
            return reply;
        });
    }

    @Override
    public void getDepartures(DepartureRequest request, StreamObserver<DepartureReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return DepartureReply.newBuilder()
                    .addAllDepartures(repairs.service.departures(request.getDatanodesList()))
                    .build();
        });
    }

    @Override
    public void getDeletions(DeletionSummaryRequest request, StreamObserver<DeletionSummaryReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            if (deletion.stages().isEmpty()) {
                throw ErrorCode.NOT_READY.failure("This SCM has just begun to lead; ask again in a few seconds");
            }
            return DeletionSummaryReply.newBuilder()
                    .addAllStages(deletion.stages())
                    .build();
        });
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
