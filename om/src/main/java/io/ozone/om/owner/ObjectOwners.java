package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.GUEST_OF;
import static io.ozone.common.acl.GatewayMetadata.OWNER;

import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides who owns a key in S3. A writer owns only content that it stored through a gateway, and only until the content
 * or the key's owner changes. The key then belongs to the bucket's owner, and the writer's ACL is void.
 */
public final class ObjectOwners {
    private ObjectOwners() {}

    /** Whether the S3 owner and ACL in the row were meant for earlier content, or for an earlier owner. */
    public static boolean isOutdated(Bucket bucket, Key key) {
        String owner = namedOwner(key);
        boolean reopened = key.getReopenedId() != 0;
        String guest = value(key, GUEST_OF);
        if (!guest.isEmpty() && !guest.equals(guestRecord(key, hostOf(key)))) {
            return true;
        }
        return owner.equals(bucket.getOwner())
                ? reopened && hasUnknownWriter(bucket, key)
                : reopened || !owner.equals(key.getOwner());
    }

    /** Binds a guest's ACL to the key's content. Each append, truncation and concatenation changes the number. */
    static String guestRecord(Key key, String host) {
        return key.getReopenedId() + " " + host;
    }

    /** The bucket's owner when a guest set the ACL; empty = no guest did. */
    static String hostOf(Key key) {
        String guest = value(key, GUEST_OF);
        return guest.substring(guest.indexOf(' ') + 1);
    }

    static String ownerOf(Bucket bucket, Key key, boolean hasAcls) {
        return isOutdated(bucket, key) || hasUnknownWriter(bucket, key) || (hasAcls && lacksEtag(key))
                ? bucket.getOwner()
                : namedOwner(key);
    }

    static String namedOwner(Key key) {
        String recorded = value(key, OWNER);
        return recorded.isEmpty() ? key.getOwner() : recorded;
    }

    /** No gateway has written such a key. */
    static boolean lacksEtag(Key key) {
        return key.getEtag().isEmpty() && !key.getDeleteMarker();
    }

    /** Where modes are enforced, a file keeps its owner when another user overwrites it. */
    static boolean hasUnknownWriter(Bucket bucket, Key key) {
        return bucket.getAttributes().getEnforced()
                && key.hasAttributes()
                && value(key, OWNER).isEmpty();
    }

    /** Empty without such an entry. */
    static String value(Key key, String name) {
        for (KeyValue entry : key.getMetadataList()) {
            if (entry.getKey().equals(name)) {
                return entry.getValue();
            }
        }
        return "";
    }

    /** An empty value removes the entry. */
    static Key with(Key key, String name, String value) {
        if (value(key, name).equals(value)) {
            return key;
        }
        List<KeyValue> metadata = new ArrayList<>(key.getMetadataList());
        metadata.removeIf(entry -> entry.getKey().equals(name));
        if (!value.isEmpty()) {
            metadata.add(entry(name, value));
            metadata.sort(Comparator.comparing(KeyValue::getKey));
        }
        return key.toBuilder().clearMetadata().addAllMetadata(metadata).build();
    }

    static KeyValue entry(String name, String value) {
        return KeyValue.newBuilder().setKey(name).setValue(value).build();
    }
}
