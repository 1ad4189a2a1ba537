package io.ozone.scm.certificate;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.kerberos.KerberosAcceptor;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.service.UnaryCalls;
import io.ozone.server.security.ClusterSecret;
import io.ozone.server.security.Identity;
import io.ozone.server.security.ServerSecurity;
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
import io.ozone.wire.security.RotateKeysReply;
import io.ozone.wire.security.RotateKeysRequest;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityImplBase;
import io.ozone.wire.security.SecretKey;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import io.ozone.wire.security.SignedCertificate;
import io.ozone.wire.security.SigningProof;
import io.ozone.wire.security.TrustInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * SCM's service for certificates and secret keys (port 9961). The leader signs, and records each certificate before its
 * holder gets it. The SCM with the root's key signs authorities, and has the leader record them.
 */
public final class SecurityService extends ScmSecurityImplBase {
    /**
     * Daemons sign with a new key after three refreshes. Two more let them finish with the tokens signed until then.
     */
    private static final int REFRESHES_TO_SWITCH_KEYS = 5;

    private final AuthorityFiles authority;
    private final SecurityRows rows;
    private final LeaderGate gate;
    private final ServerSecurity own;
    private final Settings settings;
    private final Optional<KerberosAcceptor> kerberos;
    private final Optional<ClusterSecret> clusterSecret;
    private final String realm;
    private final Clock clock;

    /** @param own this SCM's certificate and its connections to the other SCMs */
    SecurityService(
            AuthorityFiles authority,
            SecurityRows rows,
            LeaderGate gate,
            ServerSecurity own,
            Settings settings,
            Clock clock) {
        this.settings = settings;
        Optional<KerberosLogin> login = settings.get(Role.SCM.keytab()).stream()
                .findFirst()
                .map(keytab -> KerberosLogin.fromKeytab(settings.get(Role.SCM.principal()), keytab));
        this.kerberos = login.map(KerberosAcceptor::new);
        this.realm = login.map(scm -> realm(scm.principal())).orElse("");
        this.clusterSecret = ClusterSecret.find(settings);
        this.authority = authority;
        this.rows = rows;
        this.gate = gate;
        this.own = own;
        this.clock = clock;
    }

    @Override
    public void sign(SignRequest request, StreamObserver<SignReply> observer) {
        UnaryCalls.answer(observer, () -> {
            if (request.getRole().equals(Role.AUTHORITY.label())) {
                authority.requireRoot();
            } else {
                gate.require(ScmEndpoints.SECURITY);
            }
            if (!request.getSecretProof().isEmpty()) {
                return signForClusterSecret(request);
            }
            return request.getKerberos().isEmpty()
                    ? signAndRecord(request, proofOf(request))
                    : signForPrincipal(request);
        });
    }

    private SignReply signAndRecord(SignRequest request, SigningProof proof) {
        rows.check(proof, request.getRole());
        SignReply reply = authority.sign(request);
        SignedCertificate signed = SignedCertificate.newBuilder()
                .addAllChain(reply.getChainList())
                .setProof(proof)
                .build();
        if (!request.getRole().equals(Role.AUTHORITY.label()) || gate.isOpen()) {
            rows.record(signed);
        } else if (rows.hasRoot(authority.roots().get(0))) {
            own.recordAtLeader(signed);
        }
        // Otherwise no SCM has led under this root, and an existing group can't elect one until a majority has
        // authorities. These are recorded when they are first used.
        return reply;
    }

