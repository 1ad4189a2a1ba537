package io.ozone.server;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.text.TextFile;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.RenewableKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's private key and certificates, from a key store of Java, a PEM file, or the directory of a Kubernetes TLS
 * Secret. When a file changes, the next connection gets the new ones; a file that can't be read leaves the old ones in
 * use.
 */
final class ServerKey {
    private static final Logger LOG = LoggerFactory.getLogger(ServerKey.class);
    private static final List<String> KEY_KINDS = List.of("RSA", "EC", "EdDSA");

    /** What tells one content of the file from another. */
    private record Stamp(FileTime time, Path file, Object inode, long length) {}

    private final Path file;
    private final char[] storePassword;
    private final char[] keyPassword;
    private List<Stamp> stamp;
    private X509ExtendedKeyManager keys;

    /**
     * @param storePassword of the key store; a PEM file has none
     * @param keyPassword of the key in it; empty = the same
     * @throws OzoneException CONFIGURATION when the file has no key with a certificate
     */
    ServerKey(Path file, String storePassword, String keyPassword) {
        this.file = file;
        this.storePassword = storePassword.toCharArray();
        this.keyPassword = (keyPassword.isEmpty() ? storePassword : keyPassword).toCharArray();
        try {
            this.stamp = stamp();
            this.keys = load();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new OzoneException(
                    ErrorCode.CONFIGURATION, "The key and certificate for HTTPS can't be read: " + reason(e), e);
        }
    }

    /** For TLS. */
    KeyManager keyManager() {
        return new RenewableKeys(this::newest);
    }

    private synchronized X509ExtendedKeyManager newest() {
        try {
            List<Stamp> now = stamp();
            if (!now.equals(stamp)) {
                stamp = now;
                keys = load();
                LOG.info("The key and certificate for HTTPS were read again from {}", file);
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            LOG.error("The old certificate for HTTPS stays in use: {}", reason(e));
        }
        return keys;
    }

    private List<Path> parts() {
        return Files.isDirectory(file) ? List.of(file.resolve("tls.crt"), file.resolve("tls.key")) : List.of(file);
    }

    private List<Stamp> stamp() throws IOException {
        List<Stamp> stamps = new ArrayList<>();
        for (Path part : parts()) {
            // A certificate manager may replace the file, or a link to it, within one tick of the clock.
            Path real = part.toRealPath();
            BasicFileAttributes now = Files.readAttributes(real, BasicFileAttributes.class);
            stamps.add(new Stamp(now.lastModifiedTime(), real, now.fileKey(), now.size()));
        }
        return stamps;
    }

    private String reason(Exception e) {
        return e instanceof NoSuchFileException missing
                ? missing.getFile() + ": there is no such file"
                : file + ": " + e.getMessage();
    }

    private X509ExtendedKeyManager load() throws IOException, GeneralSecurityException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (Path part : parts()) {
            joined.writeBytes(Files.readAllBytes(part));
        }
        byte[] content = joined.toByteArray();
        String text = TextFile.decodeLeniently(content);
        X509ExtendedKeyManager loaded =
                Pem.isPem(text) ? RenewableKeys.of(Pem.parse(text)) : RenewableKeys.of(fromStore(content), keyPassword);
        boolean hasKey = KEY_KINDS.stream().anyMatch(kind -> loaded.getServerAliases(kind, null) != null);
        if (!hasKey) {
            throw new GeneralSecurityException("it has no private key with a certificate");
        }
        return loaded;
    }

    /** Java tells JKS from PKCS12 by the content. */
    private KeyStore fromStore(byte[] content) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        try (InputStream in = new ByteArrayInputStream(content)) {
            store.load(in, storePassword);
        }
        return store;
    }
}
