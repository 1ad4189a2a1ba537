package io.ozone.simulation.cluster;

import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeServer;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.om.OmServer;
import io.ozone.scm.ScmServer;
import io.ozone.simulation.runtime.Fields;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedDisk;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.wire.datanode.BlockRow;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An OM, an SCM or a datanode on its machine. */
final class Daemon {
    private static final long DISK_BYTES = 8 << 20;
    private static final int LONGEST_STOP_SECONDS = 90;

    private static final List<Class<?>> BUGS = List.of(
            NullPointerException.class,
            IndexOutOfBoundsException.class,
            ClassCastException.class,
            ConcurrentModificationException.class,
            AssertionError.class);

    enum Role {
        OM,
        SCM,
        DATANODE
    }

    final Role role;
    final SimulatedMachine machine;
    final Path home;
    final SimulatedDisk systemDisk;
    final List<SimulatedDisk> dataDisks = new ArrayList<>();
    final Map<String, String> settings = new TreeMap<>();
    /** A fault or the operator works on this daemon, and others leave it alone. */
    boolean busy;
    /** After an error of its disk, a datanode may take a replica for damaged and be unable to record that. */
    boolean seesErrors;
    /** Whether it is empty, and must join its group. */
    boolean joins;
    /** Of an OM; empty = the root. */
    String group = "";

    /** Known once the datanode has started. */
    String uuid = "";

    private final Journal journal;
    /** What {@link #rows} has read from stores that the process does not have open, by their directories. */
    private final Map<Path, Map<Long, Map<Long, BlockRow>>> storedRows = new HashMap<>();

    /** When a fault or the datanode itself has last destroyed something of a container here. */
    private final Map<Long, Duration> losses = new HashMap<>();

    private SimulatedProcess process;
    private AutoCloseable server;
    private boolean wanted;

    Daemon(Role role, String name, String address, Path root, Journal journal) {
        this.role = role;
        this.journal = journal;
        machine = new SimulatedMachine(name, address);
        home = root.resolve(name);
        systemDisk = machine.addDisk(home.resolve("system"), DISK_BYTES);
    }

    SimulatedDisk addDisk() {
        SimulatedDisk disk = machine.addDisk(home.resolve("disk" + (dataDisks.size() + 1)), DISK_BYTES);
        dataDisks.add(disk);
        return disk;
    }

    /** The directory of a datanode's Raft logs. */
    Path logs() {
        return systemDisk.root().resolve("logs");
    }

    /** Where the files of a directory are while its disk is not mounted. */
    static Path unmounted(Path directory) {
        return Path.of(directory + "-unmounted");
    }

    /** What is left of deleted replicas and of unfinished copies. */
    List<Path> leftovers() {
        return ((Volumes) Fields.read(server, "storage", "volumes"))
                .working().stream()
                        .flatMap(volume -> Stream.of(volume.deletedContainers(), volume.incomingContainers()))
                        .flatMap(directory -> Directories.list(directory).stream())
                        .toList();
    }

    private Optional<Container> replica(long container) {
        return isUp()
                ? Optional.ofNullable(Fields.read(server, "storage"))
                        .flatMap(storage -> ((Containers) Fields.read(storage, "containers")).find(container))
                : Optional.empty();
    }

    boolean serves(long container, Path directory) {
        return replica(container)
                .filter(used -> directory.equals(Fields.read(used, "directory"))
                        && !used.state().isOffline()
                        && !used.isLeaving())
                .isPresent();
    }

    boolean usesOtherThan(long container, Path directory) {
        return replica(container)
                .filter(used -> !directory.equals(Fields.read(used, "directory")) && !used.isLeaving())
                .isPresent();
    }

    void noteLoss(long container) {
        noteLoss(container, Duration.ZERO);
    }

    /** @param hidden how long the datanode itself may take to notice it */
    void noteLoss(long container, Duration hidden) {
        losses.merge(container, Scheduler.elapsed().plus(hidden), (one, other) -> Collections.max(List.of(one, other)));
    }

    void deleteRow(Ledger.BlockName block) {
        Store store = replica(block.container()).orElseThrow().volume().store();
        Batch batch = store.batch();
        batch.delete(VolumeTables.BLOCKS, RowKey.of(block.container(), block.local()));
        store.write(batch);
    }

    Optional<Duration> lastLoss(long container) {
        return Optional.ofNullable(losses.get(container));
    }

    boolean hasDeleted(Ledger.BlockName block) {
        return replica(block.container())
                .filter(used ->
                        !used.state().isOffline() && used.deletedBlocks().contains(block.local()))
                .isPresent();
    }

    boolean keeps(long container) {
        return replica(container).filter(used -> !used.isLeaving()).isPresent();
    }

    Optional<Integer> keptIndex(Ledger.BlockName block) {
        return replica(block.container())
                .filter(used -> !used.isLeaving() && !used.state().isOffline() && used.hasOrDeleted(block.local()))
                .map(Container::replicaIndex);
    }

    /** Whether it is moving, copying or reconciling its replica. */
    boolean exports(long container) {
        return replica(container).filter(Container::isExported).isPresent();
    }

    boolean isDeleting(long container) {
        return replica(container).filter(Container::isLeaving).isPresent();
    }

