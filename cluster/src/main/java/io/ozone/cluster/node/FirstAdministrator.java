package io.ozone.cluster.node;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.settings.Environment;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Users;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.slf4j.LoggerFactory;

/** The S3 key pair from the environment. Its access key is also the name of a user who may administer the cluster. */
public record FirstAdministrator(String accessKey, String secretKey) {
    public static final String ACCESS_KEY = "OZONE_S3_ACCESS_KEY";
    public static final String SECRET_KEY = "OZONE_S3_SECRET_KEY";

    /** Nothing that would mean several or all users in a list of administrators. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+=-]{2,127}");

    private static final int SHORTEST_SECRET = 16;
    private static final int HASH_ROUNDS = 10_000;

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when a key is missing or can't be used */
    public static Optional<FirstAdministrator> of(Environment environment) {
        Optional<String> access = environment.secret(ACCESS_KEY);
        Optional<String> secret = environment.secret(SECRET_KEY);
        if (access.isEmpty() && secret.isEmpty()) {
            return Optional.empty();
        }
        if (access.isEmpty() || secret.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is not set. The first administrator needs both %s and %s",
                    access.isEmpty() ? ACCESS_KEY : SECRET_KEY, ACCESS_KEY, SECRET_KEY);
        }
        if (!NAME.matcher(access.get()).matches()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s must be 3 to 128 letters, digits or characters of ._@+=-, such as 'admin'", ACCESS_KEY);
        }
        if (secret.get().length() < SHORTEST_SECRET) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s has %d characters, and needs at least %d. Create one with 'openssl rand -hex 20'",
                    SECRET_KEY, secret.get().length(), SHORTEST_SECRET);
        }
        return Optional.of(new FirstAdministrator(access.get(), secret.get()));
    }

    /**
     * Attaches the policy for administrators to the user, unless an earlier start has done so.
     *
     * @return false = OM can't store this yet, because its upgrade is not finalized
     */
    public static boolean appoint(OzoneClient client, String user) {
        try {
            new Iam(client.identities(), Clock.SYSTEM).change(rows -> Users.makeFirstAdministrator(rows, user));
        } catch (S3Exception e) {
            LoggerFactory.getLogger(FirstAdministrator.class)
                    .warn("User {} was not made an administrator: {}", user, e.getMessage());
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.NOT_FINALIZED) {
                return false;
            }
            throw e;
        }
        return true;
    }

    /** An access id that stands for this pair. Audit logs show access ids, so guessing the secret from it is slow. */
    public String mark() {
        try {
            PBEKeySpec pair = new PBEKeySpec(
                    secretKey.toCharArray(), accessKey.getBytes(StandardCharsets.UTF_8), HASH_ROUNDS, Long.SIZE);
            return IdentityNames.MARK
                    + HexFormat.of()
                            .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                                    .generateSecret(pair)
                                    .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has PBKDF2", e);
        }
    }

    @Override
    public String toString() {
        return accessKey;
    }
}
