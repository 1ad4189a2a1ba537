package io.ozone.cluster.fetch;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyVersion;
import io.ozone.common.acl.GatewayMetadata;
import java.util.Map;
import java.util.TreeMap;

/**
 * A version or delete marker, as far as comparisons need it. All versions of a key are in memory at once, so the record
 * has digests in place of the metadata.
 *
 * @param content is equal for a version and its copy, and for all delete markers
 * @param attributes covers the metadata and the tags
 */
record Version(
        String id,
        long modifiedMillis,
        long generation,
        boolean isMarker,
        long length,
        HashCode content,
        HashCode attributes) {
    static Version of(KeyVersion listed) {
        KeyInfo key = listed.key();
        Hasher content = Hashing.sha256().newHasher().putBoolean(listed.deleteMarker());
        // The copy of an encrypted upload has another ETag, but the same random data key.
        if (key.isEncrypted()) {
            content.putBytes(key.encryption().toByteArray());
        } else {
            content.putUnencodedChars(key.etag());
        }
        Map<String, String> metadata = new TreeMap<>(key.metadata());
        metadata.keySet().removeAll(GatewayMetadata.NAMES);
        metadata.remove(GatewayMetadata.OUTDATED_TAGS);
        Hasher attributes = Hashing.sha256().newHasher();
        add(attributes, metadata);
        add(attributes, key.tags());
        return new Version(
                key.versionId(),
                key.modifiedMillis(),
                key.generation(),
                listed.deleteMarker(),
                key.length(),
                content.putLong(key.length()).hash(),
                attributes.hash());
    }

    private static void add(Hasher hasher, Map<String, String> sorted) {
        hasher.putInt(sorted.size());
        sorted.forEach((name, value) -> hasher.putInt(name.length())
                .putUnencodedChars(name)
                .putInt(value.length())
                .putUnencodedChars(value));
    }

    /** Whether the two are one version, and not a version and its copy. Many versions have had the id "null". */
    boolean isSameVersion(Version other) {
        return id.equals(other.id) && modifiedMillis == other.modifiedMillis && content.equals(other.content);
    }

    boolean isIdenticalTo(Version other) {
        return content.equals(other.content) && attributes.equals(other.attributes);
    }
}
