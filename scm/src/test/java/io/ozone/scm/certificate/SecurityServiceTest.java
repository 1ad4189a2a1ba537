package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.raft.ratis.DurableReplies;
import io.ozone.scm.DirectLog;
import io.ozone.scm.service.LeaderGate;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.ClusterSecret;
import io.ozone.server.security.Issuer;
import io.ozone.server.security.JoinSecrets;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.datanode.AppendReply;
import io.ozone.wire.datanode.AppendRequest;
import io.ozone.wire.datanode.DatanodePipelinesGrpc;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.CleanCertificatesRequest;
import io.ozone.wire.security.JoinGrant;
import io.ozone.wire.security.JoinSecret;
import io.ozone.wire.security.JoinSecretRequest;
import io.ozone.wire.security.KeysReply;
import io.ozone.wire.security.KeysRequest;
import io.ozone.wire.security.ListCertificatesRequest;
import io.ozone.wire.security.RevokeCertificatesRequest;
import io.ozone.wire.security.RotateKeysRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityBlockingStub;
import io.ozone.wire.security.SecretKey;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import io.ozone.wire.security.SignedCertificate;
import io.ozone.wire.security.SigningProof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.api.GroupManagementApi;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joining, revocation and rotation, at a leading SCM and at a follower that has the root's key. */
@Tag("slow")
class SecurityServiceTest {
    private static final String CLUSTER = "CID-1";
    private static final String SHARED = "9d41c7e02b6fa3581e7d0c94b2f6a853";
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final LeaderGate gate = new LeaderGate();
    private volatile Duration ahead = Duration.ZERO;
    private final Clock clock = new Clock() {
        @Override
        public long millis() {
            return Clock.SYSTEM.millis() + ahead.toMillis();
        }

        @Override
        public long nanos() {
            return Clock.SYSTEM.nanos();
        }
    };

    private Settings settings = Settings.of(Map.of("ozone.security.enabled", "true", "ozone.scm.names", "127.0.0.1"));
    private DirectLog log;
    private ScmSecurity leader;
    private String address;
    private ScmSecurityBlockingStub admin;

    @BeforeEach
    void start() {
        log = new DirectLog(directory.resolve("store"), clock);
        opened.push(log::close);
        gate.open(1);
        leader = ScmSecurity.open(settings, directory, CLUSTER, "scm1", clock);
        address = serve(leader, gate);
        admin = stub(leader.own().credentials());
        settings = settings.with("ozone.scm.security.service.address", address)
                .with("ozone.metadata.dirs", directory.toString());
    }

    /** Without the periodic refresh, so that the SCM's own copy of keys and revocations stays as old as it can be. */
    private String serve(ScmSecurity scm, LeaderGate leads) {
        opened.push(scm.own());
        SecurityRows rows = new SecurityRows(log, clock, Duration.ofDays(1), Duration.ofDays(9), HOUR);
        SecurityService service = new SecurityService(scm.authority(), rows, leads, scm.own(), settings, clock);
        ExecutorService handlers = Executors.newCachedThreadPool();
        opened.push(handlers::shutdownNow);
        GrpcServer server = GrpcServer.open("test", "127.0.0.1", 0, handlers, List.of(service), List.of(), scm.own());
        opened.push(server);
        return server.address();
    }

