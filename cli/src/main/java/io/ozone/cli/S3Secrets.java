package io.ozone.cli;

import io.ozone.client.OzoneClient;
import io.ozone.client.S3Secret;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;

/** Secrets of access ids, as commands make them. */
public final class S3Secrets {
    private static final int BYTES = 32;

    private S3Secrets() {}

    /** The secret of an access id; a new one when there is none. */
    public static S3Secret findOrMake(OzoneClient client, String accessId) {
        try {
            return client.s3Secret(accessId);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.ACCESS_ID_NOT_FOUND) {
                throw e;
            }
        }
        // The user may have rotated an earlier secret away. Without a grace time, OM would take that secret for stolen,
        // and delete the keys that were created with it.
        return make(client, accessId, Duration.ofMillis(1));
    }

    public static boolean exists(OzoneClient client, String accessKey) {
        try {
            client.s3Secret(accessKey);
            return true;
        } catch (OzoneException e) {
            return switch (e.code()) {
                case ACCESS_ID_NOT_FOUND -> false;
                // OM gives an existing secret to gateways only, and can't open a sealed one without security.
                case PERMISSION_DENIED, CONFIGURATION -> true;
                default -> throw e;
            };
        }
    }

    /** A new secret that is not stored yet. */
    public static String random() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** @param keepFormer how long the secret that it replaces can still be used */
    public static S3Secret make(OzoneClient client, String accessId, Duration keepFormer) {
        String secret = random();
        client.setS3Secret(accessId, secret, "", keepFormer);
        return new S3Secret(accessId, secret, accessId);
    }
}
