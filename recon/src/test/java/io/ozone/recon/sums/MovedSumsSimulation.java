package io.ozone.recon.sums;

import static io.ozone.recon.sums.SumsSimulation.all;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.RandomCommands;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.command.group.MovedRows;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.recon.sums.NamespaceView.Directory;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepCommand.Step;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A bucket moves to another group while random commands change it. Recon follows both groups from a random moment on,
 * and must show the same after the move as before its end.
 */
@Tag("slow")
@NullUnmarked
class MovedSumsSimulation {
    private static final String SECOND = "second";
    private static final OmStateMachine STATE = new OmStateMachine();

    private Random random;
    private long millis;

    /** An OM group, and Recon's copy of it. */
    private final class Followed {
        final MemoryStore om = new MemoryStore();
        final List<OmCommand> log = new ArrayList<>();
        final List<Long> times = new ArrayList<>();
        Disk disk = new Disk(om);
        SummingStore recon = new SummingStore(disk);

        OmReply submit(OmCommand command) {
            log.add(command);
            times.add(millis);
            millis += 700;
            OmReply reply = applyNext(om);
            switch (random.nextInt(40)) {
                case 0 -> {
                    disk = new Disk(om);
                    recon = new SummingStore(disk);
                }
                case 1, 2 -> recon = new SummingStore(disk);
                case 3, 4, 5, 6 -> recon.publish();
                case 7, 8, 9, 10, 11, 12 -> recon.countMore(1 + random.nextInt(20));
                case 13, 14 -> counted();
                default -> catchUp();
            }
            return reply;
        }

        private void catchUp() {
            while (recon.applied().index() < log.size() && !log.isEmpty()) {
                applyNext(recon);
            }
        }

        Reader counted() {
            catchUp();
            recon.publish();
            return count(recon);
        }

        private OmReply applyNext(AppliedStore store) {
            int index = (int) Math.max(0, store.applied().index()) + 1;
            Tx tx = store.begin();
            OmReply reply = STATE.apply(tx, new Stamp(index, times.get(index - 1)), log.get(index - 1));
            store.commit(STATE.failed(reply) ? store.begin() : tx, new Applied(1, index));
            return reply;
        }

        OmReply take(MoveStepCommand.Builder step) {
            return submit(OmCommand.newBuilder().setMoveStep(step).build());
        }
    }

    private static Reader count(SummingStore store) {
        return store.countMore(7) ? count(store) : store.reader();
    }

    @Test
    void theSumsOfAllGroupsAreThoseOfOne() {
        long moved = 0;
        for (long seed = 1; seed <= 60; seed++) {
            try {
                random = new Random(seed);
                millis = 1_000_000;
                moved += run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(moved).as("rows of keys that have moved").isGreaterThan(100);
    }

    private long run() {
        Followed root = new Followed();
        Followed second = new Followed();
        RandomCommands commands = new RandomCommands(random);
        Runnable change = () -> {
            OmCommand command = commands.next(root.om.reader(), millis);
            commands.applied(command, root.submit(command));
        };
        LongStream.range(0, 300).forEach(_ -> change.run());
        OmCommand.Builder join = OmCommand.newBuilder();
        join.getJoinRootBuilder().setName(SECOND).setFamily(1);
        second.submit(join.build());
        join.getAddGroupBuilder().setFamily(1).getGroupBuilder().setName(SECOND);
        root.submit(join.build());

        List<String> buckets =
                List.copyOf(all(root.om.reader(), OmTables.BUCKETS, null).keySet());
        if (buckets.isEmpty()) {
            return 0;
        }
        Move move = Move.newBuilder()
                .setBucket(buckets.get(random.nextInt(buckets.size())))
                .setNumber(1)
                .setTarget(SECOND)
                .build();
        if (!root.take(step(move, Step.LEAVE)).hasMoveStep()) {
            return 0;
        }
        second.take(step(move, Step.ARRIVE));
        for (int pages = 0; pages < 40; pages++) {
            copyPage(root, second, move);
            LongStream.range(0, 4).forEach(_ -> change.run());
        }
        Map<String, Object> before = shown(new NamespaceView(root.counted()));
        boolean arrives =
                random.nextInt(4) > 0 && root.take(step(move, Step.FREEZE)).hasMoveStep();
        while (arrives && !Homes.homeOf(second.om.reader(), move.getBucket()).hasLast()) {
            copyPage(root, second, move);
        }
        Move decided = move.toBuilder().setOwner(arrives ? SECOND : Homes.ROOT).build();
        for (Followed group : List.of(second, root)) {
            OmReply reply = group.take(step(decided, Step.SETTLE));
            while (reply.getMoveStep().getHome().getPhase() != Home.Phase.SETTLED) {
                reply = group.take(step(decided, Step.DROP));
            }
        }

        assertThat(shown(new NamespaceView(root.counted(), Map.of(SECOND, second.counted()), "")))
                .isEqualTo(before);
        return all(second.om.reader(), OmTables.KEYS, null).size();
    }

    private void copyPage(Followed source, Followed target, Move move) {
        Home arriving = Homes.homeOf(target.om.reader(), move.getBucket());
        MovePage page = MovedRows.read(source.om.reader(), move, arriving.getPosition(), random.nextInt(1, 400));
        assertThat(target.take(step(move, Step.RECEIVE).setPage(page).setAfterPages(arriving.getPages()))
                        .getMessage())
                .isEmpty();
    }

    private static MoveStepCommand.Builder step(Move move, Step step) {
        return MoveStepCommand.newBuilder().setMove(move).setStep(step);
    }

    private static Map<String, Object> shown(NamespaceView view) {
        Map<String, Object> shown = new TreeMap<>();
        for (Table<String, ?> table : List.of(SumTables.TOTALS, SumTables.CONTAINER_KEYS, OmTables.OPEN_KEYS)) {
            shown.put(table.name(), view.page(table, "", "", Integer.MAX_VALUE).keySet());
        }
        Source.ALL.forEach(source -> shown.put(source.name(), view.total(source)));
        for (long container = 0; container < 20; container++) {
            shown.put(
                    "container " + container,
                    List.of(view.whole().inContainer(container), view.holders(container, "", 1_000)));
        }
        addDirectory(view, view.root(), shown);
        return shown;
    }

    private static void addDirectory(NamespaceView view, Directory directory, Map<String, Object> shown) {
        shown.put("directory " + directory.path(), directory.amount());
        view.keysIn(directory, 1_000, (path, key) -> shown.put("key " + path, key));
        view.children(directory, 1_000).forEach(child -> addDirectory(view, child, shown));
    }
}
