package io.ozone.om.background;

import io.ozone.kv.Snapshot;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.DeleteOpenKeysCommand;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes write sessions that have not got on for long, and queues their blocks for deletion. */
public final class OpenKeyCleanup implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(OpenKeyCleanup.class);
    /** A log entry takes 4 MB, and the name of a session up to 1.2 KB. */
    private static final int MAX_ROWS = 3_000;

    private final Proposals proposals;
    private final FileRecovery recovery;
    private final GroupTime time;
    private final TableSweep sweep;
    private final long maxAgeMillis;
    private final int batchSize;

    /** @param batchSize sessions deleted by one command */
    public OpenKeyCleanup(
            Proposals proposals, FileRecovery recovery, GroupTime time, Duration maxAge, int batchSize, TaskRuns runs) {
        this.sweep = new TableSweep(proposals, runs);
        this.proposals = proposals;
        this.recovery = recovery;
        this.time = time;
        this.maxAgeMillis = maxAge.toMillis();
        this.batchSize = Math.min(batchSize, MAX_ROWS);
    }

    @Override
    public void run() throws InterruptedException {
        GroupTime.Round round =
                proposals.isLeader() ? time.round("Cleanups of write sessions").orElse(null) : null;
        if (round == null) {
            return;
        }
        long oldest = round.now() - maxAgeMillis;
        long deleted = sweep.run(
                OmTables.OPEN_KEYS,
                session -> session.getModifiedMillis() < oldest && !recovery.isAlive(session),
                batchSize,
                rows -> delete(rows, oldest));
        if (deleted > 0) {
            LOG.info("Deleted {} write sessions that had not got on for {} ms", deleted, maxAgeMillis);
        }
    }

    private void delete(List<String> batch, long oldest) throws InterruptedException {
        DeleteOpenKeysCommand.Builder idle = DeleteOpenKeysCommand.newBuilder();
        Map<String, CompletableFuture<DeleteOpenKeysCommand>> fences = new LinkedHashMap<>();
        // A writer may have continued since the scan began.
        try (Snapshot rows = proposals.rows()) {
            // Until a restore is confirmed, the files may still belong to writers of the history that it has left.
            boolean fencesRevoked = !rows.contains(OmTables.META, OmTables.RESTORED);
            for (String row : batch) {
                if (rows.get(OmTables.OPEN_KEYS, row)
                        .filter(open -> fencesRevoked || !open.getRevoked())
                        .filter(open -> open.getModifiedMillis() < oldest && !recovery.isAlive(open))
                        .isPresent()) {
                    fences.put(row, recovery.fence(row));
                }
            }
        }
        for (var fence : fences.entrySet()) {
            try {
                idle.mergeFrom(fence.getValue().get());
            } catch (ExecutionException e) {
                LOG.warn(
                        "The write session {} stays open: {}",
                        fence.getKey(),
                        e.getCause().getMessage());
            }
        }
        if (idle.getRowsCount() > 0 && proposals.isLeader()) {
            proposals.propose(OmCommand.newBuilder().setDeleteOpenKeys(idle).build());
        }
    }
}
