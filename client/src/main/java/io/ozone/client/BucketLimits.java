package io.ozone.client;

import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketList;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.ListBucketsQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RateLimit;
import io.ozone.wire.om.SetBucketLimitCommand;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The rate limits of a volume's buckets, which S3 gateways enforce. A link has the limit of its bucket. */
@NullMarked
public final class BucketLimits {
    private final OmCalls om;
    private final String volume;

    BucketLimits(OmCalls om, String volume) {
        this.om = om;
        this.volume = volume;
    }

    /** Replaces the limit; one without a rate removes it. Only administrators have permission. */
    public void set(String bucket, RateLimit limit) {
        om.submit(OmCommand.newBuilder()
                .setSetBucketLimit(SetBucketLimitCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setRateLimit(limit)));
    }

    /** A rate of 0 is not limited. */
    public RateLimit get(String bucket) {
        return om.query(OmQuery.newBuilder()
                        .setInfoBucket(
                                InfoBucketQuery.newBuilder().setVolume(volume).setBucket(bucket)))
                .getBucket()
                .getLimit();
    }

    /** The buckets that have a limit, by name. */
    public SortedMap<String, RateLimit> all() {
        SortedMap<String, RateLimit> limits = new TreeMap<>();
        ListBucketsQuery.Builder query = ListBucketsQuery.newBuilder().setVolume(volume);
        BucketList page;
        do {
            page = om.query(OmQuery.newBuilder().setListBuckets(query)).getBuckets();
            for (Bucket bucket : page.getBucketsList()) {
                RateLimit limit = bucket.hasSource() ? get(bucket.getName()) : bucket.getLimit();
                if (!limit.equals(RateLimit.getDefaultInstance())) {
                    limits.put(bucket.getName(), limit);
                }
                query.setStartAfter(bucket.getName());
            }
        } while (page.getTruncated());
        return limits;
    }
}
