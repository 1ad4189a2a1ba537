package io.ozone.s3.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Mirror;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Recognises a source bucket that was created anew. A mirror of an empty new bucket would delete all its keys. */
final class SourceIdentity {
    /** The first equal key ends a sample, but clients may have deleted many keys before it. */
    private static final int SAMPLED_KEYS = 100_000;

    private SourceIdentity() {}

    /** Returns when the bucket was created; 0 = the remote's key has never seen the bucket in a listing. */
    static long requireSame(S3Client s3, Mirror mirror, KeyWalk.Listing source, ObjectStore local) {
        KeyWalk.Listing copies = KeyWalk.listingOf(local, mirror.getBucket());
        return requireSame(
                s3, mirror, () -> sample(new KeyWalk(source, copies, "")).anyMatch(KeyWalk.Key::isEqual));
    }

    /**
     * For a bucket that reads through, whose first keys clients may have rewritten. If they have left no copy of a
     * source that was copied whole, nothing depends on that source any more.
     */
    static long requireSameAfterSwitch(S3Client s3, Mirror mirror, KeyWalk.Listing source, ObjectStore local) {
        KeyWalk.Listing copies = KeyWalk.listingOf(local, mirror.getBucket());
        return requireSame(s3, mirror, () -> isProvenByCopies(mirror, source, copies));
    }

    static boolean isProvenByCopies(Mirror mirror, KeyWalk.Listing source, KeyWalk.Listing local) {
        return beforeFirstCopy(local, mirror.getSwitchedMillis())
                .map(position -> sample(new KeyWalk(source, local, position))
                        .anyMatch(key -> hasOriginal(key, mirror.getSwitchedMillis())))
                .orElse(mirror.getState().hasCopied());
    }

    /** A position for a walk; empty = clients have written all local versions. Copies have their source's times. */
    private static Optional<String> beforeFirstCopy(KeyWalk.Listing local, long switchedMillis) {
        String position = "";
        String key = "";
        for (KeyWalk.Marker next = new KeyWalk.Marker("", ""); next != null; ) {
            KeyWalk.Page page = local.after(next);
            for (Version version : page.versions()) {
                if (!version.key().equals(key)) {
                    position = key;
                    key = version.key();
                }
                if (version.modifiedMillis() <= switchedMillis) {
                    return Optional.of(position);
                }
            }
            next = page.next();
        }
        return Optional.empty();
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
        return created == 0 ? known : created;
    }

    /** A later version proves nothing, since it may have been copied from the wrong source. */
    private static boolean hasOriginal(KeyWalk.Key key, long switchedMillis) {
        return key.local().stream()
                .filter(copy -> copy.modifiedMillis() <= switchedMillis)
                .findFirst()
                .filter(copy -> key.source().stream().anyMatch(version -> version.isCopiedBy(copy)))
                .isPresent();
    }

    private static Stream<KeyWalk.Key> sample(KeyWalk keys) {
        return Stream.generate(keys::next)
                .limit(SAMPLED_KEYS)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow);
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
