package io.ozone.filesystem;

import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.ClusterSpace;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FsStatus;
import org.jspecify.annotations.NullMarked;

/** Quotas and free space. Bytes include copies and parity, as in HDFS. */
@NullMarked
record Space(OzoneClient client) {
    /** What Hadoop passes for a quota that stays as it is, and for none. */
    private static final long UNCHANGED = Long.MAX_VALUE;

    private static final long NONE = -1;

    /** The bucket's quota if it has one, and else the cluster. */
    FsStatus status(Location at) {
        ClusterSpace cluster = client.space();
        try {
            BucketInfo bucket = at.bucket().isEmpty() ? null : client.bucketInfo(at.volume(), at.bucket());
            if (bucket != null && bucket.spaceQuota() > 0) {
                long left = Math.max(0, bucket.spaceQuota() - bucket.usedBytes());
                return new FsStatus(bucket.spaceQuota(), bucket.usedBytes(), Math.min(left, cluster.getRemaining()));
            }
        } catch (OzoneException e) {
            if (!Namespace.isMissing(e) && e.code() != ErrorCode.PERMISSION_DENIED) {
                throw e;
            }
        }
        return new FsStatus(cluster.getCapacity(), cluster.getUsed(), cluster.getRemaining());
    }

    /** A summary with the quotas of this very directory. That of a volume's names counts buckets, so it is left out. */
    ContentSummary.Builder quotas(Location at) {
        ContentSummary.Builder summary = new ContentSummary.Builder();
        if (at.isBucket()) {
            BucketInfo bucket = client.bucketInfo(at.volume(), at.bucket());
            summary.quota(orNone(bucket.namespaceQuota())).spaceQuota(orNone(bucket.spaceQuota()));
        } else if (at.isVolume()) {
            summary.spaceQuota(orNone(client.volume(at.volume()).spaceQuota()));
        }
        return summary;
    }

    void setQuota(Location at, long names, long bytes) {
        if (!at.isBucket()) {
            throw new UnsupportedOperationException(at
                    + " is no bucket. Directories have no quotas, and"
                    + " 'ozone sh volume setquota' sets those of a volume");
        }
        if (names == 0 || bytes == 0 || Math.min(names, bytes) < NONE) {
            throw new IllegalArgumentException("Quotas must be positive, not " + names + " and " + bytes);
        }
        BucketChange change =
                names == UNCHANGED ? BucketChange.NONE : BucketChange.NONE.withNamespaceQuota(Math.max(0, names));
        client.setBucket(
                at.volume(), at.bucket(), bytes == UNCHANGED ? change : change.withSpaceQuota(Math.max(0, bytes)));
    }

    private static long orNone(long quota) {
        return quota == 0 ? NONE : quota;
    }
}
