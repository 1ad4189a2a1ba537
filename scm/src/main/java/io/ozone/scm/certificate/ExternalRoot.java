package io.ozone.scm.certificate;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.common.tls.Pem;
import io.ozone.scm.ScmSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;

/** The administrator's own root, from {@code hdds.x509.rootca.certificate.file} and {@code ...private.key.file}. */
final class ExternalRoot {
    private ExternalRoot() {}

    static Optional<Pem> read(Settings settings) {
        List<Path> certificate = settings.get(ScmSettings.ROOT_CERTIFICATE);
        List<Path> key = settings.get(ScmSettings.ROOT_KEY);
        if (certificate.isEmpty() && key.isEmpty()) {
            return Optional.empty();
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Of %s and %s one is set: set both, or none",
                    ScmSettings.ROOT_CERTIFICATE.name(), ScmSettings.ROOT_KEY.name());
        }
        Pem certificates = parse(certificate.get(0));
        Pem keys = parse(key.get(0));
        if (certificates.certificates().isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure("%s has no certificate", certificate.get(0));
        }
        if (keys.key() == null) {
            throw ErrorCode.CONFIGURATION.failure("%s has no private key", key.get(0));
        }
        if (certificates.certificates().get(0).getBasicConstraints() < 0) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The certificate in %s may not sign others: it is not one of an authority", certificate.get(0));
        }
        return Optional.of(new Pem(keys.key(), certificates.certificates()));
    }

    private static Pem parse(Path file) {
        try {
            return Pem.read(file);
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be read: %s", file, IoReason.of(e));
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be used: %s", file, e.getMessage());
        }
    }
}
