package io.ozone.om.state;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.SettledKey;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The keys of a mirror whose clients are switched over. The source has the state of a key until the key is settled.
 * Until then, the key's rows here may be outdated or missing, so no client may see or change them.
 */
@NullMarked
public final class ReadThrough {
    /**
     * The bucket's settings are claimed, copied and settled under this name, which no key has. They come before all
     * keys, because the source may have got versioning or object lock since a pass has read them.
     */
    public static final String SETTINGS = "";

    private ReadThrough() {}

    /** Empty = the bucket does not read through, or does not exist. */
    public static Optional<Bucket> find(Reader rows, String bucketRow) {
        return rows.get(OmTables.BUCKETS, bucketRow).filter(bucket -> bucket.getReadThrough() != 0);
    }

    /** The number keeps the rows apart from those of an earlier bucket of this name, which may wait for deletion. */
    public static String row(Bucket bucket, String key) {
        return Rows.key(bucket.getVolume(), bucket.getName(), bucket.getReadThrough() + "/" + key);
    }

    /** The common prefix of all rows of this row's bucket; empty = the row is no longer needed. */
    public static Optional<String> liveScopeOf(Reader rows, String row) {
        return find(rows, Rows.bucketOf(row)).map(bucket -> row(bucket, "")).filter(row::startsWith);
    }

    public static boolean isSettled(Reader rows, Bucket bucket, String key) {
        return rows.get(OmTables.SETTLED_KEYS, row(bucket, key))
                .filter(SettledKey.getDefaultInstance()::equals)
                .isPresent();
    }

    public static void requireSettled(Reader rows, Bucket bucket, String key) {
        if (!isSettled(rows, bucket, key)) {
            requireTrustedSource(rows, bucket);
            throw new Refusal(
                    ErrorCode.KEY_NOT_SETTLED,
                    (key.equals(SETTINGS) ? "The source's settings are" : "Key " + key + " is")
                            + " still being copied into bucket " + bucket.getName() + "; repeat the request");
        }
    }

    /** A restore can bring back a mirror that has ended, and whose source has been emptied since. */
    public static void requireTrustedSource(Reader rows, Bucket bucket) {
        if (rows.contains(OmTables.META, OmTables.RESTORED)
                || rows.get(OmTables.MIRRORS, Rows.bucket(bucket.getVolume(), bucket.getName()))
                        .filter(Mirror::getRestored)
                        .isPresent()) {
            throw new Refusal(
                    ErrorCode.READ_ONLY,
                    "OM was restored while bucket " + bucket.getName() + " read through. If its source is unchanged,"
                            + " run 'ozone mirror resume'; otherwise run 'ozone mirror promote --force'");
        }
    }

    public static Refusal unavailable(Bucket bucket) {
        return new Refusal(
                ErrorCode.INVALID_BUCKET_STATE,
                "Bucket " + bucket.getName() + " still reads through to its source. Until that ends, it serves objects"
                        + " only through S3, has no new snapshots, and can't be deleted; see 'ozone mirror status'");
    }
}
