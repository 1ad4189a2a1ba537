package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private static final int MOST_INSPECTED = 1_000;

    @Option(
            names = "--accept-loss",
            paramLabel = "ID",
            split = ",",
            description = "Give up what the old disk may hold of these containers. A refusal prints the list.")
    Set<Long> acceptLoss = new TreeSet<>();

    /** By SCM's clock, when the disk had been lost for a while. It holds no container that was created later. */
    private long checkedMillis = Long.MAX_VALUE;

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
    final void requireNoLastCopy(Calls scm, DiskCalls disk, DiskState checked) throws InterruptedException {
        Streak aware = new Streak();
        await(() -> {
            Optional<String> unaware = look(scm, disk, checked, acceptLoss).findUnawareness();
            return aware.lasts(unaware.isEmpty(), SCM_LAG)
                    ? Optional.empty()
                    : unaware.or(() -> Optional.of("SCM to check the disk's containers"));
        });
        DiskNeed need = look(scm, disk, checked, acceptLoss);
        if (need.findLastCopy().isPresent()) {
            throw refusal(disk, need);
        }
        checkedMillis = need.heardMillis();
    }

    /** Follows {@link #requireNoLastCopy}, and returns when SCM no longer shows the lost disk. */
    final void releaseLost(Calls scm, DiskCalls disk, DiskState checked) throws InterruptedException {
        Streak endangered = new Streak();
        Set<Long> leftOut = new HashSet<>(acceptLoss);
        await(() -> {
            DiskNeed need = look(scm, disk, checked, leftOut);
            // SCM creates containers in advance, and takes those without a replica for missing while a disk is lost.
            inspect(scm, need.lostAtScm()).getContainersList().stream()
                    .map(ContainerInfo::getRow)
                    .filter(row -> row.getCreatedMillis() > checkedMillis)
                    .forEach(row -> leftOut.add(row.getId()));
            return findObstacle(disk, need.without(leftOut), endangered);
        });
        disk.releaseLost(checked, acceptLoss);
        await(() -> new DiskNeed(
                                disk.datanode(),
                                checked,
                                overview(scm),
                                InspectContainersReply.getDefaultInstance(),
                                Set.of())
                        .isReportedAsFailed()
                ? Optional.of("SCM to learn that the old disk is given up")
                : Optional.empty());
    }

    private Optional<String> findObstacle(DiskCalls disk, DiskNeed need, Streak endangered) {
        if (endangered.lasts(need.findLastCopy().isPresent(), PASSING_LOSS)) {
            throw refusal(disk, need);
        }
        return need.findUnawareness()
                .or(need::findLastCopy)
                .or(need::findRepair)
                .or(need::findDoubt);
    }

    private static DiskNeed look(Calls scm, DiskCalls disk, DiskState checked, Set<Long> leftOut) {
        DiskState state = disk.describe();
        if (!state.getLostIdsList().equals(checked.getLostIdsList())
                || !state.getWorkingId().equals(checked.getWorkingId())) {
            throw changed(disk);
        }
        ScmOverview cluster = DiskNeed.withFurtherFindings(
                overview(scm), leftOut, page -> scm.call(stub -> stub.getContainerReport(page)));
        return new DiskNeed(disk.datanode(), state, cluster, inspect(scm, state.getOfflineReplicasList()), leftOut);
    }

    static OzoneException changed(DiskCalls disk) {
        return ErrorCode.INVALID_STATE.failure(
                "A disk of %s has failed or returned meanwhile, or another command has changed it. Keep the old disk,"
                        + " and repeat this command",
                disk);
    }

    private static ScmOverview overview(Calls scm) {
        // The scan for vacant containers is not needed.
        return scm.call(stub -> stub.getOverview(
                OverviewRequest.newBuilder().setScanAfter(Long.MAX_VALUE - 1).build()));
    }

    /** Of many containers, only the first ones. */
    static InspectContainersReply inspect(Calls scm, List<Long> ids) {
        List<Long> first = ids.stream().limit(MOST_INSPECTED).toList();
        return scm.call(stub -> stub.inspectContainers(
                InspectContainersRequest.newBuilder().addAllIds(first).build()));
    }

    private OzoneException refusal(DiskCalls disk, DiskNeed need) {
        return ErrorCode.INVALID_STATE.failure(
                "The disk of %s may hold the last copy of %s. Keep it. If it can be read, mount it %s and restart"
                        + " the node. Recon shows which keys are affected. To give that data up, repeat the command"
                        + " with %s. A disk that you add at another path takes copies of all other data meanwhile",
                disk,
                need.findLastCopy().orElseThrow(),
                works(disk.describe()) ? "at another path, run 'ozone admin disk add' for that," : "there",
                accepting(need.endangered()));
    }

    /** The option that also gives up these containers. */
    final String accepting(List<Long> ids) {
        return Stream.concat(acceptLoss.stream(), ids.stream())
                .distinct()
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(",", "--accept-loss ", ""));
    }

    /** What the operator may do with the old disk. */
    final String fate() {
        return acceptLoss.isEmpty()
                ? "The old disk is no longer needed."
                : "Keep the old disk until 'ozone admin container report' shows no loss.";
    }
}
