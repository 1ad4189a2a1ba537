package io.ozone.common.token;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys that encrypt secrets before they are stored. They do not expire. A cluster has one, unless its SCMs were
 * created anew: then the last one encrypts, and the others decrypt what they have encrypted.
 */
public final class SealingKeys {
    public static final int KEY_BYTES = 32;

    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int NAME_BYTES = 8;

    private final SecureRandom random = new SecureRandom();
    private volatile List<Key> keys = List.of();

    /** @param name part of its hash, which is in all that it encrypts */
    private record Key(ByteString name, SecretKeySpec spec) {
        static Key of(byte[] bytes) {
            try {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
                return new Key(ByteString.copyFrom(hash, 0, NAME_BYTES), new SecretKeySpec(bytes, "AES"));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JVM has SHA-256", e);
            }
        }
    }

    /** @param stored of {@link #with} */
    public synchronized void replace(byte[] stored) {
        if (stored.length % KEY_BYTES != 0) {
            throw ErrorCode.CORRUPT.failure("It has %d bytes, which is no number of whole keys", stored.length);
        }
        List<Key> read = new ArrayList<>();
        for (int from = 0; from < stored.length; from += KEY_BYTES) {
            read.add(Key.of(Arrays.copyOfRange(stored, from, from + KEY_BYTES)));
        }
        keys = List.copyOf(read);
    }

    /** Whether this key is the one that encrypts. */
    public boolean encryptsWith(byte[] key) {
        List<Key> current = keys;
        return !current.isEmpty() && current.get(current.size() - 1).equals(Key.of(key));
    }

    /** All keys, this one last. */
    public synchronized byte[] with(byte[] key) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Key last = Key.of(key);
        keys.stream().filter(other -> !other.equals(last)).forEach(other -> all.writeBytes(other.spec.getEncoded()));
        all.writeBytes(key);
        return all.toByteArray();
    }

    /** Whether there is a key; there is none until SCM has answered for the first time. */
    public boolean isReady() {
        return !keys.isEmpty();
    }

    /**
     * @param place where the secret is stored; it can't be read at another place
     * @throws io.ozone.common.error.OzoneException NOT_READY while there is no key
     */
    public ByteString seal(String place, ByteString secret) {
        List<Key> current = keys;
        if (current.isEmpty()) {
            throw ErrorCode.NOT_READY.failure("This server has not got the key for stored secrets from SCM yet");
        }
        Key key = current.get(current.size() - 1);
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key, nonce, place).doFinal(secret.toByteArray());
            return key.name.concat(ByteString.copyFrom(nonce)).concat(ByteString.copyFrom(sealed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + ALGORITHM, e);
        }
    }

    /** @throws io.ozone.common.error.OzoneException CORRUPT when it was not sealed for this place with a known key */
    public ByteString open(String place, ByteString sealed) {
        int begin = NAME_BYTES + NONCE_BYTES;
        if (sealed.size() < begin) {
            throw ErrorCode.CORRUPT.failure("The stored %s is cut", place);
        }
        ByteString name = sealed.substring(0, NAME_BYTES);
        Key key = keys.stream()
                .filter(one -> one.name.equals(name))
                .findFirst()
                .orElseThrow(() -> ErrorCode.CORRUPT.failure(
                        "The stored %s is encrypted with a key that this server lacks: copy the file certs/sealing-keys"
                                + " from a server that can read it",
                        place));
        try {
            byte[] nonce = sealed.substring(NAME_BYTES, begin).toByteArray();
            return ByteString.copyFrom(cipher(Cipher.DECRYPT_MODE, key, nonce, place)
                    .doFinal(sealed.substring(begin).toByteArray()));
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure("The stored %s can't be decrypted: %s", place, e.getMessage());
        }
    }

    private static Cipher cipher(int mode, Key key, byte[] nonce, String place) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        cipher.init(mode, key.spec, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(place.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
