package io.ozone.om.command.notification;

import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.NotificationTarget;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SettleNotificationsCommand;

/**
 * Deletes delivered events, and updates the number of queued events and the limit of their target. Missing rows are no
 * error: two leaders may have delivered the same event.
 */
public final class SettleNotifications {
    private SettleNotifications() {}

    public static OmReply apply(Tx tx, Stamp stamp, SettleNotificationsCommand command) {
        int forgotten = 0;
        for (String row : command.getRowsList()) {
            if (tx.contains(OmTables.NOTIFICATIONS, row)) {
                tx.delete(OmTables.NOTIFICATIONS, row);
                forgotten++;
            }
        }
        String target = Rows.target(command.getTarget());
        NotificationTarget row =
                tx.get(OmTables.NOTIFICATION_TARGETS, target).orElse(NotificationTarget.getDefaultInstance());
        long pending = row.getPending() - forgotten;
        if (command.getRemoved() && pending == 0) {
            tx.delete(OmTables.NOTIFICATION_TARGETS, target);
        } else {
            NotificationTarget.Builder changed = row.toBuilder().setPending(pending);
            if (!command.getRemoved()) {
                changed.setLimit(command.getLimit());
            }
            tx.put(OmTables.NOTIFICATION_TARGETS, target, changed.build());
        }
        return OmReply.getDefaultInstance();
    }
}
