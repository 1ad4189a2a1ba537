package io.ozone.scm.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.balance.Balancer;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.StopPermits;
import io.ozone.scm.repair.ContainerRepair;
import io.ozone.scm.repair.RedundancyCheck;
import io.ozone.scm.repair.ServiceChanges;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.server.security.Identity;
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
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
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
import io.ozone.wire.scm.ReconcileContainersReply;
import io.ozone.wire.scm.ReconcileContainersRequest;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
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
import io.ozone.wire.scm.StopPermit;
import io.ozone.wire.scm.StopRequest;
import io.ozone.wire.scm.SuppressContainersReply;
import io.ozone.wire.scm.SuppressContainersRequest;
import java.util.List;
import java.util.function.Supplier;

/** The gRPC service for administrators, tools and clients. It hands each call to the part that has the answer. */
public final class AdminService extends ScmAdminGrpc.ScmAdminImplBase {
    /** @param runSoon runs all background tasks as soon as their thread is free */
    public record Parts(
            Nodes nodes,
            PipelineChanges pipelines,
            ContainerAdmin containers,
            ServiceChanges departures,
            RedundancyCheck redundancy,
            StopPermits permits,
            Balancer balancer,
            BlockDeletion deletion,
            Finalization finalization,
            OmServices services,
            Runnable runSoon) {}

    private final LeaderGate gate;
    private final Supplier<ScmInfo> info;
    private final Parts parts;
    private final SafeMode safeMode;
    private final ContainerRepair repair;

    public AdminService(LeaderGate gate, Supplier<ScmInfo> info, Parts parts) {
        this.gate = gate;
        this.info = info;
        this.parts = parts;
        safeMode = parts.containers.safeMode();
        repair = parts.containers.repair();
    }

