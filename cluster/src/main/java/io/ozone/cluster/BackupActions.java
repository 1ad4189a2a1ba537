package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.ClusterCalls;
import io.ozone.backup.Group;
import io.ozone.backup.History;
import io.ozone.backup.Replay;
import io.ozone.backup.Verification;
import io.ozone.cli.Action;
import io.ozone.cli.Output;
import io.ozone.cli.Size;
import io.ozone.cli.Terminal;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.server.console.Ages;
import io.ozone.server.status.BackupProblems;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.DeletionHold;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands of {@code ozone backup} that print a result. */
final class BackupActions {
    static final String FROM_HELP = "The backup's directory or S3 URL (default: ozone.backup.destination).";

    private BackupActions() {}

    /** Runs in the JVM of a daemon, because it needs the daemons' code. */
    abstract static class BackupAction extends Action {
        abstract void run(ShownSteps steps) throws IOException, InterruptedException;

        @Override
        protected final void run() throws IOException, InterruptedException {
            DaemonLog.onlyErrors();
            attach(Terminal.system());
            try (ShownSteps steps = new ShownSteps(terminal())) {
                run(steps);
            } finally {
                terminal().out().flush();
            }
        }
    }

    static Archive open(Settings settings, String from) {
        return Archive.open(
                from == null ? settings : settings.with(BackupSettings.DESTINATION, from), Environment.ofProcess());
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "List the periods that a backup can restore. It needs no cluster.",
            footerHeading = "%nExample:%n",
            footer = "  ozone backup list /backup/ozone")
    static final class ListStates extends BackupAction {
        @Parameters(arity = "0..1", paramLabel = "BACKUP", description = FROM_HELP)
        private String from;

        @Override
        void run(ShownSteps steps) {
            Archive archive = open(settings(), from);
            BackupInfo info = archive.info(archive.histories(Group.OM));
            note(
                    "Backup %s of cluster %s keeps %s.",
                    info.getId(), info.getClusterId(), Ages.of(Duration.ofMillis(info.getKeepMillis())));
            try (Output.Rows rows = output().rows("group", "from", "until", "checkpoints", "remark")) {
                addRows(rows, "OM", archive, Group.OM);
                Archive.otherGroups(info).forEach(name -> addRows(rows, "OM " + name, archive.ofGroup(name), Group.OM));
                addRows(rows, "SCM", archive, Group.SCM);
            }
        }

        private static void addRows(Output.Rows rows, String name, Archive archive, Group group) {
            List<History> histories = archive.histories(group);
            long heldFrom = group == Group.OM
                    ? archive.findInfo(histories).map(Replay::heldFromMillis).orElse(0L)
                    : 0;
            for (History history : histories) {
                boolean complete = !history.checkpoints().isEmpty();
                long first = complete ? history.checkpoints().get(0).millis() : history.id();
                String remark = first < heldFrom
                        ? "blocks that were deleted before " + Instant.ofEpochMilli(heldFrom) + " may be gone"
                        : null;
                rows.add(
                        name,
                        Instant.ofEpochMilli(first),
                        Instant.ofEpochMilli(history.endMillis()),
                        history.checkpoints().size(),
                        complete ? remark : "can't be restored");
            }
        }
    }

    @Command(
            name = "verify",
            description = "Read all files of a backup, and report damaged and missing files. It needs no cluster.",
            footerHeading = "%nExample:%n",
            footer = "  ozone backup verify /backup/ozone")
    static final class Verify extends BackupAction {
        @Parameters(arity = "0..1", paramLabel = "BACKUP", description = FROM_HELP)
        private String from;

        @Override
        void run(ShownSteps steps) {
            Verification.Result result = Verification.of(open(settings(), from), steps);
            steps.close();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("files", result.files());
            fields.put("size", new Size(result.bytes()));
            fields.put("problems", result.problems());
            output().record(fields);
            if (!result.problems().isEmpty()) {
                throw ErrorCode.CORRUPT.failure(
                        "The backup is not intact. Stop 'ozone backup', and start it with --full to make new states safe");
            }
        }
    }

    @Command(
            name = "status",
            description = "List the backups that OM knows, with their ages and their holds on deleted blocks.",
            footerHeading = "%nExample:%n",
            footer = "  ozone backup status --json")
    static final class Status extends BackupAction {
        @Override
        void run(ShownSteps steps) {
            try (ClusterCalls cluster = new ClusterCalls(settings())) {
                BackupStatus status = cluster.statusOfRoot();
                try (Output.Rows rows =
                        output().rows("id", "destination", "backedUp", "overdue", "running", "holdsDeletionsSince")) {
                    for (DeletionHold hold : status.getHoldsList()) {
                        rows.add(
                                hold.getId(),
                                hold.getDestination(),
                                hold.getBackedUpMillis() == 0 ? null : Instant.ofEpochMilli(hold.getBackedUpMillis()),
                                BackupProblems.isOverdue(hold, status.getTimeMillis()),
                                hold.getWriterUntilMillis() > status.getTimeMillis(),
                                Instant.ofEpochMilli(hold.getFromMillis()));
                    }
                }
            }
        }
    }

    @Command(
            name = "release",
            description =
                    "Give up a stopped backup. OM frees the deleted blocks that it holds for this backup, and the backup"
                            + " can't restore deleted keys any more.",
            footerHeading = "%nExample:%n",
            footer = "  ozone backup release 3f9a1c27be04")
    static final class Release extends BackupAction {
        @Parameters(paramLabel = "ID", description = "The backup's id, from 'ozone backup status'.")
        private String id;

        @Override
        void run(ShownSteps steps) {
            Backup.release(settings(), id);
            output().done("OM holds no blocks for backup " + id + " any more.", Map.of("released", id));
        }
    }
}
