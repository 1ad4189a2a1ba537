package io.ozone.server.security;

import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Credentials;
import io.ozone.wire.security.JoinGrant;
import io.ozone.wire.security.JoinSecret;
import io.ozone.wire.security.Token;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The text that an administrator copies to a new machine, so that its daemons get certificates. */
public final class JoinSecrets {
    private static final String VARIABLE = "OZONE_JOIN_SECRET";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private JoinSecrets() {}

    /** A join secret for all roles. */
    public static String create(Settings settings, Duration lifetime) {
        return create(settings, lifetime, List.of());
    }

    /** The usual time, or less where the secret keys expire sooner. */
    public static Duration lifetime(Settings settings, Duration usual) {
        return Collections.min(List.of(usual, TokenSettings.longestJoinSecret(settings)));
    }

    /**
     * Asks the running SCMs for a new join secret.
     *
     * @param lifetime time in which daemons may get certificates with it
     * @param roles of the daemons that may use it; empty = all
     * @return the text for {@link SecuritySettings#JOIN_SECRET_FILE}
     */
    public static String create(Settings settings, Duration lifetime, List<String> roles) {
        return create(settings, ClientCredentials.of(settings), lifetime, roles);
    }

    /** The same with these credentials; null = security is off. */
    public static String create(Settings settings, Credentials own, Duration lifetime, List<String> roles) {
        if (own == null) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The cluster has no security, so daemons need no join secret: see %s",
                    SecuritySettings.ENABLED.name());
        }
        try (SecurityCalls calls = new SecurityCalls(ScmEndpoints.SECURITY.of(settings), own, TIMEOUT)) {
            JoinSecret secret = calls.createJoinSecret(lifetime, roles);
            if (!roles.isEmpty() && !namesRoles(secret)) {
                throw ErrorCode.NOT_IMPLEMENTED.failure(
                        "An SCM of a release before 0.3 has answered, whose join secrets are for all roles: upgrade all SCMs, or omit --role");
            }
            return Base64.getUrlEncoder().withoutPadding().encodeToString(secret.toByteArray());
        }
    }

    private static boolean namesRoles(JoinSecret secret) {
        try {
            return JoinGrant.parseFrom(Token.parseFrom(secret.getGrant()).getContent())
                            .getRolesCount()
                    > 0;
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.INTERNAL_ERROR.failure("SCM's join secret can't be read: %s", e.getMessage());
        }
    }

    static OzoneException missing(OwnCertificate certificate) {
        return ErrorCode.CONFIGURATION.failure(
                "This %s has no certificate in %s yet: run 'ozone scm --join-secret' on an SCM that runs, and start the"
                        + " daemon with its output in %s, or in the file %s. Or give it the SCMs' cluster secret in %s,"
                        + " or a keytab for Kerberos in %s",
                certificate.role(),
                certificate.file(),
                VARIABLE,
                SecuritySettings.JOIN_SECRET_FILE.name(),
                ClusterSecret.VARIABLE,
                certificate.role().keytab().name());
    }

    /**
     * The one that the settings or the environment name.
     *
     * @throws OzoneException CONFIGURATION when it can't be read
     */
    static Optional<JoinSecret> find(Settings settings) {
        List<Path> files = settings.get(SecuritySettings.JOIN_SECRET_FILE);
        if (!files.isEmpty()) {
            String text = Environment.readSecret(SecuritySettings.JOIN_SECRET_FILE.name(), files.get(0));
            return Optional.of(parse(files.get(0).toString(), text));
        }
        return Environment.ofProcess().secret(VARIABLE).map(text -> parse(VARIABLE, text));
    }

    /** The message does not repeat the text. */
    private static JoinSecret parse(String source, String text) {
        try {
            JoinSecret secret = JoinSecret.parseFrom(Base64.getUrlDecoder().decode(text.strip()));
            if (!secret.getRootFingerprint().isEmpty()) {
                return secret;
            }
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is not what 'ozone scm --join-secret' has printed: %s",
                    source, e instanceof IllegalArgumentException ? "it is cut or has other characters" : "it is cut");
        }
        throw ErrorCode.CONFIGURATION.failure("%s is not what 'ozone scm --join-secret' has printed", source);
    }
}
