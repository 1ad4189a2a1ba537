package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.OUTDATED_TAGS;
import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static io.ozone.om.owner.ObjectOwners.value;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.om.tree.Directories;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.List;

/**
 * Decides whether a key's tags were meant for its content. Policies grant by tags, and a file keeps its tags when other
 * users append to it. Only the bucket's owner can tag future content.
 */
final class TagRecords {
    private TagRecords() {}

    static boolean areOutdated(Bucket bucket, Key key) {
        String record = value(key, TAGGED_FOR);
        return key.getTagsCount() > 0
                && hasLaterContent(key)
                && !record.equals(forContent(key, key.getTagsList()))
                && !record.equals(forOwner(bucket, key.getTagsList()));
    }

    /** The record for the tags that a user is about to set; empty = they need none. */
    static String of(Bucket bucket, Key key, List<KeyValue> tags, String user) {
        if (Directories.areIn(bucket) && user.equals(bucket.getOwner())) {
            return forOwner(bucket, tags);
        }
        return hasLaterContent(key) ? forContent(key, tags) : "";
    }

    private static boolean hasLaterContent(Key key) {
        return key.getReopenedId() != 0 || !value(key, OUTDATED_TAGS).isEmpty();
    }

    private static String forContent(Key key, List<KeyValue> tags) {
        return digest(tags) + " content " + key.getReopenedId();
    }

    private static String forOwner(Bucket bucket, List<KeyValue> tags) {
        return digest(tags) + " owner " + bucket.getOwner();
    }

    /** The record and the tags are two commands, so a record must fit no other tags than its own. */
    private static String digest(List<KeyValue> tags) {
        Hasher hasher = Hashing.sha256().newHasher();
        for (KeyValue tag : tags) {
            hasher.putInt(tag.getKey().length()).putUnencodedChars(tag.getKey());
            hasher.putInt(tag.getValue().length()).putUnencodedChars(tag.getValue());
        }
        return hasher.hash().toString();
    }
}
