package io.ozone.s3.access;

import io.ozone.access.action.Action;
import io.ozone.wire.om.KeyLock;
import java.util.Map;
import java.util.function.Supplier;

/**
 * One action on one bucket or object that an HTTP request needs permission for.
 *
 * @param action such as {@code s3:GetObject}
 * @param key empty = the action is on the bucket
 * @param versionId from the HTTP request; empty = none
 * @param tags the object's new tags; null = the HTTP request's headers and parameters do not describe this action, as
 *     with the source of a copy
 * @param lock the version's new lock
 * @param ifMatch ETag condition from the request body; null = none, the If-Match header counts
 * @param prefix of the listing; null = the query parameter counts
 * @param making whether the request writes this object, new or over an existing one
 */
public record AccessRequest(
        String action,
        String bucket,
        String key,
        String versionId,
        Supplier<Map<String, String>> tags,
        KeyLock lock,
        String ifMatch,
        String prefix,
        boolean making) {
    private static final KeyLock NO_LOCK = KeyLock.getDefaultInstance();

    /** An action on an existing resource, described by the HTTP request's headers and parameters. */
    public static AccessRequest of(String action, String bucket, String key, String versionId) {
        return new AccessRequest(action, bucket, key, versionId, Map::of, NO_LOCK, null, null, false);
    }

    /**
     * An action that the HTTP request's headers and parameters do not describe, such as reading the source of a copy.
     */
    public static AccessRequest aside(String action, String bucket, String key, String versionId) {
        return new AccessRequest(action, bucket, key, versionId, null, NO_LOCK, null, null, false);
    }

    /** A listing with this prefix, for an HTTP request that is not itself a listing. */
    static AccessRequest listing(String bucket, String prefix) {
        return new AccessRequest(Action.LIST_BUCKET, bucket, "", "", null, NO_LOCK, null, prefix, false);
    }

    public static AccessRequest making(
            String action, String bucket, String key, Supplier<Map<String, String>> tags, KeyLock lock) {
        return new AccessRequest(action, bucket, key, "", tags, lock, null, null, true);
    }

    public AccessRequest withAction(String value) {
        return new AccessRequest(value, bucket, key, versionId, tags, lock, ifMatch, prefix, making);
    }

    public AccessRequest withTags(Map<String, String> value) {
        return new AccessRequest(action, bucket, key, versionId, () -> value, lock, ifMatch, prefix, making);
    }

    public AccessRequest withLock(KeyLock value) {
        return new AccessRequest(action, bucket, key, versionId, tags, value, ifMatch, prefix, making);
    }

    public AccessRequest withIfMatch(String value) {
        return new AccessRequest(action, bucket, key, versionId, tags, lock, value, prefix, making);
    }

    /** The resource in a policy, without its {@code arn:aws:s3:::}. */
    String resource() {
        return key.isEmpty() ? bucket : bucket + "/" + key;
    }
}
