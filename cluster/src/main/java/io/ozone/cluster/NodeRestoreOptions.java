package io.ozone.cluster;

import io.ozone.backup.Replay;
import io.ozone.cli.Terminal;
import io.ozone.cluster.node.Node;
import io.ozone.cluster.node.NodeRestore;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.text.PrintableText;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The options with which {@code ozone node} restores a backup. */
@NullMarked
final class NodeRestoreOptions {
    @Option(
            names = "--restore",
            paramLabel = "BACKUP",
            description =
                    "Restore the cluster from this backup, and exit. Stop all peers, and run this on each of them."
                            + " See docs/operating/restoring.md.")
    private Optional<String> from = Optional.empty();

    @Option(names = "--until", paramLabel = "TIME", description = "With --restore: " + PointInTime.HELP)
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--force",
            description =
                    "With --restore: accept an earlier state if files are damaged, and a state whose deleted blocks"
                            + " may have been freed.")
    private boolean force;

    @Option(names = "--dry-run", description = "With --restore: check the backup, and change nothing.")
    private boolean dryRun;

    @Option(names = "--work-dir", paramLabel = "DIR", description = "With --dry-run: " + WorkDirectory.HELP)
    private Optional<Path> work = Optional.empty();

    boolean isGiven() {
        if (from.isEmpty() && (until.isPresent() || force || dryRun)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--until, --force and --dry-run need --restore");
        }
        return from.isPresent();
    }

    void run(Node.Options options, Settings settings, Consumer<String> say) {
        try (ShownSteps steps = new ShownSteps(Terminal.system())) {
            NodeRestore restore = new NodeRestore(
                    options,
                    settings,
                    new NodeRestore.Request(
                            () -> BackupActions.open(settings, from.orElseThrow()),
                            until.orElse("").strip(),
                            until.map(PointInTime::parse).orElse(Replay.NEWEST),
                            force,
                            steps),
                    line -> say.accept(PrintableText.of(line)));
            String result = dryRun ? describe(restore) : restore.run();
            steps.close();
            say.accept(result);
        }
    }

    private String describe(NodeRestore restore) {
        try (WorkDirectory directory = new WorkDirectory(work.orElse(null))) {
            return restore.describe(directory.path());
        }
    }
}
