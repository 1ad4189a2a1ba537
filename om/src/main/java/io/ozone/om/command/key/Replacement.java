package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Versioning;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores a new value of a key, within the bucket's quotas, and updates the bucket's usage. The old value becomes a
 * noncurrent version or, when the new one replaces it ({@link Versions#replaced}), its blocks are queued for deletion.
 */
final class Replacement {
    private Replacement() {}

    /**
     * @param old the key's current value; null = none
     * @param unused more blocks to queue for deletion, together with those of the replaced version
     * @param countedBytes bytes that the bucket's usage already includes for this key: those of the parts it is made of
     * @return the key as stored
     */
    static Key apply(
            Tx tx, Stamp stamp, Bucket bucket, String name, Key old, Key key, List<Block> unused, long countedBytes) {
        String row = Rows.key(bucket.getVolume(), bucket.getName(), name);
        Key replaced = Versions.replaced(tx, bucket, name, old);
        List<Block> freed = new ArrayList<>(unused);
        long moreBytes = Quotas.replicatedBytes(key) - countedBytes;
        int moreKeys = 1;
        if (replaced != null) {
            KeyLocks.requireRemovable(name, replaced, stamp.timeMillis(), false);
            moreBytes -= Quotas.replicatedBytes(replaced);
            moreKeys -= Quotas.keys(replaced);
            freed.addAll(replaced.getBlocksList());
        }
        Quotas.checkGrowth(tx, bucket, moreBytes, moreKeys);

        new OtherVersions(tx, bucket, name).makeRoom(old, replaced, stamp);
        Key kept = kept(tx, stamp, bucket, withAcls(key, old));
        tx.put(OmTables.KEYS, row, kept);
        FreedBlocks.add(tx, stamp, row, (replaced == null ? key : replaced).getReplication(), freed);
        if (moreBytes != 0 || moreKeys != 0) {
            tx.put(
                    OmTables.BUCKETS,
                    Rows.bucket(bucket.getVolume(), bucket.getName()),
                    Quotas.used(bucket, moreBytes, moreKeys));
        }
        return kept;
    }

    /** A name keeps its ACL when it gets another value. */
    private static Key withAcls(Key key, Key old) {
        return old == null || old.getAclsCount() == 0
                ? key
                : key.toBuilder().clearAcls().addAllAcls(old.getAclsList()).build();
    }

    private static Key kept(Tx tx, Stamp stamp, Bucket bucket, Key key) {
        if (bucket.getVersioning() != Versioning.ENABLED) {
            return key;
        }
        Key.Builder version = Versions.numbered(bucket, key.toBuilder(), stamp.index());
        KeyLock lock = KeyLocks.ofNew(tx, bucket, key.getLock(), stamp.timeMillis());
        if (!KeyLocks.isNone(lock)) {
            version.setLock(lock);
        }
        return version.build();
    }
}
