package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.ozone.kv.Applied;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.command.group.MovedRows;
import io.ozone.om.group.Agreement;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepCommand.Step;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RowPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bucket visits three groups. Each group is then restored to each of its states, in all combinations. */
@NullUnmarked
class AgreementTest {
    private static final List<String> GROUPS = List.of(Homes.ROOT, "second", "third");
    private static final String BUCKET = "/volume/bucket";

    /** @param servedAt the number of the last command after which this group was serving the bucket */
    private record State(String group, Home home, Optional<Move> move, long servedAt) {
        boolean serves() {
            return home.getRoute().getGroup().equals(group) && home.getPhase() != Home.Phase.FROZEN;
        }
    }

    private final Map<String, MemoryStore> stores = new HashMap<>();
    private final Map<String, List<State>> states = new HashMap<>();
    private long commands;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void statesAgreeOnlyIfOneGroupServesAndNoOtherHasServedLater(long seed) {
        Random random = new Random(seed);
        GROUPS.forEach(this::add);
        must(Homes.ROOT, Commands.of(Commands.volume("volume")));
        must(Homes.ROOT, Commands.of(Commands.bucket("volume", "bucket")));
        for (int moves = 0; moves < 5; moves++) {
            String owner = Homes.homeOf(rows(Homes.ROOT), BUCKET).getRoute().getGroup();
            List<String> others =
                    GROUPS.stream().filter(group -> !group.equals(owner)).toList();
            move(others.get(random.nextInt(others.size())), Math.min(4, random.nextInt(8)));
        }

        long agreeing = 0;
        for (List<State> restored :
                Lists.cartesianProduct(GROUPS.stream().map(states::get).toList())) {
            if (agree(restored)) {
                agreeing++;
                List<State> serving = restored.stream().filter(State::serves).toList();
                assertThat(serving).as("%s", restored).hasSize(1);
                assertThat(restored).allMatch(other -> other.servedAt <= serving.getFirst().servedAt);
            }
        }
        assertThat(agreeing).isGreaterThan(20);
    }

    private static boolean agree(List<State> restored) {
        State root = restored.getFirst();
        return restored.stream()
                .allMatch(one -> new Agreement(one.group, true, one.home, root.home, root.move).holds());
    }

    private void add(String group) {
        stores.put(group, new MemoryStore());
        states.put(group, new ArrayList<>());
        if (!group.equals(Homes.ROOT)) {
            OmCommand.Builder command = OmCommand.newBuilder();
            command.getJoinRootBuilder().setName(group).setFamily(1);
            must(group, command.build());
            command.getAddGroupBuilder().setFamily(1).getGroupBuilder().setName(group);
            must(Homes.ROOT, command.build());
        }
    }

    /** @param steps with fewer than four, the move is given up after so many */
    private void move(String target, int steps) {
        OmCommand.Builder begin = OmCommand.newBuilder();
        begin.getMoveBucketBuilder().setName(BUCKET).setGroup(target);
        must(Homes.ROOT, begin.build());
        Move begun = rows(Homes.ROOT).get(OmTables.MOVES, BUCKET).orElseThrow();
        String source = begun.getSource();
        Stream.<Runnable>of(
                        () -> take(target, step(begun, Step.ARRIVE)),
                        () -> take(source, step(begun, Step.LEAVE)),
                        () -> take(source, step(begun, Step.FREEZE)),
                        () -> take(
                                target,
                                step(begun, Step.RECEIVE)
                                        .setPage(MovedRows.read(
                                                rows(source), begun, RowPosition.getDefaultInstance(), 1 << 20))))
                .limit(steps)
                .forEach(Runnable::run);
        Move move = begun.toBuilder().setOwner(steps == 4 ? target : source).build();
        String loser = steps == 4 ? source : target;
        take(Homes.ROOT, step(move, Step.DECIDE));
        Stream.of(move.getOwner(), Homes.ROOT).distinct().forEach(group -> take(group, step(move, Step.SETTLE)));
        Stream.of(Homes.ROOT, move.getOwner()).distinct().forEach(group -> take(group, step(move, Step.DROP)));
        Stream.of(Step.SETTLE, Step.DROP).forEach(step -> take(loser, step(move, step)));
        take(Homes.ROOT, step(move, Step.END));
    }

    private static MoveStepCommand.Builder step(Move move, Step step) {
        return MoveStepCommand.newBuilder().setMove(move).setStep(step);
    }

    /** The states of one moment agree whenever a group serves. */
    private void take(String group, MoveStepCommand.Builder step) {
        must(group, OmCommand.newBuilder().setMoveStep(step).build());
        List<State> now = GROUPS.stream().map(one -> states.get(one).getLast()).toList();
        assertThat(agree(now)).as("%s", now).isEqualTo(now.stream().anyMatch(State::serves));
    }

    private Reader rows(String group) {
        return stores.get(group).reader();
    }

    private void must(String group, OmCommand command) {
        Tx tx = stores.get(group).begin();
        OmReply reply = new OmStateMachine().apply(tx, new Stamp(++commands, commands), command);
        assertThat(reply.getMessage()).isEmpty();
        stores.get(group).commit(tx, new Applied(1, commands));
        List<State> own = states.get(group);
        long servedAt = own.isEmpty() ? 0 : own.getLast().servedAt;
        State next =
                new State(group, Homes.homeOf(rows(group), BUCKET), rows(group).get(OmTables.MOVES, BUCKET), servedAt);
        own.add(next.serves() ? new State(group, next.home, next.move, commands) : next);
    }
}
