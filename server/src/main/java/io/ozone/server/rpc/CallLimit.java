package io.ozone.server.rpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.server.GrpcLimits;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Answers calls beyond a limit with BUSY. The network thread decides, when it chooses the call's executor. So calls
 * that wait for a thread count, and a refusal neither waits behind them nor reads the request.
 */
final class CallLimit implements ServerCallExecutorSupplier, ServerInterceptor {
    private final Executor executor;
    private final Slots slots;
    /** gRPC passes the same call to both methods. Each call leaves this set before the network thread continues. */
    private final Set<ServerCall<?, ?>> refused = ConcurrentHashMap.newKeySet();

    CallLimit(String server, int limit, Executor executor) {
        this.executor = executor;
        this.slots = new Slots(server, limit, "concurrent calls", GrpcLimits.CALLS);
    }

    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        if (slots.tryTake()) {
            return executor;
        }
        refused.add(call);
        return Runnable::run;
    }

    /** Takes a slot for each call in the current batch, until the batch ends. */
    boolean admitsBatch(int calls) {
        boolean admitted = slots.tryTakeSpare(calls);
        if (admitted) {
            Context.current().addListener(ended -> slots.release(calls), Runnable::run);
        }
        return admitted;
    }

    /** This interceptor must run first. */
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (refused.remove(call)) {
            StatusRuntimeException busy = Rpc.toStatus(ErrorCode.BUSY.failure("%s; ask again later", slots.refusal()));
            call.close(busy.getStatus(), busy.getTrailers());
            return new ServerCall.Listener<>() {};
        }
        // gRPC cancels the context however the call ends. A call that is cancelled while it waits for a thread keeps
        // its slot until it gets here, so the executor's queue is bounded.
        Context.current().addListener(ended -> slots.release(), Runnable::run);
        return next.startCall(call, headers);
    }
}
