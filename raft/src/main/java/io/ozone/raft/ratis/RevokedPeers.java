package io.ozone.raft.ratis;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.tls.ConnectionWatch;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses the messages of members with a revoked or expired certificate at a Raft port. The handshake's check is not
 * enough, because connections and streams stay open. Ratis accepts entries and changes of the group from every caller,
 * also from one that was removed from the group.
 */
final class RevokedPeers implements ServerInterceptor {
    private final ConnectionWatch watch;

    RevokedPeers(ConnectionWatch watch) {
        this.watch = watch;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        CheckedCall<Q, A> checked;
        try {
            checked = new CheckedCall<>(
                    call, ConnectionWatch.chain(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
        } catch (SSLPeerUnverifiedException e) {
            call.close(Status.PERMISSION_DENIED.withDescription(e.getMessage()), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (!checked.admits()) {
            return new ServerCall.Listener<>() {};
        }
        return new SimpleForwardingServerCallListener<>(next.startCall(checked, headers)) {
            @Override
            public void onMessage(Q message) {
                if (checked.admits()) {
                    super.onMessage(message);
                }
            }

            /** gRPC runs a call with one request only now. */
            @Override
            public void onHalfClose() {
                if (checked.admits()) {
                    super.onHalfClose();
                }
            }

            /** Ratis has not closed a refused call, and releases its state only when it learns of a cancellation. */
            @Override
            public void onComplete() {
                if (checked.refused) {
                    super.onCancel();
                } else {
                    super.onComplete();
                }
            }
        };
    }

    /** Ratis replies from its own threads, and gRPC's calls are not thread-safe. So a refusal takes the same lock. */
    private final class CheckedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final List<X509Certificate> chain;
        private volatile boolean refused;
        /** Guarded by this. */
        private boolean closed;

        CheckedCall(ServerCall<Q, A> call, List<X509Certificate> chain) {
            super(call);
            this.chain = chain;
        }

        /** Closes the call with the reason when the peer is refused. */
        boolean admits() {
            try {
                watch.requireStillValid(chain);
            } catch (OzoneException e) {
                refused = true;
                Status status = e.code() == ErrorCode.UNREACHABLE ? Status.UNAVAILABLE : Status.PERMISSION_DENIED;
                close(status.withDescription(e.getMessage()), new Metadata());
            }
            return !refused;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!closed) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(A reply) {
            if (!closed) {
                super.sendMessage(reply);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }
    }
}
