package io.ozone.scm.certificate;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.kerberos.KerberosAcceptor;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Role;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.service.UnaryCalls;
import io.ozone.server.security.Identity;
import io.ozone.wire.scm.ChangeSecurityCommand;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.CleanCertificatesReply;
import io.ozone.wire.security.CleanCertificatesRequest;
import io.ozone.wire.security.JoinGrant;
import io.ozone.wire.security.JoinSecret;
import io.ozone.wire.security.JoinSecretRequest;
import io.ozone.wire.security.KeysReply;
import io.ozone.wire.security.KeysRequest;
import io.ozone.wire.security.ListCertificatesReply;
import io.ozone.wire.security.ListCertificatesRequest;
import io.ozone.wire.security.RevokeCertificatesReply;
import io.ozone.wire.security.RevokeCertificatesRequest;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityImplBase;
import io.ozone.wire.security.SecretKey;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import io.ozone.wire.security.TrustInfo;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** SCM's service for certificates and secret keys (port 9961). Every SCM signs; the leader has the rows. */
public final class SecurityService extends ScmSecurityImplBase {
    private static final Duration LONGEST_JOINING = Duration.ofDays(30);

    private final AuthorityFiles authority;
    private final SecurityRows rows;
    private final LeaderGate gate;
    private final SecretKeys keys;
    private final Settings settings;
    private final Optional<KerberosAcceptor> kerberos;
    private final String realm;
    private final Clock clock;

    /** @param keys this SCM's copy of the secret keys */
    SecurityService(
            AuthorityFiles authority,
            SecurityRows rows,
            LeaderGate gate,
            SecretKeys keys,
            Settings settings,
            Clock clock) {
        this.settings = settings;
        Optional<KerberosLogin> login = settings.get(KerberosSettings.keytabOf(Role.SCM)).stream()
                .findFirst()
                .map(keytab -> KerberosLogin.fromKeytab(settings.get(KerberosSettings.principalOf(Role.SCM)), keytab));
        this.kerberos = login.map(KerberosAcceptor::new);
        this.realm = login.map(own -> realm(own.principal())).orElse("");
        this.authority = authority;
        this.rows = rows;
        this.gate = gate;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public void sign(SignRequest request, StreamObserver<SignReply> observer) {
        UnaryCalls.answer(observer, () -> {
            if (!request.getKerberos().isEmpty()) {
                return signForPrincipal(request);
            }
            requireProof(request);
            return authority.sign(request);
        });
    }

    /** Each role's daemons have a principal of their own, such as {@code dn/host1@REALM}. */
    private SignReply signForPrincipal(SignRequest request) {
        KerberosAcceptor.Accepted client = kerberos.orElseThrow(() -> ErrorCode.PERMISSION_DENIED.failure(
                        "This SCM has no keytab: set %s, or use a join secret",
                        KerberosSettings.keytabOf(Role.SCM).name()))
                .accept(
                        request.getKerberos().toByteArray(),
                        request.toBuilder().clearKerberos().build().toByteArray());
        String expected = Role.of(request.getRole())
                .map(role -> service(settings.get(KerberosSettings.principalOf(role))))
                .orElse("");
        if (!service(client.principal()).equals(expected)
                || !realm(client.principal()).equals(realm)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s may not get the certificate of %s %s, which is for %sHOST@%s",
                    client.principal(), request.getRole(), request.getName(), expected, realm);
        }
        return authority.sign(request).toBuilder()
                .setKerberos(ByteString.copyFrom(client.reply()))
                .setWrappedRoot(ByteString.copyFrom(
                        client.wrap(Credentials.fingerprint(authority.roots().get(0)))))
                .build();
    }

    private static String realm(String principal) {
        return principal.substring(principal.indexOf('@') + 1);
    }

    /** A principal without its host and realm, and so that a user of that name is none. */
    private static String service(String principal) {
        int slash = principal.indexOf('/');
        return slash < 0 ? principal : principal.substring(0, slash + 1);
    }

