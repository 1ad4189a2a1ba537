package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.datanode.DiskState;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

@NullMarked
@Command(
        description = {
            "Take a new disk into use, without a restart.",
            "",
            "Mount the disk first. The node remembers it, so its command line can stay as it is. The command also ends"
                    + " an unfinished 'retire', and takes back a disk that was given up."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin disk add /disk3/ozone", "  ozone admin disk add /disk3/ozone host4"})
final class DiskAdd extends DiskAction {
    @Override
    String run(Calls scm, DiskCalls disk) throws InterruptedException {
        DiskState before = describeSettled(disk);
        if (hasLostDisk(before)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The disk of %s has failed or is missing. If it works again, restart the node. For a new disk in"
                            + " its place, run 'ozone admin disk replace %s'",
                    disk, disk.directory());
        }
        if (works(before) && !before.getDraining()) {
            return disk + " is in use already.";
        }
        DiskState state = disk.add(dryRun);
        if (state.getSharingCount() > 0) {
            progress("Warning: %s is on the same file system as %s, so it adds no space. Is its disk mounted?"
                    .formatted(disk.directory(), state.getSharing(0)));
        }
        if (state.getNeedsRestart()) {
            return disk + " has containers from its earlier use. "
                    + (dryRun
                            ? "The node would use it from its next start on."
                            : "Run 'ozone admin node may-stop', and restart the node to load them.");
        }
        return dryRun ? disk + " would be taken into use." : disk + " is in use, also after a restart.";
    }
}
