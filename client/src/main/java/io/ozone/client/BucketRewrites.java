package io.ozone.client;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.GetBucketRewriteQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PlanRewriteQuery;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.RewritePlan;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Converts the existing keys of a bucket to another replication, in the background. Versions and snapshots are
 * converted too. For the owners of the bucket and of its volume.
 */
@NullMarked
public final class BucketRewrites {
    private final OmCalls om;
    private final String volume;
    private final String bucket;

    BucketRewrites(OmCalls om, String volume, String bucket) {
        this.om = om;
        this.volume = volume;
        this.bucket = bucket;
    }

    /**
     * Begins a conversion, in place of a running one. It does not change the bucket's replication for new keys.
     *
     * @param target null = the bucket's replication
     */
    public void start(@Nullable Replication target) {
        RewriteBucketCommand.Builder command = RewriteBucketCommand.newBuilder();
        submit(target == null ? command : command.setReplication(Schemes.canonical(target)));
    }

    /** Ends a running conversion. The keys that it has reached still get their new replication. */
    public void cancel() {
        submit(RewriteBucketCommand.newBuilder().setCancel(true));
    }

    /** The conversion is complete when this has neither a pass nor a backlog. */
    public BucketRewrite status() {
        requireVersion();
        return om.query(OmQuery.newBuilder()
                        .setGetBucketRewrite(GetBucketRewriteQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)))
                .getBucketRewrite();
    }

    /**
     * What {@link #start} would do. Reads all keys of the bucket.
     *
     * @param progress gets the sums so far after each page
     */
    public RewritePlan plan(@Nullable Replication target, Consumer<RewritePlan> progress) {
        requireVersion();
        PlanRewriteQuery.Builder query =
                PlanRewriteQuery.newBuilder().setVolume(volume).setBucket(bucket);
        if (target != null) {
            query.setReplication(Schemes.canonical(target));
        }
        RewritePlan sum = RewritePlan.getDefaultInstance();
        do {
            RewritePlan page =
                    om.query(OmQuery.newBuilder().setPlanRewrite(query)).getRewritePlan();
            sum = page.toBuilder()
                    .setReadRows(sum.getReadRows() + page.getReadRows())
                    .setRows(sum.getRows() + page.getRows())
                    .setBytes(sum.getBytes() + page.getBytes())
                    .setStoredBefore(sum.getStoredBefore() + page.getStoredBefore())
                    .setStoredAfter(sum.getStoredAfter() + page.getStoredAfter())
                    .setUsageChange(sum.getUsageChange() + page.getUsageChange())
                    .build();
            progress.accept(sum);
            query.setReplication(page.getReplication()).setPosition(page.getNext());
        } while (sum.hasNext());
        return sum;
    }

    private void submit(RewriteBucketCommand.Builder command) {
        requireVersion();
        om.submit(OmCommand.newBuilder()
                .setRewriteBucket(command.setVolume(volume).setBucket(bucket)));
    }

    private void requireVersion() {
        om.requireVersion("Rewriting a bucket", ClusterVersion.REWRITING);
    }
}
