package io.ozone.om.notification;

import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Notification;
import io.ozone.wire.om.NotificationTarget;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SettleNotificationsCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes events queued for targets that are no longer configured. */
public final class NotificationCleanup implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(NotificationCleanup.class);
    private static final int BATCH = 1000;

    private final Proposals proposals;
    private final Set<String> names;

    /** @param names configured targets */
    public NotificationCleanup(Proposals proposals, Set<String> names) {
        this.proposals = proposals;
        this.names = names;
    }

    @Override
    public void run() throws InterruptedException {
        for (String target : removed()) {
            drop(target);
        }
    }

    private List<String> removed() {
        List<String> removed = new ArrayList<>();
        if (!proposals.isLeader()) {
            return removed;
        }
        try (Snapshot rows = proposals.rows();
                Cursor<String, NotificationTarget> targets = rows.scan(OmTables.NOTIFICATION_TARGETS, null, null)) {
            while (targets.next()) {
                if (!names.contains(Rows.targetOf(targets.key()))) {
                    removed.add(Rows.targetOf(targets.key()));
                    LOG.warn(
                            "Drops {} events queued for target {}, which is no longer in"
                                    + " ozone.om.notification.webhook.names",
                            targets.value().getPending(),
                            Rows.targetOf(targets.key()));
                }
            }
        }
        return removed;
    }

    /** Deletes the queued events in batches. The last command, which has no rows, deletes the target's own row. */
    private void drop(String target) throws InterruptedException {
        boolean more = true;
        String done = null;
        while (more && proposals.isLeader()) {
            List<String> waiting = waiting(target, done);
            proposals.propose(OmCommand.newBuilder()
                    .setSettleNotifications(SettleNotificationsCommand.newBuilder()
                            .setTarget(target)
                            .addAllRows(waiting)
                            .setRemoved(true))
                    .build());
            more = !waiting.isEmpty();
            done = more ? waiting.get(waiting.size() - 1) : done;
        }
    }

    private List<String> waiting(String target, String after) {
        List<String> waiting = new ArrayList<>();
        try (Snapshot rows = proposals.rows();
                Cursor<String, Notification> events =
                        rows.scan(OmTables.NOTIFICATIONS, Rows.notificationsOf(target), after)) {
            while (waiting.size() < BATCH && events.next()) {
                waiting.add(events.key());
            }
        }
        return waiting;
    }
}
