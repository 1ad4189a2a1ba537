package io.ozone.s3.http;

import io.ozone.common.error.ErrorCode;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.store.Sources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the authorization of one request was based on: the id of each bucket, and the generation of each object version
 * whose owner, ACL or tags decided. The operation passes these to OM as conditions, so it acts on what was authorized.
 * Used by one thread at a time.
 */
public final class AccessBasis {
    private record Version(String bucket, String key, String versionId) {}

    private final Map<String, Long> bucketIds = new HashMap<>(2);
    private final Map<Version, Long> generations = new HashMap<>(2);
    private final Map<String, Boolean> withSnapshots = new HashMap<>(2);
    private final List<Runnable> checks = new ArrayList<>(2);
    private boolean onlyNew;
    private boolean mayReplace;

    /**
     * Records the bucket whose rules decide.
     *
     * @throws io.ozone.s3.error.S3Exception OperationAborted when an earlier decision was for another bucket
     */
    public void bind(String bucket, long id) {
        Long first = bucketIds.putIfAbsent(bucket, id);
        if (first != null && first != id && first != 0 && id != 0) {
            throw S3Error.OPERATION_ABORTED.failure(
                    "The bucket %s was deleted and created again during the request; nothing was done", bucket);
        }
    }

    /** The names of the buckets whose rules have decided. */
    public Set<String> buckets() {
        return Set.copyOf(bucketIds.keySet());
    }

    /** The id of a bucket; 0 = its rules have decided nothing. */
    public long bucketId(String bucket) {
        return bucketIds.getOrDefault(bucket, 0L);
    }

    /** Asks only once, so that all decisions and calls of the request give {@code .snapshot} the same meaning. */
    public boolean findSnapshots(String bucket, Predicate<String> hasSnapshots) {
        return withSnapshots.computeIfAbsent(bucket, hasSnapshots::test);
    }

    /** Whether the bucket's names below {@code .snapshot} were authorized as names in snapshots. */
    public boolean expectsSnapshots(String bucket) {
        return withSnapshots.getOrDefault(bucket, false);
    }

    /**
     * Records the generation of a version by which a permission was decided.
     *
     * @param versionId as the request names it; empty = the newest
     * @param generation negative = the version did not exist
     * @throws io.ozone.s3.error.S3Exception OperationAborted when an earlier decision was for another generation
     */
    public void pin(String bucket, String key, String versionId, long generation) {
        requirePinned(bucket, key, versionId, generation);
        generations.put(new Version(bucket, key, versionId), generation);
    }

    /** @throws io.ozone.s3.error.S3Exception OperationAborted when a decision was for another generation */
    public void requirePinned(String bucket, String key, String versionId, long generation) {
        long pinned = generation(bucket, key, versionId);
        if (pinned != 0 && pinned != generation) {
            if (pinned == Sources.GENERATION) {
                throw ErrorCode.KEY_NOT_SETTLED.failure("The object %s was just copied; repeat the request", key);
            }
            throw S3Error.OPERATION_ABORTED.failure(
                    "The object %s was overwritten while access to it was checked; try again", key);
        }
    }

    /** The generation of a version; negative = the version did not exist; 0 = no decision depended on the version. */
    public long generation(String bucket, String key, String versionId) {
        return generations.getOrDefault(new Version(bucket, key, versionId), 0L);
    }

    /**
     * Runs a check now, and again when the body has arrived. The client decides how long the body takes, and its
     * permissions may be revoked meanwhile.
     */
    public void checkNowAndAfterBody(Runnable check) {
        check.run();
        checks.add(check);
    }

    /** Repeats the checks; call it after the last byte of the body, before anything is changed. */
    public void checkAgain() {
        checks.forEach(Runnable::run);
    }

    /** Forgets everything, so that the request can be authorized anew. */
    public void clear() {
        bucketIds.clear();
        generations.clear();
        withSnapshots.clear();
        checks.clear();
        onlyNew = false;
        mayReplace = false;
    }

    /**
     * Notes that the request may create its object, but not replace one.
     *
     * @throws io.ozone.s3.error.S3Exception OperationAborted, if its write was prepared with more permissions
     */
    public void allowOnlyNew() {
        if (mayReplace) {
            throw S3Error.OPERATION_ABORTED.failure(
                    "The object or its permissions changed during the request; try again");
        }
        onlyNew = true;
    }

    /** For the write of the request. The answer is final. */
    public boolean mayReplace() {
        mayReplace = !onlyNew;
        return mayReplace;
    }
}
