package io.ozone.om.group;

import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Move;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each recorded move its own thread, so that a stopped group keeps no bucket of other groups frozen. */
public final class BucketMoves implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(BucketMoves.class);

    private static final int MOST_COPIES = 4;

    private final Semaphore copies = new Semaphore(MOST_COPIES);
    private final OtherGroups groups;
    private final Proposals proposals;
    private final Executor threads;
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    /** Why each move has last stopped, so that the log has it once. */
    private final Map<Long, String> obstacles = new ConcurrentHashMap<>();

    public BucketMoves(OtherGroups groups, Proposals proposals, Executor threads) {
        this.groups = groups;
        this.proposals = proposals;
        this.threads = threads;
    }

    @Override
    public void run() {
        if (!proposals.isLeader()) {
            obstacles.clear();
            return;
        }
        try (Snapshot rows = proposals.rows();
                Cursor<String, Move> moves = rows.scan(OmTables.MOVES, null, null)) {
            // A restored root may have moves that the other groups have long ended.
            while (DeletionHolds.restoredMillis(rows) == 0 && moves.next()) {
                Move move = moves.value();
                if (running.add(move.getBucket())) {
                    threads.execute(() -> resume(move));
                }
            }
        }
    }

    private void resume(Move move) {
        try {
            new BucketMove(groups, proposals, copies, move).run();
            obstacles.remove(move.getNumber());
        } catch (OzoneException e) {
            String reason = String.valueOf(e.getMessage());
            if (!reason.equals(obstacles.put(move.getNumber(), reason))) {
                LOG.warn("The move of bucket {} waits: {}", move.getBucket(), reason);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.remove(move.getBucket());
        }
    }
}
