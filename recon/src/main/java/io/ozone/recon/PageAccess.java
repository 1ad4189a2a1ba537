package io.ozone.recon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.kerberos.AuthToLocal;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.text.TextFile;
import io.ozone.om.OmSettings;
import io.ozone.server.DurableFiles;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recon's pages name all users' keys, so they are for administrators wherever users have rights. These log in with
 * Kerberos where the console asks for it, and else with a password that Recon keeps in its directory.
 */
final class PageAccess {
    private static final String BASIC = "Basic ";
    private static final String FILE = "recon-password";

    private final Settings settings;
    /** Null = everybody may see the pages. */
    private final byte[] password;

    PageAccess(Settings settings, Path directory) {
        this.settings = settings;
        this.password = settings.get(SecuritySettings.ENABLED) || settings.get(OmSettings.ACL_ENABLED)
                ? password(directory.resolve(FILE))
                : null;
    }

    boolean hasPassword() {
        return password != null;
    }

    /** Empty when the request may pass. */
    Optional<ConsoleResponse> refusal(HttpConsole.Query query) {
        if (password == null) {
            return Optional.empty();
        }
        if (query.principal().isPresent()) {
            String user = new AuthToLocal(settings.get(KerberosSettings.AUTH_TO_LOCAL), AuthToLocal.Mechanism.HADOOP)
                    .user(query.principal().get());
            boolean admitted = Stream.of(SecuritySettings.ADMINISTRATORS, ReconSettings.ADMINISTRATORS)
                    .flatMap(setting -> settings.get(setting).stream())
                    .anyMatch(name -> name.equals(user) || name.equals("*"));
            return admitted
                    ? Optional.empty()
                    : Optional.of(ConsoleResponse.text(
                            403, "User '%s' is not in %s\n".formatted(user, ReconSettings.ADMINISTRATORS.name())));
        }
        return query.authorization().filter(this::isPassword).isPresent()
                ? Optional.empty()
                : Optional.of(ConsoleResponse.text(
                                401,
                                "Log in with any name, and the password in the file " + FILE
                                        + " of Recon's directory\n")
                        .withHeader("WWW-Authenticate", BASIC + "realm=\"Recon\", charset=\"UTF-8\""));
    }

    private boolean isPassword(String authorization) {
        if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return false;
        }
        try {
            String login = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(BASIC.length()).strip()),
                    UTF_8);
            return MessageDigest.isEqual(
                    password, login.substring(login.indexOf(':') + 1).getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            return false; // no Base64
        }
    }

    private static byte[] password(Path file) {
        try {
            if (!Files.exists(file) || TextFile.read(file).isBlank()) {
                byte[] random = new byte[16];
                new SecureRandom().nextBytes(random);
                DurableFiles.replaceSecret(file, (HexFormat.of().formatHex(random) + "\n").getBytes(UTF_8));
            }
            return TextFile.read(file).strip().getBytes(UTF_8);
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s can't be used: %s", file, IoReason.of(e));
        }
    }
}
