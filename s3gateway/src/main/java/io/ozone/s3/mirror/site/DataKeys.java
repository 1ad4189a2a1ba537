package io.ozone.s3.mirror.site;

import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Encrypted bytes travel as they are stored, and each site wraps their data key with its own keys. */
public record DataKeys(Function<Encryption, byte[]> unwrap, BiFunction<Encryption, byte[], Encryption> wrap) {
    public static DataKeys of(ObjectEncryption encryption) {
        return new DataKeys(encryption::exportKey, encryption::importKey);
    }

    /** No site knows a customer's key, so its wrapped data key travels as it is. */
    static boolean travels(Encryption encryption) {
        return encryption.getScheme() == EncryptionScheme.SSE_S3 || encryption.getScheme() == EncryptionScheme.SSE_KMS;
    }
}
