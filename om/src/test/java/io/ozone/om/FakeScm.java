package io.ozone.om;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.ClusterVersion;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ClusterSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksReply;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.ClusterSpaceRequest;
import io.ozone.wire.scm.ClusterVersionReply;
import io.ozone.wire.scm.ClusterVersionRequest;
import io.ozone.wire.scm.ContainerLocation;
import io.ozone.wire.scm.DeleteBlocksReply;
import io.ozone.wire.scm.DeleteBlocksRequest;
import io.ozone.wire.scm.LocateContainersReply;
import io.ozone.wire.scm.LocateContainersRequest;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.RewriteConditionsRequest;
import io.ozone.wire.scm.ScmBlocksGrpc.ScmBlocksImplBase;
import io.ozone.wire.scm.ScmInfo;
import io.ozone.wire.scm.ScmInfoRequest;
import io.ozone.wire.scm.SparseContainers;
import io.ozone.wire.scm.SparseContainersRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** SCM's service for blocks on a real port. It invents blocks: container 1 + n/1000 in pipeline p0 or p1. */
public final class FakeScm extends ScmBlocksImplBase implements AutoCloseable {
    public static final String CLUSTER = "CID-00000000-0000-0000-0000-000000000001";
    /** For calls that must neither fail nor be repeated. Their first attempt gets an eighth of it. */
    public static final Duration DEADLINE = Duration.ofMinutes(8);

    private static final int BLOCKS_OF_CONTAINER = 1000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final GrpcServer server;
    private final AtomicLong localId = new AtomicLong();
    public final List<AllocateBlocksRequest> allocations = new CopyOnWriteArrayList<>();
    public final List<List<Long>> located = new CopyOnWriteArrayList<>();
    public final Set<BlockId> deleted = ConcurrentHashMap.newKeySet();
    public final AtomicLong deletedBytes = new AtomicLong();
    public final AtomicInteger infoCalls = new AtomicInteger();
    /** The error of every call except GetScmInfo; null = calls succeed. */
    public volatile ErrorCode failure;
    /** The pipelines reported for containers. */
    public volatile String host = "host0";

    public volatile Function<OmClaim, OmClaimReply> claims = claim -> OmClaimReply.getDefaultInstance();

    public volatile RewriteConditions conditions = RewriteConditions.newBuilder()
            .setWritableDatanodes(4)
            .setExpectedDatanodes(4)
            .setDatanodes(4)
            .setFreeBytes(1L << 40)
            .build();
    public volatile List<Long> sparse = List.of();
    public volatile List<Long> smallCopies = List.of();

    public FakeScm() {
        server = GrpcServer.open("fake SCM", "localhost", 0, threads, List.of(this), List.of());
    }

    public String address() {
        return server.address();
    }

    @Override
    public void getScmInfo(ScmInfoRequest request, StreamObserver<ScmInfo> observer) {
        infoCalls.incrementAndGet();
        Rpc.reply(
                observer,
                ScmInfo.newBuilder().setClusterId(CLUSTER).setLeader(true).build());
    }

    @Override
    public void allocateBlocks(AllocateBlocksRequest request, StreamObserver<AllocateBlocksReply> observer) {
        allocations.add(request);
        if (refuses(observer)) {
            return;
        }
        String pipeline = request.getExcludePipelinesList().contains("p0") ? "p1" : "p0";
        AllocateBlocksReply.Builder reply = AllocateBlocksReply.newBuilder();
        for (int i = 0; i < request.getCount(); i++) {
            long id = localId.incrementAndGet();
            BlockLocation.Builder location = BlockLocation.newBuilder();
            location.getBlockBuilder()
                    .getIdBuilder()
                    .setContainerId(1 + id / BLOCKS_OF_CONTAINER)
                    .setLocalId(id);
            boolean fallsBack = request.getMayFallBack()
                    && request.getReplication().getFactor() > conditions.getWritableDatanodes()
                    && request.getReplication().getFactor() <= conditions.getExpectedDatanodes()
                    && request.getReplication().hasCode();
            if (fallsBack) {
                location.getBlockBuilder().setReplication(Commands.THREE).setConverting(true);
            }
            reply.addBlocks(
                    location.setPipeline(pipeline(pipeline, fallsBack ? Commands.THREE : request.getReplication())));
        }
        Rpc.reply(observer, reply.build());
    }

    @Override
    public void claimOmService(OmClaim claim, StreamObserver<OmClaimReply> observer) {
        try {
            Rpc.reply(observer, claims.apply(claim));
        } catch (OzoneException e) {
            Rpc.fail(observer, e);
        }
    }

    @Override
    public void getClusterVersion(ClusterVersionRequest request, StreamObserver<ClusterVersionReply> observer) {
        Rpc.reply(
                observer,
                ClusterVersionReply.newBuilder()
                        .setOfScm(ClusterVersion.LATEST)
                        .setOfDatanodes(ClusterVersion.LATEST)
                        .build());
    }

    @Override
    public void deleteBlocks(DeleteBlocksRequest request, StreamObserver<DeleteBlocksReply> observer) {
        if (!refuses(observer)) {
            deleted.addAll(request.getBlocksList());
            deletedBytes.addAndGet(
                    request.getLengthsList().stream().mapToLong(Long::longValue).sum());
            Rpc.reply(observer, DeleteBlocksReply.getDefaultInstance());
        }
    }

    @Override
    public void locateContainers(LocateContainersRequest request, StreamObserver<LocateContainersReply> observer) {
        located.add(request.getContainerIdsList());
        if (refuses(observer)) {
            return;
        }
        LocateContainersReply.Builder reply = LocateContainersReply.newBuilder();
        for (long id : request.getContainerIdsList()) {
            if (id < 1_000_000) {
                reply.addContainers(ContainerLocation.newBuilder()
                        .setContainerId(id)
                        .setState(ContainerState.CONTAINER_OPEN)
                        .setPipeline(pipeline("p0", Commands.THREE)));
            }
        }
        Rpc.reply(observer, reply.build());
    }

    private Pipeline pipeline(String id, Replication replication) {
        Pipeline.Builder pipeline =
                Pipeline.newBuilder().setId(id).setReplication(replication).setState(PipelineState.PIPELINE_OPEN);
        for (int i = 0; i < replication.getFactor(); i++) {
            pipeline.addMembers(
                    Datanode.newBuilder().setUuid("dn" + i).setHost(host).setDataPort(9859));
        }
        return pipeline.build();
    }

    private boolean refuses(StreamObserver<?> observer) {
        ErrorCode code = failure;
        if (code != null) {
            Rpc.fail(observer, code.failure("the fake SCM was told to fail"));
        }
        return code != null;
    }

    @Override
    public void close() {
        server.close();
        threads.shutdownNow();
    }

    @Override
    public void getRewriteConditions(RewriteConditionsRequest request, StreamObserver<RewriteConditions> observer) {
        Rpc.reply(observer, conditions);
    }

    @Override
    public void listSparseContainers(SparseContainersRequest request, StreamObserver<SparseContainers> observer) {
        Rpc.reply(
                observer,
                SparseContainers.newBuilder()
                        .addAllContainerIds(sparse)
                        .addAllSmallCopies(smallCopies)
                        .build());
    }

    @Override
    public void getClusterSpace(ClusterSpaceRequest request, StreamObserver<ClusterSpace> observer) {
        Rpc.reply(observer, ClusterSpace.getDefaultInstance());
    }
}