    /** The blocks of a container in one of this datanode's stores, by their local ids. */
    Map<Long, BlockRow> rows(Path store, long container) {
        Store open = process == null ? null : process.stores().get(store);
        if (open != null) {

            try {
                return scan(open, RowKey.of(container)).getOrDefault(container, Map.of());
            } catch (OzoneException e) {
                process.stores().remove(store); // the datanode has closed it
            }
        }
        Map<Long, Map<Long, BlockRow>> rows = storedRows.get(store);
        if (rows == null) {
            try (Store closed = Store.openReadOnly(store)) {
                rows = closed.families().contains(VolumeTables.BLOCKS.name()) ? scan(closed, null) : Map.of();
            }
            // A process that is starting will open the store.
            if (isUp() || !process.isAlive()) {
                storedRows.put(store, rows);
            }
        }
        return rows.getOrDefault(container, Map.of());
    }

    private static Map<Long, Map<Long, BlockRow>> scan(Store store, RowKey prefix) {
        Map<Long, Map<Long, BlockRow>> found = new HashMap<>();
        try (Cursor<RowKey, BlockRow> rows = store.scan(VolumeTables.BLOCKS, prefix, null)) {
            while (rows.next()) {
                found.computeIfAbsent(rows.key().part(0), any -> new TreeMap<>())
                        .put(rows.key().part(1), rows.value());
            }
        }
        return found;
    }

    SimulatedProcess process() {
        return process;
    }

    /** Null unless it is up. */
    AutoCloseable server() {
        return server;
    }

    boolean isUp() {
        return process != null && process.isAlive() && server != null;
    }

    void start() {
        wanted = true;
        server = null;
        storedRows.clear();
        SimulatedProcess started = machine.start();
        process = started;
        started.onUncaught(this::threadEnded);
        started.execute(() -> {
            try {
                server = serve();
            } catch (OzoneException | UncheckedIOException e) {
                exit(e);
            } catch (RuntimeException e) {
                threadEnded(e);
                exit(e);
            }
        });
    }

    private void threadEnded(Throwable failure) {
        journal.detail("%s: a thread ended with %s", this, failure);
        if (BUGS.stream().anyMatch(type -> type.isInstance(failure))) {
            journal.violation("%s has a bug: %s at %s", this, failure, List.of(failure.getStackTrace()));
        }
    }

    Settings ownSettings() {
        Map<String, String> own = new TreeMap<>(settings);
        own.put("ozone.metadata.dirs", systemDisk.root().toString());
        own.put("hdds.datanode.hostname", machine.address());
        own.put("hdds.container.ratis.datanode.storage.dir", logs().toString());
        own.put(
                "hdds.datanode.dir",
                dataDisks.stream().map(disk -> disk.root().toString()).collect(Collectors.joining(",")));
        return Settings.of(own);
    }

    private AutoCloseable serve() {
        Settings values = ownSettings();
        switch (role) {
            case OM -> {
                if (joins) {
                    OmServer.bootstrap(values, false);
                    joins = false;
                }
                OmServer.init(values);
                return OmServer.start(values, this::exit, reason -> {});
            }
            case SCM -> {
                // With a primordial node, each SCM runs both commands, and the wrong one does nothing.
                ScmServer.init(values);
                if (settings.containsKey("ozone.scm.primordial.node.id")) {
                    ScmServer.bootstrap(values);
                }
                return ScmServer.start(values, this::exit);
            }
            default -> {
                DatanodeServer datanode = DatanodeServer.start(values);
                uuid = datanode.uuid();
                return datanode;
            }
        }
    }

    private void exit(Throwable reason) {
        SimulatedProcess self = SimulatedProcess.current();
        if (self.isAlive()) {
            journal.note("%s exits: %s", this, reason);
        }
        self.exit();
    }

    /** Starts a daemon again that has ended by itself, as a service manager does. */
    void supervise() {
        SimulatedProcess ended = process;
        if (wanted && !ended.isAlive()) {
            ended.kill();
            if (wanted && process == ended) {
                start();
            }
        }
    }

    void kill() {
        wanted = false;
        process.kill();
    }

    void cutPower() {
        wanted = false;
        machine.cutPower();
    }

    /** Kills the daemon, and makes its files safe to copy or move. */
    void shutDownMachine() {
        kill();
        machine.settleDisks();
    }

    /** Copies all directories, as a snapshot of the machine does. */
    Path backUp() {
        Path backup = Path.of(home + "-backup");
        shutDownMachine();
        Directories.copy(home, backup);
        start();
        return backup;
    }

    /** As SIGTERM, and then SIGKILL. */
    void stop() {
        wanted = false;
        if (isUp()) {
            AutoCloseable running = server;
            server = null;
            process.execute(() -> {
                try {
                    running.close();
                } catch (Exception e) {
                    exit(e);
                }
                SimulatedProcess.current().exit();
            });
            for (int i = 0; i < LONGEST_STOP_SECONDS && process.isAlive(); i++) {
                Scheduler.delay(Duration.ofSeconds(1));
            }
        }
        kill();
    }

    @Override
    public String toString() {
        return machine.name();
    }
}
