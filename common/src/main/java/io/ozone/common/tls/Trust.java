package io.ozone.common.tls;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.security.TrustInfo;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Which certificates a process accepts: those that a root of its cluster stands behind, and that name a member of the
 * cluster.
 *
 * @param clusterId a root may be the administrator's own and stand behind other certificates as well
 * @param roots while a root is being replaced, the old and the new one
 * @param revoked serial numbers of certificates that are no longer accepted
 * @param revokedNames subjects of revoked members, which may hold certificates that SCM has no row of
 */
public record Trust(
        String clusterId,
        List<X509Certificate> roots,
        Set<BigInteger> revoked,
        Map<X500Principal, Revocation> revokedNames) {
    /** Certificates are valid from this long before they are signed, because clocks of a cluster may differ. */
    public static final Duration BACKDATED = Duration.ofMinutes(10);

    private static final String ASK = "; 'ozone admin cert list' shows the cluster's certificates";

    /**
     * Revokes the certificates with one subject that were signed until a time.
     *
     * @param excepted serial numbers of other members' certificates with that subject
     */
    public record Revocation(long revokedMillis, Set<BigInteger> excepted) {
        private Revocation later(Revocation other) {
            return other.revokedMillis < revokedMillis ? this : other;
        }

        private boolean covers(X509Certificate certificate) {
            long signedMillis = certificate.getNotBefore().getTime() + BACKDATED.toMillis();
            return signedMillis <= revokedMillis && !excepted.contains(certificate.getSerialNumber());
        }
    }

    /** A certificate of a chain is revoked. */
    public static final class RevokedException extends CertificateException {
        private static final long serialVersionUID = 1;

        private RevokedException(X509Certificate certificate) {
            super("The certificate of " + certificate.getSubjectX500Principal() + " (serial number "
                    + certificate.getSerialNumber().toString(16) + ") is revoked");
        }
    }

    public Trust(String clusterId, List<X509Certificate> roots, Set<BigInteger> revoked) {
        this(clusterId, roots, revoked, Map.of());
    }

    /** Of a member, as its own certificate file tells. */
    public static Trust of(Pem own) {
        return new Trust(
                Member.of(own.certificates().get(0)).clusterId(),
                own.certificates().stream().filter(Trust::isRoot).toList(),
                Set.of());
    }

    /** As SCM sends it to members. */
    public static Trust of(TrustInfo info) {
        return new Trust(
                info.getClusterId(),
                info.getRootsList().stream()
                        .map(root -> Pem.certificate(root.toByteArray()))
                        .toList(),
                serials(info.getRevokedList()),
                info.getRevokedNamesList().stream()
                        .collect(Collectors.toMap(
                                name -> new X500Principal(name.getSubject().toByteArray()),
                                name -> new Revocation(name.getRevokedMillis(), serials(name.getExceptedList())),
                                Revocation::later)));
    }

    /** Returns these roots with the revocations of both. */
    Trust withRevocations(Trust other) {
        Set<BigInteger> serials = new HashSet<>(revoked);
        serials.addAll(other.revoked);
        Map<X500Principal, Revocation> names = new HashMap<>(revokedNames);
        other.revokedNames.forEach((name, revocation) -> names.merge(name, revocation, Revocation::later));
        return new Trust(clusterId, roots, serials, names);
    }

    private static Set<BigInteger> serials(List<ByteString> encoded) {
        return encoded.stream()
                .map(serial -> new BigInteger(serial.toByteArray()))
                .collect(Collectors.toSet());
    }

    public static boolean isRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    /**
     * @param chain the peer's certificate, and those of its issuers
     * @param now for the certificates' validity
     * @throws CertificateException that names the cause
     */
    public Member check(X509Certificate[] chain, Date now) throws CertificateException {
        X509Certificate own = chain[0];
        String subject = own.getSubjectX500Principal().getName();
        for (X509Certificate certificate : chain) {
            checkTime(certificate, now);
        }
        checkRevoked(Arrays.asList(chain));
        Member member;
        try {
            member = Member.of(own);
        } catch (OzoneException e) {
            throw new CertificateException(e.getMessage(), e);
        }
        if (!member.clusterId().equals(clusterId)) {
            throw new CertificateException("The certificate of " + member + " is for cluster " + member.clusterId()
                    + ", not for " + clusterId);
        }
        try {
            CertPath path = CertificateFactory.getInstance("X.509")
                    .generateCertPath(Arrays.stream(chain)
                            .filter(certificate -> !roots.contains(certificate))
                            .toList());
            PKIXParameters parameters = new PKIXParameters(
                    roots.stream().map(root -> new TrustAnchor(root, null)).collect(Collectors.toSet()));
            parameters.setRevocationEnabled(false);
            parameters.setDate(now);
            CertPathValidator.getInstance("PKIX").validate(path, parameters);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(
                    "The certificate of '" + subject + "' comes from an authority that this cluster does not trust ("
                            + e.getMessage() + ")" + ASK,
                    e);
        }
        return member;
    }

    /**
     * Checks a chain again that a handshake has accepted, because connections stay open for long.
     *
     * @throws OzoneException PERMISSION_DENIED when a certificate is revoked. UNREACHABLE when a certificate has
     *     expired: callers retry that, and a new connection shows their renewed certificate
     */
    public void requireStillValid(List<X509Certificate> chain, long nowMillis) {
        try {
            checkRevoked(chain);
        } catch (CertificateException e) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s", e.getMessage());
        }
        for (X509Certificate certificate : chain) {
            if (nowMillis > certificate.getNotAfter().getTime()) {
                throw ErrorCode.UNREACHABLE.failure(
                        "The certificate of %s has expired on %s: connect again with a renewed certificate",
                        certificate.getSubjectX500Principal(),
                        certificate.getNotAfter().toInstant());
            }
        }
    }

    public void checkRevoked(List<X509Certificate> chain) throws RevokedException {
        if (revoked.isEmpty()) {
            return;
        }
        for (X509Certificate certificate : chain) {
            Revocation byName = revokedNames.get(certificate.getSubjectX500Principal());
            if (revoked.contains(certificate.getSerialNumber()) || byName != null && byName.covers(certificate)) {
                throw new RevokedException(certificate);
            }
        }
    }

    private static void checkTime(X509Certificate certificate, Date now) throws CertificateException {
        if (now.after(certificate.getNotAfter())) {
            throw new CertificateExpiredException("The certificate of " + certificate.getSubjectX500Principal()
                    + " has expired on " + certificate.getNotAfter().toInstant() + "; the clock here says "
                    + now.toInstant());
        }
        if (now.before(certificate.getNotBefore())) {
            throw new CertificateNotYetValidException("The certificate of " + certificate.getSubjectX500Principal()
                    + " is valid from " + certificate.getNotBefore().toInstant() + "; the clock here says "
                    + now.toInstant() + ": set the clocks");
        }
    }
}
