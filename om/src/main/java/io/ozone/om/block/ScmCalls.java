package io.ozone.om.block;

import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.tls.Credentials;
import io.ozone.common.version.ClusterVersion;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.Block;
import io.ozone.wire.ClusterSpace;
import io.ozone.wire.scm.AllocateBlocksReply;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.ClusterSpaceRequest;
import io.ozone.wire.scm.ClusterVersionReply;
import io.ozone.wire.scm.ClusterVersionRequest;
import io.ozone.wire.scm.DeleteBlocksRequest;
import io.ozone.wire.scm.LocateContainersReply;
import io.ozone.wire.scm.LocateContainersRequest;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.RewriteConditionsRequest;
import io.ozone.wire.scm.ScmBlocksGrpc;
import io.ozone.wire.scm.ScmBlocksGrpc.ScmBlocksBlockingStub;
import io.ozone.wire.scm.ScmInfo;
import io.ozone.wire.scm.ScmInfoRequest;
import io.ozone.wire.scm.SparseContainers;
import io.ozone.wire.scm.SparseContainersRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls to the leading SCM's service for blocks. Asynchronous calls run on a thread pool of this class.
 *
 * <p>OM's clients wait and retry themselves, and show their users the reason. So SCM's refusals are passed on at once.
 * When SCM does not answer, a caller of {@link #soon} gets the reason within {@link #SOON}, before the shortest timeout
 * of a client. The call to SCM continues, and later callers use its result.
 *
 * <p>The first call asks SCM for its cluster id: blocks of another cluster must be neither allocated nor deleted.
 */
public final class ScmCalls implements AutoCloseable {
    private static final int THREADS = 4;
    private static final Duration SOON = Duration.ofMillis(750);

    private final Channels channels;
    private final LeaderCalls scm;
    private final String clusterId;
    private final ExecutorService threads = DaemonThreads.pool("om-scm-calls", THREADS);
    private volatile boolean sameCluster;
    /** Null where this OM has no replica yet. */
    private volatile ServiceClaim service;
    /** Why the latest attempt failed; null when it succeeded. */
    private volatile String trouble;

    /**
     * @param clusterId cluster of this OM; empty = it has none yet
     * @param addresses host:port of the SCMs' services for blocks
     * @param deadline how long a call searches for a leader that can serve it
     */
    public ScmCalls(String clusterId, List<String> addresses, Duration deadline) {
        this(clusterId, addresses, deadline, null);
    }

    /** @param credentials of a secure cluster; null = connections are plain */
    public ScmCalls(String clusterId, List<String> addresses, Duration deadline, Credentials credentials) {
        this(clusterId, KnownPeers.of(addresses), deadline, credentials);
    }

    public ScmCalls(String clusterId, KnownPeers addresses, Duration deadline, Credentials credentials) {
        this.channels = new Channels(credentials);
        this.clusterId = clusterId;
        this.scm = new LeaderCalls(
                "SCM",
                channels,
                addresses,
                RetryPolicy.growing(deadline, deadline),
                (waited, reason) -> trouble = reason.getMessage());
    }

    /** Blocks until SCM answers. */
    public ScmInfo info() {
        return attempt(stub -> stub.getScmInfo(ScmInfoRequest.getDefaultInstance()));
    }

    /** Blocks until SCM has queued the deletion durably. */
    public void deleteBlocks(Collection<Block> blocks) {
        DeleteBlocksRequest.Builder request = DeleteBlocksRequest.newBuilder();
        blocks.forEach(block -> request.addBlocks(block.getId()).addLengths(block.getLength()));
        if (service == null) {
            call(stub -> stub.deleteBlocks(request.build()));
        } else {
            service.withNewEpoch(claim ->
                    call(stub -> stub.deleteBlocks(request.setClaim(claim).build())));
        }
    }

    /** Blocks until SCM answers. */
    public OmClaimReply claim(OmClaim claim) {
        try {
            return call(stub -> stub.claimOmService(claim));
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.NOT_IMPLEMENTED) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s",
                        ClusterVersion.tooOld("SCM runs an earlier release").getMessage());
            }
            if (e.code() == ErrorCode.WRONG_CLUSTER) {
                sameCluster = false; // SCM was initialised again while this OM ran
            }
            throw e;
        }
    }

    /** Blocks until SCM answers. */
    public ClusterVersionReply clusterVersion() {
        return call(stub -> stub.getClusterVersion(ClusterVersionRequest.getDefaultInstance()));
    }

    /** From now on, blocks are allocated and deleted only while SCM accepts this claim. */
    public void guardWith(ServiceClaim claim) {
        service = claim;
    }

    CompletableFuture<AllocateBlocksReply> allocate(AllocateBlocksRequest request) {
        return async(() -> {
            if (service != null) {
                service.requireAccepted();
            }
            return call(stub -> stub.allocateBlocks(request));
        });
    }

    CompletableFuture<LocateContainersReply> locate(LocateContainersRequest request) {
        return async(() -> call(stub -> stub.locateContainers(request)));
    }

    /** Fails with NOT_READY when SCM does not answer soon. */
    public CompletableFuture<ClusterSpace> space() {
        return soon(async(() -> call(stub -> stub.getClusterSpace(ClusterSpaceRequest.getDefaultInstance()))));
    }

    /** Fails as {@link #space} does. */
    public CompletableFuture<RewriteConditions> rewriteConditions() {
        return soon(
                async(() -> call(stub -> stub.getRewriteConditions(RewriteConditionsRequest.getDefaultInstance()))));
    }

    /** Blocks until SCM answers. */
    public SparseContainers sparseContainers() {
        return call(stub -> stub.listSparseContainers(SparseContainersRequest.getDefaultInstance()));
    }

    /** Fails the future with NOT_READY when it is not complete within {@link #SOON}. */
    <T> CompletableFuture<T> soon(CompletableFuture<T> answer) {
        if (answer.isDone()) {
            return answer;
        }
        return answer.orTimeout(SOON.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> {
            throw Rpc.unwrap(failure) instanceof TimeoutException
                    ? waitsForScm(trouble == null ? "it has not answered yet" : trouble)
                    : Rpc.fromStatus(failure);
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
        channels.close();
    }

    private <T> T call(Function<ScmBlocksBlockingStub, T> call) {
        if (!sameCluster) {
            String found = info().getClusterId();
            if (!found.equals(clusterId)) {
                throw ErrorCode.WRONG_CLUSTER.failure(
                        "SCM is of cluster %s, but this OM is of cluster %s: correct the address of SCM",
                        found, clusterId);
            }
            sameCluster = true;
        }
        return attempt(call);
    }

    private <T> T attempt(Function<ScmBlocksBlockingStub, T> call) {
        Supplier<T> answer = scm.call((channel, deadline) -> {
            ScmBlocksBlockingStub stub =
                    ScmBlocksGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
            try {
                T reply = call.apply(stub);
                return () -> reply;
            } catch (StatusRuntimeException e) {
                OzoneException refusal = Rpc.fromStatus(e);
                if (refusal.code().retry() != ErrorCode.Retry.LATER) {
                    throw e;
                }
                return () -> {
                    throw refusal;
                };
            }
        });
        trouble = null;
        return answer.get();
    }

    private <T> CompletableFuture<T> async(Supplier<T> call) {
        try {
            return CompletableFuture.supplyAsync(() -> forClients(call), threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    ErrorCode.NOT_READY.failure("This OM is stopping; try another or try again"));
        }
    }

    /**
     * Translates an unreachable SCM to NOT_READY. Another OM would not help, and clients can't use the address of SCM's
     * leader.
     */
    private static <T> T forClients(Supplier<T> call) {
        try {
            return call.get();
        } catch (OzoneException e) {
            throw e.code().retry() == ErrorCode.Retry.ELSEWHERE ? waitsForScm(e.getMessage()) : e;
        }
    }

    private static OzoneException waitsForScm(String reason) {
        return ErrorCode.NOT_READY.failure("OM waits for SCM: %s", reason);
    }
}
