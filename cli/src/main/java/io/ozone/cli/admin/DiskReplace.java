package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.datanode.DiskState;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

@NullMarked
@Command(
        description = {
            "Replace a failed or missing disk by a new one, without a restart.",
            "",
            "First mount a new, empty disk in the old one's place. The command takes it into use, waits until all"
                    + " containers have their replicas again, and then gives the old disk up. It refuses while the old"
                    + " disk may hold the last copy of any data. Repeat it after an interruption."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin disk replace /disk2/ozone", "  ozone admin disk replace /disk2/ozone host4 --dry-run"})
final class DiskReplace extends DiskRemoval {
    @Override
    String run(Calls scm, DiskCalls disk) throws InterruptedException {
        DiskState state = describeSettled(disk);
        if (!hasLostDisk(state)) {
            if (state.getRetired()) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s is retired. For a new disk there, run 'ozone admin disk add %s'", disk, disk.directory());
            }
            if (!works(state)) {
                throw unknown(disk, state);
            }
            return ("%s is in use and works, so nothing is left to replace. Do not pull that disk before you have run"
                            + " 'ozone admin disk retire %s'.")
                    .formatted(disk, disk.directory());
        }
        if (disk.add(true).getNeedsRestart()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s has a disk with containers of this node. Restart the node to use it, or mount an empty disk",
                    disk);
        }
        requireNoLastCopy(scm, disk, state);
        if (dryRun) {
            return "The new disk at %s would be taken into use, and the old one given up.".formatted(disk);
        }
        // In a small cluster, only the new disk can take the copies.
        DiskState added = disk.add(false);
        if (!works(added) || !added.getLostIdsList().equals(state.getLostIdsList())) {
            throw changed(disk);
        }
        progress("The new disk is in use.");
        releaseLost(scm, disk, added);
        return "%s is replaced. Check that /etc/fstab mounts the new disk there. %s".formatted(disk, fate());
    }
}
