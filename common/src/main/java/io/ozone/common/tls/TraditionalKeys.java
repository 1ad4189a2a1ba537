package io.ozone.common.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.NullMarked;

/**
 * Converts the private keys that cert-manager and older OpenSSL write to PKCS #8 (RFC 5208), the only form that Java
 * reads. PKCS #8 is such a key together with the name of its algorithm.
 */
@NullMarked
final class TraditionalKeys {
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xA0;
    private static final int LONG_LENGTH = 0x80;
    private static final byte[] VERSION = {0x02, 0x01, 0x00};
    private static final byte[] NO_PARAMETERS = {0x05, 0x00};

    /** The object identifier 1.2.840.113549.1.1.1. */
    private static final byte[] RSA = new BigInteger("06092a864886f70d010101", 16).toByteArray();

    /** The object identifier 1.2.840.10045.2.1. */
    private static final byte[] EC = new BigInteger("06072a8648ce3d0201", 16).toByteArray();

    private TraditionalKeys() {}

    /** @param key in the form of PKCS #1 */
    static byte[] ofRsa(byte[] key) {
        return element(SEQUENCE, VERSION, element(SEQUENCE, RSA, NO_PARAMETERS), element(OCTET_STRING, key));
    }

    /** @param key in the form of RFC 5915 */
    static byte[] ofEc(byte[] key) throws GeneralSecurityException {
        try {
            byte[] curve = find(CURVE, find(SEQUENCE, key));
            return element(SEQUENCE, VERSION, element(SEQUENCE, EC, curve), element(OCTET_STRING, key));
        } catch (BufferUnderflowException e) {
            throw new GeneralSecurityException("its EC key is incomplete, or names no curve", e);
        }
    }

    /** The content of the first element with this tag. Lengths of more than two bytes don't occur in keys. */
    private static byte[] find(int tag, byte[] elements) {
        ByteBuffer rest = ByteBuffer.wrap(elements);
        while (true) {
            int found = Byte.toUnsignedInt(rest.get());
            int length = Byte.toUnsignedInt(rest.get());
            if (length > LONG_LENGTH) {
                length = length == LONG_LENGTH + 1
                        ? Byte.toUnsignedInt(rest.get())
                        : Short.toUnsignedInt(rest.getShort());
            }
            byte[] content = new byte[length];
            rest.get(content);
            if (found == tag) {
                return content;
            }
        }
    }

    /** Encodes an element in DER, which demands the shortest form of the length. */
    private static byte[] element(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xFF) {
            out.write(LONG_LENGTH + 2);
            out.write(length >> 8);
        } else if (length >= LONG_LENGTH) {
            out.write(LONG_LENGTH + 1);
        }
        out.write(length);
        for (byte[] part : parts) {
            out.write(part, 0, part.length);
        }
        return out.toByteArray();
    }
}
