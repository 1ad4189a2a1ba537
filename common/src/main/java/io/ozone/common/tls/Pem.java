package io.ozone.common.tls;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A PEM file: at most one private key, and certificates.
 *
 * @param key null = none
 */
public record Pem(PrivateKey key, List<X509Certificate> certificates) {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]+)-----END \\1-----");
    private static final String KEY = "PRIVATE KEY";
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final List<String> KEY_KINDS = List.of("RSA", "EC", "EdDSA");
    private static final int LINE = 64;

    public static boolean isPem(String text) {
        return text.contains("-----BEGIN ");
    }

    public static Pem read(Path file) throws IOException, GeneralSecurityException {
        return parse(TextFile.decodeLeniently(Files.readAllBytes(file)));
    }

    /** @throws GeneralSecurityException with a message that says what to do */
    public static Pem parse(String text) throws GeneralSecurityException {
        PrivateKey key = null;
        List<X509Certificate> certificates = new ArrayList<>();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            String kind = block.group(1);
            if (kind.equals(KEY)) {
                key = key(Base64.getMimeDecoder().decode(block.group(2)));
            } else if (kind.equals("RSA " + KEY)) {
                key = key(TraditionalKeys.ofRsa(Base64.getMimeDecoder().decode(block.group(2))));
            } else if (kind.equals("EC " + KEY)) {
                key = key(TraditionalKeys.ofEc(Base64.getMimeDecoder().decode(block.group(2))));
            } else if (kind.endsWith(KEY)) {
                throw new GeneralSecurityException("its key is a '" + kind
                        + "'; 'openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW' writes it as a '" + KEY + "'");
            } else if (kind.equals(CERTIFICATE)) {
                certificates.add((X509Certificate) factory.generateCertificate(
                        new ByteArrayInputStream(block.group().getBytes(StandardCharsets.ISO_8859_1))));
            }
        }
        return new Pem(key, List.copyOf(certificates));
    }

    /** A new key pair. Current servers, clients and browsers all know its kind, and its signatures take little time. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has this curve", e);
        }
    }

    /** @param encoded in the form of X.509 (DER) */
    public static X509Certificate certificate(byte[] encoded) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException e) {
            throw ErrorCode.CORRUPT.failure("A certificate can't be read: %s", e.getMessage());
        }
    }

    /** The file's content. */
    public String format() {
        StringBuilder text = new StringBuilder();
        if (key != null) {
            add(text, KEY, key.getEncoded());
        }
        try {
            for (X509Certificate certificate : certificates) {
                add(text, CERTIFICATE, certificate.getEncoded());
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("a certificate that was read can be written", e);
        }
        return text.toString();
    }

    private static void add(StringBuilder text, String kind, byte[] content) {
        text.append("-----BEGIN ").append(kind).append("-----\n");
        text.append(Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content));
        text.append("\n-----END ").append(kind).append("-----\n");
    }

    private static PrivateKey key(byte[] encoded) throws GeneralSecurityException {
        for (String kind : KEY_KINDS) {
            try {
                return KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (InvalidKeySpecException e) {
                // The next kind is tried.
                continue;
            }
        }
        throw new GeneralSecurityException("its private key is none of " + KEY_KINDS);
    }
}
