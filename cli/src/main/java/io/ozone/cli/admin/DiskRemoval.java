package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/**
 * A command that gives up a disk. While a datanode reports a lost disk, SCM takes no absent replica for proof. So the
 * disk is given up last, when no container needs it.
 */
@NullMarked
abstract class DiskRemoval extends DiskAction {
    /** SCM judges changed containers every three seconds. */
    private static final Duration SCM_LAG = Duration.ofSeconds(7);

    /** While its replicas close, a container can look lost. */
    private static final Duration PASSING_LOSS = Duration.ofMinutes(1);

    @Option(
            names = "--accept-loss",
            description = "Give the old disk up although it may hold the last copy of some data.")
    boolean acceptLoss;

    /** Measures for how long a condition has held without a break. */
    private static final class Streak {
        private long sinceNanos;
        private boolean held;

        boolean lasts(boolean holds, Duration time) {
            if (!held) {
                sinceNanos = System.nanoTime();
            }
            held = holds;
            return holds && System.nanoTime() - sinceNanos >= time.toNanos();
        }
    }

    /** Changes nothing. */
    final void requireNoLastCopy(Calls scm, DiskCalls disk) throws InterruptedException {
        Streak aware = new Streak();
        await(() -> {
            Optional<String> unaware = lookAtLost(scm, disk).findUnawareness();
            return aware.lasts(unaware.isEmpty(), SCM_LAG)
                    ? Optional.empty()
                    : unaware.or(() -> Optional.of("SCM to check the disk's containers"));
        });
        Optional<String> lastCopy = look(scm, disk).findLastCopy();
        if (lastCopy.isPresent() && !acceptLoss) {
            throw refusal(disk, lastCopy.get());
        }
        lastCopy.ifPresent(what -> progress("Warning: the old disk may hold the last copy of " + what));
    }

    /** Returns when SCM no longer shows the lost disk. */
    final void releaseLost(Calls scm, DiskCalls disk) throws InterruptedException {
        Streak endangered = new Streak();
        if (!acceptLoss) {
            await(() -> {
                DiskNeed need = lookAtLost(scm, disk);
                Optional<String> lastCopy = need.findLastCopy();
                if (endangered.lasts(lastCopy.isPresent(), PASSING_LOSS)) {
                    throw refusal(disk, lastCopy.orElseThrow());
                }
                return need.findUnawareness()
                        .or(() -> lastCopy)
                        .or(need::findRepair)
                        .or(need::findDoubt);
            });
        }
        DiskState before = disk.describe();
        disk.releaseLost();
        await(() -> new DiskNeed(disk.datanode(), before, overview(scm), InspectContainersReply.getDefaultInstance())
                        .isReportedAsFailed()
                ? Optional.of("SCM to learn that the old disk is given up")
                : Optional.empty());
    }

    private static DiskNeed lookAtLost(Calls scm, DiskCalls disk) {
        DiskNeed need = look(scm, disk);
        if (need.disk().getFailedPathsCount() == 0) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The old disk of %s has returned, or another command has given it up. Repeat this command", disk);
        }
        return need;
    }

    static DiskNeed look(Calls scm, DiskCalls disk) {
        DiskState state = disk.describe();
        return new DiskNeed(disk.datanode(), state, overview(scm), inspect(scm, state.getOfflineReplicasList()));
    }

    private static ScmOverview overview(Calls scm) {
        // The scan for vacant containers is not needed.
        return scm.call(stub -> stub.getOverview(
                OverviewRequest.newBuilder().setScanAfter(Long.MAX_VALUE - 1).build()));
    }

    static InspectContainersReply inspect(Calls scm, List<Long> ids) {
        return scm.call(stub -> stub.inspectContainers(
                InspectContainersRequest.newBuilder().addAllIds(ids).build()));
    }

    private static OzoneException refusal(DiskCalls disk, String lastCopy) {
        return ErrorCode.INVALID_STATE.failure(
                "The disk of %s may hold the last copy of %s. Keep it. If it can be read, mount it there and restart"
                        + " the node. Recon shows which keys are affected. To give that data up, repeat the command"
                        + " with --accept-loss",
                disk, lastCopy);
    }

    /** What the operator may do with the old disk. */
    final String fate() {
        return acceptLoss
                ? "Keep the old disk until 'ozone admin container report' shows no loss."
                : "The old disk is no longer needed.";
    }
}
