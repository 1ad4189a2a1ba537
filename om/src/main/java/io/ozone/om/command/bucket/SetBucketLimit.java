package io.ozone.om.command.bucket;

import io.ozone.common.identity.RateLimits;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetBucketLimitCommand;

/** Sets or removes the rate limit in a bucket's row. OM only stores the limit; S3 gateways enforce it. */
public final class SetBucketLimit {
    private SetBucketLimit() {}

    public static OmReply apply(Tx tx, Stamp stamp, SetBucketLimitCommand command) {
        Bucket.Builder bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket()).toBuilder()
                .setModifiedMillis(stamp.timeMillis())
                .clearLimit();
        if (!RateLimits.isNone(command.getRateLimit())) {
            bucket.setLimit(command.getRateLimit());
        }
        tx.put(OmTables.BUCKETS, Rows.bucket(bucket.getVolume(), bucket.getName()), bucket.build());
        return OmReply.getDefaultInstance();
    }
}
