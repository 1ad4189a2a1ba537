package io.ozone.scm.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.BindableService;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.OzoneException;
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
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.Identity;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway calls the OM of its own process, in a secure cluster. */
class LocalCallsTest {
    private static final String CLUSTER = "CID-1";
    private static final Duration LIFETIME = Duration.ofDays(10);
    private static final RetryPolicy ONCE =
            RetryPolicy.steady(Duration.ofMinutes(1), Duration.ofMinutes(1)).withAttempts(1);

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Authority root = newRoot();
    private final Pem ofOm = certificate(root, Role.OM);
    private final Pem ofGateway = certificate(root, Role.S3_GATEWAY);
    private final Credentials gateway = new Credentials(ofGateway, Trust.of(ofGateway));
    private final Channels channels = closedLater(new Channels(gateway));

    private Credentials om;
    private GrpcServer server;
    private volatile Duration ahead = Duration.ZERO;
    private volatile X509Certificate shown;
    private volatile boolean usedTls;

    LocalCallsTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : opened) {
            part.close();
        }
    }

    @Test
    void aCallNeedsNoTlsAndShowsTheCallersCurrentCertificate() throws Exception {
        start(ofOm);

        query(channels);
        assertThat(usedTls).isFalse();
        assertThat(shown).isEqualTo(ofGateway.certificates().get(0));

        Pem renewed = certificate(root, Role.S3_GATEWAY);
        gateway.renew(renewed);
        query(channels);
        assertThat(usedTls).isFalse();
        assertThat(shown).isEqualTo(renewed.certificates().get(0));
    }

    @Test
    void aRevokedCallerIsRefused() {
        start(ofOm);
        query(channels);

        revoke(om, ofGateway);

        assertRefused(channels, "");
    }

    @Test
    void aRevokedServerGetsNoCall() {
        start(ofOm);
        query(channels);

        revoke(gateway, ofOm);

        assertRefused(channels, "is revoked");
    }

    @Test
    void anExpiredCallerIsRefused() {
        start(ofOm);
        query(channels);

        ahead = LIFETIME.plusHours(1);

        assertRefused(channels, "has expired");
    }

    @Test
    void aCallerOfAnotherAuthorityIsRefused() throws Exception {
        start(ofOm);
        Credentials stranger = new Credentials(certificate(newRoot(), Role.S3_GATEWAY), gateway.trust());

        assertRefused(closedLater(new Channels(stranger)), "");
    }

    @Test
    void aDatanodeMayNotCallOm() throws Exception {
        start(ofOm);
        Credentials datanode = new Credentials(certificate(root, Role.DATANODE), gateway.trust());

        assertRefused(closedLater(new Channels(datanode)), "the caller is");
    }

    @Test
    void aDatanodeMayNotServeAsOm() {
        start(certificate(root, Role.DATANODE));

        assertRefused(channels, "may not serve");
    }

    @Test
    void callersWithoutACertificateAreRefused() {
        start(ofOm);

        assertRefused(closedLater(new Channels(new Credentials(gateway.trust()))), "the caller is");
        assertRefused(closedLater(new Channels()), "");
    }

    @Test
    void aHeaderFromTheNetworkIdentifiesNobody() throws Exception {
        start(ofOm);
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("ozone-local-caller-bin", Metadata.BINARY_BYTE_MARSHALLER),
                ofGateway.certificates().get(0).getEncoded());
        Channels anonymous = closedLater(new Channels(new Credentials(gateway.trust())));

        assertThatThrownBy(() -> OzoneManagerGrpc.newBlockingStub(anonymous.to(server.address()))
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .query(OmQuery.getDefaultInstance()))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    @Test
    void streamsAndCallsToAStoppedServerUseTheNetwork() {
        start(ofOm);
        assertThat(channels.inProcess(server.address(), OzoneManagerGrpc.getQueryMethod()))
                .isPresent();
        assertThat(channels.inProcess(server.address(), OzoneManagerGrpc.getQueryBatchMethod()))
                .isEmpty();

        server.close();

        assertThat(channels.inProcess(server.address(), OzoneManagerGrpc.getQueryMethod()))
                .isEmpty();
    }

    private void assertRefused(Channels caller, String reason) {
        shown = null;
        assertThatThrownBy(() -> query(caller))
                .isInstanceOf(OzoneException.class)
                .hasMessageContaining(reason);
        assertThat(shown).isNull();
    }

    private void query(Channels caller) {
        new LeaderCalls(caller, List.of(server.address()), ONCE)
                .call(
                        OzoneManagerGrpc.getQueryMethod(),
                        OzoneManagerGrpc.getQueryBatchMethod(),
                        OmAnswer.parser(),
                        OmQuery.getDefaultInstance());
    }

    private static void revoke(Credentials at, Pem member) {
        at.trust(new Trust(
                CLUSTER, at.trust().roots(), Set.of(member.certificates().get(0).getSerialNumber())));
    }

    private void start(Pem own) {
        OwnCertificate file = OwnCertificate.of(
                directory, Member.of(own.certificates().get(0)).role(), "host1");
        file.write(own);
        Settings settings = Settings.of(Map.of("ozone.security.enabled", "true", "ozone.scm.names", "127.0.0.1"));
        ServerSecurity security = closedLater(ServerSecurity.open(settings, file, new Clock() {
            @Override
            public long millis() {
                return Clock.SYSTEM.millis() + ahead.toMillis();
            }

            @Override
            public long nanos() {
                return Clock.SYSTEM.nanos();
            }
        }));
        om = security.credentials();
        BindableService service = new OzoneManagerGrpc.OzoneManagerImplBase() {
            @Override
            public void query(OmQuery query, StreamObserver<OmAnswer> answers) {
                shown = Identity.ofCall().orElseThrow().certificate().chain().get(0);
                Rpc.reply(answers, OmAnswer.getDefaultInstance());
            }
        };
        ServerInterceptor transport = new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                usedTls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
                return next.startCall(call, headers);
            }
        };
        server = closedLater(
                GrpcServer.open("test", "127.0.0.1", 0, Runnable::run, List.of(service), List.of(transport), security));
        server.serveLocally();
    }

    private static Authority newRoot() {
        return Authority.newRoot(CLUSTER, Instant.now(), Duration.ofDays(1000));
    }

    private static Pem certificate(Authority authority, Role role) {
        KeyPair keys = Pem.newKeys();
        Member member = new Member(CLUSTER, role, "host1");
        return new Pem(keys.getPrivate(), authority.sign(member, keys.getPublic(), List.of(), Instant.now(), LIFETIME));
    }

    private <T extends AutoCloseable> T closedLater(T part) {
        opened.push(part);
        return part;
    }
}
