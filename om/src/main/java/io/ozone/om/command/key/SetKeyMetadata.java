package io.ozone.om.command.key;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetKeyMetadataCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sets one metadata entry of a key or of one version. */
public final class SetKeyMetadata {
    /** The caller's operation when the S3 gateway stores an ACL in the entry. */
    private static final String PUT_ACL = "PutObjectAcl";

    private SetKeyMetadata() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        SetKeyMetadataCommand command = whole.getSetKeyMetadata();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        boolean isAcl = command.getEntry().getKey().equals(GatewayMetadata.ACL)
                && stamp.version() >= ClusterVersion.ONE_ACCESS_MODEL;
        Key changed =
                VersionChange.apply(tx, stamp, bucket, command.getKey(), command.getVersionId(), "metadata", key -> {
                    if (isAcl) {
                        Key shared = KeyOwners.shared(
                                bucket,
                                key.build(),
                                command.getEntry().getValue(),
                                whole.getCaller().getUser());
                        key.clear().mergeFrom(shared);
                    } else {
                        setEntry(key, command.getEntry());
                    }
                });
        if (whole.getCaller().getOperation().equals(PUT_ACL)) {
            Notifications.add(
                    tx, stamp, whole.getCaller(), bucket, NotificationEvent.OBJECT_ACL_PUT, command.getKey(), changed);
        }
        return OmReply.newBuilder().setVersionId(Versions.idIn(bucket, changed)).build();
    }

    private static void setEntry(Key.Builder key, KeyValue entry) {
        List<KeyValue> changed = new ArrayList<>(key.getMetadataList());
        changed.removeIf(old -> old.getKey().equals(entry.getKey()));
        if (!entry.getValue().isEmpty()) {
            changed.add(entry);
        }
        changed.sort(Comparator.comparing(KeyValue::getKey));
        key.clearMetadata().addAllMetadata(changed);
    }
}
