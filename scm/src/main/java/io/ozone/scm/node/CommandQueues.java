package io.ozone.scm.node;

import io.ozone.common.time.Clock;
import io.ozone.wire.scm.DatanodeCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Queues of commands for each datanode, and the heartbeats that wait for them.
 *
 * <p>SCM never calls a datanode; it sends commands in heartbeat replies. A heartbeat that finds no command is held for
 * at most one interval and answered as soon as {@link #deliver} finds one, so commands need not wait for the next
 * heartbeat.
 *
 * <p>Background tasks offer a command again until the datanode's reports show its effect. The queue sends it at most
 * once per resend interval, so a lost reply delays a command by that time only.
 */
public final class CommandQueues {
    /** A held heartbeat. */
    public interface Waiter {
        void answer(List<DatanodeCommand> commands);
    }

    private static final int MAX_COMMANDS_IN_REPLY = 500;
    private static final int MAX_BYTES_IN_REPLY = 4 << 20;

    private final Clock clock;
    private final long resendNanos;
    private final long holdNanos;
    private final Map<String, Queue> queues = new ConcurrentHashMap<>();

    /**
     * @param resendAfter least time before a command of the same key is sent again
     * @param hold longest time that a heartbeat is held
     */
    public CommandQueues(Clock clock, Duration resendAfter, Duration hold) {
        this.clock = clock;
        this.resendNanos = resendAfter.toNanos();
        this.holdNanos = hold.toNanos();
    }

    /**
     * Queues a command, unless one of the same key is queued or was sent within the resend interval. It is sent with
     * the next heartbeat reply, or by {@link #deliver}.
     *
     * @param key what the command is about; the same for a repeated command
     * @return whether it was queued
     */
    public boolean offer(String uuid, String key, DatanodeCommand command) {
        Queue queue = queue(uuid);
        synchronized (queue) {
            Long sent = queue.sentNanos.get(key);
            if (sent != null && clock.nanos() - sent < resendNanos) {
                return false;
            }
            return queue.waiting.putIfAbsent(key, command) == null;
        }
    }

    /** Takes a command back, unless it was sent. */
    public void withdraw(String uuid, String key) {
        Queue queue = queue(uuid);
        synchronized (queue) {
            queue.waiting.remove(key);
        }
    }

    /** Answers the held heartbeats of datanodes that have queued commands. */
    public void deliver() {
        queues.values().forEach(this::deliver);
    }

    /**
     * Answers the heartbeat as soon as a command is queued. The datanode's previous heartbeat ends without commands.
     */
    public void await(String uuid, Waiter waiter) {
        Queue queue = queue(uuid);
        Waiter before;
        synchronized (queue) {
            before = queue.waiter;
            queue.waiter = waiter;
            queue.heldSinceNanos = clock.nanos();
        }
        if (before != null) {
            before.answer(List.of());
        }
        deliver(queue);
    }

    /** Forgets a heartbeat whose datanode has disconnected. */
    public void release(String uuid, Waiter waiter) {
        Queue queue = queue(uuid);
        synchronized (queue) {
            if (queue.waiter == waiter) {
                queue.waiter = null;
            }
        }
    }

    /** Answers heartbeats that were held for a whole interval, and forgets sent commands that may be sent again. */
    public void expire() {
        long now = clock.nanos();
        for (Queue queue : queues.values()) {
            Waiter expired = null;
            synchronized (queue) {
                queue.sentNanos.values().removeIf(sent -> now - sent >= resendNanos);
                if (queue.waiter != null && now - queue.heldSinceNanos >= holdNanos) {
                    expired = queue.waiter;
                    queue.waiter = null;
                }
            }
            if (expired != null) {
                expired.answer(List.of());
            }
        }
    }

    /** Drops all queued commands. */
    public void clear() {
        queues.keySet().forEach(this::reset);
    }

    /** Drops a datanode's commands and what was sent: after a new registration it may have lost them. */
    public void reset(String uuid) {
        Queue queue = queue(uuid);
        synchronized (queue) {
            queue.waiting.clear();
            queue.sentNanos.clear();
        }
    }

    private void deliver(Queue queue) {
        Waiter waiter;
        List<DatanodeCommand> commands;
        synchronized (queue) {
            if (queue.waiter == null || queue.waiting.isEmpty()) {
                return;
            }
            waiter = queue.waiter;
            queue.waiter = null;
            commands = take(queue);
        }
        waiter.answer(commands);
    }

    private List<DatanodeCommand> take(Queue queue) {
        List<DatanodeCommand> taken = new ArrayList<>();
        Iterator<Map.Entry<String, DatanodeCommand>> waiting =
                queue.waiting.entrySet().iterator();
        long now = clock.nanos();
        int bytes = 0;
        while (waiting.hasNext() && taken.size() < MAX_COMMANDS_IN_REPLY && bytes < MAX_BYTES_IN_REPLY) {
            Map.Entry<String, DatanodeCommand> next = waiting.next();
            bytes += next.getValue().getSerializedSize();
            taken.add(next.getValue());
            queue.sentNanos.put(next.getKey(), now);
            waiting.remove();
        }
        return taken;
    }

    private Queue queue(String uuid) {
        return queues.computeIfAbsent(uuid, key -> new Queue());
    }

    /** Guarded by itself. */
    private static final class Queue {
        final Map<String, DatanodeCommand> waiting = new LinkedHashMap<>();
        final Map<String, Long> sentNanos = new LinkedHashMap<>();
        Waiter waiter;
        long heldSinceNanos;
    }
}
