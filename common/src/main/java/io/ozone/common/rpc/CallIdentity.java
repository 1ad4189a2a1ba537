package io.ozone.common.rpc;

import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.UserLogin;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Sends the caller's access token with each call, once the connection is up and the server has proved that it may
 * serve the call. So a datanode that pretends to be OM gets no token and no request.
 *
 * <p>Connections outlast revocations, so each call and each reply is refused once the server is revoked. Expiry is not
 * checked again, because a server that has renewed its certificate keeps the old one on its open connections.
 */
public final class CallIdentity implements ClientInterceptor {
    /** The signed token of a user. */
    public static final Metadata.Key<byte[]> ACCESS_TOKEN =
            Metadata.Key.of("ozone-access-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final String PEER = MemberCertificate.class.getName();

    private final Credentials credentials;
    private final Runnable disconnect;

    /** @param disconnect makes the next call open a new connection */
    CallIdentity(Credentials credentials, Runnable disconnect) {
        this.credentials = credentials;
        this.disconnect = disconnect;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (method.equals(Probe.METHOD)) {
            // A probe carries nothing, and must not wait for a login.
            return next.newCall(method, options);
        }
        ServerCheck check = new ServerCheck();
        return new SimpleForwardingClientCall<>(next.newCall(method, options.withCallCredentials(check))) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new CheckedReplies<>(listener, check), headers);
            }
        };
    }

    /** Checks the server of one call. */
    private final class ServerCheck extends CallCredentials {
        /** Empty until the call has a connection. */
        private volatile List<X509Certificate> chain = List.of();
        /** Null until the server is found to be revoked. */
        private volatile Status revoked;

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
            try {
                MemberCertificate server = peer(request.getTransportAttrs());
                chain = server.chain();
                if (isRevoked()) {
                    applier.fail(revoked);
                } else {
                    identify(request, server.member(), applier);
                }
            } catch (OzoneException e) {
                applier.fail(refusal(e));
            } catch (SSLPeerUnverifiedException e) {
                applier.fail(Status.PERMISSION_DENIED.withDescription("The server has shown no certificate"));
            }
        }

        boolean isRevoked() {
            if (revoked == null && !chain.isEmpty()) {
                try {
                    credentials.trust().checkRevoked(chain);
                } catch (Trust.RevokedException e) {
                    revoked = Status.UNAVAILABLE.withDescription(e.getMessage()).withCause(e);
                    disconnect.run();
                }
            }
            return revoked != null;
        }
    }

    /** Passes on nothing from a revoked server. That includes its errors, which can name a leader. */
    private static final class CheckedReplies<A> extends SimpleForwardingClientCallListener<A> {
        private final ServerCheck check;

        CheckedReplies(ClientCall.Listener<A> listener, ServerCheck check) {
            super(listener);
            this.check = check;
        }

        @Override
        public void onMessage(A reply) {
            if (check.isRevoked()) {
                // gRPC cancels the call when its listener throws. Only the caller's thread may use ClientCall.cancel.
                throw check.revoked.asRuntimeException();
            }
            super.onMessage(reply);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (check.isRevoked()) {
                super.onClose(check.revoked, new Metadata());
            } else {
                super.onClose(status, trailers);
            }
        }
    }

    private void identify(CallCredentials.RequestInfo request, Member server, CallCredentials.MetadataApplier applier) {
        String service = request.getMethodDescriptor().getServiceName();
        Set<Role> servers = Role.serving(service);
        if (!servers.contains(server.role())) {
            applier.fail(Status.PERMISSION_DENIED.withDescription(
                    "The server is " + server + ", and may not serve " + service + ": correct its address"));
            return;
        }
        Optional<UserLogin> login = credentials.login();
        // Only OM and SCM can check the user's token; others could use it themselves.
        if (login.isEmpty() || (server.role() != Role.OM && server.role() != Role.SCM)) {
            applier.apply(new Metadata());
            return;
        }
        login.get().accessToken().whenComplete((token, failure) -> {
            if (failure != null) {
                applier.fail(refusal(Rpc.fromStatus(failure)));
                return;
            }
            Metadata headers = new Metadata();
            headers.put(ACCESS_TOKEN, token.toByteArray());
            applier.apply(headers);
        });
    }

    /** Keeps the failure whole for {@link Rpc#fromStatus}, as it does not leave this process. */
    private static Status refusal(OzoneException failure) {
        return Status.fromCode(failure.code().grpc())
                .withDescription(failure.getMessage())
                .withCause(failure);
    }

    /**
     * The certificate that the other end of a connection has shown.
     *
     * @throws SSLPeerUnverifiedException when it has shown none
     */
    public static MemberCertificate peer(Attributes connection) throws SSLPeerUnverifiedException {
        SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            throw new SSLPeerUnverifiedException("the connection is plain");
        }
        // Reading it takes longer than the rest of a small call's checks.
        if (session.getValue(PEER) instanceof MemberCertificate known) {
            return known;
        }
        List<X509Certificate> chain = Arrays.stream(session.getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
        MemberCertificate peer = new MemberCertificate(Member.of(chain.get(0)), chain);
        session.putValue(PEER, peer);
        return peer;
    }
}
