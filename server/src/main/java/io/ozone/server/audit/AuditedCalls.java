package io.ozone.server.audit;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.RequestTrace;
import io.ozone.common.rpc.Rpc;
import io.ozone.server.security.Identity;
import io.ozone.wire.Caller;
import io.ozone.wire.ErrorDetail;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.security.IamGrant;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Writes each call of a gRPC server to the audit log when it ends. Pass it after interceptors that refuse calls: later
 * ones see a call first, so it reports these calls too.
 *
 * <p>A message with a {@code oneof}, such as OmCommand, is named by what it contains, and any other by its method.
 */
public final class AuditedCalls implements ServerInterceptor {
    private static final Context.Key<ServerCall<?, ?>> CALL = Context.key("audited-call");

    private final AuditLog log;
    private final Set<String> internal;
    private final ShownFields shownFields = new ShownFields();
    private final Map<String, String> operations = new ConcurrentHashMap<>();

    /** @param internal operations that daemons call: they are written at DEBUG only, also when they fail */
    public AuditedCalls(AuditLog log, Set<String> internal) {
        this.log = log;
        this.internal = Set.copyOf(internal);
    }

    /** The log, which the daemon's console writes to as well. */
    public AuditLog log() {
        return log;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (internal.contains(operation(call.getMethodDescriptor().getBareMethodName())) && !log.isDebugged()) {
            return next.startCall(call, headers);
        }
        AuditedCall<Q, A> audited = new AuditedCall<>(call);
        Context context =
                Context.current().withValues(Identity.OBSERVER, identity -> audited.identity = identity, CALL, call);
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(context, audited, headers, next)) {
            @Override
            public void onMessage(Q message) {
                audited.hear(message);
                super.onMessage(message);
            }

            @Override
            public void onCancel() {
                audited.cancelled();
                super.onCancel();
            }
        };
    }

    /** LIST_BLOCKS for ListBlocks, CREATE_KEY for create_key. */
    private String operation(String name) {
        return operations.computeIfAbsent(
                name, key -> key.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toUpperCase(Locale.ROOT));
    }

    private final class AuditedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final long startNanos = System.nanoTime();
        private final Optional<RequestTrace> trace = RequestTrace.current();
        private final AtomicBoolean written = new AtomicBoolean();
        /** The first message. Written by gRPC before the service sees it. */
        private volatile Subject subject;
        /** Null in a cluster without security, where callers are who they say. */
        private volatile Identity identity;
        /** Recon asks for updates every second. A reply without any hands out nothing. */
        private volatile boolean isIdlePoll;

        AuditedCall(ServerCall<Q, A> call) {
            super(call);
        }

        void hear(Q message) {
            if (subject == null && message instanceof Message request) {
                subject = Subject.of(request);
            }
        }

        @Override
        public void sendMessage(A reply) {
            if (reply instanceof Updates updates) {
                isIdlePoll = updates.getEntriesCount() == 0 && !updates.getGap();
            }
            super.sendMessage(reply);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (written.compareAndSet(false, true)) {
                long nanos = System.nanoTime() - startNanos;
                if (status.isOk()) {
                    succeeded(nanos);
                } else {
                    failed(status, trailers, nanos);
                }
            }
            super.close(status, trailers);
        }

        /** The client has gone, or has waited long enough. Nobody tells what becomes of the call. */
        void cancelled() {
            if (written.compareAndSet(false, true)) {
                long nanos = System.nanoTime() - startNanos;
                String operation = operation();
                StatusRuntimeException aborted = getAttributes().get(CallBatches.ABORTED);
                if (aborted != null) {
                    failed(aborted.getStatus(), aborted.getTrailers(), nanos);
                } else if (internal.contains(operation) || log.leavesOut(operation)) {
                    log.debug(() -> line(operation).failed("CANCELLED", "", nanos));
                } else {
                    log.failed(
                            () -> line(operation).failed("CANCELLED", "The caller did not wait for the result", nanos));
                }
            }
        }

        private void succeeded(long nanos) {
            if (CallBatches.batchedMethod(getMethodDescriptor()).isPresent()) {
                // Each of its calls has a line.
                return;
            }
            String operation = operation();
            if (internal.contains(operation) || isIdlePoll) {
                log.debug(() -> line(operation).succeeded(nanos));
            } else {
                log.succeeded(operation, () -> line(operation).succeeded(nanos));
            }
        }

        private void failed(Status status, Metadata trailers, long nanos) {
            ErrorDetail error = Rpc.detail(status, trailers);
            String operation = operation();
            // Clients find the leader by asking, and then call it.
            if (internal.contains(operation) || error.getCode().equals(ErrorCode.NOT_LEADER.name())) {
                log.debug(() -> line(operation).failed(error.getCode(), error.getMessage(), nanos));
            } else {
                log.failed(() -> line(operation).failed(error.getCode(), error.getMessage(), nanos));
            }
        }

        private String operation() {
            Subject current = subject;
            return AuditedCalls.this.operation(
                    current == null || current.operation() == null
                            ? getMethodDescriptor().getBareMethodName()
                            : current.operation());
        }

        private AuditLine line(String operation) {
            Subject current = subject;
            Caller caller = current == null ? Caller.getDefaultInstance() : current.caller();
            Identity known = identity;
            String user = known == null ? caller.getUser() : known.nameFor(caller.getUser());
            // A refused call is written too, so an address that only a gateway may name must not be believed here.
            String address = known == null || known.isGateway() ? caller.getSourceAddress() : "";
            AuditLine line = new AuditLine(user, address.isEmpty() ? peerAddress(this) : address, operation);
            if (current != null) {
                shownFields.write(line, current.value());
            }
            if (known != null && known.grant() != null) {
                if (!caller.getUser().isEmpty() && !caller.getUser().equals(user)) {
                    line.always("acts_for", caller.getUser());
                }
                if (known.hasAccessKey()) {
                    IamGrant iam = known.grant().getIam();
                    line.always("access_id", iam.getAccessId().isEmpty() ? iam.getSessionName() : iam.getAccessId());
                }
                if (!known.grant().getRealUser().isEmpty()) {
                    line.always("real_user", known.grant().getRealUser());
                }
            }
            String request = trace.map(RequestTrace::requestId).orElse(caller.getRequestId());
            if (!request.isEmpty()) {
                line.always("request", request);
            }
            return line;
        }

        /** Empty for calls within the process. */
    }

    /** The address from which the call of this thread comes; empty = not known. The supplier works on any thread. */
    public static Supplier<String> addressOfCall() {
        ServerCall<?, ?> call = CALL.get();
        return () -> call == null ? "" : peerAddress(call);
    }

    private static String peerAddress(ServerCall<?, ?> call) {
        SocketAddress peer = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return peer instanceof InetSocketAddress address && address.getAddress() != null
                ? address.getAddress().getHostAddress()
                : "";
    }
}
