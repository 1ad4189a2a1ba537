package io.ozone.common.rpc;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.ozone.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a server for a sign of life, by calling a method that does not exist. The network thread of every release
 * refuses such a call, without a handler thread, a disk or a permission. gRPC's own pings are at least ten seconds
 * apart.
 */
@NullMarked
final class Probe extends ClientCall.Listener<Empty> {
    static final String NO_ANSWER = "it does not answer";

    static final MethodDescriptor<Empty, Empty> METHOD = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(Empty.getDefaultInstance()),
                    ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("ozone.Liveness/Probe")
            .build();

    private static final int TIMEOUT_SECONDS = 10;

    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    private final ManagedChannel channel;

    private Probe(ManagedChannel channel) {
        this.channel = channel;
    }

    /** The result fails with the reason if the server has not answered. */
    static CompletableFuture<Void> send(ManagedChannel channel) {
        Probe probe = new Probe(channel);
        // A probe outlives the call that has caused it.
        Context.ROOT.run(() -> {
            ClientCall<Empty, Empty> call = channel.newCall(
                    METHOD,
                    CallOptions.DEFAULT
                            .withExecutor(Runnable::run)
                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            call.start(probe, new Metadata());
            call.halfClose();
        });
        return probe.answer;
    }

    /** Returns when the server has answered, and otherwise fails as any other call would. */
    static void await(Channel channel, CallOptions options) {
        try {
            ClientCalls.blockingUnaryCall(channel, METHOD, options, Empty.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ErrorCode code = Rpc.fromStatus(status.asRuntimeException()).code();
        if (code == ErrorCode.TIMEOUT) {
            // TCP retransmits ever more rarely, so a new connection notices sooner that the server is back.
            channel.enterIdle();
            answer.completeExceptionally(code.failure(NO_ANSWER));
        } else if (code == ErrorCode.UNREACHABLE) {
            answer.completeExceptionally(code.failure("%s", Rpc.reason(status)));
        } else {
            answer.complete(null);
        }
    }
}
