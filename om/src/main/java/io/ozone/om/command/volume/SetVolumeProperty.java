package io.ozone.om.command.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetVolumePropertyCommand;
import io.ozone.wire.om.Volume;

/** Changes a volume's owner or quotas, and replies with its row. */
public final class SetVolumeProperty {
    private SetVolumeProperty() {}

    public static OmReply apply(Tx tx, Stamp stamp, SetVolumePropertyCommand command) {
        Volume old = Namespace.volume(tx, command.getVolume());
        Volume.Builder volume = old.toBuilder().setModifiedMillis(stamp.timeMillis());
        if (command.hasSpaceQuota()) {
            checkSpaceQuota(tx, stamp, old, command.getSpaceQuota());
            volume.setSpaceQuota(command.getSpaceQuota());
        }
        if (command.hasNamespaceQuota()) {
            Quotas.checkLimit("namespace quota", command.getNamespaceQuota(), old.getUsedNamespace());
            volume.setNamespaceQuota(command.getNamespaceQuota());
        }
        if (command.hasOwner()) {
            volume.setOwner(command.getOwner());
            Owners.remove(tx, old.getOwner(), old.getName());
            Owners.add(tx, command.getOwner(), old.getName());
        }
        Volume changed = volume.build();
        tx.put(OmTables.VOLUMES, Rows.volume(changed.getName()), changed);
        return OmReply.newBuilder().setVolume(changed).build();
    }

    /**
     * Requires a quota of every bucket before the volume gets its first. Later checks need no scan: in a volume with a
     * quota, every new bucket must have one. A link takes no space and needs no quota.
     */
    private static void checkSpaceQuota(Tx tx, Stamp stamp, Volume volume, long quota) {
        Quotas.checkLimit("space quota", quota, volume.getBucketSpaceQuotas());
        if (quota == 0 || volume.getSpaceQuota() > 0) {
            return;
        }
        try (Cursor<String, Bucket> buckets = tx.scan(OmTables.BUCKETS, Rows.bucketsOf(volume.getName()), null)) {
            while (buckets.next()) {
                boolean exempt = buckets.value().hasSource() && stamp.version() >= ClusterVersion.QUOTAS_IGNORE_LINKS;
                if (buckets.value().getSpaceQuota() == 0 && !exempt) {
                    throw new Refusal(
                            ErrorCode.QUOTA_ERROR,
                            "Bucket " + volume.getName() + "/" + buckets.value().getName()
                                    + " has no space quota; give it one before its volume gets one");
                }
            }
        }
    }
}
