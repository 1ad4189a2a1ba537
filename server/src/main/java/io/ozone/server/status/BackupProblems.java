package io.ozone.server.status;

import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.DeletionHold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Problems of backups and restores, and the switch that stops writes. */
public final class BackupProblems {
    private BackupProblems() {}

    /** The age of the backup's newest state; for a backup without one, the time since it began. */
    public static long ageMillis(DeletionHold hold, long nowMillis) {
        return Math.max(
                0, nowMillis - (hold.getBackedUpMillis() > 0 ? hold.getBackedUpMillis() : hold.getCreatedMillis()));
    }

    public static boolean isOverdue(DeletionHold hold, long nowMillis) {
        return ageMillis(hold, nowMillis) > hold.getOverdueAfterMillis();
    }

    /** A backup that has never begun has no hold, which could become overdue. */
    static Optional<Problem> ofFirstAttempt(BackupStatus status, Collection<DatanodeState> nodes) {
        List<String> due = nodes.stream()
                .map(DatanodeState::getDueBackup)
                .filter(destination -> !destination.isEmpty())
                .sorted()
                .toList();
        // Peers may reach one directory by different paths.
        if (due.isEmpty() || status.getHoldsList().stream().anyMatch(hold -> due.contains(hold.getDestination()))) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Kind.BACKUP_OVERDUE,
                "first",
                "The backup in " + due.get(0) + " has not begun",
                "Nodes have named it in --backup-to for more than a minute",
                "Check that the peers can write there. Their logs give the reason after \"does not write the backup\"",
                "groups"));
    }

    /** @param oms "OM", or the {@linkplain GroupWatch#name name} of a further group */
    static List<Problem> ofSwitches(BackupStatus status, String oms) {
        List<Problem> found = new ArrayList<>();
        String where = oms.equals("OM") ? "" : " in the " + oms + " group";
        if (status.getReadOnly()) {
            found.add(new Problem(
                    Kind.READ_ONLY,
                    where,
                    "Writes are switched off" + where,
                    "An administrator has made the namespace read-only",
                    "When the reason is gone, run 'ozone admin om readonly off'",
                    "groups"));
        }
        if (status.getRestoredMillis() > 0) {
            found.add(new Problem(
                    Kind.READ_ONLY,
                    "restore" + where,
                    "A restore waits for its confirmation" + where,
                    "OM was restored to its state of " + Instant.ofEpochMilli(status.getRestoredMillis())
                            + ", and takes no writes",
                    "Check the keys, and run 'ozone admin restore confirm'",
                    "groups"));
        }
        return found;
    }

    static List<Problem> of(BackupStatus status, Deployment deployment) {
        List<Problem> found = ofSwitches(status, "OM");
        for (DeletionHold hold : status.getHoldsList()) {
            if (isOverdue(hold, status.getTimeMillis())) {
                found.add(new Problem(
                        Kind.BACKUP_OVERDUE,
                        hold.getId(),
                        "The backup in " + hold.getDestination() + " is overdue",
                        "It lacks the changes of " + Ages.of(Duration.ofMillis(ageMillis(hold, status.getTimeMillis())))
                                + ", and deleted keys keep their space meanwhile",
                        deployment.startBackup() + ". To give it up, run 'ozone backup release " + hold.getId() + "'",
                        "groups"));
            }
        }
        return found;
    }
}
