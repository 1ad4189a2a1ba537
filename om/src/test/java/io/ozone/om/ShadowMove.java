package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Codec;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.command.group.MovedRows;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepCommand.Step;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.om.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Moves a bucket of a simulated root to another group, in steps between the simulation's own commands. Each move is
 * compared with its source and then given up, so the simulation needs to know nothing of it. Earlier steps arrive
 * again.
 */
final class ShadowMove {
    private static final String TARGET = "second";

    /** Of the tables whose rows can begin with a bucket's name, these stay. Any other must arrive. */
    private static final Set<Table<?, ?>> STAYING =
            Set.of(OmTables.DELETED, OmTables.LINKS, OmTables.HOMES, OmTables.MOVES, OmTables.MOVE_LOG);

    private record Sent(boolean toTarget, OmCommand command) {}

    private final Random random;
    private final Reader source;
    private final Function<OmCommand, OmReply> atSource;
    private final MemoryStore target = new MemoryStore();
    private final List<Sent> sent = new ArrayList<>();
    private final Set<String> seen;
    private long targetIndex;
    private long numbers;
    private Move move;

    /** @param seen gets the names of the tables whose rows were compared */
    ShadowMove(Random random, Reader source, Function<OmCommand, OmReply> atSource, Set<String> seen) {
        this.random = random;
        this.source = source;
        this.atSource = atSource;
        this.seen = seen;
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getAddGroupBuilder().setFamily(1).getGroupBuilder().setName(TARGET);
        assertThat(atSource.apply(command.build()).getError()).isEmpty();
        command.getJoinRootBuilder().setName(TARGET).setFamily(1);
        assertThat(atTarget(command.build()).getError()).isEmpty();
    }

    /** @param bucket the row of the one to move next */
    void advance(String bucket) {
        if (!sent.isEmpty() && random.nextInt(4) == 0) {
            repeatOne();
        } else if (move == null) {
            begin(bucket);
        } else if (random.nextInt(50) == 0) {
            settle(Homes.ROOT);
        } else if (copyPage().getIsCurrent() && random.nextInt(6) == 0) {
            complete();
            settle(Homes.ROOT);
        }
    }

    /** Lets the target have the bucket, if that can move. */
    void finish(String bucket) {
        giveUp();
        begin(bucket);
        if (move != null) {
            Map<String, SharedBlock> shared = SnapshotModel.all(source, OmTables.SHARED_BLOCKS, null);
            Map<String, Object> rows = rowsOf(source);
            assertThat(complete()).isTrue();
            settle(TARGET);
            Map<String, SharedBlock> divided = new TreeMap<>(SnapshotModel.all(source, OmTables.SHARED_BLOCKS, null));
            SnapshotModel.all(target.reader(), OmTables.SHARED_BLOCKS, null)
                    .forEach((row, count) -> assertThat(divided.put(row, count)).isNull());
            assertThat(divided).isEqualTo(shared);
            assertThat(rowsOf(target.reader(), bucket)).isEqualTo(rows);
            assertThat(rowsOf(source, bucket)).containsOnlyKeys(OmTables.BUCKETS.name() + bucket);
            seen.add("a finished move");
        }
    }

    void giveUp() {
        if (move != null) {
            settle(Homes.ROOT);
        }
    }

    private void begin(String bucket) {
        move = Move.newBuilder()
                .setBucket(bucket)
                .setNumber(++numbers)
                .setTarget(TARGET)
                .build();
        if (send(false, step(Step.LEAVE)).hasMoveStep()) {
            must(true, step(Step.ARRIVE));
        } else {
            settle(Homes.ROOT);
        }
    }

    /** The page may also be one that a deposed leader has read, and sends much later. */
    private MovePage copyPage() {
        Home arriving = Homes.homeOf(target.reader(), move.getBucket());
        MovePage page = MovedRows.read(source, move, arriving.getPosition(), random.nextInt(1, 3_000));
        MoveStepCommand.Builder receive = step(Step.RECEIVE).setPage(page).setAfterPages(arriving.getPages());
        if (!page.hasLast() && random.nextInt(8) == 0) {
            sent.add(new Sent(true, OmCommand.newBuilder().setMoveStep(receive).build()));
        } else {
            must(true, receive);
        }
        return page;
    }

    /** Returns whether the source has frozen the bucket. */
    private boolean complete() {
        if (!send(false, step(Step.FREEZE)).hasMoveStep()) {
            return false;
        }
        while (!copyPage().hasLast()) {
            repeatOne();
        }
        Map<String, Object> expected = rowsOf(source);
        Map<String, Object> arrived = rowsOf(target.reader());
        for (StoredRow row :
                Homes.homeOf(target.reader(), move.getBucket()).getLast().getRowsList()) {
            StoredRows.valueOf(StoredRows.table(row.getTable()), row)
                    .ifPresent(value -> arrived.put(row.getTable() + row.getKey(), value));
        }
        assertThat(arrived).as("the rows of %s", move.getBucket()).isEqualTo(expected);
        assertThat(SnapshotModel.all(target.reader(), OmTables.SHARED_BLOCKS, null))
                .isEqualTo(sharedBy(expected));
        expected.keySet().forEach(row -> seen.add(row.substring(0, row.indexOf('/'))));
        tryBackgroundWork();
        return true;
    }

