package io.ozone.om.admission;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.OmCommand;
import java.security.SecureRandom;

/**
 * Admission of encryption metadata. The S3 gateway encrypts; OM limits the size of the metadata and draws the key
 * material that it stores.
 */
final class EncryptionAdmission {
    private static final int NONCE_BYTES = 16;
    private static final int MATERIAL_BYTES = 32;
    private static final int MAX_NAME = 512;
    /** Most bytes of one key's encryption metadata: names, context and wrapped key. */
    private static final int MAX_BYTES = 16 << 10;

    private static final SecureRandom RANDOM = new SecureRandom();

    private EncryptionAdmission() {}

    static OmCommand createKey(OmCommand command) {
        CreateEncryptionKeyCommand request = command.getCreateEncryptionKey();
        if (request.getName().isEmpty() || request.getName().length() > MAX_NAME) {
            throw invalid("An encryption key's name must have 1 to " + MAX_NAME + " characters, not "
                    + request.getName().length());
        }
        byte[] material = new byte[MATERIAL_BYTES];
        RANDOM.nextBytes(material);
        return command.toBuilder()
                .setCreateEncryptionKey(request.toBuilder().setMaterial(ByteString.copyFrom(material)))
                .build();
    }

    static void check(CreateKeyCommand request) {
        if (!request.hasEncryption()) {
            return;
        }
        boolean part = request.getPartNumber() != 0;
        check(request.getEncryption(), !part, true);
    }

    static void check(CreateMultipartUploadCommand request) {
        if (request.hasEncryption()) {
            check(request.getEncryption(), true, false);
        }
    }

    private static void check(Encryption encryption, boolean withKey, boolean withNonce) {
        EncryptionScheme scheme = encryption.getScheme();
        boolean known = scheme != EncryptionScheme.ENCRYPTION_SCHEME_UNSPECIFIED
                && scheme != EncryptionScheme.UNRECOGNIZED
                && !encryption.getWrappedKey().isEmpty();
        if (withKey && !known) {
            throw invalid(
                    "Encrypted data needs a scheme and a wrapped key; the scheme is " + encryption.getSchemeValue());
        }
        if (!withKey && !encryption.toBuilder().clearNonce().build().equals(Encryption.getDefaultInstance())) {
            throw invalid("The encryption of a part can have a nonce only; its upload has the rest");
        }
        if (encryption.getNonce().size() != (withNonce ? NONCE_BYTES : 0)) {
            throw invalid("The nonce must have " + (withNonce ? NONCE_BYTES : 0) + " bytes, not "
                    + encryption.getNonce().size());
        }
        if (encryption.getSerializedSize() > MAX_BYTES) {
            throw invalid("The encryption metadata of a key takes " + encryption.getSerializedSize()
                    + " bytes; at most " + MAX_BYTES + " are allowed");
        }
    }

    private static Refusal invalid(String message) {
        return new Refusal(ErrorCode.INVALID_ARGUMENT, message);
    }
}
