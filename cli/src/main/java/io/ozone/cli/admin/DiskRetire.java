package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerFinding;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

@NullMarked
@Command(
        description = {
            "Take a disk out of use for good, without a restart.",
            "",
            "The containers of a working disk move to the node's other disks. For a failed or missing disk, the command"
                    + " waits until all containers have their replicas again, and refuses while the disk may hold the"
                    + " last copy of any data. The node remembers the change, so its command line can stay as it is."
                    + " Repeat the command after an interruption, or keep the disk with 'ozone admin disk add'."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin disk retire /disk2/ozone", "  ozone admin disk retire /disk2/ozone host4 --dry-run"})
final class DiskRetire extends DiskRemoval {
    @Override
    String run(Calls scm, DiskCalls disk) throws InterruptedException {
        DiskState state = describeSettled(disk);
        boolean failed = hasLostDisk(state);
        if (failed && works(state)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s is being replaced. First finish that with 'ozone admin disk replace %s'",
                    disk, disk.directory());
        }
        if (!failed && !works(state)) {
            if (!state.getRetired()) {
                throw unknown(disk, state);
            }
            return disk + " is retired already.";
        }
        disk.drain(true);
        if (!failed) {
            if (dryRun) {
                return "%s would be retired, after %s had moved to the node's other disks."
                        .formatted(disk, content(state));
            }
            await(() -> drain(scm, disk));
        }
        // A disk may also fail while it drains.
        DiskState lost = failed ? state : disk.describe();
        if (works(lost)) {
            throw changed(disk);
        }
        if (hasLostDisk(lost)) {
            requireNoLastCopy(scm, disk, lost);
            if (dryRun) {
                return disk + " would be retired.";
            }
            releaseLost(scm, disk, lost);
        }
        return state.getSharingCount() > 0
                ? "%s is retired. Do not pull its disk: that also holds %s."
                        .formatted(disk, String.join(", ", state.getSharingList()))
                : "%s is retired. Unmount it, and take it out of /etc/fstab. %s".formatted(disk, fate());
    }

    /** Takes the next step, and returns what is left to wait for. */
    private Optional<String> drain(Calls scm, DiskCalls disk) {
        DiskState state = disk.finishDrain(acceptLoss);
        if (!works(state)) {
            return Optional.empty();
        }
        if (!state.getDraining()) {
            // Also after a restart of the datanode.
            state = disk.drain(false);
        }
        if (state.getMovableReplicas() > 0) {
            return Optional.of(
                    content(state) + " to move" + (state.getObstacle().isEmpty() ? "" : ": " + state.getObstacle()));
        }
        List<Long> unused = notAccepted(state.getUnusedReplicasList());
        if (!unused.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s keeps unused replicas of the containers %s. The datanode soon deletes those without blocks of"
                            + " their own, so repeat the command in a few minutes. To give the others up, repeat it"
                            + " with %s",
                    disk, DiskNeed.ids(unused), accepting(unused));
        }
        List<ContainerFinding> stuck =
                inspect(scm, notAccepted(state.getStuckReplicasList())).getFindingsList();
        List<ContainerFinding> lost = stuck.stream()
                .filter(finding -> DiskNeed.mayBeLost(finding.getHealth()))
                .toList();
        if (!lost.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s has replicas that are damaged or not closed, and can't move. It may hold the last copy of %s."
                            + " To give that data up, repeat the command with %s",
                    disk,
                    DiskNeed.describe(lost, 0),
                    accepting(
                            lost.stream().map(ContainerFinding::getContainerId).toList()));
        }
        return Optional.of(
                stuck.isEmpty() ? "the disk to close" : "SCM to close or replace " + DiskNeed.describe(stuck, 0));
    }

    private List<Long> notAccepted(List<Long> ids) {
        return ids.stream().filter(id -> !acceptLoss.contains(id)).toList();
    }

    private static String content(DiskState state) {
        return "%d %s (%s)"
                .formatted(
                        state.getReplicas(),
                        state.getReplicas() == 1 ? "replica" : "replicas",
                        Units.formatSize(state.getBytes()));
    }
}
