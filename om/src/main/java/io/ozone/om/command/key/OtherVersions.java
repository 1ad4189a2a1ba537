package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.List;

/** The noncurrent versions and delete markers of one key. */
final class OtherVersions {
    private final Tx tx;
    private final Bucket bucket;
    private final String name;
    private final String keyRow;

    OtherVersions(Tx tx, Bucket bucket, String name) {
        this.tx = tx;
        this.bucket = bucket;
        this.name = name;
        this.keyRow = Rows.key(bucket.getVolume(), bucket.getName(), name);
    }

    /**
     * Called before a newer version is stored: makes the current value noncurrent, and deletes the row of a replaced
     * version. The caller then writes the new value and queues the replaced version's blocks for deletion.
     *
     * @param current the key's value; null = none
     * @param replaced the version that the new one replaces, which may be the value; null = none
     * @param stamp of the command that stores the newer version
     */
    void makeRoom(Key current, Key replaced, Stamp stamp) {
        if (replaced == current) {
            return;
        }
        if (replaced != null) {
            take(replaced.getVersion());
        }
        if (current != null) {
            keep(current, stamp.timeMillis());
        }
    }

    /**
     * Stores a version as noncurrent. Its row keeps the time, because the next newer version may be replaced or deleted
     * first. A null version also keeps its place in the order, so later changes of its row don't move it.
     */
    private void keep(Key current, long nowMillis) {
        Key.Builder kept = current.toBuilder().setNoncurrentMillis(nowMillis);
        if (current.getVersion() == 0) {
            kept.setNullPlace(Versions.place(current));
        }
        put(kept.build());
    }

    void put(Key version) {
        tx.put(OmTables.VERSIONS, Rows.version(keyRow, version.getVersion()), version);
    }

    /** Deletes the row of a version and returns it; null = it does not exist. */
    Key take(long number) {
        String row = Rows.version(keyRow, number);
        Key version = tx.get(OmTables.VERSIONS, row).orElse(null);
        if (version != null) {
            tx.delete(OmTables.VERSIONS, row);
        }
        return version;
    }

    /**
     * Makes the newest version the value of a key that has none. When that is a delete marker, the key stays without a
     * value.
     *
     * @param acls the entries that the key has then; null = those that the version had
     */
    void promoteNewest(List<AclEntry> acls) {
        Key newest = Versions.newestOther(tx, bucket, name);
        if (newest != null && !newest.getDeleteMarker()) {
            take(newest.getVersion());
            Key.Builder value = newest.toBuilder().clearNullPlace().clearNoncurrentMillis();
            if (acls != null) {
                value.clearAcls().addAllAcls(acls);
            }
            tx.put(OmTables.KEYS, keyRow, value.build());
        }
    }
}
