package io.ozone.common.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Fails the gRPC calls to one peer while the peer is silent, as a reset of the connection would. Thread-safe. */
@NullMarked
final class StalledCalls implements ClientInterceptor {
    private final Liveness liveness;
    private final Executor afterPoll;

    // Guarded by this. One timer serves all calls, because nearly all finish before it is due.
    private final Set<Running<?>> running = new LinkedHashSet<>();
    private boolean polling;

    /** @param afterPoll runs a task one {@link Liveness#POLL} later */
    StalledCalls(Liveness liveness, Executor afterPoll) {
        this.liveness = liveness;
        this.afterPoll = afterPoll;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        // Only the caller's thread may use ClientCall.cancel, but any thread may cancel the call's context.
        Context.CancellableContext own = Context.current().withCancellation();
        Context caller = own.attach();
        try {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    Running<A> call = new Running<>(listener, caller, own);
                    add(call);
                    if (liveness.isSilent()) {
                        call.abandon();
                    }
                    super.start(call, headers);
                }
            };
        } finally {
            own.detach(caller);
        }
    }

    private synchronized void add(Running<?> call) {
        running.add(call);
        if (!polling) {
            polling = true;
            afterPoll.execute(this::poll);
        }
    }

    private synchronized void remove(Running<?> call) {
        running.remove(call);
    }

    private void poll() {
        List<Running<?>> calls;
        synchronized (this) {
            calls = List.copyOf(running);
            polling = !calls.isEmpty();
            if (polling) {
                afterPoll.execute(this::poll);
            }
        }
        for (Running<?> call : calls) {
            if (liveness.hasStalled(Duration.ofNanos(System.nanoTime() - call.progressNanos))) {
                call.abandon();
            }
        }
    }

    private final class Running<A> extends SimpleForwardingClientCallListener<A> {
        private final Context caller;
        private final Context.CancellableContext own;
        private volatile long progressNanos = System.nanoTime();
        private volatile boolean abandoned;

        Running(ClientCall.Listener<A> listener, Context caller, Context.CancellableContext own) {
            super(listener);
            this.caller = caller;
            this.own = own;
        }

        void abandon() {
            abandoned = true;
            finish();
        }

        private void finish() {
            remove(this);
            own.close();
        }

        /** A listener may begin further calls, which must not be cancelled with this call's context. */
        @Override
        public void onMessage(A reply) {
            progressNanos = System.nanoTime();
            liveness.answered();
            caller.run(() -> super.onMessage(reply));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            Status result = abandoned && status.getCode() == Status.Code.CANCELLED
                    ? Status.UNAVAILABLE.withDescription(liveness.reason())
                    : status;
            try {
                caller.run(() -> super.onClose(result, trailers));
            } finally {
                finish();
            }
        }
    }
}
