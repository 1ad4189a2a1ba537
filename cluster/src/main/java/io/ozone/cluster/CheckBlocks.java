package io.ozone.cluster;

import io.ozone.backup.BlockCheck;
import io.ozone.backup.ClusterCalls;
import io.ozone.cli.Output;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.BlockId;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ozone backup check}. */
@Command(
        name = "check",
        description = "Compare the live OM's keys with the datanodes' blocks. List the keys that can't be read, and the"
                + " orphaned blocks, to which nothing refers.",
        footerHeading = "%nExamples:%n",
        footer = {"  ozone backup check", "  ozone backup check --free-orphans"})
final class CheckBlocks extends BackupActions.BackupAction {
    @Option(
            names = "--free-orphans",
            description =
                    "Delete the orphaned blocks. After a restore, they are the data of the keys that were written later.")
    private boolean free;

    @Option(names = "--work-dir", paramLabel = "DIR", description = WorkDirectory.HELP)
    private Path work;

    @Option(
            names = "--continue",
            description = "Continue the interrupted check in --work-dir. The result may miss losses since that check"
                    + " began, so don't give up a disk because of it.")
    private boolean resume;

    @Override
    void run(ShownSteps steps) throws IOException {
        if (resume && work == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--continue needs the --work-dir of the interrupted check");
        }
        BlockCheck.Result result;
        if (work == null) {
            try (WorkDirectory directory = new WorkDirectory(null)) {
                result = check(directory.path(), steps);
            }
        } else {
            try (CheckDirectory directory = CheckDirectory.below(work)) {
                result = checkResumably(directory.path(), steps);
            }
        }
        note(
                "Keys: %,d. Unreadable: %,d. Orphaned blocks%s: %,d. Containers that are open, and so not checked: %,d.",
                result.keys(),
                result.unreadable(),
                free ? ", now queued for deletion" : "",
                result.orphans(),
                result.uncheckedContainers());
        if (result.unreadable() > 0) {
            throw ErrorCode.CORRUPT.failure(
                    "Some keys can't be read. Check first that all datanodes run, and that SCM knows all containers: 'ozone admin safemode status'");
        }
    }

    private BlockCheck.Result checkResumably(Path directory, ShownSteps steps) throws IOException {
        // A process that is killed can't say this at its end.
        note("If this check is interrupted, repeat it with --continue, or delete %s.", directory);
        try {
            return check(directory, steps);
        } catch (IOException | RuntimeException e) {
            if (BlockCheck.isInterrupted(directory)) {
                steps.warn("The check is not complete. Repeat it with --continue, or delete " + directory);
            }
            throw e;
        }
    }

    private BlockCheck.Result check(Path directory, ShownSteps steps) throws IOException {
        try (ClusterCalls cluster = new ClusterCalls(settings());
                Output.Rows rows = output().rows("finding", "container", "localId", "key")) {
            BlockCheck check = new BlockCheck(settings(), cluster, steps, new BlockCheck.Findings() {
                @Override
                public void unreadable(String name, BlockId block) {
                    rows.add("UNREADABLE", block.getContainerId(), block.getLocalId(), name);
                }

                @Override
                public void orphaned(BlockId block) {
                    rows.add("ORPHANED", block.getContainerId(), block.getLocalId(), null);
                }
            });
            BlockCheck.Result result = resume ? check.resume(directory, free) : check.run(directory, free);
            steps.close();
            return result;
        }
    }
}
