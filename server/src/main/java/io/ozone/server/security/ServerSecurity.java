package io.ozone.server.security;

import com.google.protobuf.ByteString;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.ConnectionWatch;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Tls;
import io.ozone.common.tls.Trust;
import io.ozone.common.token.SealingKeys;
import io.ozone.common.token.SecretKeys;
import io.ozone.server.DurableFiles;
import io.ozone.server.HttpPolicy;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.ServerSettings;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.security.JoinSecret;
import io.ozone.wire.security.KeysReply;
import io.ozone.wire.security.SignedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a daemon needs in a secure cluster: its certificate, which is renewed while it runs, and the cluster's secret
 * keys. Without security it has neither, and connections are plain.
 */
public final class ServerSecurity implements AutoCloseable {
    /** The file of the sealing keys, relative to the metadata directory. */
    public static final String SEALING_KEYS = "certs/sealing-keys";

    private static final Logger LOG = LoggerFactory.getLogger(ServerSecurity.class);
    private static final Duration JOINING = Duration.ofMinutes(1);
    private static final Duration REFRESHING = Duration.ofSeconds(5);
    /** While SCM does not answer. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** Null when security is off. */
    private final Credentials credentials;

    private final SecretKeys keys = new SecretKeys();
    private final SealingKeys sealingKeys = new SealingKeys();
    private final Settings settings;
    private final OwnCertificate certificate;
    private final Clock clock;
    private final SecurityCalls calls;
    private final Issuer renewal;
    private Pem current;
    private boolean hasRenewed;
    private volatile boolean isFresh;
    private String lastFailure = "";

    private ServerSecurity(Settings settings, OwnCertificate certificate, Pem current, Issuer issuer, Clock clock) {
        this.settings = settings;
        this.certificate = certificate;
        this.current = current;
        this.clock = clock;
        if (current == null) {
            credentials = null;
            calls = null;
            renewal = null;
            return;
        }
        try {
            credentials = new Credentials(current, Trust.of(current));
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure(
                    "%s can't be used: %s. Delete it, and the daemon gets a new one",
                    certificate.file(), e.getMessage());
        }
        readSealingKeys();
        calls = new SecurityCalls(
                KnownPeers.following(settings.follow(ScmEndpoints.SECURITY::of)), credentials, REFRESHING);
        renewal = issuer != null ? issuer : byOtherScms();
    }

    public static ServerSecurity off() {
        return new ServerSecurity(null, null, null, null, Clock.SYSTEM);
    }

    /**
     * Reads the daemon's certificate. When there is none, SCM is asked for it with the join secret.
     *
     * @throws OzoneException CONFIGURATION when there is neither certificate nor join secret
     */
    public static ServerSecurity open(Settings settings, OwnCertificate certificate, Clock clock) {
        if (!settings.get(SecuritySettings.ENABLED)) {
            return off();
        }
        Pem pem = certificate
                .read()
                .filter(found -> !OwnCertificate.hasExpired(found, clock))
                .orElseGet(() -> join(settings, certificate));
        return new ServerSecurity(settings, certificate, pem, null, clock);
    }

    /** For an SCM, which signs its own certificate. */
    public static ServerSecurity open(Settings settings, OwnCertificate certificate, Issuer issuer, Clock clock) {
        return new ServerSecurity(settings, certificate, certificate.request(issuer), issuer, clock);
    }

    /** Asks SCM for a certificate, with a join secret, else the cluster secret, else a Kerberos principal. */
    public static Pem join(Settings settings, OwnCertificate certificate) {
        return join(settings, certificate, root -> {});
    }

    /** @param rootKey gets the root's PEM file before the certificate is written, if SCM sends it */
    public static Pem join(Settings settings, OwnCertificate certificate, Consumer<String> rootKey) {
        Optional<JoinSecret> secret = JoinSecrets.find(settings);
        Optional<ClusterSecret> shared = secret.isPresent() ? Optional.empty() : ClusterSecret.find(settings);
        if (secret.isEmpty()
                && shared.isEmpty()
                && settings.get(certificate.role().keytab()).isEmpty()) {
            throw JoinSecrets.missing(certificate);
        }
        Credentials known = secret.map(
                        given -> Credentials.knowing(given.getRootFingerprint().toByteArray()))
                .orElseGet(Credentials::knowingNothing);
        try (SecurityCalls calls = new SecurityCalls(ScmEndpoints.SECURITY.of(settings), known, JOINING)) {
            Issuer issuer;
            if (secret.isPresent()) {
                issuer = request -> calls.sign(request, secret.get());
            } else if (shared.isPresent()) {
                issuer = new SecretJoin(shared.get(), calls, rootKey);
            } else {
                issuer = new KerberosJoin(settings, certificate.role(), calls, known)::sign;
            }
            Pem joined = certificate.request(issuer);
            LOG.info("{} has its certificate: {}", certificate.role(), certificate.file());
            return joined;
        }
    }

