package io.ozone.om.service;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.raft.CommandLog;
import io.ozone.server.security.Identity;
import io.ozone.wire.security.AccessGrant;
import io.ozone.wire.security.CancelTokenReply;
import io.ozone.wire.security.CancelTokenRequest;
import io.ozone.wire.security.CreateTokenRequest;
import io.ozone.wire.security.DelegationGrant;
import io.ozone.wire.security.HeldToken;
import io.ozone.wire.security.KeyLoginReply;
import io.ozone.wire.security.KeyLoginRequest;
import io.ozone.wire.security.ListTokensReply;
import io.ozone.wire.security.ListTokensRequest;
import io.ozone.wire.security.LoginGrpc.LoginImplBase;
import io.ozone.wire.security.LoginReply;
import io.ozone.wire.security.LoginRequest;
import io.ozone.wire.security.RenewTokenReply;
import io.ozone.wire.security.RenewTokenRequest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The gRPC service by which users of a secure cluster sign in (port 9862). Every OM answers logins. */
public final class LoginService extends LoginImplBase {
    private final CommandLog<?, ?> node;
    private final DelegationTokens tokens;
    private final Optional<KerberosLogins> kerberos;
    private final KeyLogins keys;
    private final AccessTokens access;
    private final Supplier<HeldToken> template;
    private final Map<String, String> addressOfPeer;

    /**
     * @param template what all delegation tokens have in common
     * @param addressOfPeer as in {@link OmService}
     */
    public LoginService(
            CommandLog<?, ?> node,
            DelegationTokens tokens,
            Optional<KerberosLogins> kerberos,
            KeyLogins keys,
            AccessTokens access,
            Supplier<HeldToken> template,
            Map<String, String> addressOfPeer) {
        this.node = node;
        this.tokens = tokens;
        this.kerberos = kerberos;
        this.keys = keys;
        this.access = access;
        this.template = template;
        this.addressOfPeer = addressOfPeer;
    }

    @Override
    public void logIn(LoginRequest request, StreamObserver<LoginReply> observer) {
        answer(observer, () -> {
            if (!request.getDelegationToken().isEmpty()) {
                return withToken(tokens.verify(request.getDelegationToken()));
            }
            if (!request.getKerberos().isEmpty()) {
                return kerberos.orElseThrow(() -> ErrorCode.PERMISSION_DENIED.failure(
                                "This cluster has no Kerberos: have an administrator run 'ozone sh token get' for you"))
                        .logIn(request.getKerberos(), access);
            }
            throw ErrorCode.NOT_IMPLEMENTED.failure("This OM does not know the kind of login that it was sent");
        });
    }

    private CompletableFuture<LoginReply> withToken(DelegationGrant grant) {
        return tokens.require(grant).thenApply(row -> {
            AccessGrant.Builder user = AccessGrant.newBuilder()
                    .setUser(row.getOwner())
                    .setRealUser(row.getRealUser())
                    .setDelegationId(grant.getId())
                    .setMaySetS3Secrets(grant.getMaySetS3Secrets());
            return LoginReply.newBuilder()
                    .setAccess(
                            access.issue(grant.hasIam() ? user.setIam(grant.getIam()) : user, tokens.millisLeft(row)))
                    .build();
        });
    }

    @Override
    public void logInKey(KeyLoginRequest request, StreamObserver<KeyLoginReply> observer) {
        answer(
                observer,
                () -> keys.logIn(request)
                        .thenApply(token -> KeyLoginReply.newBuilder()
                                .setAccess(token)
                                .addAllAddresses(template.get().getAddressesList())
                                .build()));
    }

    @Override
    public void createToken(CreateTokenRequest request, StreamObserver<HeldToken> observer) {
        Identity caller = Identity.ofCall().orElseThrow();
        answer(
                observer,
                () -> tokens.create(caller, request)
                        .thenApply(grant -> template.get().toBuilder()
                                .setRootFingerprint(access.rootFingerprint())
                                .setGrant(grant)
                                .build()));
    }

    @Override
    public void renewToken(RenewTokenRequest request, StreamObserver<RenewTokenReply> observer) {
        Identity caller = Identity.ofCall().orElseThrow();
        answer(
                observer,
                () -> tokens.renew(caller, request.getToken())
                        .thenApply(until -> RenewTokenReply.newBuilder()
                                .setExpiresMillis(until)
                                .build()));
    }

    @Override
    public void cancelToken(CancelTokenRequest request, StreamObserver<CancelTokenReply> observer) {
        Identity caller = Identity.ofCall().orElseThrow();
        answer(observer, () -> tokens.cancel(caller, request).thenApply(done -> CancelTokenReply.getDefaultInstance()));
    }

    @Override
    public void listTokens(ListTokensRequest request, StreamObserver<ListTokensReply> observer) {
        Identity caller = Identity.ofCall().orElseThrow();
        answer(observer, () -> tokens.list(caller, request));
    }

    private <T> void answer(StreamObserver<T> observer, Supplier<CompletableFuture<T>> call) {
        CompletableFuture<T> reply;
        try {
            reply = call.get();
        } catch (RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        reply.whenComplete((value, failure) -> {
            if (failure == null) {
                Rpc.reply(observer, value);
            } else {
                Rpc.fail(observer, OmService.named(Rpc.unwrap(failure), node, addressOfPeer));
            }
        });
    }
}
