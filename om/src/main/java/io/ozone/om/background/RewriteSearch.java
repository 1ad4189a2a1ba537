package io.ozone.om.background;

import io.ozone.common.time.Clock;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Rewrite;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.rewrite.Targets;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BlockReplacement;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.scm.RewriteConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the next blocks for a gateway to copy. The backlogs take turns, so the conversion of a large bucket does not
 * hold up the others. Each is read in rounds, since some of its rows have to wait. Thread-safe.
 */
@NullMarked
public final class RewriteSearch {
    private static final int BATCH_BLOCKS = 256;

    /** Rows and blocks that one call reads. */
    private static final int CALL_WORK = 10_000;

    /** What a block counts as at least, since small blocks cost calls and syncs. */
    private static final long LEAST_BYTES = 64 << 10;

    private static final Duration LONGEST_CLAIM = Duration.ofMinutes(5);
    private static final long REST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long REST_NANOS_OF_WAITING_ROW = Duration.ofMillis(1).toNanos();

    /** @param source with the replication in which it is stored */
    public record Copy(BlockReplacement replacement, Block source, boolean hasFailed) {}

    /** What one call has found. */
    public static final class Found {
        /** All get the same replication. */
        public final List<Copy> copies = new ArrayList<>();

        /** Blocks whose marks are fulfilled without a copy. */
        public final List<BlockReplacement> settled = new ArrayList<>();

        public Replication target = Replication.getDefaultInstance();

        private final Set<BlockId> sources = new HashSet<>();
        private long bytesLeft;
        private int work;

        private int size() {
            return copies.size() + settled.size();
        }

        /** Whether another call could find more at once. */
        public boolean mayBeMore() {
            return work >= CALL_WORK || !settled.isEmpty();
        }
    }

    /** The reading of one backlog. */
    private static final class Round {
        @Nullable
        String after;

        long waiting;
        long waitedLast;
        long restsUntilNanos;
    }

    private enum Outcome {
        PASSED,
        WAITS,
        BATCH_IS_FULL
    }

    private final Clock clock;
    private final WorkLeases<BlockId> leases;
    private final Map<String, Round> rounds = new HashMap<>();
    private final Set<String> seenInTurn = new HashSet<>();
    private @Nullable String lastBacklog;
    private boolean turnHasFound;
    private long restsUntilNanos;
    private RewriteConditions conditions = RewriteConditions.getDefaultInstance();

    /** @param lease how long the blocks for copies are kept */
    public RewriteSearch(Clock clock, Duration lease) {
        this.clock = clock;
        this.restsUntilNanos = clock.nanos();
        this.leases = new WorkLeases<>(clock, lease.compareTo(LONGEST_CLAIM) < 0 ? lease : LONGEST_CLAIM);
    }

    /** Gives the worker the copies that it returns. */
    public synchronized Found next(Reader stored, long worker, long bytes, RewriteConditions now) {
        conditions = now;
        release(worker, List.of());
        leases.expire();
        Found found = new Found();
        found.bytesLeft = bytes;
        // At most the rest of one turn of the backlogs, and the next turn.
        for (int turns = lastBacklog == null ? 1 : 2;
                turns > 0 && clock.nanos() - restsUntilNanos >= 0 && continueTurn(stored, found);
                turns--) {
            rounds.keySet().retainAll(seenInTurn);
            // Many backlogs that all have to wait must not keep the leader busy.
            restsUntilNanos = clock.nanos() + (turnHasFound ? 0 : seenInTurn.size() / 10 * REST_NANOS_OF_WAITING_ROW);
            seenInTurn.clear();
            lastBacklog = null;
            turnHasFound = false;
        }
        leases.assign(worker, found.sources);
        return found;
    }

    /** Ends what the worker has taken. */
    public synchronized void release(long worker, List<BlockId> failed) {
        leases.assign(worker, Set.of());
        failed.forEach(leases::fail);
    }

    public synchronized int workers() {
        return leases.expire();
    }