    /** Signs for whom this daemon's certificate entitles it to. */
    public Issuer byOtherScms() {
        return request -> calls.sign(request, null);
    }

    /** Has the leading SCM record an authority that this SCM has signed. */
    public void recordAtLeader(SignedCertificate authority) {
        calls.record(authority);
    }

    public boolean isOn() {
        return credentials != null;
    }

    /** For connections to the cluster; null when security is off. */
    public Credentials credentials() {
        return credentials;
    }

    /** New connections to other members. The caller closes them. */
    public Channels newChannels() {
        return new Channels(credentials);
    }

    /** The settings for this daemon's HTTP servers: without a key of their own, HTTPS uses the daemon's certificate. */
    public Settings http(Settings given) {
        if (!isOn()) {
            return given;
        }
        if (given.get(ServerSettings.HTTP_POLICY) != HttpPolicy.HTTPS_ONLY) {
            LOG.warn(
                    "{}={}: HTTP is not encrypted, though the cluster is secure; HTTPS_ONLY or"
                            + " 'ozone node --tls-only' changes that",
                    ServerSettings.HTTP_POLICY.name(),
                    given.get(ServerSettings.HTTP_POLICY));
        }
        return given.isSet(ServerSettings.KEYSTORE) ? given : given.with(ServerSettings.KEYSTORE, certificate.file());
    }

    /** Empty until SCM has answered for the first time, and when security is off. */
    public SecretKeys keys() {
        return keys;
    }

    /** OM's for the secrets that it stores. They are on its disk as well, so that it needs no SCM to read them. */
    public SealingKeys sealingKeys() {
        return sealingKeys;
    }

    /** The sealing keys for a backup; empty when this daemon has none. */
    public List<KeyFile> keyFiles() {
        if (!sealingKeys.isReady()) {
            return List.of();
        }
        try {
            return List.of(KeyFile.newBuilder()
                    .setPath(SEALING_KEYS)
                    .setContent(ByteString.copyFrom(Files.readAllBytes(sealingKeyFile())))
                    .build());
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be read: %s", sealingKeyFile(), IoReason.of(e));
        }
    }

    private Path sealingKeyFile() {
        return certificate.file().resolveSibling("sealing-keys");
    }

    private void readSealingKeys() {
        try {
            sealingKeys.replace(Files.readAllBytes(sealingKeyFile()));
        } catch (NoSuchFileException e) {
            // SCM gives them to OMs.
            return;
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be read: %s", sealingKeyFile(), IoReason.of(e));
        }
    }

    /** On disk before it encrypts anything. */
    private void keepSealingKey(byte[] key) {
        if (key.length == 0 || sealingKeys.encryptsWith(key)) {
            return;
        }
        byte[] all = sealingKeys.with(key);
        try {
            DurableFiles.replaceSecret(sealingKeyFile(), all);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be written: %s", sealingKeyFile(), IoReason.of(e));
        }
        sealingKeys.replace(all);
    }

    /** For a gRPC server; empty when security is off. */
    public Optional<SslContext> tls() {
        return isOn() ? Optional.of(Tls.forServer(credentials)) : Optional.empty();
    }

    /** For the connections of a server; empty when security is off. */
    public Optional<ConnectionWatch> connectionWatch() {
        return isOn()
                ? Optional.of(new ConnectionWatch(credentials, clock, settings.get(SecuritySettings.REFRESH_INTERVAL)))
                : Optional.empty();
    }

    /** Of each gRPC server. */
    public List<ServerInterceptor> interceptors() {
        return isOn()
                ? List.of(new AccessControl(
                        credentials::trust,
                        keys,
                        Set.copyOf(settings.get(SecuritySettings.ADMINISTRATORS)),
                        new ProxyUsers(settings),
                        certificate.role(),
                        clock))
                : List.of();
    }

