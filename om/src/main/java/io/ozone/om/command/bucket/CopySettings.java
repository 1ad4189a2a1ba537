package io.ozone.om.command.bucket;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.site.Portable;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.CopySettingsCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationRules;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PortableSettings;
import io.ozone.wire.om.Versioning;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Gives a bucket the settings of its source at another site, all at one moment. */
@NullMarked
public final class CopySettings {
    private CopySettings() {}

    public static void apply(Tx tx, Stamp stamp, OmCommand whole) {
        CopySettingsCommand command = whole.getCopySettings();
        Bucket old = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        PortableSettings wanted = command.getSettings();
        Bucket.Builder bucket =
                Portable.withSettings(old.toBuilder(), wanted.getBucket()).setModifiedMillis(stamp.timeMillis());
        if (bucket.getLayout() != old.getLayout()) {
            requireNew(tx, old);
            bucket.setRootDirectory(TreeTx.of(tx).newId());
        }
        // A bucket can't lose these once it has them.
        if (old.getObjectLock()) {
            bucket.setObjectLock(true).setVersioning(Versioning.ENABLED);
        } else if (Versions.areIn(old) && bucket.getVersioning() == Versioning.UNVERSIONED) {
            bucket.setVersioning(Versioning.SUSPENDED);
        }
        bucket.setKeyAcls(old.getKeyAcls() || bucket.getKeyAcls())
                .setPrefixAcls(old.getPrefixAcls() || wanted.getPrefixesCount() > 0)
                .setNotified(wanted.getConfigurationsList().stream().anyMatch(BucketConfiguration::hasNotification));
        tx.put(OmTables.BUCKETS, Rows.bucket(old.getVolume(), old.getName()), bucket.build());
        BucketCounts.change(tx, Namespace.volume(tx, old.getVolume()), 0, bucket.getSpaceQuota() - old.getSpaceQuota());
        PortableSettings present = Portable.settings(tx, old);
        copyConfigurations(tx, stamp, whole, old, present);
        String top = Rows.keysOf(old.getVolume(), old.getName());
        present.getPrefixesMap().keySet().stream()
                .filter(prefix -> !wanted.containsPrefixes(prefix))
                .forEach(prefix -> tx.delete(OmTables.PREFIXES, top + prefix));
        wanted.getPrefixesMap().forEach((prefix, row) -> tx.put(OmTables.PREFIXES, top + prefix, row));
    }

    private static void copyConfigurations(
            Tx tx, Stamp stamp, OmCommand whole, Bucket bucket, PortableSettings present) {
        CopySettingsCommand command = whole.getCopySettings();
        List<BucketConfiguration> wanted = command.getSettings().getConfigurationsList();
        for (BucketConfiguration old : present.getConfigurationsList()) {
            if (!wanted.contains(old) && old.getKind() != BucketConfigurationKind.OBJECT_LOCK) {
                tx.delete(
                        OmTables.BUCKET_CONFIGURATIONS,
                        Rows.bucketConfiguration(bucket.getVolume(), bucket.getName(), old.getKind()));
            }
        }
        for (BucketConfiguration one : wanted) {
            if (!present.getConfigurationsList().contains(one)) {
                NotificationRules rules =
                        one.getNotification().toBuilder().setUntested(true).build();
                if (command.getNotificationLimit() != 0) {
                    Notifications.begin(tx, stamp, whole.getCaller(), bucket, rules, command.getNotificationLimit());
                }
                Configurations.put(tx, stamp, bucket, one);
            }
        }
    }

    /** A mirror is created flat, because only gateways can ask its source. */
    private static void requireNew(Tx tx, Bucket bucket) {
        boolean hasSavedRows = Snapshots.hasChanges(tx, Rows.bucket(bucket.getVolume(), bucket.getName()), 0);
        try (Cursor<String, Key> keys =
                tx.scan(OmTables.KEYS, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            if (Directories.areIn(bucket) || Versions.areIn(bucket) || hasSavedRows || keys.next()) {
                throw new Refusal(
                        ErrorCode.INVALID_BUCKET_STATE,
                        "Bucket " + bucket.getName() + " has another layout than its source. Create a new mirror");
            }
        }
    }
}
