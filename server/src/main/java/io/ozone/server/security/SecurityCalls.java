package io.ozone.server.security;

import io.grpc.stub.StreamObserver;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Trust;
import io.ozone.wire.security.JoinSecret;
import io.ozone.wire.security.JoinSecretRequest;
import io.ozone.wire.security.KeysReply;
import io.ozone.wire.security.KeysRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityBlockingStub;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import io.ozone.wire.security.SignedCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls to SCM's security service. */
final class SecurityCalls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityCalls.class);
    private static final Duration ATTEMPT = Duration.ofSeconds(5);

    private final KnownPeers scms;
    private final Channels channels;
    private final LeaderCalls calls;

    /** @param timeout how long a call is repeated while no SCM answers */
    SecurityCalls(List<String> addresses, Credentials credentials, Duration timeout) {
        this(KnownPeers.of(addresses), credentials, timeout);
    }

    SecurityCalls(KnownPeers scms, Credentials credentials, Duration timeout) {
        this.scms = scms;
        channels = new Channels(credentials);
        calls = new LeaderCalls("SCM", channels, scms, RetryPolicy.steady(timeout, ATTEMPT), (time, reason) -> {});
    }

    /** @param proof null = the caller's certificate, which is to be renewed */
    SignReply sign(SignRequest request, JoinSecret proof) {
        SignRequest proved = proof == null
                ? request
                : request.toBuilder().setJoinSecret(proof).build();
        return call(stub -> stub.sign(proved));
    }

    /** @param answered gets host:port of the SCM that has answered */
    KeysReply keys(Consumer<String> answered) {
        return call((stub, address) -> {
            KeysReply reply = stub.getKeys(KeysRequest.getDefaultInstance());
            answered.accept(address);
            return reply;
        });
    }

    /**
     * Asks the SCMs for their revocations, without waiting. A revoked SCM may still claim to lead, and would not report
     * its own revocation. The real leader does, and followers refuse the call.
     *
     * @param answered SCMs that need not be asked
     */
    void collectRevocations(Set<String> answered) {
        for (String address : scms.addresses()) {
            if (!answered.contains(address)) {
                ScmSecurityGrpc.newStub(channels.to(address))
                        .withDeadlineAfter(ATTEMPT.toNanos(), TimeUnit.NANOSECONDS)
                        .getKeys(KeysRequest.getDefaultInstance(), new RevocationsOf(address));
            }
        }
    }

    private final class RevocationsOf implements StreamObserver<KeysReply> {
        private final String address;

        RevocationsOf(String address) {
            this.address = address;
        }

        @Override
        public void onNext(KeysReply reply) {
            channels.credentials().addRevocations(Trust.of(reply.getTrust()));
        }

        @Override
        public void onError(Throwable failure) {
            LOG.debug("SCM {} reports no revocations: {}", address, failure.getMessage());
        }

        @Override
        public void onCompleted() {}
    }

    void record(SignedCertificate authority) {
        call(stub ->
                stub.getKeys(KeysRequest.newBuilder().setAuthority(authority).build()));
    }

    /** The next call shows the newest certificate, so that SCM records it. */
    void reconnect() {
        scms.addresses().forEach(channels::forget);
    }

    JoinSecret createJoinSecret(Duration lifetime, List<String> roles) {
        return call(stub -> stub.createJoinSecret(JoinSecretRequest.newBuilder()
                .setLifetimeMillis(lifetime.toMillis())
                .addAllRoles(roles)
                .build()));
    }

    private <T> T call(Function<ScmSecurityBlockingStub, T> call) {
        return call((stub, authority) -> call.apply(stub));
    }

    /** @param call gets host:port of the SCM as well */
    <T> T call(BiFunction<ScmSecurityBlockingStub, String, T> call) {
        return calls.call((channel, time) -> call.apply(
                ScmSecurityGrpc.newBlockingStub(channel).withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS),
                channel.authority()));
    }

    @Override
    public void close() {
        channels.close();
    }
}