    /** A new SCM gets the root's key too, so that the loss of any one SCM does not keep others from joining. */
    private SignReply signForClusterSecret(SignRequest request) {
        ClusterSecret secret = clusterSecret.orElseThrow(() -> ErrorCode.PERMISSION_DENIED.failure(
                "This SCM has no cluster secret: start all SCMs with %s, or use a join secret",
                ClusterSecret.VARIABLE));
        if (!secret.confirms(request)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s %s has another cluster secret than this SCM: give all hosts the same %s",
                    request.getRole(), request.getName(), ClusterSecret.VARIABLE);
        }
        SignReply.Builder reply =
                signAndRecord(
                        request,
                        SigningProof.newBuilder().setClusterSecret(true).build())
                        .toBuilder();
        if (request.getRole().equals(Role.AUTHORITY.label())) {
            authority.sharedRoot().ifPresent(root -> reply.setSealedRoot(secret.sealRoot(request, root.format())));
        }
        return secret.proved(request, reply.build());
    }

    /** Each role's daemons have a principal of their own, such as {@code dn/host1@REALM}. */
    private SignReply signForPrincipal(SignRequest request) {
        KerberosAcceptor.Accepted client = kerberos.orElseThrow(() -> ErrorCode.PERMISSION_DENIED.failure(
                        "This SCM has no keytab: set %s, or use a join secret",
                        Role.SCM.keytab().name()))
                .accept(
                        request.getKerberos().toByteArray(),
                        request.toBuilder().clearKerberos().build().toByteArray());
        String expected = Role.of(request.getRole())
                .map(role -> service(settings.get(role.principal())))
                .orElse("");
        if (!service(client.principal()).equals(expected)
                || !realm(client.principal()).equals(realm)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s may not get the certificate of %s %s, which is for %sHOST@%s",
                    client.principal(), request.getRole(), request.getName(), expected, realm);
        }
        SigningProof proof =
                SigningProof.newBuilder().setPrincipal(client.principal()).build();
        return signAndRecord(request, proof).toBuilder()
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
    private static SigningProof proofOf(SignRequest request) {
        Member caller = Identity.ofCall().map(Identity::member).orElse(null);
        boolean renewsOwn = caller != null
                && caller.name().equals(request.getName())
                && (caller.role().label().equals(request.getRole())
                        || caller.role() == Role.SCM && request.getRole().equals(Role.AUTHORITY.label()));
        SigningProof.Builder proof = SigningProof.newBuilder();
        if (renewsOwn) {
            Identity.ofCall()
                    .orElseThrow()
                    .certificate()
                    .chain()
                    .forEach(one -> proof.addRenewedChain(AuthorityFiles.encoded(one)));
            return proof.build();
        }
        if (!request.hasJoinSecret()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "A certificate for %s %s needs a join secret: run 'ozone scm --join-secret' on an SCM",
                    request.getRole(), request.getName());
        }
        return proof.setJoinGrant(request.getJoinSecret().getGrant()).build();
    }

    /** A new leader may not have refreshed its list of revoked certificates yet, so the rows decide. */
    private void admitCaller() {
        gate.require(ScmEndpoints.SECURITY);
        Identity.ofCall().map(Identity::certificate).ifPresent(caller -> rows.requireStillValid(caller.chain()));
    }

    @Override
    public void getKeys(KeysRequest request, StreamObserver<KeysReply> observer) {
        UnaryCalls.answer(observer, () -> {
            gate.require(ScmEndpoints.SECURITY);
            MemberCertificate caller = Identity.ofCall().orElseThrow().certificate();
            List<SecretKey> all = rows.keysForCaller(caller);
            if (request.hasAuthority()) {
                if (caller.member().role() != Role.SCM) {
                    throw ErrorCode.PERMISSION_DENIED.failure(
                            "Only SCMs sign authorities; the caller is %s", caller.member());
                }
                rows.record(request.getAuthority());
            }
            return reply(caller, all);
        });
    }

    /** The answer to this SCM itself; empty while it does not lead. */
    Optional<KeysReply> keysForOwn(MemberCertificate certificate) {
        return gate.isOpen() ? Optional.of(reply(certificate, rows.keysFor(certificate))) : Optional.empty();
    }

    private TrustInfo trust() {
        TrustInfo.Builder trust =
                Revocations.of(rows.certificates()).toBuilder().setClusterId(authority.clusterId());
        authority.roots().forEach(root -> trust.addRoots(AuthorityFiles.encoded(root)));
        return trust.build();
    }

    private KeysReply reply(MemberCertificate caller, List<SecretKey> all) {
        Role role = caller.member().role();
        return KeysReply.newBuilder()
                .setTrust(trust())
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
            admitCaller();
            if (!Identity.ofCall().map(Identity::delegationId).orElse("").isEmpty()) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "A token can't get a join secret, because its certificates would outlive the token. Run the"
                                + " command on the host of an OM or SCM without OZONE_TOKEN_FILE, or sign in with Kerberos");
            }
            long lifetime = request.getLifetimeMillis();
            Duration longest = TokenSettings.longestJoinSecret(settings);
            if (lifetime <= 0 || lifetime > longest.toMillis()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "A join secret is valid for up to %s, not for %s: it can't outlive the key that signs it (%s minus %s)",
                        text(longest),
                        text(Duration.ofMillis(lifetime)),
                        TokenSettings.KEY_LIFETIME.name(),
                        TokenSettings.KEY_ROTATION.name());
            }
            for (String role : request.getRolesList()) {
                if (Role.of(role).filter(known -> known != Role.AUTHORITY).isEmpty()) {
                    throw ErrorCode.INVALID_ARGUMENT.failure(
                            "There is no role '%s'; there are scm, om, datanode, s3g and recon", role);
                }
            }
            JoinGrant grant = JoinGrant.newBuilder()
                    .addAllRoles(request.getRolesList())
                    .setExpiresMillis(clock.millis() + lifetime)
                    .build();
            return JoinSecret.newBuilder()
                    .setRootFingerprint(ByteString.copyFrom(
                            Credentials.fingerprint(authority.roots().get(0))))
                    .setGrant(rows.signJoinGrant(grant))
                    .build();
        });
    }

    private static String text(Duration time) {
        return time.equals(Duration.ofDays(time.toDays())) ? time.toDays() + "d" : time.toSeconds() + "s";
    }

    @Override
    public void rotateKeys(RotateKeysRequest request, StreamObserver<RotateKeysReply> observer) {
        UnaryCalls.answer(observer, () -> {
            admitCaller();
            long kept = Math.min(
                    Math.max(0, request.getKeepFormerMillis()),
                    settings.get(TokenSettings.KEY_LIFETIME).toMillis());
            long switching = REFRESHES_TO_SWITCH_KEYS
                    * settings.get(SecuritySettings.REFRESH_INTERVAL).toMillis();
            long expiry = clock.millis() + switching + kept;
            return RotateKeysReply.newBuilder()
                    .setKeyId(rows.rotate(expiry))
                    .setFormerExpireMillis(expiry)
                    .build();
        });
    }

    @Override
    public void listCertificates(ListCertificatesRequest request, StreamObserver<ListCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            admitCaller();
            return ListCertificatesReply.newBuilder()
                    .addAllCertificates(rows.certificates())
                    .build();
        });
    }

    @Override
    public void cleanCertificates(CleanCertificatesRequest request, StreamObserver<CleanCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            admitCaller();
            return CleanCertificatesReply.newBuilder()
                    .setRemoved(rows.removeExpired())
                    .build();
        });
    }

    @Override
    public void revokeCertificates(
            RevokeCertificatesRequest request, StreamObserver<RevokeCertificatesReply> observer) {
        UnaryCalls.answer(observer, () -> {
            admitCaller();
            List<String> revoked = rows.revoke(request.getSerialsList());
            own.credentials().trust(Trust.of(trust()));
            return RevokeCertificatesReply.newBuilder().addAllSerials(revoked).build();
        });
    }
}
