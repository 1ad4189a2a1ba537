package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.check.Invariants;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a {@link ShadowMove} beside all kinds of commands. {@code -Dom.simulation.seeds} and {@code
 * -Dom.simulation.first} choose the seeds.
 */
@Tag("slow")
class MoveSimulation {
    private static final long FIRST = Long.getLong("om.simulation.first", 1);
    private static final long SEEDS = Long.getLong("om.simulation.seeds", 40);
    private static final List<String> BUCKETS = List.of("/vol0/bucket0", Rows.bucket("vol0", RandomPaths.BUCKET));

    @Test
    void aMovePreservesEachRowAndFreesNoBlock() {
        Set<String> seen = new TreeSet<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new Run(new Random(new SplittableRandom(seed).nextLong())).run(seen);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(seen)
                .contains("a finished move", "a shared block")
                .containsAll(Stream.of(
                                OmTables.KEYS,
                                OmTables.VERSIONS,
                                OmTables.PARTS,
                                OmTables.OPEN_KEYS,
                                OmTables.SAVED_ROWS,
                                OmTables.DELETED_DIRECTORIES,
                                OmTables.DIRECTORY_PATHS)
                        .map(Table::name)
                        .toList());
    }

    private static final class Run {
        private final OmStateMachine state = new OmStateMachine();
        private final MemoryStore store = new MemoryStore();
        private final Random random;
        private long index;

        Run(Random random) {
            this.random = random;
        }

        void run(Set<String> seen) {
            RandomCommands commands = new RandomCommands(random);
            ShadowMove move = new ShadowMove(random, store.reader(), this::apply, seen);
            for (int step = 0; step < 1_500; step++) {
                OmCommand command = commands.next(store.reader(), millis());
                commands.applied(command, apply(command));
                if (random.nextInt(4) == 0) {
                    move.advance(anyBucket());
                }
            }
            move.giveUp();
            assertThat(Invariants.violations(store.reader())).isEmpty();
            move.finish(anyBucket());
        }

        private String anyBucket() {
            return BUCKETS.get(random.nextInt(BUCKETS.size()));
        }

        private long millis() {
            return 1_000_000 + 100 * index;
        }

        private OmReply apply(OmCommand command) {
            Tx tx = store.begin();
            long timeMillis = millis();
            OmReply reply = state.apply(tx, new Stamp(++index, timeMillis), command);
            if (state.failed(reply)) {
                store.advance(new Applied(1, index));
            } else {
                store.commit(tx, new Applied(1, index));
            }
            return reply;
        }
    }
}
