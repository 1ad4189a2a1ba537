package io.ozone.scm.certificate;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.scm.ScmSettings;
import io.ozone.server.security.Issuer;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys with which this SCM signs certificates: its own authority, and the root that signs those of all SCMs. The
 * root's key leaves the first SCM only for SCMs that join with the cluster secret. An administrator may put it away
 * once all SCMs have their authorities.
 */
public final class AuthorityFiles {
    /** Relative to the metadata directory. */
    public static final String ROOT_FILE = "ca/root.pem";

    public static final String AUTHORITY_FILE = "ca/authority.pem";

    private static final Logger LOG = LoggerFactory.getLogger(AuthorityFiles.class);
    private static final String ROOT = "root";

    private final Settings settings;
    private final OwnCertificate rootFile;
    private final OwnCertificate ownFile;
    private final Clock clock;
    private final Duration lifetime;
    private final Duration longest;
    /** Null = another SCM has it. */
    private volatile Authority root;

    private volatile Authority own;

    private AuthorityFiles(Settings settings, Path directory, String host, Clock clock) {
        this.settings = settings;
        this.rootFile = file(directory, ROOT, host);
        this.ownFile = file(directory, Role.AUTHORITY.label(), host);
        this.clock = clock;
        this.lifetime = settings.get(ScmSettings.CERTIFICATE_LIFETIME);
        this.longest = settings.get(ScmSettings.AUTHORITY_LIFETIME);
    }

    /** Creates the root and this SCM's authority, unless they exist. Called on the SCM that creates the cluster. */
    public static AuthorityFiles create(Settings settings, Path directory, String clusterId, String host, Clock clock) {
        AuthorityFiles files = new AuthorityFiles(settings, directory, host, clock);
        Optional<Pem> own = files.ownFile.read();
        Optional<Pem> root = files.rootFile.read();
        if (root.isEmpty() && own.isEmpty()) {
            Pem created = ExternalRoot.read(settings)
                    .orElseGet(() -> Authority.newRoot(clusterId, files.now(), files.longest)
                            .key());
            files.rootFile.write(created);
            root = Optional.of(created);
        }
        files.root = root.map(Authority::new).orElse(null);
        files.own = new Authority(
                own.orElseGet(() -> files.ownFile.request(request -> files.signAuthority(request, clusterId))));
        files.root = root.map(Authority::new).filter(files::isOwnRoot).orElse(null);

        return files;
    }

    /** Gets this SCM's authority from the SCM that has the root, unless it exists. */
    public static AuthorityFiles join(Settings settings, Path directory, String host, Clock clock) {
        AuthorityFiles files = new AuthorityFiles(settings, directory, host, clock);
        files.own = new Authority(
                files.ownFile.read().orElseGet(() -> ServerSecurity.join(settings, files.ownFile, files::keepRoot)));

        files.root = files.rootFile
                .read()
                .or(() -> settings.get(ScmSettings.ROOT_KEY).stream().anyMatch(Files::isReadable)
                        ? ExternalRoot.read(settings)
                        : Optional.empty())
                .map(Authority::new)
                .filter(files::isOwnRoot)
                .orElse(null);
        return files;
    }

    /** The root of an earlier cluster, or one that was replaced, must not sign for this cluster. */
    private boolean isOwnRoot(Authority found) {
        X509Certificate issuer = own.key().certificates().get(1);
        return found.certificate().getPublicKey().equals(issuer.getPublicKey());
    }

