package io.ozone.server.status;

import io.ozone.common.settings.Units;
import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.DeletionStage;
import io.ozone.wire.scm.SafeModeRule;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Words SCM's verdicts as problems. What SCM settles by itself without risk, such as a surplus copy, is none. */
final class BlockProblems {
    private static final String ADOPT = "If SCM was restored from a backup, run 'ozone admin container adopt'";

    private final List<Problem> found = new ArrayList<>();
    private final LongFunction<Optional<Amount>> keysIn;
    private final long nowMillis;

    private BlockProblems(LongFunction<Optional<Amount>> keysIn, long nowMillis) {
        this.keysIn = keysIn;
        this.nowMillis = nowMillis;
    }

    /** @param keysIn a container; empty = not known */
    static List<Problem> of(ScmOverview scm, LongFunction<Optional<Amount>> keysIn, long nowMillis) {
        BlockProblems problems = new BlockProblems(keysIn, nowMillis);
        problems.switches(scm);
        // In safe mode, containers seem lost whose datanodes are only starting.
        if (!scm.getSafeMode().getOn()) {
            scm.getContainers().getClassesList().stream()
                    .filter(some -> some.getSampleCount() > 0)
                    .forEach(problems::containers);
        }
        if (!scm.getSafeMode().getOn()) {
            unknownContainers(scm)
                    .ifPresent(rule -> problems.found.add(new Problem(
                            Kind.CONTAINERS_LOST,
                            "unknown",
                            "SCM does not know some containers: their keys can't be read",
                            rule.getDetail(),
                            ADOPT,
                            "containers")));
        }
        scm.getDeletionsList().forEach(problems::deletion);
        return problems.found;
    }

    private static Optional<SafeModeRule> unknownContainers(ScmOverview scm) {
        return scm.getSafeMode().getRulesList().stream()
                .filter(rule -> !rule.getPassed() && rule.getName().equals("UnknownContainerSafeModeRule"))
                .findAny();
    }

    private void switches(ScmOverview scm) {
        if (scm.getSafeMode().getOn()) {
            found.add(new Problem(
                    Kind.SAFE_MODE,
                    "",
                    "SCM is in safe mode: writes wait",
                    scm.getSafeMode().getRulesList().stream()
                            .filter(rule -> !rule.getPassed())
                            .map(SafeModeRule::getDetail)
                            .collect(Collectors.joining("; ")),
                    unknownContainers(scm).isPresent()
                            ? ADOPT
                            : "Start the missing datanodes. If they are lost, run 'ozone admin safemode exit'",
                    "datanodes"));
        } else if (!scm.getRepair().getRunning()) {
            found.add(new Problem(
                    Kind.REPAIR_STOPPED,
                    "",
                    "Repair does not run",
                    "An administrator has stopped it, so lost copies are not replaced",
                    "When the reason is gone, run 'ozone admin replicationmanager start'",
                    "containers"));
        }
    }

    private void containers(ContainerHealthCount some) {
        switch (some.getHealth()) {
            case CONTAINER_MISSING, CONTAINER_MISSING_UNDER_REPLICATED -> lost(some, "without any copy");
            case CONTAINER_UNHEALTHY, CONTAINER_UNHEALTHY_UNDER_REPLICATED, CONTAINER_UNHEALTHY_OVER_REPLICATED ->
                lost(some, "without a whole copy");
            case CONTAINER_UNDER_REPLICATED, CONTAINER_QUASI_CLOSED_STUCK_UNDER_REPLICATED ->
                add(Kind.COPIES_MISSING, some, "with too few copies");
            case CONTAINER_QUASI_CLOSED_STUCK, CONTAINER_QUASI_CLOSED_STUCK_OVER_REPLICATED ->
                add(Kind.COPIES_MISSING, some, "whose last writes may be missing");
            case CONTAINER_MIS_REPLICATED -> add(Kind.CONTAINERS_UNSETTLED, some, "on too few racks");
            default -> {
                // SCM closes or deletes them.
            }
        }
    }

    private void lost(ContainerHealthCount some, String how) {
        List<Amount> keys = some.getSampleList().stream()
                .flatMap(finding -> keysIn.apply(finding.getContainerId()).stream())
                .toList();
        long count = keys.stream().mapToLong(Amount::getCount).sum();
        boolean all = keys.size() == some.getCount();
        if (all && count == 0) {
            String ids = some.getSampleList().stream()
                    .map(finding -> Long.toString(finding.getContainerId()))
                    .collect(Collectors.joining(","));
            add(
                    Kind.CONTAINERS_UNSETTLED,
                    some,
                    how + "; no key has data there",
                    "Take them off the list with 'ozone admin container report --suppress " + ids + "'");
        } else {
            // A key with blocks in two of them counts twice.
            String about = !all ? "over " : some.getCount() > 1 ? "up to " : "";
            add(
                    Kind.CONTAINERS_LOST,
                    some,
                    count == 0 ? how : how + ": " + about + Problem.count(count, "key") + " affected");
        }
    }

    private void add(Kind kind, ContainerHealthCount some, String how) {
        add(kind, some, how, some.getSample(0).getNextStep());
    }

    private void add(Kind kind, ContainerHealthCount some, String how, String nextStep) {
        ContainerFinding first = some.getSample(0);
        String state = some.getHealth().name().substring("CONTAINER_".length());
        found.add(new Problem(
                kind,
                state,
                Problem.count(some.getCount(), "container") + " " + how,
                "Container %d%s: %s"
                        .formatted(
                                first.getContainerId(), some.getCount() > 1 ? ", for example" : "", first.getReason()),
                nextStep,
                some.getCount() == 1 ? "container?id=" + first.getContainerId() : "containers?state=" + state));
    }

    private void deletion(DeletionStage stage) {
        if (stage.getOldestMillis() > 0
                && nowMillis - stage.getOldestMillis() > SpaceProblems.SLOW_DELETION.toMillis()) {
            found.add(new Problem(
                    Kind.DELETION_SLOW,
                    stage.getName(),
                    Units.formatSize(stage.getBytes()) + " of deleted data are not freed",
                    "The oldest has been %s for %s. %s"
                            .formatted(
                                    stage.getName(),
                                    Ages.of(Duration.ofMillis(nowMillis - stage.getOldestMillis())),
                                    stage.getWaitsFor()),
                    "Start the datanodes that it waits for; 'ozone admin scm deletedBlocksTxn summary' names them",
                    "deletions"));
        }
    }
}
