package io.ozone.common.signin;

import io.grpc.Channel;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.login.UserLogin;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.wire.security.KeyLoginReply;
import io.ozone.wire.security.LoginGrpc;
import io.ozone.wire.security.LoginReply;
import io.ozone.wire.security.LoginRequest;
import io.ozone.wire.security.UserAccess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The ways to sign in. */
public final class Logins {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(5);

    private Logins() {}

    /**
     * What the holder of a token shows to the cluster.
     *
     * @param omAddresses host:port of the OMs; empty = those in the token
     */
    public static Credentials with(DelegationToken token, List<String> omAddresses) {
        KnownPeers addresses = KnownPeers.discoveringAtAnyNode(
                omAddresses.isEmpty() ? token.omAddresses() : omAddresses, token.omAddresses(), Clock.SYSTEM);
        byte[] root = token.held().getRootFingerprint().toByteArray();
        return Credentials.knowing(root)
                .withLogin(new UserLogin(() -> signIn(token, addresses, root), addresses, token.owner(), Clock.SYSTEM));
    }

    /**
     * Signs in with Kerberos, now and whenever it is due.
     *
     * @param principal of OMs, such as {@code om/_HOST}
     * @param omAddresses host:port of the OMs
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when OM refuses
     */
    public static Credentials with(KerberosLogin kerberos, String principal, List<String> omAddresses) {
        List<String> given = List.copyOf(omAddresses);
        KnownPeers addresses = KnownPeers.discovering(() -> given, Clock.SYSTEM);
        UserLogin login =
                new UserLogin(new KerberosProof(kerberos, principal, addresses), addresses, null, Clock.SYSTEM);
        return Credentials.knowing(login.access().getRootFingerprint().toByteArray())
                .withLogin(login);
    }

    /**
     * Signs in at an S3 gateway, now and whenever it is due.
     *
     * @param omAddresses host:port of the OMs; empty = those that the gateway names
     */
    static Credentials with(KeyProof key, List<String> omAddresses) {
        KeyLoginReply first = key.signIn();
        KnownPeers addresses = KnownPeers.discoveringAtAnyNode(
                omAddresses.isEmpty() ? first.getAddressesList() : omAddresses, first.getAddressesList(), Clock.SYSTEM);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        UserLogin login = new UserLogin(
                () -> (isFirst.getAndSet(false) ? first : key.signIn()).getAccess(), addresses, null, Clock.SYSTEM);
        return Credentials.knowing(login.access().getRootFingerprint().toByteArray())
                .withLogin(login);
    }

    private static UserAccess signIn(DelegationToken token, KnownPeers addresses, byte[] root) {
        LoginRequest request =
                LoginRequest.newBuilder().setDelegationToken(token.proof()).build();
        try (Channels channels = new Channels(Credentials.knowing(root))) {
            return calls(channels, addresses)
                    .call((channel, time) -> call(channel, time, request))
                    .getAccess();
        }
    }

    /** These channels have not signed in, so only the clients of the login discover other OMs. */
    static LeaderCalls calls(Channels channels, KnownPeers addresses) {
        return new LeaderCalls(
                "OM",
                channels,
                KnownPeers.following(addresses::addresses),
                RetryPolicy.growing(TIMEOUT, LONGEST_ATTEMPT),
                (waited, reason) -> addresses.askNode(channels::to));
    }

    static LoginReply call(Channel channel, Duration time, LoginRequest request) {
        return LoginGrpc.newBlockingStub(channel)
                .withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS)
                .logIn(request);
    }
}