    private void keepRoot(String pem) {
        try {
            Pem received = Pem.parse(pem);
            if (rootFile.read()
                    .filter(kept -> !kept.key().equals(received.key()))
                    .isPresent()) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s is the root key of another cluster: move it away, and join again", rootFile.file());
            }
            rootFile.write(received);
        } catch (GeneralSecurityException e) {
            throw ErrorCode.INTERNAL_ERROR.failure("The root that SCM has sent can't be read: %s", e.getMessage());
        }
    }

    List<KeyFile> keyFiles() {
        return Stream.concat(
                        Stream.of(keyFile(AUTHORITY_FILE, own.key())),
                        sharedRoot().map(pem -> keyFile(ROOT_FILE, pem)).stream())
                .toList();
    }

    private static KeyFile keyFile(String path, Pem pem) {
        return KeyFile.newBuilder()
                .setPath(path)
                .setContent(ByteString.copyFromUtf8(pem.format()))
                .build();
    }

    /** Empty for the administrator's own root, which may sign for more than this cluster. */
    Optional<Pem> sharedRoot() {
        return Optional.ofNullable(root)
                .filter(found -> found.isRootMadeFor(clusterId()))
                .map(Authority::key);
    }

    /**
     * Renews what has less than a third of its time left: the root where its key is, and this SCM's authority.
     * Certificates that were signed before stay valid.
     *
     * @param others the SCMs, of which one has the root
     */
    void renewIfDue(Issuer others) {
        if (root != null && OwnCertificate.isDue(root.key(), clock)) {
            renewRoot();
        }
        if (OwnCertificate.isDue(own.key(), clock)) {
            own = new Authority(ownFile.request(root == null ? others : this::sign));
            LOG.info("This SCM's authority is renewed: {}", ownFile.file());
        }
    }

    /** The administrator's own root is renewed by the administrator, who puts it into the same files. */
    private void renewRoot() {
        Optional<Pem> external = ExternalRoot.read(settings);
        Pem renewed = external.orElseGet(() -> root.renewedRoot(now(), longest).key());
        X509Certificate certificate = renewed.certificates().get(0);
        if (certificate.equals(root.certificate())) {
            return;
        }
        if (!certificate.getPublicKey().equals(root.certificate().getPublicKey())) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The certificate in %s is for another key than the cluster's root: members would not trust it",
                    ScmSettings.ROOT_CERTIFICATE.name());
        }
        rootFile.write(renewed);
        root = new Authority(renewed);
        LOG.info("The root of the cluster's certificates is renewed: {}", rootFile.file());
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }

    private static OwnCertificate file(Path directory, String name, String host) {
        return new OwnCertificate(directory.resolve("ca").resolve(name + ".pem"), Role.AUTHORITY, host, List.of());
    }

    public String clusterId() {
        return Member.of(own.certificate()).clusterId();
    }

    /** The certificates that members trust. */
    List<X509Certificate> roots() {
        List<X509Certificate> chain = own.key().certificates();
        return List.of(chain.get(chain.size() - 1));
    }

    /**
     * Signs a certificate. The caller has checked who asks.
     *
     * @throws OzoneException NOT_LEADER when another SCM has the root, which signs for SCMs
     */
    public SignReply sign(SignRequest request) {
        Role role = Role.of(request.getRole())
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure("There is no role '%s'", request.getRole()));
        return role == Role.AUTHORITY
                ? signAuthority(request, clusterId())
                : sign(own, new Member(clusterId(), role, request.getName()), request, lifetime);
    }

    /** @throws OzoneException NOT_LEADER when another SCM has the root */
    void requireRoot() {
        if (root == null) {
            throw OzoneException.notLeader(
                    "This SCM has no key of the root, with which an SCM's authority is signed", null);
        }
    }

    private SignReply signAuthority(SignRequest request, String clusterId) {
        requireRoot();
        return sign(root, new Member(clusterId, Role.AUTHORITY, request.getName()), request, longest);
    }

    private SignReply sign(Authority signer, Member member, SignRequest request, Duration time) {
        List<X509Certificate> chain =
                signer.sign(member, publicKey(request.getPublicKey()), request.getHostsList(), now(), time);
        SignReply.Builder reply = SignReply.newBuilder();
        chain.forEach(certificate -> reply.addChain(encoded(certificate)));
        return reply.build();
    }

    static ByteString encoded(X509Certificate certificate) {
        try {
            return ByteString.copyFrom(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("a certificate that was read can be written", e);
        }
    }

    private static PublicKey publicKey(ByteString encoded) {
        for (String kind : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(kind).generatePublic(new X509EncodedKeySpec(encoded.toByteArray()));
            } catch (GeneralSecurityException e) {
                // The next kind is tried.
                continue;
            }
        }
        throw ErrorCode.INVALID_ARGUMENT.failure("The public key is neither EC nor RSA");
    }
}
