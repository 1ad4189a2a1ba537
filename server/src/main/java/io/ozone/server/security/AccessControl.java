package io.ozone.server.security;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.CallIdentity;
import io.ozone.common.rpc.LocalCalls;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.common.token.SecretKeys;
import io.ozone.wire.security.AccessGrant;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Finds out who makes a gRPC call, and refuses callers whom {@link AccessRules} does not admit. */
final class AccessControl implements ServerInterceptor {
    private final Supplier<Trust> trust;
    private final SecretKeys keys;
    private final Set<String> administrators;
    private final ProxyUsers proxyUsers;
    private final Role server;
    private final Clock clock;

    AccessControl(
            Supplier<Trust> trust,
            SecretKeys keys,
            Set<String> administrators,
            ProxyUsers proxyUsers,
            Role server,
            Clock clock) {
        this.server = server;
        this.trust = trust;
        this.keys = keys;
        this.administrators = Set.copyOf(administrators);
        this.proxyUsers = proxyUsers;
        this.clock = clock;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        try {
            Identity caller = identify(call, headers);
            Consumer<Identity> observer = Identity.OBSERVER.get();
            if (observer != null) {
                observer.accept(caller);
            }
            String method = call.getMethodDescriptor().getFullMethodName();
            Set<Party> admitted = AccessRules.of(method);
            if (admitted.stream().noneMatch(party -> includes(party, caller))) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "%s is for %s; the caller is %s", method, AccessRules.describe(admitted), caller);
            }
            RecheckedCall<Q, A> rechecked = new RecheckedCall<>(call, () -> identify(call, headers));
            return rechecked.guard(Contexts.interceptCall(
                    Context.current().withValue(Identity.KEY, caller), rechecked, headers, next));
        } catch (RuntimeException e) {
            StatusRuntimeException refusal = Rpc.toStatus(e);
            call.close(refusal.getStatus(), refusal.getTrailers());
            return new ServerCall.Listener<>() {};
        }
    }

    private boolean includes(Party party, Identity caller) {
        return party.includes(caller) || party == Party.ADMINISTRATORS && caller.isAdministrator(administrators);
    }

    private Identity identify(ServerCall<?, ?> call, Metadata headers) {
        byte[] token = headers.get(CallIdentity.ACCESS_TOKEN);
        if (token != null) {
            return new Identity(null, grantOf(token), proxiesAt(call.getAttributes()));
        }
        try {
            Optional<MemberCertificate> local = LocalCalls.caller(headers);
            MemberCertificate peer = local.isPresent() ? local.get() : CallIdentity.peer(call.getAttributes());
            trust.get().requireStillValid(peer.chain(), clock.millis());
            return new Identity(peer, null, null);
        } catch (SSLPeerUnverifiedException e) {
            // Clients need no certificate.
            return Identity.NOBODY;
        }
    }

    /** Groups are not looked up here: a rule by group names them all or none. */
    private Identity.Proxies proxiesAt(Attributes connection) {
        return (proxy, user) -> {
            if (!(connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from)) {
                throw ErrorCode.PERMISSION_DENIED.failure("'%s' can act for '%s' only over the network", proxy, user);
            }
            proxyUsers.check(proxy, user, List.of(), from.getAddress());
        };
    }

    private AccessGrant grantOf(byte[] encoded) {
        AccessGrant grant = keys.verifyAccess(ByteString.copyFrom(encoded));
        if (grant.hasIam() && server != Role.OM) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "An access key works only at OM. Administer the cluster on one of its hosts, without"
                            + " OZONE_S3_ENDPOINT, or sign in with Kerberos or a token");
        }
        SecretKeys.requireCurrent("access token of '" + grant.getUser() + "'", grant.getExpiresMillis(), clock);
        return grant;
    }
}
