package io.ozone.om.command.key;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.Versioning;
import java.util.List;

/**
 * Deletes keys and versions of one bucket, and queues their blocks for deletion. Afterwards the caller must call
 * {@link #updateUsage}.
 *
 * <p>A locked version fails the whole command. Commands that skip locked versions check {@link #isLocked} first.
 */
public final class Removal {
    private final Tx tx;
    private final Stamp stamp;
    private final Bucket bucket;
    private final String owner;
    private final boolean bypassGovernance;
    /** Null = a lifecycle. */
    private final Caller caller;

    private long bytes;
    private long keys;

    /** Deletes for a lifecycle. Delete markers then belong to the bucket's owner. */
    Removal(Tx tx, Stamp stamp, Bucket bucket) {
        this(tx, stamp, null, bucket, bucket.getOwner(), false);
    }

    /**
     * @param owner of new delete markers
     * @param bypassGovernance whether to ignore retention in mode GOVERNANCE
     */
    public Removal(Tx tx, Stamp stamp, Caller caller, Bucket bucket, String owner, boolean bypassGovernance) {
        this.tx = tx;
        this.stamp = stamp;
        this.caller = caller;
        this.bucket = bucket;
        this.owner = owner;
        this.bypassGovernance = bypassGovernance;
    }

    /**
     * Deletes the key's value.
     *
     * @param current the value; null = none
     * @return the key's new delete marker; null when the bucket never kept versions
     */
    public Key delete(String name, Key current) {
        OtherVersions others = new OtherVersions(tx, bucket, name);
        Key replaced = Versions.replaced(tx, bucket, name, current);
        others.makeRoom(current, replaced, stamp);
        if (current != null) {
            tx.delete(OmTables.KEYS, row(name));
        }
        if (replaced != null) {
            release(name, replaced);
        }
        if (!Versions.areIn(bucket)) {
            if (current != null) {
                addEvent(
                        NotificationEvent.OBJECT_REMOVED_DELETE,
                        NotificationEvent.LIFECYCLE_EXPIRATION_DELETE,
                        name,
                        current);
            }
            return null;
        }
        Key marker = marker();
        others.put(marker);
        addEvent(
                NotificationEvent.OBJECT_REMOVED_DELETE_MARKER_CREATED,
                NotificationEvent.LIFECYCLE_EXPIRATION_DELETE_MARKER_CREATED,
                name,
                marker);
        return marker;
    }

    /**
     * Deletes one version permanently.
     *
     * @return the version; null = it does not exist
     */
    Key deleteVersion(String name, long number) {
        OtherVersions others = new OtherVersions(tx, bucket, name);
        Key current = tx.get(OmTables.KEYS, row(name)).orElse(null);
        boolean isCurrent = current != null && current.getVersion() == number;
        Key removed = isCurrent ? current : others.take(number);
        if (removed == null) {
            return null;
        }
        if (isCurrent) {
            tx.delete(OmTables.KEYS, row(name));
        }
        if (Versions.areIn(bucket) && (isCurrent || current == null)) {
            // The version's own entries may have been revoked since. A key under a delete marker has none.
            others.promoteNewest(
                    stamp.version() < ClusterVersion.BACKUPS ? null : isCurrent ? current.getAclsList() : List.of());
        }
        release(name, removed);
        addEvent(NotificationEvent.OBJECT_REMOVED_DELETE, NotificationEvent.LIFECYCLE_EXPIRATION_DELETE, name, removed);
        return removed;
    }

    /** Whether the version exists and is locked. */
    boolean isLocked(String name, long number) {
        if (!bucket.getObjectLock()) {
            return false;
        }
        Key version = Versions.find(tx, bucket, name, number);
        return version != null && KeyLocks.isLocked(version, stamp.timeMillis(), bypassGovernance);
    }

    public void updateUsage() {
        if (keys > 0) {
            tx.put(
                    OmTables.BUCKETS,
                    Rows.bucket(bucket.getVolume(), bucket.getName()),
                    Quotas.used(bucket, -bytes, -keys));
        }
    }

    private void addEvent(NotificationEvent event, NotificationEvent ofLifecycle, String name, Key key) {
        boolean expired = caller == null;
        Notifications.add(
                tx,
                stamp,
                expired ? Caller.getDefaultInstance() : caller,
                bucket,
                expired ? ofLifecycle : event,
                name,
                key);
    }

    private Key marker() {
        Key.Builder marker = Key.newBuilder()
                .setObjectId(stamp.index())
                .setUpdateId(stamp.index())
                .setCreatedMillis(stamp.timeMillis())
                .setModifiedMillis(stamp.timeMillis())
                .setOwner(owner)
                .setDeleteMarker(true);
        return bucket.getVersioning() == Versioning.ENABLED
                ? Versions.numbered(bucket, marker, stamp.index()).build()
                : marker.setNullPlace(stamp.index()).build();
    }

    /**
     * Queues the version's blocks for deletion and counts its usage. The row's name has the version's number, because
     * one command may delete several versions of a key, each while it is the key's value.
     */
    private void release(String name, Key removed) {
        KeyLocks.requireRemovable(name, removed, stamp.timeMillis(), bypassGovernance);
        String row = removed.getVersion() == 0 ? row(name) : Rows.version(row(name), removed.getVersion());
        FreedBlocks.add(tx, stamp, row, removed.getReplication(), removed.getBlocksList());
        bytes += Quotas.replicatedBytes(removed);
        keys += Quotas.keys(removed);
    }

    private String row(String name) {
        return Rows.key(bucket.getVolume(), bucket.getName(), name);
    }
}
