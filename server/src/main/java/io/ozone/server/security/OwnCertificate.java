package io.ozone.server.security;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.server.DurableFiles;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A PEM file with a private key, its certificate, and those of its issuers up to the root.
 *
 * @param hosts names and addresses at which browsers reach the process
 */
public record OwnCertificate(Path file, Role role, String name, List<String> hosts) {
    /** Of a daemon with this metadata directory. */
    public static OwnCertificate of(Path directory, Role role, String host) {
        return new OwnCertificate(ClientCredentials.file(directory, role), role, host, List.of(host));
    }

    /** The same certificate, for these hosts as well. */
    public OwnCertificate alsoFor(List<String> shared) {
        return new OwnCertificate(
                file,
                role,
                name,
                Stream.concat(hosts.stream(), shared.stream()).distinct().toList());
    }

    /** Whether the certificate is for exactly these hosts. */
    boolean hasSameHosts(Pem pem) {
        try {
            Collection<List<?>> names = pem.certificates().get(0).getSubjectAlternativeNames();
            Stream<String> signed =
                    names == null ? Stream.empty() : names.stream().map(entry -> String.valueOf(entry.get(1)));
            return normalize(signed).equals(normalize(hosts.stream()));
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private static Set<String> normalize(Stream<String> hosts) {
        return hosts.map(OwnCertificate::normalize).collect(Collectors.toSet());
    }

    /** One spelling for each name and each address. */
    public static String normalize(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        try {
            // Text in brackets is never looked up.
            return lower.contains(":")
                    ? InetAddress.getByName("[" + lower + "]").getHostAddress()
                    : lower;
        } catch (UnknownHostException e) {
            return lower;
        }
    }

    /** Empty when there is no file yet. */
    public Optional<Pem> read() {
        return read(file);
    }

    static Optional<Pem> read(Path file) {
        try {
            Pem pem = Pem.read(file);
            if (pem.key() == null || pem.certificates().isEmpty()) {
                throw ErrorCode.CORRUPT.failure(
                        "%s lacks a private key or a certificate: delete it, and the daemon gets a new one", file);
            }
            return Optional.of(pem);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be read: %s", file, IoReason.of(e));
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure(
                    "%s can't be used: %s. Delete it, and the daemon gets a new one", file, e.getMessage());
        }
    }

    /** Gets a certificate for a new key, and writes both. */
    public Pem request(Issuer issuer) {
        KeyPair keys = Pem.newKeys();
        SignReply reply = issuer.sign(SignRequest.newBuilder()
                .setRole(role.label())
                .setName(name)
                .addAllHosts(hosts)
                .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                .build());
        Pem renewed = new Pem(
                keys.getPrivate(),
                reply.getChainList().stream()
                        .map(certificate -> Pem.certificate(certificate.toByteArray()))
                        .toList());
        write(renewed);
        return renewed;
    }

    public void write(Pem pem) {
        try {
            DurableFiles.replaceSecret(file, pem.format().getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be written: %s", file, IoReason.of(e));
        }
    }

    /** Whether two thirds of its time are over. */
    public static boolean isDue(Pem pem, Clock clock) {
        X509Certificate own = pem.certificates().get(0);
        long begin = own.getNotBefore().getTime() + Trust.BACKDATED.toMillis();
        long end = own.getNotAfter().getTime();
        return clock.millis() > begin + (end - begin) / 3 * 2;
    }

    static boolean hasExpired(Pem pem, Clock clock) {
        return pem.certificates().stream().anyMatch(one -> one.getNotAfter().getTime() <= clock.millis());
    }
}