    private Map<String, SharedBlock> sharedBy(Map<String, Object> rows) {
        Map<String, SharedBlock> shared = new TreeMap<>();
        rows.values().stream()
                .flatMap(row -> row instanceof Key key ? key.getBlocksList().stream() : Stream.empty())
                .forEach(block -> SharedBlocks.find(source, block)
                        .ifPresent(found -> shared.put(SharedBlocks.row(block.getId()), found)));
        shared.values().forEach(found -> seen.add(found.hasForward() ? "a forward" : "a shared block"));
        return shared;
    }

    /** A task may have read the rows before the freeze. Neither group may change the bucket, or free its blocks. */
    private void tryBackgroundWork() {
        Map<String, Object> before = rowsOf(source);
        Map<String, Object> arrived = rowsOf(target.reader());
        OmCommand.Builder sessions = OmCommand.newBuilder();
        sessions.getDeleteOpenKeysBuilder()
                .addAllRows(SnapshotModel.all(source, OmTables.OPEN_KEYS, move.getBucket() + "/")
                        .keySet());
        OmCommand.Builder directories = OmCommand.newBuilder();
        directories.getPurgeDirectoriesBuilder().setLimit(5);
        List<OmCommand> work = new ArrayList<>(List.of(sessions.build(), directories.build()));
        new RandomSnapshots(random).continuation(source).ifPresent(work::add);
        for (OmCommand command : work) {
            var _ = atSource.apply(command);
            atTarget(command);
        }
        assertThat(rowsOf(source)).isEqualTo(before);
        assertThat(rowsOf(target.reader())).isEqualTo(arrived);
    }

    private void settle(String owner) {
        move = move.toBuilder().setOwner(owner).build();
        Map<String, DeletedBlocks> freed = SnapshotModel.all(source, OmTables.DELETED, null);
        for (boolean toTarget : List.of(true, false)) {
            must(toTarget, step(Step.SETTLE));
            while (must(toTarget, step(Step.DROP)).getPhase() != Home.Phase.SETTLED) {
                repeatOne();
            }
        }
        assertThat(SnapshotModel.all(source, OmTables.DELETED, null)).isEqualTo(freed);
        assertThat(SnapshotModel.all(target.reader(), OmTables.DELETED, null)).isEmpty();
        assertThat(SnapshotModel.all(source, OmTables.MOVE_LOG, null)).isEmpty();
        assertThat(SnapshotModel.all(target.reader(), OmTables.MOVE_LOG, null)).isEmpty();
        if (owner.equals(Homes.ROOT)) {
            assertThat(rowsOf(target.reader())).isEmpty();
            assertThat(SnapshotModel.all(target.reader(), OmTables.SHARED_BLOCKS, null))
                    .isEmpty();
        }
        move = null;
    }

    private void repeatOne() {
        Sent again = sent.get(Math.max(0, sent.size() - 1 - random.nextInt(20)));
        var _ = again.toTarget ? atTarget(again.command) : atSource.apply(again.command);
    }

    private Map<String, Object> rowsOf(Reader group) {
        return rowsOf(group, move.getBucket());
    }

    private static Map<String, Object> rowsOf(Reader group, String bucket) {
        Map<String, Object> found = new TreeMap<>();
        OmTables.SCHEMA.tables().stream()
                .filter(table -> table.keys().equals(Codec.TEXT) && !STAYING.contains(table))
                .forEach(table -> SnapshotModel.all(group, StoredRows.table(table.name()), bucket)
                        .forEach((row, value) -> {
                            if (row.equals(bucket) || row.startsWith(bucket + "/")) {
                                found.put(table.name() + row, value);
                            }
                        }));
        return found;
    }

    private MoveStepCommand.Builder step(Step step) {
        return MoveStepCommand.newBuilder().setStep(step).setMove(move);
    }

    private Home must(boolean toTarget, MoveStepCommand.Builder step) {
        OmReply reply = send(toTarget, step);
        assertThat(reply.getError())
                .as("%s: %s", step.getStep(), reply.getMessage())
                .isEmpty();
        return reply.getMoveStep().getHome();
    }

    private OmReply send(boolean toTarget, MoveStepCommand.Builder step) {
        OmCommand command = OmCommand.newBuilder().setMoveStep(step).build();
        sent.add(new Sent(toTarget, command));
        return toTarget ? atTarget(command) : atSource.apply(command);
    }

    private OmReply atTarget(OmCommand command) {
        Tx tx = target.begin();
        OmReply reply = new OmStateMachine().apply(tx, new Stamp(++targetIndex, Long.MAX_VALUE / 2), command);
        if (reply.getError().isEmpty()) {
            target.commit(tx, new Applied(1, targetIndex));
        } else {
            target.advance(new Applied(1, targetIndex));
        }
        return reply;
    }
}
