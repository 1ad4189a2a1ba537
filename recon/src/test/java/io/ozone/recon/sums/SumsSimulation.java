package io.ozone.recon.sums;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.Commands;
import io.ozone.om.RandomCommands;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random commands run on OM's store. Recon starts from a checkpoint somewhere in between, counts it while entries
 * arrive in batches, and is killed now and then. In the end it has OM's rows, the sums of a count from nothing, and
 * the sizes that OM's own view of the keys gives.
 */
@Tag("slow")
class SumsSimulation {
    private static final int COMMANDS = 600;
    private static final OmStateMachine STATE = new OmStateMachine();

    @Test
    void sumsFollowTheLogThroughTheFirstCountAndRestarts() {
        long directories = 0;
        for (long seed = 1; seed <= 200; seed++) {
            try {
                directories += run(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(directories).as("directories that were compared").isGreaterThan(500);
    }

    private static long run(Random random) {
        RandomCommands commands = new RandomCommands(random);
        MemoryStore om = new MemoryStore();
        List<OmCommand> log = new ArrayList<>();
        Disk disk = null;
        int checkpoint = random.nextInt(COMMANDS);
        for (int i = 0; i < COMMANDS; i++) {
            if (i == checkpoint) {
                disk = new Disk(om);
            }
            log.add(commands.next(om.reader(), time(i + 1)));
            commands.applied(log.get(i), applyNext(om, log));
        }

        SummingStore recon = new SummingStore(disk);
        while (recon.applied().index() < COMMANDS) {
            switch (random.nextInt(30)) {
                case 0 -> recon = new SummingStore(disk);
                case 1, 2 -> recon.publish();
                case 3, 4, 5, 6 -> recon.countMore(1 + random.nextInt(4));
                default -> applyNext(recon, log);
            }
        }
        recon.publish();
        Reader followed = counted(recon);
        Reader anew = counted(new SummingStore(new Disk(om)));
        for (Table<?, ?> table : SumTables.SCHEMA.tables()) {
            if (!table.equals(SumTables.PROGRESS)) {
                assertThat(all(followed, table, null)).as(table.name()).isEqualTo(all(anew, table, null));
            }
        }
        NamespaceView view = new NamespaceView(followed);
        Map<String, Key> keys = keysOf(om.reader());
        checkContainers(view, keys);
        all(om.reader(), OmTables.SAVED_ROWS, null)
                .forEach((row, saved) -> checkContainers(view, Map.of(Snapshots.describe(om.reader(), row), saved)));
        return check(view, view.root(), keys);
    }

    @Test
    void sumsAreNotShownBeforeAllIsCounted() {
        SummingStore recon = new SummingStore(new Disk(new MemoryStore()));
        applyNext(recon, List.of(Commands.of(Commands.volume("vol1"))));
        recon.countMore(10);

        assertThatThrownBy(() -> new NamespaceView(recon.reader())).hasMessageContaining("1 rows so far");
    }

    @Test
    void rowsThatShareABlockAndAnObjectIdAreCountedAndListedSeparately() {
        List<OmCommand> log = List.of(Commands.of(Commands.volume("v")), Commands.of(Commands.bucket("v", "b")));
        SummingStore recon = new SummingStore(new Disk(new MemoryStore()));
        log.forEach(command -> applyNext(recon, log));
        Key.Builder key = Key.newBuilder().setObjectId(5).setLength(100);
        key.addBlocksBuilder().setLength(100).getIdBuilder().setContainerId(7).setLocalId(1);
        Tx copy = recon.begin();
        List.of("/v/b/copy", "/v/b/original").forEach(row -> copy.put(OmTables.KEYS, row, key.build()));
        recon.commit(copy, new Applied(1, 3));

        NamespaceView both = new NamespaceView(counted(recon));
        assertThat(both.root().amount().getBytes()).isEqualTo(200);
        assertThat(both.holders(7, "", 10))
                .map(NamespaceView.Holder::row)
                .containsExactly("/v/b/copy", "/v/b/original");

        Tx deletion = recon.begin();
        deletion.delete(OmTables.KEYS, "/v/b/original");
        recon.commit(deletion, new Applied(1, 4));
        recon.publish();

        NamespaceView one = new NamespaceView(recon.reader());
        assertThat(one.root().amount().getBytes()).isEqualTo(100);
        assertThat(one.inContainer(7).getCount()).isEqualTo(1);
        assertThat(one.holders(7, "", 10)).map(NamespaceView.Holder::row).containsExactly("/v/b/copy");
    }

    @Test
    void oddAndDeepNamesOfAFlatBucketAreCounted() {
        List<OmCommand> log =
                new ArrayList<>(List.of(Commands.of(Commands.volume("v")), Commands.of(Commands.bucket("v", "b"))));
        for (String name : List.of("a//b", "a/", "/a", "d/".repeat(400) + "k")) {
            log.add(Commands.of(Commands.open("v", "b", name).setCommit(Commands.commit("v", "b", name, 0))));
        }
        SummingStore recon = new SummingStore(new Disk(new MemoryStore()));
        log.forEach(command -> applyNext(recon, log));

        NamespaceView view = new NamespaceView(counted(recon));
        List<String> inA = new ArrayList<>();
        view.keysIn(view.directory("v/b/a/").orElseThrow(), 10, (path, key) -> inA.add(path));
        assertThat(inA).containsExactly("/v/b/a/", "/v/b/a//b");
        assertThat(view.root().amount().getCount()).isEqualTo(4);
        assertThat(view.root().amount().getDirectories()).isEqualTo(1 + DirectorySums.PREFIX_LEVELS);
    }

    @Test
    void theNamelessRowThatAnEarlierReleaseStoredForATreesPrefixStopsNoCount() {
        OmCommand change = OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(AclObject.PREFIX_ACL)
                        .setVolume("v")
                        .setBucket("b")
                        .setName("/")
                        .setChange(AclChange.SET_ACL))
                .build();
        List<OmCommand> log = List.of(
                Commands.of(Commands.volume("v")),
                Commands.of(Commands.bucket("v", "b").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)),
                change,
                Commands.of(Commands.open("v", "b", "k").setCommit(Commands.commit("v", "b", "k", 0))));
        MemoryStore om = new MemoryStore();
        SummingStore following = new SummingStore(new Disk(om));
        counted(following);
        for (int i = 0; i < log.size(); i++) {
            applyNext(om, log);
            applyNext(following, log);
        }
        following.publish();

        assertThat(om.reader().contains(OmTables.KEYS, "")).isTrue();
        for (SummingStore recon : List.of(following, new SummingStore(new Disk(om)))) {
            assertThat(new NamespaceView(counted(recon)).root().amount().getCount())
                    .isEqualTo(1);
        }
    }

    private static long time(long index) {
        return 1_000_000 + 700 * index;
    }

    private static OmReply applyNext(AppliedStore store, List<OmCommand> log) {
        int index = (int) Math.max(0, store.applied().index()) + 1;
        Tx tx = store.begin();
        OmReply reply = STATE.apply(tx, new Stamp(index, time(index)), log.get(index - 1));
        store.commit(STATE.failed(reply) ? store.begin() : tx, new Applied(1, index));
        return reply;
    }

    private static Reader counted(SummingStore store) {
        return store.countMore(1000) ? counted(store) : store.reader();
    }

    /** All versions by their whole names, as OM's queries see them. */
    private static Map<String, Key> keysOf(Reader om) {
        Map<String, Key> keys = all(om, OmTables.VERSIONS, null);
        all(om, OmTables.BUCKETS, null)
                .keySet()
                .forEach(bucket -> keys.putAll(all(new TreeReader(om), OmTables.KEYS, bucket + "/")));
        keys.values().removeIf(key -> key.getDeleteMarker() || Directories.isDirectory(key));
        return keys;
    }

    private static long check(NamespaceView view, NamespaceView.Directory directory, Map<String, Key> keys) {
        String prefix = directory.pathOf("");
        List<Key> below = keys.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(keys::get)
                .toList();
        assertThat(directory.amount().getCount()).as(prefix).isEqualTo(below.size());
        assertThat(directory.amount().getReplicatedBytes())
                .as(prefix)
                .isEqualTo(below.stream().mapToLong(Quotas::replicatedBytes).sum());
        long directories = view.children(directory, 1000).stream()
                .mapToLong(child -> check(view, child, keys) + (child.depth() > 2 ? 1 : 0))
                .sum();
        assertThat(directory.amount().getDirectories()).as(prefix).isEqualTo(directories);
        return directories;
    }

    private static void checkContainers(NamespaceView view, Map<String, Key> keys) {
        keys.forEach((name, key) -> key.getBlocksList()
                .forEach(block -> assertThat(
                                SharedBlocks.resolve(view.rows(), block).equals(block)
                                        ? view.holders(block.getId().getContainerId(), "", 1000)
                                        : view.holdersOf(block.getId().getContainerId(), "", 1000, block::equals))
                        .extracting(NamespaceView.Holder::path)
                        .contains(Optional.of(name.split("\0", -1)[0]))));
    }

    static <K, V> Map<K, V> all(Reader reader, Table<K, V> table, K prefix) {
        Map<K, V> rows = new LinkedHashMap<>();
        try (Cursor<K, V> cursor = reader.scan(table, prefix, null)) {
            while (cursor.next()) {
                rows.put(cursor.key(), cursor.value());
            }
        }
        return rows;
    }
}
