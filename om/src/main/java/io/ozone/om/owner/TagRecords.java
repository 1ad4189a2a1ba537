package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.OUTDATED_TAGS;
import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static io.ozone.om.owner.KeyMetadata.value;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.om.tree.Directories;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether a key's tags were meant for its content. Policies grant by tags, and a file keeps its tags when other
 * users append to it. Only the bucket's owner can tag future content.
 *
 * <p>A record lists digests. Each covers a set of tags, and either one content or one owner of the bucket.
 */
final class TagRecords {
    private TagRecords() {}

    static boolean areOutdated(Bucket bucket, Key key) {
        String record = value(key, TAGGED_FOR);
        return key.getTagsCount() > 0
                && hasLaterContent(key)
                && !record.contains(forContent(key, key.getTagsList()))
                && !record.contains(forOwner(bucket, key.getTagsList()));
    }

    /** The record for the tags that a user is about to set; empty = they need none. */
    static String of(Bucket bucket, Key key, List<KeyValue> tags, String user) {
        Set<String> digests = new TreeSet<>();
        if (Directories.areIn(bucket) && user.equals(bucket.getOwner())) {
            digests.add(forOwner(bucket, tags));
        }
        if (hasLaterContent(key) && key.getWriter() == 0) {
            digests.add(forContent(key, tags));
        }
        // The present tags stay in force until the next command replaces them.
        Stream.of(forOwner(bucket, key.getTagsList()), forContent(key, key.getTagsList()))
                .filter(value(key, TAGGED_FOR)::contains)
                .forEach(digests::add);
        return String.join(" ", digests);
    }

    private static boolean hasLaterContent(Key key) {
        return key.getReopenedId() != 0 || !value(key, OUTDATED_TAGS).isEmpty();
    }

    private static String forContent(Key key, List<KeyValue> tags) {
        return digest(tags, "content " + key.getReopenedId());
    }

    private static String forOwner(Bucket bucket, List<KeyValue> tags) {
        return digest(tags, "owner " + bucket.getOwner());
    }

    /** The record and the tags are two commands, so a record must fit no other tags than its own. */
    private static String digest(List<KeyValue> tags, String scope) {
        Hasher hasher = Hashing.sha256().newHasher().putInt(scope.length()).putUnencodedChars(scope);
        for (KeyValue tag : tags) {
            hasher.putInt(tag.getKey().length()).putUnencodedChars(tag.getKey());
            hasher.putInt(tag.getValue().length()).putUnencodedChars(tag.getValue());
        }
        return hasher.hash().toString();
    }
}
