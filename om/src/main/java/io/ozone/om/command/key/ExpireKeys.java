package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Lifecycles;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ExpireKeysCommand;
import io.ozone.wire.om.ExpiredKey;
import io.ozone.wire.om.OmReply;

/**
 * Deletes keys that have expired under a lifecycle. In a bucket that keeps versions they get a delete marker, which
 * belongs to the bucket's owner.
 *
 * <p>The leader decided this on an earlier snapshot. So keys that were written since are skipped, and the command is
 * refused when the lifecycle has changed.
 */
public final class ExpireKeys {
    private ExpireKeys() {}

    public static OmReply apply(Tx tx, Stamp stamp, ExpireKeysCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Lifecycles.requireCurrent(tx, bucket.getVolume(), bucket.getName(), command.getLifecycleId());
        Removal removal = new Removal(tx, stamp, bucket);
        for (ExpiredKey expired : command.getKeysList()) {
            String row = Rows.key(bucket.getVolume(), bucket.getName(), expired.getKey());
            tx.get(OmTables.KEYS, row)
                    .filter(key -> key.getUpdateId() == expired.getUpdateId() && !key.hasGrowing())
                    .ifPresent(key -> removal.delete(expired.getKey(), key));
        }
        removal.updateUsage();
        return OmReply.getDefaultInstance();
    }
}
