package io.ozone.s3.oidc;

import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificate authorities that may vouch for a provider: those of the JVM, and those in the operator's files. */
final class ProviderTrust {
    private ProviderTrust() {}

    /**
     * Empty when there are no files.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION
     */
    static Optional<SSLContext> of(String setting, List<Path> files) {
        if (files.isEmpty()) {
            return Optional.empty();
        }
        List<Certificate> authorities = new ArrayList<>();
        files.forEach(file -> authorities.addAll(read(setting, file)));
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509TrustManager usual) {
                    authorities.addAll(List.of(usual.getAcceptedIssuers()));
                }
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            factory.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return Optional.of(context);
        } catch (GeneralSecurityException | IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: the certificates can't be used: %s", setting, e);
        }
    }

    private static Collection<? extends Certificate> read(String setting, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (found.isEmpty()) {
                throw new CertificateException("the file is empty");
            }
            return found;
        } catch (CertificateException | IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s must hold certificates in PEM format: %s", setting, file, e);
        }
    }
}
