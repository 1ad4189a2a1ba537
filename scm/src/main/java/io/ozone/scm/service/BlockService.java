package io.ozone.scm.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.storage.Space;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.block.BlockAllocator;
import io.ozone.scm.block.Locations;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.wire.ClusterSpace;
import io.ozone.wire.scm.AllocateBlocksReply;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.ClusterSpaceRequest;
import io.ozone.wire.scm.ClusterVersionReply;
import io.ozone.wire.scm.ClusterVersionRequest;
import io.ozone.wire.scm.DeleteBlocksReply;
import io.ozone.wire.scm.DeleteBlocksRequest;
import io.ozone.wire.scm.LocateContainersReply;
import io.ozone.wire.scm.LocateContainersRequest;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.RewriteConditionsRequest;
import io.ozone.wire.scm.ScmBlocksGrpc;
import io.ozone.wire.scm.ScmInfo;
import io.ozone.wire.scm.ScmInfoRequest;
import io.ozone.wire.scm.SparseContainers;
import io.ozone.wire.scm.SparseContainersRequest;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The gRPC service for OM: allocates, deletes and locates blocks. */
public final class BlockService extends ScmBlocksGrpc.ScmBlocksImplBase {
    private final LeaderGate gate;
    private final SafeMode safeMode;
    private final BlockAllocator allocator;
    private final Locations locations;
    private final BlockDeletion deletion;
    private final OmServices services;
    private final Finalization finalization;
    private final Runnable deleteSoon;
    private final Supplier<ScmInfo> info;
    private final Supplier<Space> space;
    private final IntSupplier version;
    private final RewriteFacts rewrites;

    /** @param deleteSoon triggers the background deletion */
    public BlockService(
            LeaderGate gate,
            SafeMode safeMode,
            BlockAllocator allocator,
            Locations locations,
            BlockDeletion deletion,
            OmServices services,
            Finalization finalization,
            Runnable deleteSoon,
            Supplier<ScmInfo> info,
            Supplier<Space> space,
            IntSupplier version,
            RewriteFacts rewrites) {
        this.version = version;
        this.rewrites = rewrites;
        this.finalization = finalization;
        this.gate = gate;
        this.safeMode = safeMode;
        this.allocator = allocator;
        this.locations = locations;
        this.deletion = deletion;
        this.services = services;
        this.deleteSoon = deleteSoon;
        this.info = info;
        this.space = space;
    }

    /** Answers only while this SCM leads. */
    private <T> void answer(StreamObserver<T> observer, Supplier<T> work) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.BLOCK);
            return work.get();
        });
    }

    @Override
    public void allocateBlocks(AllocateBlocksRequest request, StreamObserver<AllocateBlocksReply> observer) {
        answer(observer, () -> {
            safeMode.requireOff();
            if (Schemes.isNewCode(request.getReplication())) {
                ClusterVersion.requireActive(
                        Schemes.name(request.getReplication()), ClusterVersion.REWRITING, version.getAsInt());
            }
            return AllocateBlocksReply.newBuilder()
                    .addAllBlocks(allocator.allocate(request))
                    .build();
        });
    }

    @Override
    public void deleteBlocks(DeleteBlocksRequest request, StreamObserver<DeleteBlocksReply> observer) {
        try {
            gate.require(ScmEndpoints.BLOCK);
            if (safeMode.isUnconfirmed()) {
                // Until then, SCM has not passed the transaction ids that the datanodes report.
                throw ErrorCode.NOT_READY.failure(
                        "SCM was restored, and takes no deletions until 'ozone admin restore confirm'");
            }
            services.requireCurrent(request);
            deletion.delete(request.getBlocksList(), request.getLengthsList()).whenComplete((reply, failure) -> {
                if (failure != null) {
                    Rpc.fail(observer, failure);
                    return;
                }
                Rpc.reply(observer, DeleteBlocksReply.getDefaultInstance());
                deleteSoon.run();
            });
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }

    @Override
    public void claimOmService(OmClaim claim, StreamObserver<OmClaimReply> observer) {
        answer(observer, () -> services.claim(claim));
    }

    @Override
    public void getClusterVersion(ClusterVersionRequest request, StreamObserver<ClusterVersionReply> observer) {
        answer(observer, finalization::describe);
    }

    @Override
    public void getClusterSpace(ClusterSpaceRequest request, StreamObserver<ClusterSpace> observer) {
        answer(observer, () -> space.get().toMessage());
    }

    @Override
    public void getScmInfo(ScmInfoRequest request, StreamObserver<ScmInfo> observer) {
        UnaryCalls.answer(observer, info);
    }

    @Override
    public void locateContainers(LocateContainersRequest request, StreamObserver<LocateContainersReply> observer) {
        answer(observer, () -> {
            LocateContainersReply.Builder reply = LocateContainersReply.newBuilder();
            request.getContainerIdsList().forEach(id -> locations.locate(id).ifPresent(reply::addContainers));
            return reply.build();
        });
    }

    @Override
    public void getRewriteConditions(RewriteConditionsRequest request, StreamObserver<RewriteConditions> observer) {
        answer(observer, () -> {
            safeMode.requireOff();
            return rewrites.conditions();
        });
    }

    @Override
    public void listSparseContainers(SparseContainersRequest request, StreamObserver<SparseContainers> observer) {
        answer(observer, () -> {
            safeMode.requireOff();
            return rewrites.sparseContainers();
        });
    }
}
