package io.ozone.cli;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.RewritePlan;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** An OM whose default is three replicas, and which says about the rewriter what a test tells it. */
public final class FakeRewriter implements AutoCloseable {
    public final Shell shell = new Shell();
    public final List<OmCommand> accepted = new CopyOnWriteArrayList<>();
    /** The next answers about a bucket; after them, nothing waits. */
    public final Queue<BucketRewrite> bucketStatuses = new ConcurrentLinkedQueue<>();

    public volatile int version = ClusterVersion.REWRITING;
    public volatile OmCommand.CommandCase refused = OmCommand.CommandCase.COMMAND_NOT_SET;
    public volatile RewritePlan plan = RewritePlan.getDefaultInstance();
    public volatile RewriteStatus status = RewriteStatus.getDefaultInstance();

    private final Server server;

    public FakeRewriter() {
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(new Namespace())
                    .addService(new Rewrites())
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return the exit code */
    public int run(String line) {
        return shell.run((line + " -D ozone.om.address=127.0.0.1:" + server.getPort()).split(" ", -1));
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private final class Namespace extends OzoneManagerGrpc.OzoneManagerImplBase {
        @Override
        public void submit(OmCommand command, StreamObserver<OmReply> observer) {
            if (command.getCommandCase() == refused) {
                Rpc.fail(observer, ErrorCode.INVALID_ARGUMENT.failure("refused"));
            } else {
                accepted.add(command);
                Rpc.reply(observer, OmReply.getDefaultInstance());
            }
        }

        @Override
        public void query(OmQuery query, StreamObserver<OmAnswer> observer) {
            OmAnswer.Builder answer = OmAnswer.newBuilder();
            switch (query.getQueryCase()) {
                case SERVICE_LIST ->
                    answer.getServicesBuilder().setClusterVersion(version).setDefaultReplication(Schemes.THREE_COPIES);
                case PLAN_REWRITE -> answer.setRewritePlan(plan);
                case GET_BUCKET_REWRITE ->
                    answer.setBucketRewrite(
                            Objects.requireNonNullElse(bucketStatuses.poll(), BucketRewrite.getDefaultInstance()));
                default -> answer.getBucketBuilder().setVolume("vol").setName("data");
            }
            Rpc.reply(observer, answer.build());
        }
    }

    private final class Rewrites extends OmRewritesGrpc.OmRewritesImplBase {
        @Override
        public void getRewriteStatus(RewriteStatusRequest request, StreamObserver<RewriteStatus> observer) {
            Rpc.reply(observer, status);
        }

        @Override
        public void pauseRewrites(PauseRewritesCommand request, StreamObserver<RewriteStatus> observer) {
            RewriteStatus changed =
                    status.toBuilder().setPaused(request.getPaused()).build();
            status = changed;
            Rpc.reply(observer, changed);
        }
    }
}
