package io.ozone.cluster;

import io.ozone.cli.S3Secrets;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.text.TextFile;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The S3 key pair of {@code ozone local --secure}. OM shows no stored secret, so the pair is also in a file that only
 * its owner can read, in the format of AWS' credentials file.
 */
public final class LocalKeyPair {
    /** The manual names this secret, so everybody knows it. */
    public static final String PUBLIC_SECRET = "ozone-secret";

    static final String PUBLIC_ACCESS_KEY = "ozone";

    public static final String FILE = "s3-credentials";

    /** Has a hash of the pair that the previous start has given to OM. */
    static final String STORED = "s3-credentials.stored";

    private LocalKeyPair() {}

    /**
     * Gives OM the secret for this start, and returns it: the given one, or the one in the file, or a new one. The
     * pair of the previous start is not given again, because the operator may have replaced or revoked it.
     *
     * <p>A cluster that has a secret but no file keeps its secret. That is the public one if a release before 0.3 has
     * created the cluster, or a start without security. But the file may also have been deleted.
     *
     * @param given null = none
     */
    public static String install(Path directory, OzoneClient client, String accessKey, String given)
            throws IOException {
        Path file = directory.resolve(FILE);
        if (given == null && !Files.exists(file) && S3Secrets.exists(client, accessKey)) {
            return PUBLIC_SECRET;
        }
        String secret = keep(file, accessKey, given);
        Path stored = directory.resolve(STORED);
        if (!Files.exists(stored) || !Arrays.equals(Files.readAllBytes(stored), mark(accessKey, secret))) {
            overwrite(directory, client, accessKey, secret);
        }
        return secret;
    }

    /** Sets the secret in any case, as each start without security does. */
    static void overwrite(Path directory, OzoneClient client, String accessKey, String secret) throws IOException {
        client.setS3Secret(accessKey, secret, accessKey);
        DurableFiles.replaceSecret(directory.resolve(STORED), mark(accessKey, secret));
    }

    private static byte[] mark(String accessKey, String secret) {
        return new FirstAdministrator(accessKey, secret).mark().getBytes(StandardCharsets.UTF_8);
    }

    private static String keep(Path file, String accessKey, String given) throws IOException {
        String head = "[default]\naws_access_key_id = " + accessKey + "\naws_secret_access_key = ";
        if (given == null && Files.exists(file)) {
            String stored = TextFile.read(file);
            if (stored.startsWith(head) && !stored.substring(head.length()).isBlank()) {
                return stored.substring(head.length()).lines().findFirst().orElseThrow();
            }
        }
        String secret = given == null ? S3Secrets.random() : given;
        DurableFiles.replaceSecret(file, (head + secret + "\n").getBytes(StandardCharsets.UTF_8));
        return secret;
    }
}
