package io.ozone.om.command.bucket;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Volume;

/** Counters of buckets that are not in the buckets' own rows: those of their volume, and the number of all buckets. */
public final class BucketCounts {
    private BucketCounts() {}

    static long all(Tx tx) {
        return tx.get(OmTables.META, OmTables.BUCKET_COUNT).orElse(0L);
    }

    public static void change(Tx tx, Volume volume, int moreBuckets, long morePromised) {
        tx.put(
                OmTables.VOLUMES,
                Rows.volume(volume.getName()),
                volume.toBuilder()
                        .setUsedNamespace(volume.getUsedNamespace() + moreBuckets)
                        .setBucketSpaceQuotas(volume.getBucketSpaceQuotas() + morePromised)
                        .build());
        if (moreBuckets != 0) {
            tx.put(OmTables.META, OmTables.BUCKET_COUNT, all(tx) + moreBuckets);
        }
    }

    /** A volume is a directory of buckets. */
    public static Volume withChangedEntries(Volume volume, Stamp stamp) {
        return stamp.version() < ClusterVersion.FILE_LEASES
                ? volume
                : volume.toBuilder()
                        .setAttributes(volume.getAttributes().toBuilder().setEntriesMillis(stamp.timeMillis()))
                        .build();
    }
}
