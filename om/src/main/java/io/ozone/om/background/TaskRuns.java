package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RecordTaskCommand;
import io.ozone.wire.om.TaskProgress;
import java.time.Duration;
import java.util.List;

/**
 * The runs of one background task, as the whole group remembers them. A timer of the process would never expire on OMs
 * that restart more often than the task's interval, and a long run would begin again after each restart.
 */
public final class TaskRuns {
    /** Tasks with a longer interval are due by the group's memory, which is checked this often. */
    public static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

    private final Proposals proposals;
    private final GroupTime time;
    private final String name;
    private final Duration interval;
    private volatile boolean running;

    public TaskRuns(Proposals proposals, GroupTime time, String name, Duration interval) {
        this.proposals = proposals;
        this.time = time;
        this.name = name;
        this.interval = interval;
    }

    public String name() {
        return name;
    }

    public Duration interval() {
        return interval;
    }

    /** A time far in the future comes from a clock that was wrong. */
    public boolean isDue(long nowMillis) {
        return !running
                && proposals.isLeader()
                && !isReadOnly()
                && Math.abs(nowMillis - progress().getCompletedMillis()) >= interval.toMillis();
    }

    /** Runs the task on the leader, and records that it was completed. After a passing failure it stays due. */
    public void run(PeriodicTasks.Task task) throws Exception {
        if (!proposals.isLeader()) {
            return;
        }
        running = true;
        long refusals = time.refusals();
        try {
            task.run();
            if (time.refusals() == refusals) {
                complete();
            }
        } catch (OzoneException e) {
            if (isLasting(e)) {
                complete();
            }
            throw e;
        } finally {
            running = false;
        }
    }

    /** Whether an early repetition would fail in the same way. No other member can help with an unreadable file. */
    static boolean isLasting(OzoneException failure) {
        return failure.code() == ErrorCode.IO_ERROR
                || (failure.code().retry() == ErrorCode.Retry.NEVER && failure.code() != ErrorCode.OUTCOME_UNKNOWN);
    }

    private void complete() throws InterruptedException {
        record(TaskProgress.newBuilder().setCompletedMillis(time.ownMillis()));
    }

    /** Where an unfinished run has stopped; empty = at the beginning. */
    List<String> cursor() {
        return progress().getCursorList();
    }

    void advance(List<String> cursor) throws InterruptedException {
        if (!cursor.equals(cursor())) {
            record(TaskProgress.newBuilder().addAllCursor(cursor));
        }
    }

    private TaskProgress progress() {
        try (Snapshot rows = proposals.rows()) {
            return rows.get(OmTables.TASKS, name).orElse(TaskProgress.getDefaultInstance());
        }
    }

    /** A task stops early when this OM no longer leads, which is no progress. */
    private void record(TaskProgress.Builder progress) throws InterruptedException {
        if (proposals.isLeader()) {
            proposals.propose(OmCommand.newBuilder()
                    .setRecordTask(RecordTaskCommand.newBuilder().setProgress(progress.setTask(name)))
                    .build());
        }
    }

    private boolean isReadOnly() {
        try (Snapshot rows = proposals.rows()) {
            return rows.contains(OmTables.META, OmTables.READ_ONLY) || DeletionHolds.restoredMillis(rows) > 0;
        }
    }
}