    /** Members renew their own certificates. Others show a join secret. */
    private void requireProof(SignRequest request) {
        Member caller = Identity.ofCall().map(Identity::member).orElse(null);
        boolean renewsOwn = caller != null
                && caller.name().equals(request.getName())
                && (caller.role().label().equals(request.getRole())
                        || caller.role() == Role.SCM && request.getRole().equals(Role.AUTHORITY.label()));
        if (renewsOwn) {
            return;
        }
        if (!request.hasJoinSecret()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "A certificate for %s %s needs a join secret: run 'ozone scm --join-secret' on an SCM",
                    request.getRole(), request.getName());
        }
        JoinGrant grant = keys.verify(Purpose.JOIN, request.getJoinSecret().getGrant(), JoinGrant.parser());
        SecretKeys.requireCurrent("join secret", grant.getExpiresMillis(), clock);
    }

    @Override
    public void getKeys(KeysRequest request, StreamObserver<KeysReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.SECURITY);
            return keysFor(Identity.ofCall().orElseThrow().certificate());
        });
    }

    /** The answer to this SCM itself; empty while it does not lead. */
    Optional<KeysReply> keysForOwn(MemberCertificate certificate) {
        return gate.isOpen() ? Optional.of(keysFor(certificate)) : Optional.empty();
    }

    private KeysReply keysFor(MemberCertificate caller) {
        List<SecretKey> all = rows.keysFor(caller);
        TrustInfo.Builder trust = TrustInfo.newBuilder().setClusterId(authority.clusterId());
        authority.roots().forEach(root -> trust.addRoots(AuthorityFiles.encoded(root)));
        rows.certificates().stream()
                .filter(row -> row.getRevokedMillis() != 0)
                .map(row -> new BigInteger(row.getSerial(), 16))
                .forEach(serial -> trust.addRevoked(ByteString.copyFrom(serial.toByteArray())));
        Role role = caller.member().role();
        return KeysReply.newBuilder()
                .setTrust(trust)
                .addAllKeys(keysOf(role, all))
                .setSealingKey(role == Role.OM ? rows.sealingKey() : ByteString.EMPTY)
                .build();
    }

    /** A datanode that is broken into gives away no more than the blocks that it can reach anyway. */
    private static List<SecretKey> keysOf(Role role, List<SecretKey> all) {
        return switch (role) {
            case SCM, OM -> all;
            case DATANODE -> SecretKeys.only(Purpose.BLOCK, all);
            case S3_GATEWAY, RECON, AUTHORITY -> List.of();
        };
    }

    @Override
    public void createJoinSecret(JoinSecretRequest request, StreamObserver<JoinSecret> observer) {
        UnaryCalls.answer(observer, () -> {
            long lifetime = request.getLifetimeMillis();
            if (lifetime <= 0 || lifetime > LONGEST_JOINING.toMillis()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "A join secret is valid for up to %d days, not for %s",
                        LONGEST_JOINING.toDays(), Duration.ofMillis(lifetime));
            }
            JoinGrant grant = JoinGrant.newBuilder()
                    .setExpiresMillis(clock.millis() + lifetime)
                    .build();
            return JoinSecret.newBuilder()
                    .setRootFingerprint(ByteString.copyFrom(
                            Credentials.fingerprint(authority.roots().get(0))))
                    .setGrant(keys.sign(Purpose.JOIN, grant))
                    .build();
        });
    }

    @Override
    public void listCertificates(ListCertificatesRequest request, StreamObserver<ListCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.SECURITY);
            return ListCertificatesReply.newBuilder()
                    .addAllCertificates(rows.certificates())
                    .build();
        });
    }

    @Override
    public void cleanCertificates(CleanCertificatesRequest request, StreamObserver<CleanCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.SECURITY);
            return CleanCertificatesReply.newBuilder()
                    .setRemoved(rows.removeExpired())
                    .build();
        });
    }

    @Override
    public void revokeCertificates(
            RevokeCertificatesRequest request, StreamObserver<RevokeCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.SECURITY);
            Map<String, CertificateRow> known = rows.certificates().stream()
                    .collect(Collectors.toMap(CertificateRow::getSerial, Function.identity()));
            ChangeSecurityCommand.Builder change = ChangeSecurityCommand.newBuilder();
            for (String serial : request.getSerialsList()) {
                CertificateRow row = known.get(serial);
                if (row == null) {
                    throw ErrorCode.INVALID_ARGUMENT.failure(
                            "No certificate has the serial number '%s'; 'ozone admin cert list' shows them", serial);
                }
                change.addCertificates(row.toBuilder().setRevokedMillis(clock.millis()));
            }
            rows.submit(change);
            return RevokeCertificatesReply.getDefaultInstance();
        });
    }
}