    private <T> void read(StreamObserver<T> observer, Supplier<T> work) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.CLIENT);
            return work.get();
        });
    }

    /** The background tasks take the next steps of a change. */
    private <T> void change(StreamObserver<T> observer, Supplier<T> work) {
        read(observer, () -> {
            T reply = work.get();
            parts.runSoon.run();
            return reply;
        });
    }

    @Override
    public void getScmInfo(ScmInfoRequest request, StreamObserver<ScmInfo> observer) {
        UnaryCalls.answer(observer, info);
    }

    @Override
    public void getOverview(OverviewRequest request, StreamObserver<ScmOverview> observer) {
        read(
                observer,
                () -> parts.containers
                        .vacantAfter(request.getScanAfter())
                        .addAllDatanodes(parts.nodes.describe())
                        .addAllPipelines(pipelines())
                        .setContainers(parts.containers.report(ContainerReportRequest.getDefaultInstance()))
                        .setSafeMode(safeMode.status())
                        .addAllDeletions(parts.deletion.stages())
                        .setRepair(repair.status())
                        .build());
    }

    @Override
    public void getRedundancy(RedundancyRequest request, StreamObserver<Redundancy> observer) {
        read(observer, () -> parts.redundancy.of(request));
    }

    @Override
    public void permitStop(StopRequest request, StreamObserver<StopPermit> observer) {
        UnaryCalls.answer(observer, () -> parts.permits.request(request));
    }

    /** The oldest first; empty while this SCM does not lead. */
    public List<Pipeline> pipelines() {
        return parts.pipelines.list();
    }

    @Override
    public void listPipelines(ListPipelinesRequest request, StreamObserver<ListPipelinesReply> observer) {
        read(
                observer,
                () -> ListPipelinesReply.newBuilder()
                        .addAllPipelines(pipelines())
                        .build());
    }

    @Override
    public void createPipeline(CreatePipelineRequest request, StreamObserver<CreatePipelineReply> observer) {
        change(observer, () -> {
            safeMode.requireOff();
            return CreatePipelineReply.newBuilder()
                    .setPipeline(parts.pipelines.create(request.getReplication()))
                    .build();
        });
    }

    @Override
    public void changePipelines(ChangePipelinesRequest request, StreamObserver<ChangePipelinesReply> observer) {
        change(
                observer,
                () -> ChangePipelinesReply.newBuilder()
                        .addAllIds(parts.pipelines.change(request))
                        .build());
    }

    @Override
    public void listContainers(ListContainersRequest request, StreamObserver<ListContainersReply> observer) {
        read(observer, () -> parts.containers.list(request));
    }

    @Override
    public void listDatanodes(ListDatanodesRequest request, StreamObserver<ListDatanodesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            if (!request.getFromAnyScm()) {
                gate.require(ScmEndpoints.CLIENT);
            }
            return ListDatanodesReply.newBuilder()
                    .addAllDatanodes(parts.nodes.describe())
                    .build();
        });
    }

    @Override
    public void getSafeMode(SafeModeRequest request, StreamObserver<SafeModeStatus> observer) {
        read(observer, safeMode::status);
    }

    @Override
    public void exitSafeMode(ExitSafeModeRequest request, StreamObserver<SafeModeStatus> observer) {
        change(observer, safeMode::exit);
    }

    @Override
    public void finalizeUpgrade(FinalizeUpgradeRequest request, StreamObserver<ClusterVersionReply> observer) {
        change(observer, () -> {
            parts.finalization.activate(ClusterVersion.LATEST);
            return parts.finalization.describe();
        });
    }

    @Override
    public void getRestoreStatus(RestoreStatusRequest request, StreamObserver<RestoreStatus> observer) {
        read(observer, parts.services::restoreStatus);
    }

    @Override
    public void confirmRestore(RestoreStatusRequest request, StreamObserver<RestoreStatus> observer) {
        change(observer, () -> {
            if (Identity.ofCall()
                    .filter(caller -> !caller.delegationId().isEmpty())
                    .isPresent()) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "A restore can revive cancelled tokens, so holders of tokens can't confirm it. Use Kerberos, or"
                                + " the host of an OM or SCM");
            }
            return parts.services.confirmRestore();
        });
    }

    @Override
    public void closeContainer(CloseContainerRequest request, StreamObserver<CloseContainerReply> observer) {
        change(observer, () -> {
            parts.containers.closer().close(request.getContainerId());
            return CloseContainerReply.getDefaultInstance();
        });
    }

    @Override
    public void getContainerReport(ContainerReportRequest request, StreamObserver<ContainerReportReply> observer) {
        read(observer, () -> parts.containers.report(request));
    }

    @Override
    public void inspectContainers(InspectContainersRequest request, StreamObserver<InspectContainersReply> observer) {
        read(observer, () -> parts.containers.inspect(request.getIdsList()));
    }

    @Override
    public void suppressContainers(
            SuppressContainersRequest request, StreamObserver<SuppressContainersReply> observer) {
        change(observer, () -> {
            repair.suppress(request.getIdsList(), request.getSuppressed());
            return SuppressContainersReply.getDefaultInstance();
        });
    }

    @Override
    public void reconcileContainers(
            ReconcileContainersRequest request, StreamObserver<ReconcileContainersReply> observer) {
        change(observer, () -> {
            parts.containers.reconcile(request.getIdsList());
            return ReconcileContainersReply.getDefaultInstance();
        });
    }

    @Override
    public void adoptContainers(AdoptContainersRequest request, StreamObserver<AdoptContainersReply> observer) {
        change(observer, () -> parts.containers.adopt(request));
    }

    @Override
    public void controlReplicationManager(
            ReplicationManagerRequest request, StreamObserver<ReplicationManagerReply> observer) {
        change(observer, () -> {
            switch (request.getAction()) {
                case START -> repair.setStopped(false);
                case STOP -> repair.setStopped(true);
                default -> {
                    // The reply has the status.
                }
            }
            return repair.status();
        });
    }

    @Override
    public void controlBalancer(BalancerRequest request, StreamObserver<BalancerStatus> observer) {
        read(observer, () -> {
            switch (request.getAction()) {
                case START -> parts.balancer.start(request.getOptions());
                case STOP -> parts.balancer.stop();
                default -> {
                    return parts.balancer.status();
                }
            }
            parts.runSoon.run();
            return parts.balancer.status();
        });
    }

    @Override
    public void setOperationalState(
            SetOperationalStateRequest request, StreamObserver<SetOperationalStateReply> observer) {
        change(
                observer,
                () -> SetOperationalStateReply.newBuilder()
                        .addAllDatanodes(parts.departures.change(request))
                        .build());
    }

    @Override
    public void getDepartures(DepartureRequest request, StreamObserver<DepartureReply> observer) {
        read(
                observer,
                () -> DepartureReply.newBuilder()
                        .addAllDepartures(parts.departures.departures(request.getDatanodesList()))
                        .build());
    }

    @Override
    public void getDeletions(DeletionSummaryRequest request, StreamObserver<DeletionSummaryReply> observer) {
        read(observer, () -> {
            if (parts.deletion.stages().isEmpty()) {
                throw ErrorCode.NOT_READY.failure("This SCM has just begun to lead; ask again in a few seconds");
            }
            return DeletionSummaryReply.newBuilder()
                    .addAllStages(parts.deletion.stages())
                    .build();
        });
    }
}