    private String serveAnother(LeaderGate leads) {
        return serve(ScmSecurity.open(settings, directory, CLUSTER, "scm1", clock), leads);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : opened) {
            part.close();
        }
    }

    private ScmSecurityBlockingStub stub(Credentials credentials) {
        Channels channels = new Channels(credentials);
        opened.push(channels);
        return ScmSecurityGrpc.newBlockingStub(channels.to(address));
    }

    private ScmSecurityBlockingStub as(Pem member) throws Exception {
        return stub(new Credentials(member, Trust.of(member)));
    }

    private JoinSecret secret(Duration lifetime, String... roles) throws Exception {
        return JoinSecret.parseFrom(
                Base64.getUrlDecoder().decode(JoinSecrets.create(settings, lifetime, List.of(roles))));
    }

    private Pem request(Role role, Issuer issuer) {
        return OwnCertificate.of(directory.resolve("member"), role, "host1").request(issuer);
    }

    private Pem join(Role role, JoinSecret secret) {
        ScmSecurityBlockingStub stranger =
                stub(new Credentials(leader.own().credentials().trust()));
        return request(
                role,
                request ->
                        stranger.sign(request.toBuilder().setJoinSecret(secret).build()));
    }

    private static String serial(Pem member) {
        return SecurityRows.serial(member.certificates().get(0).getSerialNumber());
    }

    private void revoke(Pem member) {
        admin.revokeCertificates(RevokeCertificatesRequest.newBuilder()
                .addSerials(serial(member))
                .build());
    }

    private List<String> recorded() {
        return admin.listCertificates(ListCertificatesRequest.getDefaultInstance()).getCertificatesList().stream()
                .map(CertificateRow::getSerial)
                .toList();
    }

    private static KeysReply keys(ScmSecurityBlockingStub caller) {
        return caller.getKeys(KeysRequest.getDefaultInstance());
    }

    private Settings withSecret(String secret) throws Exception {
        Path file = Files.writeString(Files.createTempFile(directory, "secret", ""), secret + "\n");
        return settings.with(SecuritySettings.CLUSTER_SECRET_FILE, file);
    }

    private void serveWithSecret(ScmSecurity scm) throws Exception {
        settings = withSecret(SHARED);
        settings = settings.with("ozone.scm.security.service.address", serve(scm, gate));
    }

    @Test
    void theClusterSecretAdmitsDaemonsAndNoOtherSecretDoes() throws Exception {
        OwnCertificate member = OwnCertificate.of(directory.resolve("member"), Role.DATANODE, "host1");
        assertThatThrownBy(() -> ServerSecurity.join(withSecret(SHARED), member))
                .hasMessageContaining("This SCM has no cluster secret");
        serveWithSecret(ScmSecurity.open(settings, directory, CLUSTER, "scm1", clock));

        assertThatThrownBy(() -> ServerSecurity.join(withSecret(SHARED + "x"), member))
                .hasMessageContaining("another cluster secret");
        assertThat(member.file()).doesNotExist();
        Pem joined = ServerSecurity.join(settings, member, root -> {
            throw new AssertionError("a datanode got the root's key");
        });

        assertThat(recorded()).contains(serial(joined));
    }

    @Test
    void aDaemonWhoseHostHasANewNameGetsACertificateForIt() throws Exception {
        join(Role.DATANODE, secret(HOUR));
        OwnCertificate moved = OwnCertificate.of(directory.resolve("member"), Role.DATANODE, "host2");

        assertThat(hosts(startWith(moved))).containsExactly("host2");
    }

    @Test
    void sharedNamesAreAddedKeptAtRenewalsAndRemoved() throws Exception {
        join(Role.S3_GATEWAY, secret(HOUR));
        OwnCertificate plain = OwnCertificate.of(directory.resolve("member"), Role.S3_GATEWAY, "host1");
        OwnCertificate shared = plain.alsoFor(List.of("S3.example.com", "*.s3.example.com", "fd00::1"));
        List<String> all = List.of("host1", "s3.example.com", "*.s3.example.com", "fd00:0:0:0:0:0:0:1");

        Pem added = startWith(shared);
        assertThat(hosts(added)).isEqualTo(all);
        assertThat(Member.of(added.certificates().get(0))).isEqualTo(new Member(CLUSTER, Role.S3_GATEWAY, "host1"));
        assertThat(serial(startWith(shared))).isEqualTo(serial(added));
        assertThat(hosts(startWith(plain))).containsExactly("host1");

        ahead = Duration.ofDays(-300);
        Pem old = shared.request(leader.authority()::sign);
        ahead = Duration.ZERO;
        Pem renewed = startWith(shared);
        assertThat(serial(renewed)).isNotEqualTo(serial(old));
        assertThat(hosts(renewed)).isEqualTo(all);
    }

    @Test
    void aDaemonThatStartsWithoutScmGetsItsSharedNamesLater() throws Exception {
        join(Role.S3_GATEWAY, secret(HOUR));
        OwnCertificate shared = OwnCertificate.of(directory.resolve("member"), Role.S3_GATEWAY, "host1")
                .alsoFor(List.of("s3.example.com"));
        LeaderGate leads = new LeaderGate();
        Settings away = settings.with("ozone.scm.security.service.address", serveAnother(leads));
        try (ServerSecurity daemon = ServerSecurity.open(away, shared, clock)) {
            daemon.renewForHosts();
            assertThat(hosts(shared.read().orElseThrow())).containsExactly("host1");

            leads.open(1);
            refresh(daemon);
        }
        assertThat(hosts(shared.read().orElseThrow())).containsExactly("host1", "s3.example.com");
    }

    private Pem startWith(OwnCertificate certificate) throws Exception {
        try (ServerSecurity daemon = ServerSecurity.open(settings, certificate, clock)) {
            refresh(daemon);
        }
        return certificate.read().orElseThrow();
    }

    private void refresh(ServerSecurity daemon) throws Exception {
        try (Metrics metrics = new Metrics();
                PeriodicTasks tasks = new PeriodicTasks("test", 1, clock, metrics)) {
            daemon.schedule(tasks, metrics);
            tasks.runNow("security");
        }
    }

    private static List<String> hosts(Pem member) throws CertificateException {
        return member.certificates().get(0).getSubjectAlternativeNames().stream()
                .map(entry -> String.valueOf(entry.get(1)))
                .toList();
    }

    @Test
    void aProofOfTheClusterSecretIsValidForOneRequestOnly() throws Exception {
        serveWithSecret(ScmSecurity.open(settings, directory, CLUSTER, "scm1", clock));
        address = settings.text("ozone.scm.security.service.address").orElseThrow();
        ScmSecurityBlockingStub stranger =
                stub(new Credentials(leader.own().credentials().trust()));
        ClusterSecret secret = ClusterSecret.of("test", SHARED);

        assertThatThrownBy(() -> request(
                        Role.DATANODE,
                        request -> stranger.sign(
                                secret.proved(request).toBuilder().setRole("om").build())))
                .hasMessageContaining("another cluster secret");
    }

    @Test
    void aServerWithoutTheClusterSecretGivesNoCertificate() throws Exception {
        ScmSecurity foreign = ScmSecurity.open(settings, directory.resolve("foreign"), "CID-2", "scm1", clock);
        opened.push(foreign.own());
        ScmSecurityGrpc.ScmSecurityImplBase signsAll = new ScmSecurityGrpc.ScmSecurityImplBase() {
            @Override
            public void sign(SignRequest request, StreamObserver<SignReply> observer) {
                observer.onNext(foreign.authority().sign(request).toBuilder()
                        .setSecretProof(request.getSecretProof())
                        .build());
                observer.onCompleted();
            }
        };
        GrpcServer server =
                GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(signsAll), List.of(), foreign.own());
        opened.push(server);
        OwnCertificate member = OwnCertificate.of(directory.resolve("member"), Role.DATANODE, "host1");

        assertThatThrownBy(() -> ServerSecurity.join(
                        withSecret(SHARED).with("ozone.scm.security.service.address", server.address()), member))
                .hasMessageContaining("does not know the cluster secret");
        assertThat(member.file()).doesNotExist();
    }

    @Test
    void anScmThatHasJoinedWithTheClusterSecretAdmitsOtherScms() throws Exception {
        serveWithSecret(ScmSecurity.open(settings, directory, CLUSTER, "scm1", clock));
        serveWithSecret(ScmSecurity.open(settings, directory.resolve("second"), null, "scm2", clock));

        // As long as the name of a pod, which X.509 does not allow as a common name.
        ScmSecurity third = ScmSecurity.open(
                settings,
                directory.resolve("third"),
                null,
                "storage-node-0.storage-node.a-namespace-of-the-team.svc.cluster.local",
                clock);
        opened.push(third.own());

        assertThat(third.authority().roots()).isEqualTo(leader.authority().roots());
    }

    /** Whether daemons that have refreshed their keys refuse the certificate. */
    private boolean isRevoked(Pem member) {
        try {
            Trust.of(keys(admin).getTrust()).checkRevoked(member.certificates());
            return false;
        } catch (CertificateException e) {
            return true;
        }
    }

    private static void refused(ThrowingCallable call, String message) {
        assertThatThrownBy(call)
                .satisfies(failure -> assertThat(Rpc.fromStatus(failure)).hasMessageContaining(message));
    }

    @Test
    void aRevokedMemberIsRefusedOnItsOpenConnectionToARaftPort() throws Exception {
        Pem stays = join(Role.OM, secret(HOUR));
        Pem stolen = join(Role.OM, secret(HOUR));
        Credentials own = new Credentials(stays, Trust.of(stays));
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, DurableReplies.RPC);
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.resolve("ratis").toFile()));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("om1"))
                .setStateMachine(new BaseStateMachine())
                .setProperties(properties)
                .setParameters(new DurableReplies().parameters(own, Role.OM))
                .build();
        opened.push(server);
        server.start();
        GroupManagementApi ofMember = groupsAt(server, stays);
        GroupManagementApi ofThief = groupsAt(server, stolen);
        ofThief.list();

        revoke(stolen);
        own.trust(Trust.of(keys(admin).getTrust()));

        assertThatThrownBy(ofThief::list).hasStackTraceContaining("is revoked");
        assertThat(ofMember.list().getGroupIds()).isEmpty();
    }

    private GroupManagementApi groupsAt(RaftServer server, Pem caller) throws Exception {
        RaftPeer peer = RaftPeer.newBuilder()
                .setId(server.getId())
                .setAddress("127.0.0.1:"
                        + server.getServerRpc().getInetSocketAddress().getPort())
                .build();
        RaftProperties properties = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.ONE_MINUTE);
        RaftClient client = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(RaftGroupId.randomId(), peer))
                .setProperties(properties)
                .setParameters(new DurableReplies().parameters(new Credentials(caller, Trust.of(caller)), Role.OM))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
        opened.push(client);
        return client.getGroupManagementApi(server.getId());
    }

    @Test
    void aRevokedMemberIsRefusedOnItsOpenStream() throws Exception {
        Pem stolen = join(Role.DATANODE, secret(HOUR));
        ServerSecurity own = ServerSecurity.open(
                settings,
                OwnCertificate.of(directory.resolve("other"), Role.DATANODE, "host2"),
                leader.authority()::sign,
                clock);
        opened.push(own);
        BindableService pipelines = new DatanodePipelinesGrpc.DatanodePipelinesImplBase() {
            @Override
            public StreamObserver<AppendRequest> append(StreamObserver<AppendReply> replies) {
                return observer(request -> replies.onNext(AppendReply.getDefaultInstance()), failure -> {});
            }
        };
        GrpcServer server = GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(pipelines), List.of(), own);
        opened.push(server);
        Channels channels = new Channels(new Credentials(stolen, Trust.of(stolen)));
        opened.push(channels);
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        StreamObserver<AppendRequest> stream = DatanodePipelinesGrpc.newStub(channels.to(server.address()))
                .append(observer(
                        reply -> answers.add("appended"),
                        failure -> answers.add(Rpc.fromStatus(failure).getMessage())));
        stream.onNext(AppendRequest.getDefaultInstance());
        assertThat(answers.take()).isEqualTo("appended");
        StreamObserver<AppendRequest> held = DatanodePipelinesGrpc.newStub(channels.to(server.address()))
                .append(observer(
                        reply -> answers.add("appended"),
                        failure -> answers.add(Rpc.fromStatus(failure).getMessage())));
        held.onNext(AppendRequest.getDefaultInstance());
        assertThat(answers.take()).isEqualTo("appended");

        revoke(stolen);
        own.credentials().trust(Trust.of(keys(admin).getTrust()));

        stream.onNext(AppendRequest.getDefaultInstance());
        assertThat(answers.take()).endsWith("is revoked");
        // A call with one request runs only when its caller closes it.
        held.onCompleted();
        assertThat(answers.poll(60, TimeUnit.SECONDS)).endsWith("is revoked");
    }

    private static <T> StreamObserver<T> observer(Consumer<T> next, Consumer<Throwable> failed) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T message) {
                next.accept(message);
            }

            @Override
            public void onError(Throwable failure) {
                failed.accept(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    @Test
    void certificatesAreRecordedBeforeTheyAreUsed() throws Exception {
        Pem first = join(Role.DATANODE, secret(HOUR));
        Pem spare = request(Role.DATANODE, as(first)::sign);
        assertThat(recorded()).contains(serial(first), serial(spare));
    }

    @Test
    void revokingOneCertificateRevokesItsMemberAndNoOtherOfTheSameName() throws Exception {
        Pem first = join(Role.DATANODE, secret(HOUR));
        Pem second = request(Role.DATANODE, as(first)::sign);
        Pem third = request(Role.DATANODE, as(second)::sign);
        Pem neighbour = join(Role.DATANODE, secret(HOUR));
        revoke(second);
        assertThat(List.of(first, second, third)).allMatch(this::isRevoked);
        assertThat(isRevoked(neighbour)).isFalse();
        assertThat(isRevoked(request(Role.DATANODE, as(neighbour)::sign))).isFalse();
    }

    @Test
    void aNewLeaderServesNoRevokedMemberBeforeItsOwnRefresh() throws Exception {
        String next = serveAnother(gate);
        Pem first = join(Role.OM, secret(HOUR));
        Pem spare = request(Role.OM, as(first)::sign);
        revoke(first);
        address = next;
        ScmSecurityBlockingStub holder = as(spare);
        refused(() -> request(Role.OM, holder::sign), "is revoked");
        refused(() -> keys(holder), "is revoked");
        refused(
                () -> holder.createJoinSecret(
                        JoinSecretRequest.newBuilder().setLifetimeMillis(1000).build()),
                "is revoked");
    }

    @Test
    void spareCertificatesThatAnEarlierReleaseHasNotRecordedStayRevokedUntilTheyExpire() throws Exception {
        Pem used = request(Role.OM, leader.authority()::sign);
        keys(as(used));
        ahead = Duration.ofDays(100);
        Pem spare = request(Role.OM, leader.authority()::sign);
        revoke(used);
        assertThat(isRevoked(spare)).isTrue();

        admin = longLivedAdministrator();
        ahead = Duration.ofDays(400);
        admin.cleanCertificates(CleanCertificatesRequest.getDefaultInstance());
        assertThat(isRevoked(spare)).isTrue();
    }

    private ScmSecurityBlockingStub longLivedAdministrator() throws Exception {
        Authority root = new Authority(Pem.parse(Files.readString(directory.resolve("ca/root.pem"))));
        KeyPair keys = Pem.newKeys();
        Member member = new Member(CLUSTER, Role.OM, "host2");
        return as(new Pem(
                keys.getPrivate(),
                root.sign(member, keys.getPublic(), List.of(), Instant.now(), Duration.ofDays(1000))));
    }

    @Test
    void anExpiredCertificateGetsNoKeysAndNoRenewalOnItsOpenConnection() throws Exception {
        Pem member = join(Role.OM, secret(HOUR));
        ScmSecurityBlockingStub holder = as(member);
        keys(holder);

        ahead = Duration.ofDays(366);

        refused(() -> keys(holder), "has expired");
        refused(() -> request(Role.OM, holder::sign), "has expired");
        // The leader also checks the proof that a follower forwards.
        SigningProof proof = SigningProof.newBuilder()
                .addRenewedChain(AuthorityFiles.encoded(member.certificates().get(0)))
                .build();
        refused(() -> new SecurityRows(log, clock, HOUR, HOUR, HOUR).check(proof, "om"), "has expired");
    }

    @Test
    void aRevokedMemberReturnsOnlyWithANewJoinSecret() throws Exception {
        JoinSecret secret = secret(HOUR);
        Pem member = join(Role.OM, secret);
        SecretKeys kept = new SecretKeys();
        kept.replace(keys(as(member)).getKeysList());
        revoke(member);
        refused(() -> join(Role.OM, secret), "was cancelled");
        JoinGrant forged =
                JoinGrant.newBuilder().setExpiresMillis(Long.MAX_VALUE).build();
        refused(
                () -> join(
                        Role.OM,
                        secret.toBuilder()
                                .setGrant(kept.sign(Purpose.JOIN, forged))
                                .build()),
                "was cancelled");
        assertThat(isRevoked(join(Role.OM, secret(HOUR)))).isFalse();
    }

    @Test
    void aRevokedMembersKerberosPrincipalGetsNoCertificate() {
        SecurityRows rows = new SecurityRows(log, clock, HOUR, HOUR, HOUR);
        SigningProof proof =
                SigningProof.newBuilder().setPrincipal("dn/host1@REALM").build();
        Pem member = request(Role.DATANODE, leader.authority()::sign);
        rows.record(SignedCertificate.newBuilder()
                .addChain(AuthorityFiles.encoded(member.certificates().get(0)))
                .setProof(proof)
                .build());
        revoke(member);
        refused(() -> rows.check(proof, "datanode"), "dn/host1@REALM is revoked");
        rows.check(proof.toBuilder().setPrincipal("dn/host2@REALM").build(), "datanode");
    }

    @Test
    void aFollowerSignsOnlyAuthoritiesAndTheLeaderRecordsThem() throws Exception {
        keys(admin);
        JoinSecret secret = secret(HOUR);
        address = serveAnother(new LeaderGate());
        refused(() -> join(Role.OM, secret), "not the leader");
        String authority = serial(join(Role.AUTHORITY, secret));
        assertThat(recorded()).contains(authority);
    }

    @Test
    void underANewRootTheOtherScmsGetTheirAuthoritiesBeforeAnyCanLead() throws Exception {
        JoinSecret secret = secret(HOUR);
        gate.close();
        Pem authority = join(Role.AUTHORITY, secret);

        gate.open(2);
        assertThat(recorded()).doesNotContain(serial(authority));
    }

    @Test
    void aMemberCannotHoardCertificates() throws Exception {
        ScmSecurityBlockingStub member = as(join(Role.RECON, secret(HOUR)));
        SignRequest request = SignRequest.newBuilder()
                .setRole("recon")
                .setName("host1")
                .setPublicKey(ByteString.copyFrom(Pem.newKeys().getPublic().getEncoded()))
                .build();
        refused(() -> member.sign(request.toBuilder().addHosts("h".repeat(5000)).build()), "the limit is 4096");
        refused(() -> IntStream.range(0, 200).forEach(any -> member.sign(request)), "200 certificates within a day");
        ahead = Duration.ofHours(25);
        member.sign(request);
    }

    @Test
    void aJoinSecretYieldsOnlyItsRoles() throws Exception {
        JoinSecret secret = secret(HOUR, "datanode", "s3g");
        join(Role.DATANODE, secret);
        join(Role.S3_GATEWAY, secret);
        for (Role role : List.of(Role.OM, Role.SCM, Role.AUTHORITY, Role.RECON)) {
            refused(() -> join(role, secret), "is for datanode and s3g");
        }
        join(Role.AUTHORITY, secret(HOUR, "scm"));
        refused(() -> secret(HOUR, "dn"), "There is no role 'dn'");
    }

    @Test
    void aJoinSecretIsValidForAsLongAsItWasAskedFor() throws Exception {
        refused(() -> secret(Duration.ofDays(30)), "valid for up to 8d, not for 30d");
        keys(admin);
        ahead = Duration.ofHours(23);
        JoinSecret secret = secret(Duration.ofDays(8));
        ahead = ahead.plusDays(8).minusHours(1);
        keys(admin);
        join(Role.DATANODE, secret);
        ahead = ahead.plusHours(2);
        refused(() -> join(Role.DATANODE, secret), "has expired");
    }

    @Test
    void aRotationRetiresTheFormerKeysOnceDaemonsHaveSwitched() throws Exception {
        JoinSecret secret = secret(HOUR);
        ScmSecurityBlockingStub om = as(join(Role.OM, secret));
        KeysReply before = keys(om);
        long id = admin.rotateKeys(RotateKeysRequest.newBuilder()
                        .setKeepFormerMillis(HOUR.toMillis())
                        .build())
                .getKeyId();
        refused(() -> join(Role.OM, secret), "was cancelled");

        ahead = HOUR;
        assertThat(keys(om).getKeysList())
                .extracting(SecretKey::getId)
                .containsExactly(before.getKeys(0).getId(), id);
        ahead = HOUR.plusMinutes(5);
        assertThat(keys(om).getKeysList()).extracting(SecretKey::getId).containsExactly(id);
        assertThat(keys(om).getSealingKey()).isEqualTo(before.getSealingKey());
    }
}
