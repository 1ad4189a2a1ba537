package io.ozone.om.security;

import io.ozone.access.Resource.Kind;
import io.ozone.access.action.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One action that a call needs, with what conditions can ask about it. It is filled in before it is decided. */
@NullMarked
final class Need {
    /** Renames of directories, and snapshots, make names longer than they can be created. */
    private static final int MAX_NAME_CHARACTERS = 4 * Names.KEY_MAX_BYTES;

    private static final int MAX_TAG_BYTES = 32 << 10;

    final Action action;
    final Kind kind;
    /** Of the key; for a listing, the prefix. */
    final String name;

    String versionId = "";
    String uploadId = "";

    @Nullable
    String delimiter;

    int limit;
    /** The object's new tags; null = the action sets none. */
    @Nullable
    List<KeyValue> tags;

    KeyLock lock = KeyLock.getDefaultInstance();
    /** The name stands for all names that begin with it. */
    boolean isPrefix;
    /** The file exists only because the caller is writing it. */
    boolean isOwnNewFile;
    /** The object arrives with native entries of its own. */
    boolean isMoved;
    /** Null = the object is looked up by the name. */
    @Nullable
    Key object;

    private Need(String action, Kind kind, String name) {
        this.action = Action.of(action);
        this.kind = kind;
        this.name = name;
    }

    static Need onBucket(String action) {
        return new Need(action, Kind.BUCKET, "");
    }

    static Need listing(String action, String prefix) {
        return new Need(action, Kind.BUCKET, prefix);
    }

    static Need onObject(String action, String name) {
        return new Need(action, Kind.OBJECT, name);
    }

    /** The call writes the object, new or over an existing one. */
    static Need making(String action, String name) {
        return new Need(action, Kind.NEW_OBJECT, name);
    }

    /** As the simplest request with this action. */
    static Need of(String action, String name) {
        if (action.equals(Action.PUT_OBJECT)) {
            return making(action, name);
        }
        Need need = Action.of(action).isOfObjects() ? onObject(action, name) : listing(action, name);
        return need.kind == Kind.BUCKET && !need.lists() ? onBucket(action) : need;
    }

    /** The time for a pattern grows with the text, and nothing has checked the lengths of a call's names yet. */
    void requireBounded() {
        int others = versionId.length() + (delimiter == null ? 0 : delimiter.length());
        int ofTags = tags == null
                ? 0
                : tags.stream().mapToInt(KeyValue::getSerializedSize).sum();
        if (name.length() + others > MAX_NAME_CHARACTERS) {
            throw new Refusal(ErrorCode.KEY_NAME_TOO_LONG, "A name has at most " + Names.KEY_MAX_BYTES + " bytes");
        }
        if (ofTags > MAX_TAG_BYTES) {
            throw new Refusal(
                    ErrorCode.METADATA_TOO_LARGE, "Policies check at most " + MAX_TAG_BYTES + " bytes of tags");
        }
    }

    boolean lists() {
        return action.name().startsWith(Action.LIST_BUCKET);
    }

    Need version(String id) {
        versionId = id;
        return this;
    }

    Need upload(String id) {
        uploadId = id;
        return this;
    }

    /** @param wanted 0 = the server's page size */
    Need page(String grouping, int wanted) {
        delimiter = grouping;
        limit = wanted;
        return this;
    }

    Need tags(List<KeyValue> given) {
        tags = given;
        return this;
    }

    Need lock(KeyLock given) {
        lock = given;
        return this;
    }

    Need moved() {
        isMoved = true;
        return this;
    }

    Need allBelow() {
        isPrefix = true;
        return this;
    }

    Need ownNewFile(boolean isOne) {
        isOwnNewFile = isOne;
        return this;
    }

    Need about(@Nullable Key known) {
        object = known;
        return this;
    }

    /** As policies write it, without {@code arn:aws:s3:::}. */
    String resource(String bucket) {
        return kind == Kind.BUCKET ? bucket : bucket + "/" + name;
    }
}