    /** Keeps certificate and keys current from now on. */
    public void schedule(PeriodicTasks tasks, Metrics metrics) {
        schedule(tasks, metrics, certificate -> Optional.empty());
    }

    /** @param own of an SCM: the answer of its own service, which the leader alone has */
    public void schedule(PeriodicTasks tasks, Metrics metrics, Function<MemberCertificate, Optional<KeysReply>> own) {
        if (!isOn()) {
            return;
        }
        metrics.gauge(
                "ozone_certificate_expiry_days",
                "Shows the days until this daemon's certificate expires. The daemon renews the certificate when a"
                        + " third of its lifetime remains. Only secure clusters have this metric.",
                this::daysLeft);
        Duration interval = settings.get(SecuritySettings.REFRESH_INTERVAL);
        tasks.add("security", () -> isFresh ? interval : RETRY_INTERVAL, () -> refreshAll(own));
        tasks.trigger("security");
    }

    /** For {@code /ready}; empty when security is off. */
    public Optional<String> remark() {
        return isOn() ? Optional.of("certificate expires in %.1f days".formatted(daysLeft())) : Optional.empty();
    }

    private synchronized double daysLeft() {
        long end = current.certificates().get(0).getNotAfter().getTime();
        return (end - clock.millis()) / (double) Duration.ofDays(1).toMillis();
    }

    private synchronized void refreshAll(Function<MemberCertificate, Optional<KeysReply>> own) {
        isFresh = false;
        Set<String> answered = new HashSet<>();
        try {
            refresh(member -> own.apply(member).orElseGet(() -> calls.keys(answered::add)));
            isFresh = true;
            lastFailure = "";
        } catch (OzoneException e) {
            if (!lastFailure.equals(e.getMessage())) {
                lastFailure = e.getMessage();
                LOG.warn("Certificates and keys can't be refreshed from SCM: {}", lastFailure);
            }
        } finally {
            // An SCM that has answered itself is the leader, and its rows have all revocations.
            if (!isFresh || !answered.isEmpty()) {
                calls.collectRevocations(answered);
            }
        }
    }

    private void refresh(Function<MemberCertificate, KeysReply> leader) {
        try {
            renewIfDue();
        } finally {
            // Without the new keys, a daemon would refuse all tokens long before its certificate expires.
            fetchKeys(leader);
        }
    }

    /**
     * Gets a certificate for changed hosts before a port opens. If SCM does not answer within seconds, the daemon
     * starts with its old certificate, and {@link #schedule} keeps trying.
     */
    public synchronized void renewForHosts() {
        if (!isOn() || certificate.hasSameHosts(current)) {
            return;
        }
        try {
            renewIfDue();
        } catch (OzoneException e) {
            LOG.warn(
                    "The certificate is for other hosts than {} until SCM renews it: {}",
                    certificate.hosts(),
                    e.getMessage());
        }
    }

    /** A member keeps its name when its host gets another one, because SCM renews only a caller's own certificate. */
    private void renewIfDue() {
        if (!OwnCertificate.isDue(current, clock) && (hasRenewed || certificate.hasSameHosts(current))) {
            return;
        }
        String name = Member.of(current.certificates().get(0)).name();
        current =
                new OwnCertificate(certificate.file(), certificate.role(), name, certificate.hosts()).request(renewal);
        hasRenewed = true;
        try {
            credentials.renew(current);
        } catch (GeneralSecurityException e) {
            throw ErrorCode.INTERNAL_ERROR.failure("The new certificate can't be used: %s", e.getMessage());
        }
        calls.reconnect();
        LOG.info("The certificate is renewed: {}", certificate.file());
    }

    private void fetchKeys(Function<MemberCertificate, KeysReply> leader) {
        List<X509Certificate> chain = current.certificates();
        KeysReply reply = leader.apply(new MemberCertificate(Member.of(chain.get(0)), chain));
        credentials.trust(Trust.of(reply.getTrust()));
        keys.replace(reply.getKeysList());
        keepSealingKey(reply.getSealingKey().toByteArray());
    }

    @Override
    public void close() {
        if (calls != null) {
            calls.close();
        }
    }
}
