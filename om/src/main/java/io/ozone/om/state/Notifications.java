package io.ozone.om.state;

import io.ozone.common.checksum.KeyEtags;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Notification;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.NotificationRule;
import io.ozone.wire.om.NotificationRules;
import io.ozone.wire.om.NotificationTarget;

/**
 * Queues events about keys for the targets in the buckets' notification rules. An event is stored in the transaction of
 * the change itself, so neither exists without the other. The leader delivers events later.
 *
 * <p>An event gets the next sequence number of its target, which is the order of delivery. The number begins with the
 * number of the command, so it grows even when the target's row was deleted in between.
 */
public final class Notifications {
    /** A command has fewer than 2^12 events: it deletes at most 1,000 keys. */
    private static final int ENTRY_BITS = 12;

    private Notifications() {}

    /**
     * Queues an event, when the bucket has a rule for it.
     *
     * @param caller whose command changed the key; the default instance = a background task
     * @param key the changed or new version
     */
    public static void add(
            Tx tx, Stamp stamp, Caller caller, Bucket bucket, NotificationEvent event, String name, Key key) {
        if (!bucket.getNotified()) {
            return;
        }
        for (NotificationRule rule : rules(tx, bucket).getRulesList()) {
            if (isAbout(rule, event, name)) {
                enqueue(
                        tx,
                        stamp,
                        rule.getTarget(),
                        described(stamp, caller, bucket, event)
                                .setRuleId(rule.getId())
                                .setKey(name)
                                .setSize(key.getLength())
                                .setEtag(
                                        stamp.version() >= ClusterVersion.FILE_LEASES
                                                ? KeyEtags.of(key)
                                                : key.getEtag())
                                .setVersionId(Versions.idIn(bucket, key)));
                return;
            }
        }
    }

    /**
     * Queues the event of a key that was written in one piece. Every write calls this, so the bucket's flag is checked
     * first.
     */
    public static void addWritten(Tx tx, Stamp stamp, Caller caller, Bucket bucket, String name, Key key) {
        if (bucket.getNotified()) {
            add(tx, stamp, caller, bucket, creation(caller), name, key);
        }
    }

    private static NotificationEvent creation(Caller caller) {
        return switch (caller.getOperation()) {
            case "PostObject" -> NotificationEvent.OBJECT_CREATED_POST;
            case "CopyObject" -> NotificationEvent.OBJECT_CREATED_COPY;
            default -> NotificationEvent.OBJECT_CREATED_PUT;
        };
    }

    /**
     * Called when a bucket gets rules: creates the rows of their targets, and queues a test event for each.
     *
     * @param limit most events queued for one target
     */
    public static void begin(Tx tx, Stamp stamp, Caller caller, Bucket bucket, NotificationRules rules, long limit) {
        rules.getRulesList().stream()
                .map(NotificationRule::getTarget)
                .distinct()
                .forEach(target -> {
                    addTarget(tx, target, limit);
                    if (!rules.getUntested()) {
                        enqueue(tx, stamp, target, described(stamp, caller, bucket, NotificationEvent.TEST_EVENT));
                    }
                });
    }

    /** @param limit most events queued for it */
    public static void addTarget(Tx tx, String target, long limit) {
        NotificationTarget row = tx.get(OmTables.NOTIFICATION_TARGETS, Rows.target(target))
                .orElse(NotificationTarget.getDefaultInstance());
        tx.put(
                OmTables.NOTIFICATION_TARGETS,
                Rows.target(target),
                row.toBuilder().setLimit(limit).build());
    }

    private static NotificationRules rules(Tx tx, Bucket bucket) {
        return tx.get(
                        OmTables.BUCKET_CONFIGURATIONS,
                        Rows.bucketConfiguration(
                                bucket.getVolume(), bucket.getName(), BucketConfigurationKind.NOTIFICATION))
                .map(BucketConfiguration::getNotification)
                .orElse(NotificationRules.getDefaultInstance());
    }

    private static boolean isAbout(NotificationRule rule, NotificationEvent event, String name) {
        return rule.getEventsList().contains(event)
                && name.startsWith(rule.getPrefix())
                && name.endsWith(rule.getSuffix());
    }

    private static Notification.Builder described(Stamp stamp, Caller caller, Bucket bucket, NotificationEvent event) {
        return Notification.newBuilder()
                .setEvent(event)
                .setBucket(bucket.getName())
                .setBucketOwner(bucket.getOwner())
                .setTimeMillis(stamp.timeMillis())
                .setUser(caller.getUser())
                .setSourceAddress(caller.getSourceAddress())
                .setRequestId(caller.getRequestId());
    }

    /** Skips targets without a row: they are no longer configured, so nobody would deliver the event. */
    private static void enqueue(Tx tx, Stamp stamp, String target, Notification.Builder event) {
        NotificationTarget row =
                tx.get(OmTables.NOTIFICATION_TARGETS, Rows.target(target)).orElse(null);
        if (row == null) {
            return;
        }
        NotificationTarget.Builder changed = row.toBuilder();
        if (row.getPending() >= row.getLimit()) {
            changed.setDropped(row.getDropped() + 1);
        } else {
            long sequence = Math.max(row.getLast() + 1, stamp.index() << ENTRY_BITS);
            changed.setPending(row.getPending() + 1).setLast(sequence);
            tx.put(OmTables.NOTIFICATIONS, Rows.notification(target, sequence), event.build());
        }
        tx.put(OmTables.NOTIFICATION_TARGETS, Rows.target(target), changed.build());
    }
}
