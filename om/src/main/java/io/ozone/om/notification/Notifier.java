package io.ozone.om.notification;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.NotificationTarget;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Delivers events to all targets, each on its own thread.
 *
 * <p>The targets can change while OM runs. A queue belongs to a target's name, so a new endpoint receives the events
 * that the old endpoint has not accepted.
 */
public final class Notifier implements AutoCloseable {
    private record Sender(Webhook webhook, PeriodicTasks thread) {
        void stop() {
            webhook.close();
            thread.close();
        }
    }

    private final Proposals proposals;
    private final Duration interval;
    private final DeliveryOptions options;
    private final Supplier<Reader> rows;
    private final Clock clock;
    private final Metrics metrics;
    private final Map<String, Sender> senders = new ConcurrentHashMap<>();
    private final Set<String> everConfigured = ConcurrentHashMap.newKeySet();
    private boolean closed;

    /**
     * Begins without targets.
     *
     * @param interval between two checks for queued events
     * @param rows the latest rows of this replica
     */
    public Notifier(
            Proposals proposals,
            Duration interval,
            DeliveryOptions options,
            Supplier<Reader> rows,
            Clock clock,
            Metrics metrics) {
        this.proposals = proposals;
        this.interval = interval;
        this.options = options;
        this.rows = rows;
        this.clock = clock;
        this.metrics = metrics;
    }

    /** A view of the names of the current targets. */
    public Set<String> names() {
        return senders.keySet();
    }

    /**
     * A view of the targets whose queues must be kept. It includes removed targets, because a bucket can queue an event
     * at any time after the check in {@link #prepare}.
     */
    public Set<String> everConfigured() {
        return everConfigured;
    }

    /**
     * Returns the step that makes these the targets.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when a target with queued events would be removed
     */
    public synchronized Runnable prepare(List<Webhook> webhooks) {
        Map<String, Webhook> next = new HashMap<>();
        webhooks.forEach(webhook -> next.put(webhook.name(), webhook));
        for (String name : senders.keySet()) {
            long pending = next.containsKey(name) ? 0 : target(name).getPending();
            if (pending > 0) {
                throw ErrorCode.CONFIGURATION.failure(
                        "The webhook %s still has %d queued events. Keep it in ozone.om.notification.webhook.names"
                                + " until no bucket names it and its events are delivered. To discard the events,"
                                + " restart the OMs without the webhook",
                        name, pending);
            }
        }
        return () -> switchTo(next);
    }

    private synchronized void switchTo(Map<String, Webhook> next) {
        if (closed) {
            return;
        }
        senders.forEach((name, sender) -> {
            if (!next.containsKey(name)) {
                senders.remove(name);
                sender.stop();
            }
        });
        next.values().forEach(this::sendTo);
    }

    private void sendTo(Webhook webhook) {
        Sender old = senders.get(webhook.name());
        if (old != null) {
            if (old.webhook().postsLike(webhook)) {
                return;
            }
            // Two senders at once would break the order of the events.
            old.stop();
        }
        if (everConfigured.add(webhook.name())) {
            describe(webhook.name());
        }
        PeriodicTasks thread = new PeriodicTasks("om-notifier", 1, clock, metrics);
        thread.add(webhook.name(), interval, new NotificationDelivery(proposals, webhook, options, clock, metrics));
        senders.put(webhook.name(), new Sender(webhook, thread));
    }

    private void describe(String name) {
        metrics.gauge(
                "ozone.om.notifications.pending",
                "Shows the number of events that are queued for a webhook target. All OMs report the same value.",
                () -> target(name).getPending(),
                "target",
                name);
        metrics.gauge(
                "ozone.om.notifications.dropped",
                "Shows the number of events that were dropped because the webhook target's queue was full. All OMs"
                        + " report the same value.",
                () -> target(name).getDropped(),
                "target",
                name);
    }

    private NotificationTarget target(String name) {
        return rows.get()
                .get(OmTables.NOTIFICATION_TARGETS, Rows.target(name))
                .orElse(NotificationTarget.getDefaultInstance());
    }

    @Override
    public synchronized void close() {
        closed = true;
        senders.values().forEach(Sender::stop);
        senders.clear();
    }
}
