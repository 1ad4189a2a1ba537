package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.raft.ratis.DurableReplies;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.lane.CallData;
import io.ozone.server.lane.LaneServer;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.Identity;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.security.KeysReply;
import io.ozone.wire.security.KeysRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import io.ozone.wire.security.TrustInfo;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What happens to open connections when a certificate is renewed, expires or is revoked. */
@Tag("slow")
class OpenConnectionsTest {
    private static final String CLUSTER = "CID-1";
    private static final Duration LIFETIME = Duration.ofDays(10);
    private static final Duration OFTEN = Duration.ofMillis(10);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final ExportRequest COMPLETED = ExportRequest.getDefaultInstance();
    private static final ExportRequest HELD =
            ExportRequest.newBuilder().setContainerId(1).build();

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Authority root = Authority.newRoot(CLUSTER, Instant.now(), Duration.ofDays(1000));
    private final Pem first = certificate(LIFETIME);
    private final Pem renewed = certificate(LIFETIME.multipliedBy(10));
    private final Pem ofServer = certificate(LIFETIME.multipliedBy(10));
    private final Credentials client = new Credentials(first, Trust.of(first));

    /** Handshakes use the system's clock, so they still accept a certificate that has expired by this clock. */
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

    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
    private volatile X509Certificate shown;
    private volatile StreamObserver<ExportReply> held;
    private Credentials server;
    private String address;
    private Lanes lanes;
    private LaneServer lane;
    private volatile boolean unencrypted;

    enum Transport {
        GRPC,
        LANE,
        LOCAL_LANE
    }

    OpenConnectionsTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : opened) {
            part.close();
        }
    }

    private <T extends AutoCloseable> T closedLater(T part) {
        opened.push(part);
        return part;
    }

    private Pem certificate(Duration lifetime) {
        return certificate(Role.DATANODE, lifetime);
    }

    private Pem certificate(Role role, Duration lifetime) {
        KeyPair keys = Pem.newKeys();
        Member member = new Member(CLUSTER, role, "host1");
        return new Pem(keys.getPrivate(), root.sign(member, keys.getPublic(), List.of(), Instant.now(), lifetime));
    }

    private void revokeFirst() {
        server.trust(new Trust(
                CLUSTER,
                server.trust().roots(),
                Set.of(first.certificates().get(0).getSerialNumber())));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(OFTEN).pollInSameThread();
    }

    private void startDatanode(Duration checkInterval) {
        Settings settings = Settings.of(Map.of(
                "ozone.security.enabled", "true",
                "ozone.scm.names", "127.0.0.1",
                "ozone.security.refresh.interval", checkInterval.toMillis() + "ms"));
        OwnCertificate certificate = OwnCertificate.of(directory, Role.DATANODE, "host1");
        certificate.write(ofServer);
        ServerSecurity security = closedLater(ServerSecurity.open(settings, certificate, clock));
        server = security.credentials();
        BindableService exports = new DatanodeCopiesGrpc.DatanodeCopiesImplBase() {
            @Override
            public void export(ExportRequest request, StreamObserver<ExportReply> replies) {
                shown = Identity.ofCall().orElseThrow().certificate().chain().get(0);
                unencrypted = CallData.takesFiles();
                if (request.equals(HELD)) {
                    ((ServerCallStreamObserver<?>) replies).setOnCancelHandler(() -> cancelled.complete(null));
                    held = replies;
                    replies.onNext(ExportReply.getDefaultInstance());
                } else {
                    Rpc.reply(replies, ExportReply.getDefaultInstance());
                }
            }
        };
        lane = closedLater(LaneServer.open("test", "127.0.0.1", 0, 10, security, closedLater(new Metrics())));
        lane.serve(exports, List.of());
        address = closedLater(GrpcServer.open(
                        "test", "127.0.0.1", 0, Runnable::run, List.of(lane, exports), List.of(), security))
                .address();
        lanes = closedLater(new Lanes(closedLater(new Channels(client))));
    }

    /** Starts an export and takes its first reply. Returns what waits for the end of the export. */
    private Runnable export(Transport transport, ExportRequest request) {
        if (transport == Transport.LOCAL_LANE) {
            lane.serveLocally(address, block -> true);
        }
        if (transport == Transport.GRPC) {
            Iterator<ExportReply> replies =
                    DatanodeCopiesGrpc.newBlockingStub(lanes.grpc(address)).export(request);
            replies.next();
            return () -> assertThat(replies.hasNext()).isFalse();
        }
        DataCall<ExportRequest, ExportReply> call = await().until(
                        () -> lanes.onLane(address, DatanodeCopiesGrpc.getExportMethod(), IdleTimeout.of(TIMEOUT)),
                        Optional::isPresent)
                .orElseThrow();
        try {
            call.send(request);
            call.take();
        } catch (OzoneException e) {
            call.close();
            throw e;
        }
        return request.equals(HELD) ? call::take : call::finish;
    }

    private boolean showsRenewed(Transport transport) {
        export(transport, COMPLETED).run();
        return shown.equals(renewed.certificates().get(0));
    }

    @ParameterizedTest
    @EnumSource
    void anExpiredCertificateIsRefusedWithAnErrorThatCallersRetry(Transport transport) {
        startDatanode(NEVER);
        export(transport, COMPLETED).run();

        ahead = LIFETIME.plusHours(1);

        OzoneException refusal = Rpc.fromStatus(catchThrowable(() -> export(transport, COMPLETED)));
        assertThat(refusal).hasMessageContaining("has expired");
        assertThat(refusal.code()).isEqualTo(ErrorCode.UNREACHABLE);
    }

    @ParameterizedTest
    @EnumSource(names = {"LANE", "LOCAL_LANE"})
    void onlyALaneWithinTheProcessLeavesOutTheCipher(Transport transport) {
        startDatanode(NEVER);

        export(transport, COMPLETED).run();

        assertThat(shown).isEqualTo(first.certificates().get(0));
        assertThat(unencrypted).isEqualTo(transport == Transport.LOCAL_LANE);
    }

    @Test
    void aGrpcConnectionIsReplacedBeforeItsCertificateExpiresAndItsOpenCallFinishes() throws Exception {
        startDatanode(OFTEN);
        Runnable finish = export(Transport.GRPC, HELD);
        client.renew(renewed);

        ahead = LIFETIME.minusDays(2);

        await().ignoreExceptions().until(() -> showsRenewed(Transport.GRPC));
        held.onCompleted();
        finish.run();
    }

    @Test
    void aLaneConnectionIsReplacedBeforeItsCertificateExpiresAndNoCallFails() throws Exception {
        startDatanode(OFTEN);
        export(Transport.LANE, COMPLETED).run();
        client.renew(renewed);

        ahead = LIFETIME.minusDays(2);

        // The client keeps using the connection, so only the server can retire it.
        await().until(() -> showsRenewed(Transport.LANE));
    }

    @ParameterizedTest
    @EnumSource
    void expiryCancelsAnOpenCallAndTheClientReturnsWithItsRenewedCertificate(Transport transport) throws Exception {
        startDatanode(OFTEN);
        Runnable finish = export(transport, HELD);
        client.renew(renewed);

        ahead = LIFETIME.plusHours(1);

        assertThat(cancelled).succeedsWithin(TIMEOUT);
        assertThat(Rpc.fromStatus(catchThrowable(finish::run)).code()).isEqualTo(ErrorCode.UNREACHABLE);
        await().ignoreExceptions().until(() -> showsRenewed(transport));
    }

    @ParameterizedTest
    @EnumSource
    void revocationCancelsAnOpenCall(Transport transport) {
        startDatanode(OFTEN);
        export(transport, HELD);

        revokeFirst();

        assertThat(cancelled).succeedsWithin(TIMEOUT);
    }

    private void revokeServer() {
        client.trust(new Trust(CLUSTER, client.trust().roots(), Set.of(serial(ofServer))));
    }

    private static BigInteger serial(Pem member) {
        return member.certificates().get(0).getSerialNumber();
    }

    private static void assertRefusedAsIfDown(Throwable failure) {
        assertThat(failure).isNotNull();
        assertThat(Rpc.fromStatus(failure)).hasMessageContaining("is revoked");
        assertThat(Rpc.fromStatus(failure).code()).isEqualTo(ErrorCode.UNREACHABLE);
    }

    @ParameterizedTest
    @EnumSource
    void aRevokedServerGetsNoCallUntilItHasANewCertificate(Transport transport) throws Exception {
        startDatanode(NEVER);
        export(transport, COMPLETED).run();
        shown = null;

        revokeServer();

        assertRefusedAsIfDown(catchThrowable(() -> export(transport, COMPLETED)));
        assertRefusedAsIfDown(catchThrowable(() -> export(Transport.GRPC, COMPLETED)));
        assertThat(shown).isNull();
        server.renew(renewed);
        await().ignoreExceptions()
                .untilAsserted(() -> export(transport, COMPLETED).run());
    }

    @ParameterizedTest
    @EnumSource
    void theReplyOfAServerThatWasRevokedDuringTheCallIsRefused(Transport transport) {
        startDatanode(NEVER);
        Runnable next = export(transport, HELD);

        revokeServer();
        held.onNext(ExportReply.getDefaultInstance());

        assertRefusedAsIfDown(catchThrowable(next::run));
        assertThat(cancelled).succeedsWithin(TIMEOUT);
    }

    @Test
    void noAnswerTakesARevocationBack() {
        X509Certificate unrecorded = renewed.certificates().get(0);
        client.trust(new Trust(
                CLUSTER,
                client.trust().roots(),
                Set.of(serial(ofServer)),
                Map.of(unrecorded.getSubjectX500Principal(), new Trust.Revocation(clock.millis(), Set.of()))));

        client.trust(Trust.of(first));

        assertThat(client.trust().revoked()).contains(serial(ofServer));
        assertThatThrownBy(() -> client.trust().checkRevoked(List.of(unrecorded)))
                .hasMessageContaining("is revoked");
    }

    private ServerSecurity security(Pem own, Role role, String scms) {
        OwnCertificate file = OwnCertificate.of(directory.resolve(serial(own).toString()), role, "host1");
        file.write(own);
        Settings settings = Settings.of(Map.of(
                "ozone.security.enabled", "true",
                "ozone.scm.names", "127.0.0.1",
                "ozone.scm.security.service.address", scms,
                "ozone.security.refresh.interval", "10ms"));
        return closedLater(ServerSecurity.open(settings, file, clock));
    }

    /** Starts an SCM that claims to lead, and returns its address. */
    private String startScm(Pem own, Pem revoked) {
        TrustInfo.Builder trust = TrustInfo.newBuilder()
                .setClusterId(CLUSTER)
                .addRoots(AuthorityFiles.encoded(root.certificate()))
                .addRevoked(ByteString.copyFrom(serial(revoked).toByteArray()));
        KeysReply reply = KeysReply.newBuilder()
                .setTrust(trust)
                .setSealingKey(sealingKeyOf(own))
                .build();
        BindableService keys = new ScmSecurityGrpc.ScmSecurityImplBase() {
            @Override
            public void getKeys(KeysRequest request, StreamObserver<KeysReply> replies) {
                Rpc.reply(replies, reply);
            }
        };
        ServerSecurity security = security(own, Role.SCM, "127.0.0.1");
        return closedLater(GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(keys), List.of(), security))
                .address();
    }

    private static ByteString sealingKeyOf(Pem scm) {
        return ByteString.copyFrom(Credentials.fingerprint(scm.certificates().get(0)));
    }

    @Test
    void aDaemonLeavesARevokedScmThatStillClaimsToLead() {
        Pem stolen = certificate(Role.SCM, LIFETIME);
        Pem leader = certificate(Role.SCM, LIFETIME);
        String scms = startScm(stolen, first) + "," + startScm(leader, stolen);
        ServerSecurity om = security(certificate(Role.OM, LIFETIME), Role.OM, scms);
        Metrics metrics = closedLater(new Metrics());

        om.schedule(closedLater(new PeriodicTasks("test", 1, clock, metrics)), metrics);

        await().until(() -> om.sealingKeys().encryptsWith(sealingKeyOf(leader).toByteArray()));
        assertThat(om.credentials().trust().revoked()).contains(serial(stolen));
    }

    /** Returns a channel with the TLS that Ratis gives its own channels. */
    private ManagedChannel startRaftPort(Duration checkInterval) throws Exception {
        server = new Credentials(ofServer, Trust.of(ofServer));
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, DurableReplies.RPC);
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        RaftServer raft = closedLater(RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("dn1"))
                .setStateMachine(new BaseStateMachine())
                .setProperties(properties)
                .setParameters(new DurableReplies().parameters(server, Role.DATANODE, clock, checkInterval))
                .build());
        raft.start();
        Parameters ofClient = new DurableReplies().parameters(client, Role.DATANODE);
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", raft.getServerRpc().getInetSocketAddress().getPort())
                .sslContext(GrpcUtil.buildSslContextForClient(GrpcConfigKeys.TLS.conf(ofClient)))
                .disableRetry()
                .build();
        opened.push(channel::shutdownNow);
        return channel;
    }

    private static GroupListRequestProto groupList() {
        return GroupListRequestProto.newBuilder()
                .setRpcRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ClientId.randomId().toByteString())
                        .setReplyId(RaftPeerId.valueOf("dn1").toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(RaftGroupId.randomId().toByteString())))
                .build();
    }

    private static GroupListReplyProto listGroups(ManagedChannel channel) {
        return AdminProtocolServiceGrpc.newBlockingStub(channel).groupList(groupList());
    }

    /** Sends a request, which runs only when the returned call is half-closed. */
    private static ClientCall<?, ?> holdAtRaftPort(ManagedChannel channel, CompletableFuture<Status> end) {
        ClientCall<GroupListRequestProto, GroupListReplyProto> call = channel.newCall(
                AdminProtocolServiceGrpc.getGroupListMethod().toBuilder()
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build(),
                CallOptions.DEFAULT);
        listGroups(channel);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(groupList());
        // This call follows the request on the same connection.
        listGroups(channel);
        return call;
    }

    @Test
    void aCallThatIsHeldOpenAtARaftPortUntilItsCallerIsRevokedDoesNotRun() throws Exception {
        CompletableFuture<Status> end = new CompletableFuture<>();
        ClientCall<?, ?> call = holdAtRaftPort(startRaftPort(NEVER), end);

        revokeFirst();
        call.halfClose();

        Status status = end.get(1, TimeUnit.MINUTES);
        assertThat(status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(status.getDescription()).contains("is revoked");
    }

    @Test
    void aRaftPortRefusesAnExpiredCertificateOnAnOpenConnection() throws Exception {
        ManagedChannel channel = startRaftPort(NEVER);
        listGroups(channel);

        ahead = LIFETIME.plusHours(1);

        assertThatThrownBy(() -> listGroups(channel)).hasMessageContainingAll("UNAVAILABLE", "has expired");
    }

    @Test
    void aRaftPeerReturnsWithItsRenewedCertificateAndNotWithAResumedSession() throws Exception {
        ManagedChannel channel = startRaftPort(OFTEN);
        CompletableFuture<Status> end = new CompletableFuture<>();
        holdAtRaftPort(channel, end);
        client.renew(renewed);

        ahead = LIFETIME.plusHours(1);

        assertThat(end.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        await().ignoreExceptions().until(() -> listGroups(channel).getGroupIdCount() == 0);
    }
}
