package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.server.Metrics;
import io.ozone.server.lane.CallData;
import io.ozone.server.lane.LaneServer;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.security.ListCertificatesReply;
import io.ozone.wire.security.ListCertificatesRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityImplBase;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who may connect to a server of a secure cluster, and what the others are told. */
@Tag("slow")
@Timeout(300)
class ConnectionsTest {
    private static final String CLUSTER = "CID-1";
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private final Instant now = Instant.now();
    private Authority root;
    private ServerSecurity security;
    private GrpcServer server;

    @BeforeEach
    void start() {
        Settings settings = Settings.of(Map.of("ozone.security.enabled", "true", "ozone.scm.names", "localhost"));
        AuthorityFiles authority = AuthorityFiles.create(settings, directory, CLUSTER, "localhost", Clock.SYSTEM);
        OwnCertificate own = OwnCertificate.of(directory, Role.SCM, "localhost");
        root = new Authority(new OwnCertificate(directory.resolve("ca/root.pem"), Role.AUTHORITY, "", List.of())
                .read()
                .orElseThrow());
        security = ServerSecurity.open(settings, own, authority::sign, Clock.SYSTEM);
        server = open(security);
    }

    private static GrpcServer open(ServerSecurity protection) {
        ScmSecurityImplBase service = new ScmSecurityImplBase() {
            @Override
            public void listCertificates(
                    ListCertificatesRequest request, StreamObserver<ListCertificatesReply> observer) {
                Rpc.reply(observer, ListCertificatesReply.getDefaultInstance());
            }
        };
        return GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(service), List.of(), protection);
    }

    @AfterEach
    void stop() {
        server.close();
        security.close();
    }

    private static Pem signed(Authority by, Member member, Instant from, Duration lifetime) {
        KeyPair keys = Pem.newKeys();
        return new Pem(keys.getPrivate(), by.sign(member, keys.getPublic(), List.of(), from, lifetime));
    }

    private Credentials member(Authority by, String cluster, Role role, Instant from, Duration lifetime)
            throws Exception {
        return new Credentials(
                signed(by, new Member(cluster, role, "host1"), from, lifetime),
                security.credentials().trust());
    }

    private void call(Credentials credentials, Duration timeout) {
        try (Channels channels = new Channels(credentials)) {
            new LeaderCalls(channels, List.of(server.address()), RetryPolicy.growing(timeout, Duration.ofMinutes(1)))
                    .call((channel, time) -> ScmSecurityGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS)
                            .listCertificates(ListCertificatesRequest.getDefaultInstance()));
        }
    }

    /** A refusal that the calls repeated would outlast the test's timeout. */
    private void refused(Credentials credentials, String... message) {
        assertThatThrownBy(() -> call(credentials, DAY))
                .isInstanceOfSatisfying(
                        OzoneException.class, error -> assertThat(error.code()).isEqualTo(ErrorCode.PERMISSION_DENIED))
                .hasMessageContainingAll(message);
    }

    @Test
    void administratorsAreServed() throws Exception {
        call(member(root, CLUSTER, Role.OM, now, DAY), DAY);
    }

    @Test
    void otherMembersGetTheRule() throws Exception {
        refused(
                member(root, CLUSTER, Role.DATANODE, now, DAY),
                "ScmSecurity/ListCertificates is for administrators; the caller is datanode host1");
    }

    @Test
    void whoHasNoCertificateGetsTheRule() {
        refused(new Credentials(security.credentials().trust()), "a caller without certificate or token");
    }

    @Test
    void anExpiredCertificateIsRefused() throws Exception {
        refused(member(root, CLUSTER, Role.OM, now.minus(DAY), Duration.ofHours(1)), "certificate expired");
    }

    @Test
    void aCertificateOfTheFutureIsRefused() throws Exception {
        refused(member(root, CLUSTER, Role.OM, now.plus(DAY), DAY), "certificate");
    }

    @Test
    void clocksMayDifferByFiveMinutes() throws Exception {
        call(member(root, CLUSTER, Role.OM, now.plus(Duration.ofMinutes(5)), DAY), DAY);
    }

    @Test
    void anotherClustersCertificateIsRefused() throws Exception {
        refused(member(Authority.newRoot(CLUSTER, now, DAY), CLUSTER, Role.OM, now, DAY), "certificate");
        refused(member(root, "CID-2", Role.OM, now, DAY), "certificate");
    }

    @Test
    void aRevokedCertificateIsRefusedAlsoOnOpenConnections() throws Exception {
        Pem own = signed(root, new Member(CLUSTER, Role.OM, "host1"), now, DAY);
        Trust trust = security.credentials().trust();
        X509Certificate certificate = own.certificates().get(0);
        try (Channels channels = new Channels(new Credentials(own, trust))) {
            ScmSecurityGrpc.ScmSecurityBlockingStub stub =
                    ScmSecurityGrpc.newBlockingStub(channels.to(server.address()));
            stub.listCertificates(ListCertificatesRequest.getDefaultInstance());
            security.credentials()
                    .trust(new Trust(trust.clusterId(), trust.roots(), Set.of(certificate.getSerialNumber())));
            assertThatThrownBy(() -> stub.listCertificates(ListCertificatesRequest.getDefaultInstance()))
                    .satisfies(failure ->
                            assertThat(Rpc.fromStatus(failure).getMessage()).contains("is revoked"));
        }
        refused(new Credentials(own, trust), "certificate");
    }

    @Test
    void aServerOfAnotherClusterIsRefused() throws Exception {
        Authority other = Authority.newRoot("CID-2", now, DAY);
        Pem own = signed(other, new Member("CID-2", Role.OM, "host1"), now, DAY);
        refused(new Credentials(own, Trust.of(own)), "is for cluster CID-1, not for CID-2");
    }

    @Test
    void plainTextIsRefusedByBothSides() throws Exception {
        assertThatThrownBy(() -> call(null, Duration.ofMillis(1)))
                .hasMessageContaining("if it uses TLS, set ozone.security.enabled here, too");
        try (GrpcServer plain = open(ServerSecurity.off())) {
            Credentials own = member(root, CLUSTER, Role.OM, now, DAY);
            assertThatThrownBy(() -> {
                        try (Channels channels = new Channels(own)) {
                            ScmSecurityGrpc.newBlockingStub(channels.to(plain.address()))
                                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                                    .listCertificates(ListCertificatesRequest.getDefaultInstance());
                        }
                    })
                    .satisfies(failure -> {
                        OzoneException error = Rpc.fromStatus(failure, "The test");
                        assertThat(error.code()).isEqualTo(ErrorCode.PERMISSION_DENIED);
                        assertThat(error.getMessage()).contains("ozone.security.enabled");
                    });
        }
    }

    @Test
    void aDatanodeCannotPassForAnotherServer() throws Exception {
        Settings settings = Settings.of(Map.of("ozone.security.enabled", "true", "ozone.scm.names", "localhost"));
        OwnCertificate certificate = OwnCertificate.of(directory, Role.DATANODE, "localhost");
        certificate.write(signed(root, new Member(CLUSTER, Role.DATANODE, "host2"), now, DAY));
        try (ServerSecurity datanode = ServerSecurity.open(settings, certificate, Clock.SYSTEM);
                GrpcServer liar = open(datanode);
                Channels channels = new Channels(member(root, CLUSTER, Role.OM, now, DAY))) {
            assertThatThrownBy(() -> ScmSecurityGrpc.newBlockingStub(channels.to(liar.address()))
                            .listCertificates(ListCertificatesRequest.getDefaultInstance()))
                    .satisfies(failure -> assertThat(Rpc.fromStatus(failure).getMessage())
                            .contains("The server is datanode host2, and may not serve"));
        }
    }

    @Test
    void theLaneHasTheSameEncryptionAndRules() throws Exception {
        Settings settings = Settings.of(Map.of("ozone.security.enabled", "true", "ozone.scm.names", "localhost"));
        OwnCertificate certificate = OwnCertificate.of(directory, Role.DATANODE, "localhost");
        certificate.write(signed(root, new Member(CLUSTER, Role.DATANODE, "host2"), now, DAY));
        try (ServerSecurity datanode = ServerSecurity.open(settings, certificate, Clock.SYSTEM);
                Metrics metrics = new Metrics();
                LaneServer lane = LaneServer.open("test", "127.0.0.1", 0, 10, datanode, metrics);
                GrpcServer finder =
                        GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(lane), List.of(), datanode);
                Channels peer = new Channels(member(root, CLUSTER, Role.DATANODE, now, DAY));
                Channels nobody =
                        new Channels(new Credentials(security.credentials().trust()))) {
            lane.serve(
                    new DatanodeCopiesGrpc.DatanodeCopiesImplBase() {
                        @Override
                        public void export(ExportRequest request, StreamObserver<ExportReply> replies) {
                            CallData.send(replies, ExportReply.getDefaultInstance(), CallData.take(request));
                            replies.onCompleted();
                        }
                    },
                    List.of());

            for (int length : List.of(0, 1, 16_384, 16_385, 70_000, 3_000_001)) {
                byte[] bytes = new byte[length];
                new Random(length).nextBytes(bytes);
                assertThat(echo(peer, finder, bytes)).isEqualTo(ByteBuffer.wrap(bytes));
            }
            assertThatThrownBy(() -> echo(nobody, finder, new byte[1])).hasMessageContaining("is for datanodes");
        }
    }

    private static ByteBuffer echo(Channels channels, GrpcServer finder, byte[] bytes) {
        try (Lanes lanes = new Lanes(channels)) {
            return echo(lanes, finder, bytes);
        }
    }

    private static ByteBuffer echo(Lanes lanes, GrpcServer finder, byte[] bytes) {
        DataCall<ExportRequest, ExportReply> call = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> lanes.onLane(
                                finder.address(),
                                DatanodeCopiesGrpc.getExportMethod(),
                                IdleTimeout.of(Duration.ofMinutes(1))),
                        Optional::isPresent)
                .orElseThrow();
        call.send(ExportRequest.getDefaultInstance(), SharedBuffer.wrap(ByteBuffer.wrap(bytes)), true);
        ByteBuffer echoed = call.take().data().bytes();
        call.finish();
        return echoed;
    }
}
