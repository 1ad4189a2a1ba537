package io.ozone.common.tls;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.login.UserLogin;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a process shows to the peers of its cluster, and whom it trusts. Both may be replaced while connections are
 * open. Clients that are no member of the cluster have no key.
 */
public final class Credentials {
    private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private volatile X509ExtendedKeyManager keys;
    private volatile List<X509Certificate> chain = List.of();
    private volatile Trust trust;
    /** Of the root that is trusted when a server shows it; null = {@link #trust} is known, or nothing is. */
    private byte[] fingerprint;

    private volatile Runnable beforeUse = () -> {};
    /** Null = the certificate alone says who calls. */
    private volatile UserLogin login;

    /** Of a client without a certificate. */
    public Credentials(Trust trust) {
        this.trust = trust;
    }

    public Credentials(Pem own, Trust trust) throws GeneralSecurityException {
        this.trust = trust;
        renew(own);
    }

    /**
     * Of a process that knows only the fingerprint of its cluster's root. The root that the first server shows and that
     * has this fingerprint is trusted from then on.
     *
     * @param fingerprint see {@link #fingerprint(X509Certificate)}
     */
    public static Credentials knowing(byte[] fingerprint) {
        Credentials credentials = new Credentials(null);
        credentials.fingerprint = fingerprint.clone();
        return credentials;
    }

    /**
     * Of a process that can't know its cluster's root yet. It takes the root that the first server shows, and must find
     * out whether that is the right one before it sends a secret.
     */
    public static Credentials knowingNothing() {
        return new Credentials(null);
    }

    /**
     * Ends what {@link #knowingNothing} has begun.
     *
     * @param root fingerprint of the cluster's root, as a proven server tells it
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when another root was shown
     */
    public void requireRoot(byte[] root, String host) {
        if (!MessageDigest.isEqual(root, fingerprint(trust.roots().get(0)))) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The server at %s has shown a certificate that is not of the cluster: it passes messages on", host);
        }
    }

    /** SHA-256 of the certificate's public key, which stays the same when a root is renewed. */
    public static byte[] fingerprint(X509Certificate certificate) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(certificate.getPublicKey().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private Trust trustFor(X509Certificate[] chain) throws CertificateException {
        if (trust == null) {
            X509Certificate root = Arrays.stream(chain)
                    .filter(one -> fingerprint == null
                            ? Trust.isRoot(one)
                            : MessageDigest.isEqual(fingerprint(one), fingerprint))
                    .findFirst()
                    .orElseThrow(() -> new CertificateException(
                            "The server does not belong to the cluster for which the join secret or token was made"));
            trust = new Trust(Member.of(chain[0]).clusterId(), List.of(root), Set.of());
        }
        return trust;
    }

    /** New connections show these. */
    public void renew(Pem renewed) throws GeneralSecurityException {
        keys = RenewableKeys.of(renewed);
        chain = List.copyOf(renewed.certificates());
    }

    /** @param check runs before each new connection, and may {@link #renew} the key */
    public Credentials checkedBy(Runnable check) {
        beforeUse = check;
        return this;
    }

    /** Calls are made for the user of this login. */
    public Credentials withLogin(UserLogin user) {
        login = user;
        return this;
    }

    /** Empty when the certificate alone says who calls. */
    public Optional<UserLogin> login() {
        return Optional.ofNullable(login);
    }

    /** Replaces the roots and adds the revocations. Known revocations stay, so that no SCM can take one back. */
    public synchronized void trust(Trust changed) {
        Trust all = trust == null ? changed : trust.withRevocations(changed);
        trust = new Trust(changed.clusterId(), changed.roots(), all.revoked(), all.revokedNames());
    }

    /** Adds the revocations and keeps the roots. */
    public synchronized void addRevocations(Trust other) {
        trust = trust.withRevocations(other);
    }

    public Trust trust() {
        return trust;
    }

    /** The process's certificate; empty for a client without one. */
    public Optional<X509Certificate> certificate() {
        return chain.stream().findFirst();
    }

    /** The process's certificate and those of its issuers: the same list until it is renewed. */
    public List<X509Certificate> chain() {
        return chain;
    }

    /** For TLS; null for a client without a certificate. */
    public X509ExtendedKeyManager keyManager() {
        return keys == null
                ? null
                : new RenewableKeys(() -> {
                    beforeUse.run();
                    return keys;
                });
    }

    /** For TLS: accepts members with one of the roles. */
    public X509ExtendedTrustManager trustManager(Set<Role> roles) {
        return new PeerCheck(roles);
    }

    /**
     * Members prove their role and not a host name. So a cluster needs no names that resolve alike everywhere, and a
     * datanode can't pass for an OM.
     */
    private final class PeerCheck extends X509ExtendedTrustManager {
        private final Set<Role> roles;
        private String lastRefusal;
        private long lastRefusalNanos;

        PeerCheck(Set<Role> roles) {
            this.roles = Set.copyOf(roles);
        }

        /** The peer learns little of the reason. It may try again and again. */
        private synchronized void log(String reason) {
            long now = System.nanoTime();
            if (!reason.equals(lastRefusal) || now - lastRefusalNanos > REPEAT_NANOS) {
                lastRefusal = reason;
                lastRefusalNanos = now;
                LOG.warn("A connection is refused: {}", reason);
            }
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            try {
                Member member = trustFor(chain).check(chain, new Date());
                if (!roles.contains(member.role())) {
                    throw new CertificateException("The certificate is that of " + member + ", which has no part here");
                }
            } catch (CertificateException e) {
                log(e.getMessage());
                throw e;
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check(chain);
        }

        /** Peers get no list of issuers: they have one certificate. */
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
