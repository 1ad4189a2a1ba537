package io.ozone.s3.encryption;

import io.ozone.wire.om.Encryption;

/**
 * Wraps and unwraps data keys with a key that only the provider knows. Each provider of SSE-KMS keys implements it.
 * Thread-safe.
 *
 * <p>Failures are {@link io.ozone.s3.error.S3Exception}: {@code KMS.NotFoundException} when there is no such key,
 * {@code KMS.DisabledException} or {@code KMS.KMSInvalidStateException} when it may not be used so, {@code
 * AccessDenied} when the gateway may not use it, {@code ServiceUnavailable} when the provider does not respond. Only
 * the last is worth a retry.
 */
interface KeyWrapper {
    /** @param wrapped safe to store with the object */
    record DataKey(byte[] plain, byte[] wrapped) {}

    /**
     * A new data key of 32 random bytes.
     *
     * @param about scheme, key id and context, which must be the same to unwrap the key
     */
    DataKey generate(Encryption about);

    /** Wraps the data key of an object that was encrypted at another site. */
    byte[] wrap(byte[] plain, Encryption about);

    /** Unwraps the data key in the row of an object or upload. */
    byte[] unwrap(Encryption row);
}
