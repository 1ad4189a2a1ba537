package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.kv.Tx;
import io.ozone.om.command.path.DeletePath;
import io.ozone.om.site.Portable;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CopyRowCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;

/** Makes a directory, or all of a version but its content, equal to that of another site. */
public final class CopyRow {
    private CopyRow() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CopyRowCommand command = whole.getCopyRow();
        MirrorCommands.requireLease(
                tx,
                Rows.bucket(command.getVolume(), command.getBucket()),
                whole.getMirror().getLease());
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        PortableRow wanted = command.getPortable();
        if (Directories.areIn(bucket) && wanted.getName().endsWith("/")) {
            copyDirectory(tx, stamp, whole, bucket, wanted);
        } else {
            copyAttributes(tx, stamp, bucket, wanted.getName(), wanted.getRow());
        }
        return OmReply.getDefaultInstance();
    }

    private static void copyAttributes(Tx tx, Stamp stamp, Bucket bucket, String name, Key wanted) {
        Key old = Versions.find(tx, bucket, name, wanted.getVersionId());
        if (old == null || !PortableKeys.content(Portable.key(bucket, old)).equals(PortableKeys.content(wanted))) {
            throw new Refusal(ErrorCode.ATOMIC_WRITE_CONFLICT, "Key " + name + " has other content by now");
        }
        Retention kept = old.getLock().getRetention();
        Retention next = wanted.getLock().getRetention();
        if (kept.getMode() == RetentionMode.COMPLIANCE
                && kept.getUntilMillis() > stamp.timeMillis()
                && (next.getMode() != kept.getMode() || next.getUntilMillis() < kept.getUntilMillis())) {
            throw new Refusal(ErrorCode.OBJECT_LOCKED, "Its retention is shorter at the source, and can't be here");
        }
        // The portable row has the result of the records that rest on the last reopening.
        Key changed = PortableKeys.withAttributes(old.toBuilder(), wanted)
                .setEtag(wanted.getEtag())
                .clearReopenedId()
                .setUpdateId(stamp.index())
                .build();
        String row = Rows.key(bucket.getVolume(), bucket.getName(), name);
        if (tx.get(OmTables.KEYS, row).filter(old::equals).isEmpty()) {
            tx.put(OmTables.VERSIONS, Rows.version(row, old.getVersion()), changed);
        } else {
            Tx stored = TreeTx.of(tx).stored();
            String place = Directories.areIn(bucket)
                    ? PathEntry.require(stored, bucket, name).row()
                    : row;
            stored.put(
                    OmTables.KEYS,
                    place,
                    changed.toBuilder().clearNoncurrentMillis().build());
        }
    }

    private static void copyDirectory(Tx tx, Stamp stamp, OmCommand whole, Bucket bucket, PortableRow wanted) {
        Tx stored = TreeTx.of(tx).stored();
        String path = wanted.getName().substring(0, wanted.getName().length() - 1);
        // The bucket's own directory has no row.
        Directories.checkName(path, wanted.getName());
        PathEntry old = PathEntry.find(stored, bucket, path);
        if (old != null && (old.isDirectory() ? !wanted.hasRow() || wanted.getReplaces() : wanted.hasRow())) {
            DeletePath.delete(tx, stamp, whole, bucket.getVolume(), bucket.getName(), old, true);
            old = null;
        }
        if (!wanted.hasRow()) {
            return;
        }
        if (old == null) {
            Key uncounted = Key.newBuilder()
                    .setObjectId(stamp.index())
                    .setReplication(bucket.getReplication())
                    .setImplicit(true)
                    .build();
            tx.put(OmTables.KEYS, Rows.key(bucket.getVolume(), bucket.getName(), wanted.getName()), uncounted);
            old = PathEntry.require(stored, bucket, path);
        }
        Key directory = PortableKeys.withAttributes(old.key().toBuilder(), wanted.getRow())
                .setCreatedMillis(wanted.getRow().getCreatedMillis())
                .setUpdateId(stamp.index())
                .build();
        stored.put(OmTables.KEYS, old.row(), directory);
        tx.put(
                OmTables.BUCKETS,
                Rows.bucketOf(old.row()),
                Quotas.used(
                        Namespace.bucket(tx, bucket.getVolume(), bucket.getName()),
                        0,
                        Quotas.keys(directory) - Quotas.keys(old.key())));
    }
}
