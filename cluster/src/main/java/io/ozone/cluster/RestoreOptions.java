package io.ozone.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.Restore;
import io.ozone.cli.Terminal;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import java.time.Instant;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Option;

/** The option with which {@code ozone om} and {@code ozone scm} restore a backup. */
final class RestoreOptions {
    @Option(
            names = "--restore",
            paramLabel = "BACKUP",
            description =
                    "Create this daemon's directories from the backup in this directory or S3 URL, and exit. The backup's"
                            + " key comes from OZONE_BACKUP_KEY. See docs/operating/restoring.md.")
    private String from;

    boolean isGiven() {
        return from != null;
    }

    /** Returns the sentence for the operator. */
    String run(String daemon, Settings settings, boolean force, ToLongFunction<Restore> restore) {
        try (ShownSteps steps = new ShownSteps(Terminal.system())) {
            Archive archive = Archive.open(settings.with(BackupSettings.DESTINATION, from), Environment.ofProcess());
            return "%s is restored to its state of %s. It stays read-only until 'ozone admin restore confirm'."
                    .formatted(
                            daemon,
                            Instant.ofEpochMilli(restore.applyAsLong(new Restore(settings, archive, force, steps))));
        }
    }
}
