package io.ozone.datanode.heartbeat;

import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.server.DaemonThreads;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;

/** The connections to all Storage Container Managers. All get every report; only their leader sends commands. */
public final class Heartbeats implements AutoCloseable {
    private record Link(ScmConnection connection, ReportQueue queue, Thread thread) {
        void stop() {
            connection.close();
            thread.interrupt();
        }
    }

    private final ThreadFactory threads = DaemonThreads.factory("heartbeat");
    private final PendingReports pendingReports;
    private final BiFunction<String, ReportQueue, ScmConnection> connect;
    /** By address. Guarded by this. */
    private final Map<String, Link> links = new LinkedHashMap<>();

    private Heartbeats(PendingReports pendingReports, BiFunction<String, ReportQueue, ScmConnection> connect) {
        this.pendingReports = pendingReports;
        this.connect = connect;
    }

    public static Heartbeats start(
            Settings settings,
            List<String> addresses,
            Channels channels,
            NodeState state,
            PendingReports pendingReports,
            Commands commands,
            Clock clock) {
        ScmConnection.Timing timing = new ScmConnection.Timing(
                settings.get(DatanodeSettings.HEARTBEAT_INTERVAL),
                settings.get(DatanodeSettings.HEARTBEAT_TIMEOUT),
                settings.get(DatanodeSettings.NODE_REPORT_INTERVAL),
                settings.get(DatanodeSettings.FULL_REPORT_INTERVAL));
        Heartbeats heartbeats = new Heartbeats(
                pendingReports,
                (address, queue) ->
                        new ScmConnection(address, channels, state, pendingReports, queue, commands, clock, timing));
        for (int i = 0; i < addresses.size(); i++) {
            heartbeats.open(addresses.get(i), pendingReports.queue(i));
        }
        return heartbeats;
    }

    private synchronized void open(String address, ReportQueue queue) {
        ScmConnection connection = connect.apply(address, queue);
        Link link = new Link(connection, queue, threads.newThread(connection));
        links.put(address, link);
        link.thread.start();
    }

    /** Connects to the SCMs that have joined their group, and leaves those that were removed. */
    public synchronized void follow(List<String> addresses) {
        for (String address : List.copyOf(links.keySet())) {
            if (!addresses.contains(address)) {
                Link link = links.remove(address);
                // An interrupt could close a file that the thread is writing for an answer.
                link.connection.close();
                pendingReports.removeQueue(link.queue);
            }
        }
        for (String address : addresses) {
            if (!links.containsKey(address)) {
                open(address, pendingReports.addQueue());
            }
        }
    }

    @Override
    public void close() {
        List<Link> open;
        synchronized (this) {
            open = List.copyOf(links.values());
        }
        open.forEach(Link::stop);
        try {
            for (Link link : open) {
                link.thread.join(2_000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
