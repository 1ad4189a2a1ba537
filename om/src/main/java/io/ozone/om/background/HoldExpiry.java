package io.ozone.om.background;

import io.ozone.kv.Snapshot;
import io.ozone.om.state.DeletionHolds;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.status.BackupProblems;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.LimitHoldsCommand;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the age of deletion holds, so that a backup that has stopped does not fill the disks. */
public final class HoldExpiry implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(HoldExpiry.class);
    /** Each move of a hold makes OM read all deleted rows, so holds move in steps. */
    private static final int STEPS = 100;

    private final Proposals proposals;
    private final GroupTime time;
    private final long longestMillis;

    public HoldExpiry(Proposals proposals, GroupTime time, Duration longest) {
        this.proposals = proposals;
        this.time = time;
        this.longestMillis = longest.toMillis();
    }

    @Override
    public void run() throws InterruptedException {
        List<DeletionHold> holds = holds();
        Optional<GroupTime.Round> round = holds.isEmpty() ? Optional.empty() : time.round("Deletion holds");
        if (round.isEmpty()) {
            return;
        }
        long from = round.get().now() - longestMillis;
        for (DeletionHold hold : holds) {
            if (hold.getFromMillis() < from - longestMillis / STEPS) {
                LOG.warn(
                        "The backup in {} loses the data of keys that were deleted before {}, because its hold is too old",
                        hold.getDestination(),
                        Instant.ofEpochMilli(from));
                proposals.propose(OmCommand.newBuilder()
                        .setLimitHolds(LimitHoldsCommand.newBuilder().setFromMillis(from))
                        .build());
            }
        }
    }

    /** Empty on a follower, and until a restore is confirmed, because nothing is freed then. */
    private List<DeletionHold> holds() {
        if (!proposals.isLeader()) {
            return List.of();
        }
        try (Snapshot rows = proposals.rows()) {
            return DeletionHolds.restoredMillis(rows) > 0 ? List.of() : DeletionHolds.all(rows);
        }
    }

    public void describe(Metrics metrics, LongSupplier millis) {
        metrics.gauge(
                "ozone.om.backup.age.seconds",
                "Shows the age, in seconds, of the newest state in the backup that is furthest behind. The value is 0 on"
                        + " followers and without a backup.",
                () -> holds().stream()
                        .mapToLong(hold -> BackupProblems.ageMillis(hold, millis.getAsLong()) / 1000)
                        .max()
                        .orElse(0));
        metrics.gauge(
                "ozone.om.backup.overdue",
                "Shows the number of backups that are older than their ozone.backup.overdue.after.",
                () -> holds().stream()
                        .filter(hold -> BackupProblems.isOverdue(hold, millis.getAsLong()))
                        .count());
        metrics.gauge(
                "ozone.om.backup.hold.ratio",
                "Shows the age of the oldest deletion hold as a share of ozone.om.backup.hold.max.age. From 1 on, OM frees"
                        + " blocks that a backup refers to.",
                () -> holds().stream()
                        .mapToDouble(hold -> (millis.getAsLong() - hold.getFromMillis()) / (double) longestMillis)
                        .max()
                        .orElse(0));
    }
}
