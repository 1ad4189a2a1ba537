package io.ozone.client;

import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.Expiration;
import io.ozone.wire.om.KeyLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A key at the time of the call that returned it.
 *
 * @param length bytes
 * @param etag as given at the commit; else one that changes with the bytes, and is not their MD5
 * @param generation grows with every write of the key; see {@link PutOptions#condition}
 * @param versionId empty = its bucket never kept versions, or it comes from a listing of keys
 * @param metadata sorted by name
 * @param parts parts of the multipart upload that made the key, in order; empty for other keys and in listings
 * @param expiration when its bucket's lifecycle will delete it; null when it will not, and in listings
 * @param lock retention and legal hold of this version; the default instance when it has none
 * @param encryption how the S3 gateway encrypted the data; the default instance when it did not
 * @param locations replicas of its blocks; only {@link OzoneBucket#lookup} returns them
 */
public record KeyInfo(
        String volume,
        String bucket,
        String name,
        long length,
        long createdMillis,
        long modifiedMillis,
        String etag,
        Replication replication,
        long generation,
        String versionId,
        Map<String, String> metadata,
        Map<String, String> tags,
        String owner,
        List<KeyPart> parts,
        Expiration expiration,
        KeyLock lock,
        Encryption encryption,
        List<BlockLocation> locations) {
    public boolean isEncrypted() {
        return !encryption.equals(Encryption.getDefaultInstance());
    }

    /** The part with this number. */
    public Optional<KeyPart> part(int number) {
        return KeyParts.floor(parts, KeyPart::number, number).filter(part -> part.number() == number);
    }

    /** The part that has the byte at this offset. */
    public Optional<KeyPart> partAt(long offset) {
        return KeyParts.floor(parts, KeyPart::offset, offset).filter(part -> offset < part.offset() + part.length());
    }
}
