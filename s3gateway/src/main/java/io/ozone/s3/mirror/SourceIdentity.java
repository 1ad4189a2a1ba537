package io.ozone.s3.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.SettledKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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
        KeyWalk.Listing copies = KeyWalk.listingOf(local, mirror.getBucket());
        return requireSame(s3, mirror, () -> startsAlike(new KeyWalk(source, copies, "")));
    }

    /**
     * For a bucket that reads through. Clients may have rewritten its settled keys, and the source can't harm these. So
     * only the other local keys speak against the source, and without any there is nothing to protect.
     */
    static long requireSame(S3Client s3, Mirror mirror, KeyWalk.Listing source, ObjectStore local, Mirrors mirrors) {
        KeyWalk.Listing copies = KeyWalk.listingOf(local, mirror.getBucket());
        return requireSame(
                s3,
                mirror,
                () -> startsAlike(new KeyWalk(source, copies, ""))
                        || beforeFirstUnsettled(copies, mirrors, mirror.getBucket())
                                .map(position -> startsAlike(new KeyWalk(source, copies, position)))
                                .orElse(true));
    }

    /** A position for a walk; empty = all local keys are settled. */
    private static Optional<String> beforeFirstUnsettled(KeyWalk.Listing copies, Mirrors mirrors, String bucket) {
        String position = "";
        while (true) {
            KeyWalk.Page page = copies.after(new KeyWalk.Marker(position, ""));
            List<String> keys =
                    page.versions().stream().map(Version::key).distinct().toList();
            Map<String, SettledKey> rows =
                    mirrors.settled(bucket, keys, List.of()).getKeysMap();
            for (String key : keys) {
                if (!SettledKey.getDefaultInstance().equals(rows.get(key))) {
                    return Optional.of(position);
                }
                position = key;
            }
            if (page.next() == null) {
                return Optional.empty();
            }
        }
    }

    private static long requireSame(S3Client s3, Mirror mirror, BooleanSupplier keysAgree) {
        long created = findCreation(s3, mirror.getSourceBucket());
        long known = mirror.getState().getSourceCreatedMillis();
        // AWS also changes the date when a bucket's policy is changed.
        if (known != 0 && known != created && !keysAgree.getAsBoolean()) {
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