    /** How many of its rows had to wait in the last round. */
    public synchronized long waitingIn(RewriteBacklog backlog) {
        Round round = rounds.get(RewriteQueue.nameOf(backlog));
        return round == null ? 0 : Math.min(backlog.getRows(), round.waitedLast);
    }

    /** Returns whether the turn has reached its end. */
    private boolean continueTurn(Reader stored, Found found) {
        try (Cursor<String, RewriteBacklog> backlogs = stored.scan(OmTables.REWRITE_BACKLOGS, null, lastBacklog)) {
            while (backlogs.next()) {
                int before = found.size();
                boolean hasRoom = !fits(backlogs.value().getReplication())
                        || read(
                                stored,
                                backlogs.value(),
                                rounds.computeIfAbsent(backlogs.key(), any -> newRound()),
                                found);
                // A backlog keeps its turn if the batch had no room for it.
                if (hasRoom || before == 0 || found.size() > before) {
                    lastBacklog = backlogs.key();
                }
                seenInTurn.add(backlogs.key());
                turnHasFound |= found.size() > before;
                if (!hasRoom || ++found.work >= CALL_WORK) {
                    return false;
                }
            }
        }
        return true;
    }

    private Round newRound() {
        Round round = new Round();
        round.restsUntilNanos = clock.nanos();
        return round;
    }

    private boolean fits(Replication replication) {
        return Targets.isWritable(replication, conditions);
    }

    /** Returns whether the call can go on with another backlog. */
    private boolean read(Reader stored, RewriteBacklog backlog, Round round, Found found) {
        if (clock.nanos() - round.restsUntilNanos < 0) {
            return true;
        }
        try (Cursor<String, String> entries =
                stored.scan(OmTables.REWRITES, RewriteQueue.entriesOf(backlog), round.after)) {
            while (entries.next()) {
                KeyRow name = RewriteQueue.rowOf(backlog, entries.key());
                Outcome outcome = read(stored, name, KeyRows.get(stored, name).orElseThrow(), found);
                if (outcome == Outcome.BATCH_IS_FULL) {
                    return false;
                }
                round.after = entries.key();
                round.waiting += outcome == Outcome.WAITS ? 1 : 0;
                if (++found.work >= CALL_WORK) {
                    return false;
                }
            }
        }
        round.restsUntilNanos = clock.nanos() + REST_NANOS + round.waiting * REST_NANOS_OF_WAITING_ROW;
        round.waitedLast = round.waiting;
        round.waiting = 0;
        round.after = null;
        return true;
    }

    private Outcome read(Reader stored, KeyRow name, Key row, Found found) {
        boolean waits = false;
        for (Block block : row.getBlocksList()) {
            if (!BlockMarks.isMarked(block)) {
                continue;
            }
            if (found.size() >= BATCH_BLOCKS) {
                return Outcome.BATCH_IS_FULL;
            }
            found.work++;
            Rewrite needed = Rewrite.of(stored, name, row, block);
            BlockId source = needed.source().getId();
            BlockReplacement replacement = BlockReplacement.newBuilder()
                    .setRow(name)
                    .setBlock(block.getId())
                    .setSource(source)
                    .build();
            if (!needed.settled().equals(block)) {
                found.settled.add(replacement);
            } else if (needed.target().filter(this::fits).isEmpty() || leases.isPostponed(source)) {
                waits = true;
            } else if (!leases.isTaken(source) && !found.sources.contains(source)) {
                long cost = Math.max(LEAST_BYTES, block.getLength());
                if (!found.copies.isEmpty()
                        && (cost > found.bytesLeft || !needed.target().get().equals(found.target))) {
                    return Outcome.BATCH_IS_FULL;
                }
                found.bytesLeft -= cost;
                found.target = needed.target().get();
                found.sources.add(source);
                found.copies.add(new Copy(replacement, needed.source(), leases.hasFailed(source)));
            }
        }
        return waits ? Outcome.WAITS : Outcome.PASSED;
    }
}
