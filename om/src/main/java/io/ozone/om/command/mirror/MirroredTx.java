package io.ozone.om.command.mirror;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.site.Portable;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SourceVersion;
import io.ozone.wire.om.Versioning;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets only the gateway with a mirror's lease change the mirror's keys, and makes the version that it stores a copy of
 * the source's. So the commands for keys need not know of mirrors.
 *
 * <p>In a bucket that reads through, the holder of a key's claim takes the place of the lease's holder, and gateways
 * change the keys that are settled.
 *
 * @param write the default instance = the command is not the copier's
 */
public record MirroredTx(Tx tx, Stamp stamp, MirrorWrite write, boolean isOfGateway) implements Tx {
    /** The transaction of a command. */
    public static TreeTx around(Tx stored, Stamp stamp, OmCommand command) {
        // No path leads to purged rows, and CopySettings checks its lease itself.
        boolean isExempt = command.hasPurgeDirectories() || command.hasCopySettings();
        Tx guarded = new MirroredTx(
                FollowedIdentities.around(stored, command),
                stamp,
                command.getMirror(),
                command.getCaller().getGateway());
        TreeTx tree = new TreeTx(isExempt ? stored : guarded, stamp);
        if (command.getMirror().getSite()) {
            tree.leaveDirectories();
        }
        return tree;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        Optional<V> row = tx.get(table, key);
        return isCopier() && OmTables.BUCKETS.equals(table) ? row.map(bucket -> (V) forCopier((Bucket) bucket)) : row;
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> void put(Table<K, V> table, K key, V value) {
        V stored = value;
        if (hasVersions(table)) {
            requireKeyWriter(table, (String) key);
            if (write.hasSource() && !Directories.isDirectory((Key) value)) {
                stored = (V) asAtSource((String) key, OmTables.KEYS.equals(table), (Key) value);
            }
        } else if (OmTables.OPEN_KEYS.equals(table) || OmTables.UPLOADS.equals(table) || OmTables.PARTS.equals(table)) {
            requireKeyWriter(table, (String) key);
        } else if (isCopiedSetting(table, key)) {
            requireWriter((String) key);
        } else if (OmTables.SNAPSHOT_RESTORES.equals(table)) {
            requireWriter(key + "/");
        } else if (isCopier() && value instanceof Bucket changed) {
            requireWriter(key + "/");
            Bucket own = tx.get(OmTables.BUCKETS, (String) key).orElseThrow();
            stored = (V) changed.toBuilder()
                    .setVersioning(write.hasSource() ? own.getVersioning() : changed.getVersioning())
                    .setNotified(own.getNotified())
                    .setSpaceQuota(own.getSpaceQuota())
                    .setNamespaceQuota(own.getNamespaceQuota())
                    .build();
        } else if (value instanceof Bucket changed && changed.getMirrored() && followsSite((String) key)) {
            if (!Portable.bucket(changed)
                    .equals(Portable.bucket(
                            tx.get(OmTables.BUCKETS, (String) key).orElseThrow()))) {
                requireWriter(key + "/");
            }
        }
        tx.put(table, key, stored);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        if (hasVersions(table)) {
            requireKeyWriter(table, (String) key);
        } else if (isCopiedSetting(table, key)) {
            requireWriter((String) key);
        } else if (OmTables.BUCKETS.equals(table)) {
            requireWriter(key + "/");
        }
        tx.delete(table, key);
    }

    private boolean isCopier() {
        return write.getLease() != 0 || write.getClaim() != 0;
    }

    /** The owner of an import may change settings too, such as the policy. A site's next round would undo that. */
    private boolean isCopiedSetting(Table<?, ?> table, Object row) {
        return (OmTables.BUCKET_CONFIGURATIONS.equals(table) || OmTables.PREFIXES.equals(table))
                && (isCopier() || followsSite(Rows.bucketOf((String) row)));
    }

    private boolean followsSite(String bucketRow) {
        return tx.get(OmTables.MIRRORS, bucketRow).filter(Mirror::getSite).isPresent();
    }

    private static boolean hasVersions(Table<?, ?> table) {
        return OmTables.KEYS.equals(table) || OmTables.VERSIONS.equals(table);
    }

    /** The source's id decides whether the copy is a null version, whatever the bucket's versioning is by now. */
    private Bucket forCopier(Bucket bucket) {
        Bucket.Builder shown = bucket.toBuilder().setNotified(false);
        if (write.getSite()) {
            // The source has applied them, and this cluster may keep more copies.
            shown.clearSpaceQuota().clearNamespaceQuota();
        }
        if (write.hasSource()) {
            boolean isNull = write.getSource().getVersionId().equals(Versions.NULL_ID);
            if (Versions.areIn(bucket)) {
                shown.setVersioning(isNull ? Versioning.SUSPENDED : Versioning.ENABLED);
            } else if (!isNull) {
                throw new Refusal(ErrorCode.INVALID_BUCKET_STATE, "Bucket " + bucket.getName() + " keeps no versions");
            }
        }
        return shown.build();
    }

    /** {@link UnsettledKeys} has checked the commands that it knows. This check also covers any other. */
    private void requireKeyWriter(Table<?, ?> table, String row) {
        // The log of a release before 0.3 can have a command that stores a row without a name.
        if (row.isEmpty()) {
            return;
        }
        String bucketRow = Rows.bucketOf(row);
        Optional<Bucket> readsThrough = ReadThrough.find(tx, bucketRow);
        if (readsThrough.isEmpty() || isCopier() || !isOfGateway) {
            requireWriter(row);
        } else if (hasVersions(table)) {
            String keyRow = OmTables.KEYS.equals(table) ? row : Rows.keyOfVersion(row);
            ReadThrough.requireSettled(tx, readsThrough.get(), keyRow.substring(bucketRow.length() + 1));
        }
    }

    private void requireWriter(String row) {
        String bucketRow = Rows.bucketOf(row);
        Optional<Bucket> readsThrough = ReadThrough.find(tx, bucketRow);
        if (write.getClaim() != 0) {
            KeyClaims.require(tx, bucketRow, write.getClaimedKey(), write.getClaim());
        } else if (readsThrough.isPresent()) {
            throw ReadThrough.unavailable(readsThrough.get());
        } else if (isCopier()) {
            MirrorCommands.requireLease(tx, bucketRow, write.getLease());
        } else if (tx.get(OmTables.BUCKETS, bucketRow)
                .filter(Bucket::getMirrored)
                .isPresent()) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucketRow
                            + " is a mirror, so only its source takes changes. See 'ozone mirror status'");
        }
    }

    private Key asAtSource(String row, boolean isCurrent, Key key) {
        SourceVersion source = write.getSource();
        if (key.getUpdateId() != stamp.index()) {
            // The version that the copy has made noncurrent.
            return key.toBuilder()
                    .setNoncurrentMillis(source.getModifiedMillis())
                    .build();
        }
        Key.Builder copy = key.toBuilder()
                .setCreatedMillis(source.getModifiedMillis())
                .setModifiedMillis(source.getModifiedMillis())
                .setEtag(source.getEtag())
                // Otherwise a former owner of the bucket would keep the rights of a writer.
                .setStoredByOwner(false)
                .clearLock()
                .clearMetadata()
                .addAllMetadata(key.getMetadataList().stream()
                        .filter(entry -> !entry.getKey().equals(GatewayMetadata.MIRROR_SOURCE))
                        .toList());
        if (!KeyLocks.isNone(source.getLock())) {
            copy.setLock(source.getLock());
        }
        if (source.hasRow()) {
            if (source.getRow().getLength() != key.getLength()
                    || source.getRow().getDeleteMarker() != key.getDeleteMarker()) {
                throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The copy has another length than its source");
            }
            PortableKeys.withAll(copy, source.getRow()).clearVersionId().clearNoncurrentMillis();
        }
        if (key.getVersion() != 0) {
            String keyRow = isCurrent ? row : Rows.keyOfVersion(row);
            // A call that the copier has given up can still take effect. All earlier versions are noncurrent by now.
            if (tx.contains(OmTables.VERSION_IDS, Rows.versionId(keyRow, source.getVersionId()))) {
                throw new Refusal(
                        ErrorCode.KEY_ALREADY_EXISTS, "Version " + source.getVersionId() + " is already copied");
            }
            copy.setVersionId(source.getVersionId());
        }
        return copy.build();
    }
}
