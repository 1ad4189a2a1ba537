package io.ozone.recon.copy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.Snapshot;
import io.ozone.om.home.Homes;
import io.ozone.recon.copy.NamespaceCopy.Status;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The copies of all OM groups. The root's copy names the others. Thread-safe. */
@NullMarked
public final class Copies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copies.class);

    private final OpenParts parts = new OpenParts();
    private final Path home;
    private final Channels channels;
    private final WriteLoad load;
    private final Clock clock;
    private final Metrics metrics;
    private final NamespaceCopy root;
    private final Map<String, NamespaceCopy> others = new ConcurrentSkipListMap<>();
    private volatile GroupState groups = GroupState.getDefaultInstance();

    /** @param home Recon's directory */
    public Copies(Path home, Channels channels, KnownPeers oms, WriteLoad load, Clock clock, Metrics metrics) {
        this.home = home;
        this.channels = channels;
        this.load = load;
        this.clock = clock;
        this.metrics = metrics;
        root = parts.add(new NamespaceCopy(home, new OmFeed(channels, oms), load, clock));
    }

    /** Lets the root's copy follow its log, and starts the copies of new groups. */
    public void schedule(PeriodicTasks tasks) {
        follow(tasks, "namespace", root, this::findGroups);
    }

    private static void follow(PeriodicTasks tasks, String name, NamespaceCopy copy, Runnable afterStep) {
        tasks.add(name, copy::interval, () -> {
            if (copy.step()) {
                tasks.trigger(name);
            }
            afterStep.run();
        });
        tasks.trigger(name);
    }

    private void findGroups() {
        try (Snapshot rows = root.snapshot()) {
            groups = Homes.stateOf(rows);
        } catch (OzoneException e) {
            return; // The status has the reason.
        }
        for (OmGroup group : groups.getOthersList()) {
            if (!others.containsKey(group.getName()) && groups.getName().equals(Homes.ROOT)) {
                begin(group.getName());
            }
        }
    }

    /** With a thread of its own, because a copy waits for a group that is down. */
    private void begin(String name) {
        Path directory = home.resolve("om-copy.groups").resolve(name);
        try {
            PrivateDirectories.createMissing(directory);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be created: %s", directory, IoReason.of(e));
        }
        KnownPeers oms = KnownPeers.following(() -> Homes.findGroup(groups, name)
                .<List<String>>map(OmGroup::getAddressesList)
                .orElse(List.of()));
        NamespaceCopy copy = parts.add(new NamespaceCopy(directory, new OmFeed(channels, oms), load, clock));
        follow(parts.add(new PeriodicTasks("recon", 1, clock, metrics)), "namespace of " + name, copy, () -> {});
        others.put(name, copy);
    }

    public Status statusOfRoot() {
        return root.status();
    }

    /** The index is the root's; the time and the obstacle are those of the copy that is furthest behind. */
    public Status status() {
        Status status = root.status();
        for (Map.Entry<String, NamespaceCopy> group : others.entrySet()) {
            Status own = group.getValue().status();
            status = new Status(
                    status.index(),
                    Math.min(status.asOfMillis(), own.asOfMillis()),
                    own.obstacle().isEmpty() ? status.obstacle() : inGroup(group.getKey(), own.obstacle()));
        }
        return status;
    }

    private static String inGroup(String name, String text) {
        return "In OM group " + name + ": " + text;
    }

    /** @throws OzoneException NOT_READY, with the reason, while a group has no whole copy */
    public <T> T read(Function<NamespaceView, T> query) {
        Status before = status();
        try (OpenParts snapshots = new OpenParts()) {
            Snapshot rows = snapshots.add(root.snapshot());
            GroupState state = Homes.stateOf(rows);
            if (!state.getName().equals(Homes.ROOT)) {
                throw Homes.notRoot(state);
            }
            Map<String, Snapshot> ofOthers = new TreeMap<>();
            state.getOthersList()
                    .forEach(group -> ofOthers.put(group.getName(), snapshots.add(snapshotOf(group.getName()))));
            return query.apply(new NamespaceView(rows, ofOthers, ofOthers.isEmpty() ? "" : findLag(before)));
        }
    }

    /** @param before the copies were read */
    private String findLag(Status before) {
        long settled = others.values().stream()
                .mapToLong(NamespaceCopy::settledMillis)
                .reduce(root.settledMillis(), Math::max);
        return before.obstacle().isEmpty() && before.asOfMillis() <= settled
                ? "Recon has not read the logs of all OM groups since a bucket has moved; ask again"
                : before.obstacle();
    }

    private Snapshot snapshotOf(String group) {
        try {
            return Optional.ofNullable(others.get(group))
                    .orElseThrow(() -> ErrorCode.NOT_READY.failure("Recon has no copy yet"))
                    .snapshot();
        } catch (OzoneException e) {
            throw new OzoneException(e.code(), inGroup(group, String.valueOf(e.getMessage())), e);
        }
    }

    /** For answers that are of use without the namespace; empty while it can't be read. */
    public <T> Optional<T> tryRead(Function<NamespaceView, T> query) {
        try {
            return Optional.of(read(query));
        } catch (OzoneException e) {
            LOG.debug("The namespace can't be read", e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
