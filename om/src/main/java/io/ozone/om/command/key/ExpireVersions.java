package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Lifecycles;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ExpireVersionsCommand;
import io.ozone.wire.om.ExpiredVersion;
import io.ozone.wire.om.ExpiredVersions;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;

/**
 * Deletes noncurrent versions that have expired under a lifecycle, and delete markers without other versions.
 *
 * <p>The leader decided this on an earlier snapshot, so every reason for it is checked again. The version must be
 * unchanged, it must not have been the newest since, and the newer versions that the rule counts must still exist.
 */
public final class ExpireVersions {
    private ExpireVersions() {}

    public static OmReply apply(Tx tx, Stamp stamp, ExpireVersionsCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Lifecycles.requireCurrent(tx, bucket.getVolume(), bucket.getName(), command.getLifecycleId());
        Removal removal = new Removal(tx, stamp, bucket);
        for (ExpiredVersions expired : command.getKeysList()) {
            Key newest = Versions.find(tx, bucket, expired.getKey(), expired.getNewest());
            if (newest != null && newest.getUpdateId() == expired.getNewestUpdateId()) {
                remove(tx, bucket, removal, expired);
            }
        }
        removal.updateUsage();
        return OmReply.getDefaultInstance();
    }

    private static void remove(Tx tx, Bucket bucket, Removal removal, ExpiredVersions expired) {
        String key = expired.getKey();
        String row = Rows.key(bucket.getVolume(), bucket.getName(), key);
        int newer = 0;
        for (ExpiredVersion version : expired.getVersionsList()) {
            boolean same = tx.get(OmTables.VERSIONS, Rows.version(row, version.getVersion()))
                    .filter(found -> found.getUpdateId() == version.getUpdateId())
                    .isPresent();
            if (!same || removal.isLocked(key, version.getVersion())) {
                continue;
            }
            boolean newest = version.getVersion() == expired.getNewest();
            // When a newer version of the key has that many newer ones, this one has them, too.
            boolean due = newest
                    ? Versions.isLoneMarker(tx, bucket, key)
                    : version.getNewerNoncurrent() <= newer
                            || Versions.hasNewerNoncurrent(
                                    tx, bucket, key, version.getVersion(), version.getNewerNoncurrent());
            if (due) {
                newer = Math.max(newer, version.getNewerNoncurrent());
                removal.deleteVersion(key, version.getVersion());
            }
        }
    }
}
