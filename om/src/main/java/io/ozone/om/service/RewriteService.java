package io.ozone.om.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.RaftNode;
import io.ozone.wire.om.FinishRewritesReply;
import io.ozone.wire.om.FinishRewritesRequest;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.RewriteBatch;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import io.ozone.wire.om.TakeRewritesRequest;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** The gRPC service for the gateways that copy blocks, and for the administrator who watches them. */
@NullMarked
public final class RewriteService extends OmRewritesGrpc.OmRewritesImplBase {
    private interface Call<T> {
        T run() throws InterruptedException;
    }

    private final RaftNode<OmCommand, OmReply> node;
    private final RewriteWork work;
    private final Map<String, String> addressOfPeer;
    private final Executor threads;

    /** @param threads of its own, because calls wait for SCM and for the log */
    public RewriteService(
            RaftNode<OmCommand, OmReply> node, RewriteWork work, Map<String, String> addressOfPeer, Executor threads) {
        this.node = node;
        this.work = work;
        this.addressOfPeer = addressOfPeer;
        this.threads = threads;
    }

    @Override
    public void takeRewrites(TakeRewritesRequest request, StreamObserver<RewriteBatch> observer) {
        answer(observer, () -> withGroups(work.take(request)));
    }

    /** So a pause at the root holds for all groups. */
    private RewriteBatch withGroups(RewriteBatch batch) {
        Reader rows = node.store().reader();
        GroupState state = Homes.stateOf(rows);
        return state.getName().equals(Homes.ROOT) && !rows.contains(OmTables.META, OmTables.REWRITES_PAUSED)
                ? batch.toBuilder().addAllGroups(state.getOthersList()).build()
                : batch;
    }

    @Override
    public void finishRewrites(FinishRewritesRequest request, StreamObserver<FinishRewritesReply> observer) {
        answer(observer, () -> work.finish(request));
    }

    @Override
    public void getRewriteStatus(RewriteStatusRequest request, StreamObserver<RewriteStatus> observer) {
        answer(observer, () -> work.status(node.timeMillis()));
    }

    @Override
    public void pauseRewrites(PauseRewritesCommand request, StreamObserver<RewriteStatus> observer) {
        answer(observer, () -> {
            work.pause(request);
            return work.status(node.timeMillis());
        });
    }

    private <T> void answer(StreamObserver<T> observer, Call<T> call) {
        var unused = node.readBarrier()
                .thenApplyAsync(leads -> run(call), threads)
                .whenComplete((reply, failure) -> {
                    if (failure == null) {
                        Rpc.reply(observer, reply);
                    } else {
                        Rpc.fail(observer, OmService.named(Rpc.unwrap(failure), node, addressOfPeer));
                    }
                });
    }

    private static <T> T run(Call<T> call) {
        try {
            return call.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("This OM is stopping; try another or try again");
        }
    }
}
