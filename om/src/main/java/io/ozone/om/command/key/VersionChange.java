package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.function.Consumer;

/**
 * Changes the metadata, tags or lock of a key or of one version, but not its data.
 *
 * <p>The row gets a new generation, as with every change. Otherwise a client that rewrites the key on condition of its
 * generation would undo the change. The modification time, the ETag and the place among the versions stay.
 */
final class VersionChange {
    private VersionChange() {}

    /**
     * @param versionId empty = the newest version
     * @param lacks what a delete marker can't have, for the error message
     * @return the changed version
     */
    static Key apply(
            Tx tx,
            Stamp stamp,
            Bucket bucket,
            String key,
            String versionId,
            String lacks,
            Consumer<Key.Builder> change) {
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        Key value = tx.get(OmTables.KEYS, row).orElse(null);
        Key version = versionId.isEmpty() ? value : Versions.find(tx, bucket, key, versionId);
        if (version == null) {
            throw versionId.isEmpty()
                    ? Namespace.noKey(bucket.getVolume(), bucket.getName(), key)
                    : Namespace.noVersion(bucket.getVolume(), bucket.getName(), key, versionId);
        }
        if (version.getDeleteMarker()) {
            throw new Refusal(
                    ErrorCode.IS_DELETE_MARKER,
                    "Version " + versionId + " of key " + key + " is a delete marker, which has no " + lacks);
        }
        Key.Builder builder = version.toBuilder().setUpdateId(stamp.index());
        change.accept(builder);
        Key changed = builder.build();
        if (value != null && value.getVersion() == version.getVersion()) {
            tx.put(OmTables.KEYS, row, changed);
        } else {
            tx.put(OmTables.VERSIONS, Rows.version(row, version.getVersion()), changed);
        }
        return changed;
    }
}
