package io.ozone.om.openfile;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Units;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.wire.Block;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.FindEndReply;
import io.ozone.wire.datanode.FindEndRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;

/** Asks datanodes how far a growing block reaches. No call blocks. */
@NullMarked
public final class BlockEnds {
    private static final Duration QUICK_DEADLINE = Duration.ofSeconds(1);
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final ContainerLocations locations;
    private final Channels channels;
    private final BlockTokens tokens;
    private final boolean waitsForSilent;

    public BlockEnds(ContainerLocations locations, Channels channels, BlockTokens tokens) {
        this(locations, channels, tokens, false);
    }

    private BlockEnds(ContainerLocations locations, Channels channels, BlockTokens tokens, boolean waitsForSilent) {
        this.waitsForSilent = waitsForSilent;
        this.locations = locations;
        this.channels = channels;
        this.tokens = tokens;
    }

    /** Exact while the pipeline works; else the block may be longer. Never fails. */
    CompletableFuture<Block> estimate(Block known) {
        return ask(request(known, false).setQuick(true).build()).thenApply(EndProof::end);
    }

    /** Has every segment that was acknowledged before this call. */
    CompletableFuture<Block> find(Block known) {
        return ask(request(known, false).build()).thenApply(EndProof::provenEnd);
    }

    /** As {@link #find}, for an end that is stored: a majority has all its segments. */
    CompletableFuture<Block> findDurable(Block known) {
        return askUntilProven(request(known, false).build(), true).thenApply(EndProof::durableEnd);
    }

    /**
     * Has every segment that will ever be acknowledged.
     *
     * @param force without a proof, takes the longest answer
     */
    CompletableFuture<Block> fence(Block known, boolean force) {
        // A forced recovery loses what only a skipped replica has, so each replica gets all its time.
        return new BlockEnds(locations, channels, tokens, force)
                .ask(request(known, true).build())
                .thenApply(force ? EndProof::end : EndProof::durableEnd);
    }

    private FindEndRequest.Builder request(Block known, boolean fence) {
        return FindEndRequest.newBuilder().setBlock(known).setFence(fence).setToken(tokens.of(known.getId(), fence));
    }

    private CompletableFuture<EndProof> ask(FindEndRequest request) {
        return askUntilProven(request, request.getFence());
    }

    private CompletableFuture<EndProof> askUntilProven(FindEndRequest request, boolean needsMajority) {
        return ask(request, false)
                .thenCompose(first -> first.holds() && (first.isOnMajority() || !needsMajority)
                        ? CompletableFuture.completedFuture(first)
                        : ask(request, true)
                                .thenApply(second -> second.holds()
                                                || second.end().getLength()
                                                        > first.end().getLength()
                                        ? second
                                        : first));
    }

    private CompletableFuture<EndProof> ask(FindEndRequest request, boolean refresh) {
        Block known = request.getBlock();
        List<Long> container = List.of(known.getId().getContainerId());
        return locations
                .locate(container, refresh ? container : List.of())
                .thenCompose(
                        found -> askAll(request, found.getOrDefault(container.get(0), Pipeline.getDefaultInstance())))
                .exceptionally(failure -> new EndProof(known, false, false));
    }

    /** Waits for the leader, or else for all. */
    private CompletableFuture<EndProof> askAll(FindEndRequest request, Pipeline replicas) {
        Map<String, FindEndReply> answers = new ConcurrentSkipListMap<>();
        CompletableFuture<FindEndReply> leader = new CompletableFuture<>();
        CompletableFuture<?>[] calls = replicas.getMembersList().stream()
                .map(datanode -> call(datanode, request).thenAccept(answer -> {
                    answers.put(datanode.getUuid(), answer);
                    if (answer.getLeads()) {
                        leader.complete(answer);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.anyOf(leader, CompletableFuture.allOf(calls))
                .handle((any, failure) -> EndProof.of(request.getBlock(), replicas, answers));
    }

    private CompletableFuture<FindEndReply> call(Datanode datanode, FindEndRequest request) {
        CompletableFuture<FindEndReply> result = new CompletableFuture<>();
        String address = Units.format(datanode.getHost(), datanode.getDataPort());
        DatanodeDataGrpc.newStub(waitsForSilent ? channels.to(address) : channels.unlessSilent(address))
                .withDeadlineAfter(request.getQuick() ? QUICK_DEADLINE : DEADLINE)
                .findEnd(request, new StreamObserver<>() {
                    @Override
                    public void onNext(FindEndReply answer) {
                        result.complete(answer);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        result.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        onError(ErrorCode.IO_ERROR.failure("The datanode has sent no answer"));
                    }
                });
        return result;
    }
}
