package io.ozone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.RequestTrace;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.server.GrpcLimits;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.BatchedCall;
import io.ozone.wire.BatchedReply;
import io.ozone.wire.ReplyBatch;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ServedBatchTest {
    private static final long SLOW = 1;
    private static final long THROWS = 2;
    private static final long SERVED = 3;

    private final BlockingQueue<StreamObserver<OmAnswer>> slow = new LinkedBlockingQueue<>();
    private final List<String> intercepted = new CopyOnWriteArrayList<>();
    private final GrpcServer server = GrpcServer.open(
            "test",
            "127.0.0.1",
            0,
            Runnable::run,
            List.of(new Om()),
            List.of(new Guard()),
            ServerSecurity.off(),
            Settings.of(Map.of(GrpcLimits.CALLS.name(), "40")));
    private final ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
            .usePlaintext()
            .build();

    private volatile String batchId = "admitted";

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.kill();
    }

    @Test
    void eachCallPassesTheInterceptorsAndFailsAlone() {
        BatchedCall malformed = call("d", SERVED).toBuilder()
                .setRequest(ByteString.copyFrom(new byte[1]))
                .build();

        ReplyBatch replies = send(List.of(
                        call("a", SERVED), call("denied", SERVED), call("c", THROWS), malformed, call("e", SERVED)))
                .next();

        assertThat(replies.getRepliesList())
                .extracting(
                        reply -> reply.hasReply() ? "served" : reply.getError().getCode())
                .containsExactly("served", "PERMISSION_DENIED", "KEY_NOT_FOUND", "INVALID_ARGUMENT", "served");
        assertThat(intercepted)
                .containsExactly("QueryBatch admitted", "Query a", "Query denied", "Query c", "Query d", "Query e");
    }

    @Test
    void aSlowCallDelaysNoOther() throws InterruptedException {
        Iterator<ReplyBatch> replies = send(List.of(call("a", SERVED), call("b", SLOW), call("c", SERVED)));

        assertThat(replies.next().getRepliesList())
                .extracting(BatchedReply::getCall)
                .containsExactly(0, 2);
        Rpc.reply(slow.take(), OmAnswer.getDefaultInstance());
        assertThat(replies.next().getRepliesList())
                .extracting(BatchedReply::getCall)
                .containsExactly(1);
        assertThat(replies.hasNext()).isFalse();
    }

    @Test
    void callsInBatchesCountTowardsTheLimitUntilTheirBatchEnds() throws InterruptedException {
        List<BatchedCall> five = Collections.nCopies(5, call("a", SERVED));
        send(Stream.concat(five.stream(), Stream.of(call("b", SLOW))).toList()).next();

        assertThatThrownBy(send(five)::next).hasMessageContaining("no room");

        Rpc.reply(slow.take(), OmAnswer.getDefaultInstance());
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> send(five).next().getRepliesCount() == 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, CallBatches.MOST_CALLS + 1})
    void aBatchOfAnotherSizeRunsNoCall(int calls) {
        assertThatThrownBy(send(Collections.nCopies(calls, call("a", SERVED)))::next)
                .hasMessageContaining("1 to 64 calls");
        assertThat(intercepted).containsExactly("QueryBatch admitted");
    }

    @Test
    void aCallerWithoutPermissionIsRefusedBeforeItsBatchIsRead() {
        batchId = "denied";

        assertThatThrownBy(send(List.of())::next).hasMessageContaining("PERMISSION_DENIED");
    }

    private Iterator<ReplyBatch> send(List<BatchedCall> calls) {
        return OzoneManagerGrpc.newBlockingStub(channel).queryBatch(CallBatches.encode(calls));
    }

    private static BatchedCall call(String requestId, long kind) {
        return BatchedCall.newBuilder()
                .setRequestId(requestId)
                .setRequest(OmQuery.newBuilder().setBucketId(kind).build().toByteString())
                .build();
    }

    private final class Om extends OzoneManagerGrpc.OzoneManagerImplBase {
        @Override
        public void query(OmQuery query, StreamObserver<OmAnswer> observer) {
            if (query.getBucketId() == THROWS) {
                throw ErrorCode.KEY_NOT_FOUND.failure("no such key");
            } else if (query.getBucketId() == SLOW) {
                slow.add(observer);
            } else {
                Rpc.reply(observer, OmAnswer.getDefaultInstance());
            }
        }
    }

    private final class Guard implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            String id = RequestTrace.of(headers).map(RequestTrace::requestId).orElse(batchId);
            intercepted.add(call.getMethodDescriptor().getBareMethodName() + " " + id);
            if (id.equals("denied")) {
                call.close(Status.PERMISSION_DENIED, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return next.startCall(call, headers);
        }
    }
}
