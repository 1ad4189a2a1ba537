package io.ozone.common.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The request of a user that a call is made for. It travels with each gRPC call, so that all daemons can name it in
 * their logs and traces.
 *
 * @param requestId as the user has received it
 * @param parent the caller's span, as W3C's header {@code traceparent}; empty = the request is not traced
 */
public record RequestTrace(String requestId, String parent) {
    private static final Context.Key<RequestTrace> CURRENT = Context.key("request-trace");
    private static final Metadata.Key<String> ID =
            Metadata.Key.of("ozone-request-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> PARENT = Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    /** Callers choose it, and it is written to logs. */
    private static final Pattern PLAIN = Pattern.compile("[0-9A-Za-z-]{1,64}");

    /** Of the request that this thread works for. */
    public static Optional<RequestTrace> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    public static Optional<RequestTrace> of(Metadata headers) {
        return Optional.ofNullable(headers.get(ID))
                .filter(id -> PLAIN.matcher(id).matches())
                .map(id -> new RequestTrace(id, Objects.requireNonNullElse(headers.get(PARENT), "")));
    }

    public void addTo(Metadata headers) {
        headers.put(ID, requestId);
        if (!parent.isEmpty()) {
            headers.put(PARENT, parent);
        }
    }

    /** The current context, in which this is {@link #current}. */
    public Context context() {
        return Context.current().withValue(CURRENT, this);
    }

    /** Sends the current one with each call. */
    static final class Sender implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            RequestTrace trace = CURRENT.get();
            ClientCall<Q, A> call = next.newCall(method, options);
            if (trace == null) {
                return call;
            }
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void start(ClientCall.Listener<A> listener, Metadata headers) {
                    trace.addTo(headers);
                    super.start(listener, headers);
                }
            };
        }
    }
}
