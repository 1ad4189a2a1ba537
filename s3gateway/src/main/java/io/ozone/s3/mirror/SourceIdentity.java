package io.ozone.s3.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Mirror;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Recognises a source bucket that was created anew. A mirror of an empty new bucket would delete all its keys. */
final class SourceIdentity {
    private static final int SAMPLED_KEYS = 1_000;

    private SourceIdentity() {}

    /** Returns when the bucket was created; 0 = the remote's key can't see the bucket in a listing. */
    static long requireSame(S3Client s3, Mirror mirror, KeyWalk.Listing source, ObjectStore local) {
        long created = findCreation(s3, mirror.getSourceBucket());
        long known = mirror.getState().getSourceCreatedMillis();
        // AWS also changes the date when a bucket's policy is changed.
        if (known != 0
                && known != created
                && !startsAlike(new KeyWalk(source, KeyWalk.listingOf(local, mirror.getBucket()), ""))) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Bucket %s has another creation date and other keys at the source, so it may be another one. 'ozone mirror resume %s --accept-source' follows it, and deletes what it lacks",
                    mirror.getSourceBucket(), mirror.getBucket());
        }
        return created;
    }

    private static boolean startsAlike(KeyWalk keys) {
        return Stream.generate(keys::next)
                .limit(SAMPLED_KEYS)
                .takeWhile(Optional::isPresent)
                .anyMatch(key -> key.orElseThrow().isEqual());
    }

    private static long findCreation(S3Client s3, String name) {
        try {
            return s3.listBucketsPaginator(request -> request.prefix(name)).buckets().stream()
                    .filter(bucket -> bucket.name().equals(name) && bucket.creationDate() != null)
                    .map(Bucket::creationDate)
                    .mapToLong(time -> time.toEpochMilli())
                    .findFirst()
                    .orElse(0);
        } catch (S3Exception e) {
            if (e.statusCode() != 403) {
                throw e;
            }
            return 0;
        }
    }
}
