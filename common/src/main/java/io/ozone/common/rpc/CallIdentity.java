package io.ozone.common.rpc;

import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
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
 */
public final class CallIdentity extends CallCredentials implements ClientInterceptor {
    /** The signed token of a user. */
    public static final Metadata.Key<byte[]> ACCESS_TOKEN =
            Metadata.Key.of("ozone-access-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final String PEER = MemberCertificate.class.getName();

    private final Credentials credentials;

    CallIdentity(Credentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withCallCredentials(this));
    }

    @Override
    public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
        String service = request.getMethodDescriptor().getServiceName();
        Set<Role> servers = Role.serving(service);
        try {
            Member server = peer(request.getTransportAttrs()).member();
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
        } catch (OzoneException e) {
            applier.fail(refusal(e));
        } catch (SSLPeerUnverifiedException e) {
            applier.fail(Status.PERMISSION_DENIED.withDescription("The server has shown no certificate"));
        }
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
