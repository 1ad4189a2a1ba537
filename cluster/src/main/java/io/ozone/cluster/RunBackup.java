package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.Group;
import io.ozone.backup.Steps;
import io.ozone.cli.Terminal;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.server.console.Ages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ozone backup}. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "[COMMAND]",
        description = {
            "Keep a continuous, encrypted backup of OM and SCM. OM keeps the blocks of deleted keys while the backup"
                    + " refers to them, so a restore brings deleted and overwritten keys back.",
            "The key comes from OZONE_BACKUP_KEY. An S3 destination needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                    + " With _FILE at the end, each variable names a file."
        },
        subcommands = {
            BackupActions.ListStates.class,
            BackupActions.Verify.class,
            BackupActions.Status.class,
            BackupActions.Release.class,
            FetchFromBackup.class,
            OpenBackup.class,
            CheckBlocks.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  export OZONE_BACKUP_KEY=...          # from 'openssl rand -hex 32'",
            "  ozone --daemon start backup --to /backup/ozone --keep 7d",
            "  ozone backup --once --to https://s3.example.com/bucket/ozone",
            "  ozone backup fetch /backup/ozone s3v/photos/2026/ --until 1h"
        })
final class RunBackup extends DaemonCommand {
    /** A day, and time for the run. */
    private static final String OVERDUE_AFTER_ONCE = "26h";

    @Option(
            names = "--to",
            paramLabel = "BACKUP",
            description = "A directory, or https://HOST/BUCKET/PREFIX (default: ozone.backup.destination).")
    private String destination;

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            description = "Keep every state up to this age (default: as before; 7d for a new backup).")
    private String keep;

    @Option(
            names = "--shorten",
            description = "Confirm a --keep that is shorter than before. The older states are deleted.")
    private boolean shorten;

    @Option(names = "--once", description = "Bring the backup up to date, and exit.")
    private boolean once;

    @Option(
            names = "--full",
            description = "Begin with checkpoints that share no file with earlier ones, as after damage.")
    private boolean full;

    @Override
    int run(String name, Settings given) throws Exception {
        Settings settings = destination == null ? given : given.with(BackupSettings.DESTINATION, destination);
        settings = keep == null ? settings : settings.with(BackupSettings.KEEP, keep);
        if (!once) {
            return super.run(name, settings);
        }
        if (!settings.isSet(BackupSettings.OVERDUE_AFTER)) {
            settings = settings.with(BackupSettings.OVERDUE_AFTER, OVERDUE_AFTER_ONCE);
        }
        Archive archive = open(settings, shorten);
        long millis;
        try (ShownSteps steps = new ShownSteps(Terminal.system());
                Backup backup = new Backup(settings, archive, steps)) {
            millis = backup.update(full);
        }
        say("The backup in %s has the state of %s.".formatted(archive, Instant.ofEpochMilli(millis)));
        return 0;
    }

    /** A mistyped retention would delete the backup's past at once. */
    static Archive open(Settings settings, boolean shorten) {
        Optional<String> given = settings.text(BackupSettings.KEEP.name()).map(String::strip);
        if (given.filter(text -> text.matches("\\d+")).isPresent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--keep and %s need a unit, as in %sd", BackupSettings.KEEP.name(), given.get());
        }
        Archive archive = Archive.open(settings, Environment.ofProcess());
        try {
            requireNotShorter(archive, settings, given.filter(any -> !shorten));
        } catch (RuntimeException e) {
            // A node tries again for as long as the destination is unreachable.
            archive.close();
            throw e;
        }
        return archive;
    }

    private static void requireNotShorter(Archive archive, Settings settings, Optional<String> given) {
        Optional<Duration> stored =
                archive.findInfo(archive.histories(Group.OM)).map(info -> Duration.ofMillis(info.getKeepMillis()));
        if (given.isPresent()
                && stored.filter(before -> settings.get(BackupSettings.KEEP).compareTo(before) < 0)
                        .isPresent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The backup keeps %s, and '%s' is shorter. To delete the older states, add --shorten",
                    Ages.of(stored.get()), given.get());
        }
    }

    @Override
    List<String> audited(String name) {
        return List.of();
    }

    @Override
    boolean printsResult() {
        return once;
    }

    @Override
    Running start(Settings settings) {
        Archive archive = open(settings, shorten);
        try {
            Backup backup = new Backup(settings, archive, Steps.QUIET);
            return new Running(backup, archive.toString(), () -> backup.keepCurrent(full));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("The backup was stopped during its start");
        }
    }
}
