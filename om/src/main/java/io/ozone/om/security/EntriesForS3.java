package io.ozone.om.security;

import io.ozone.access.BucketRules;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Reader;
import io.ozone.om.query.GetBucketAccess;
import io.ozone.om.query.OmQueries;
import io.ozone.om.snapshot.BeforeRestore;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CheckEntriesQuery;
import io.ozone.wire.om.EntryGrant;
import io.ozone.wire.om.OmQuery;
import org.jspecify.annotations.NullMarked;

/** Tells a gateway that is about to refuse a request in a unified bucket what the native entries say. */
@NullMarked
record EntriesForS3(Actor actor, OmQueries queries, Reader rows, Bucket bucket) {
    EntryGrant check(CheckEntriesQuery query) {
        if (!bucket.getUnified()) {
            return EntryGrant.getDefaultInstance();
        }
        BucketRules rules =
                BucketRules.of(bucket.getName(), GetBucketAccess.of(rows, bucket.getVolume(), bucket.getName()));
        Need need = needOf(query, query.getKey());
        if (SnapshotPath.isReserved(need.name) && bucket.getSnapshots().getCount() > 0) {
            return EntryGrant.newBuilder()
                    .setAllowed(allowsInSnapshot(query, rules, need))
                    .build();
        }
        NativeResult result = decide(new BeforeRestore(rows), rules, need);
        return EntryGrant.newBuilder()
                .setAllowed(result.allows())
                .setOnlyNew(result.allowsOnlyNew())
                .build();
    }

    /** Runs the native query, which needs the right both now and in the snapshot. */
    private boolean allowsInSnapshot(CheckEntriesQuery query, BucketRules rules, Need need) {
        OmQuery.Builder read = OmQuery.newBuilder();
        read.getCallerBuilder().setUser(actor.name());
        if (need.lists()) {
            read.getListKeysBuilder()
                    .setVolume(query.getVolume())
                    .setBucket(query.getBucket())
                    .setPrefix(need.name)
                    .setDelimiter("/")
                    .setLimit(1);
        } else {
            read.getLookupKeyBuilder()
                    .setVolume(query.getVolume())
                    .setBucket(query.getBucket())
                    .setKey(need.name)
                    .setHead(true);
        }
        try {
            queries.answer(rows, read.build(), (then, original) -> {
                // The gateway's own call gets the check of modes, for which this query stands.
                if (!original.hasListChanges()) {
                    String name = need.lists()
                            ? original.getListKeys().getPrefix()
                            : original.getLookupKey().getKey();
                    decide(then, rules, needOf(query, name)).require();
                }
            });
            return true;
        } catch (Refusal refusal) {
            return false;
        }
    }

    private NativeResult decide(Reader from, BucketRules rules, Need need) {
        return new NeedFacts(actor, from, bucket, rules, need, () -> NativeResult.NO_GRANT).nativeResult();
    }

    private static Need needOf(CheckEntriesQuery query, String name) {
        return query.getMaking() ? Need.making(query.getAction(), name) : Need.of(query.getAction(), name);
    }
}
