package io.ozone.server.status;

import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.recon.Amount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** The one list of problems that the status, the console and Recon show. */
public final class ClusterProblems {
    private ClusterProblems() {}

    /** In the order of damage, as far as it can be told without a copy of the namespace. */
    public static List<Problem> of(ClusterView view) {
        return of(view, id -> Optional.empty(), Optional.empty());
    }

    /**
     * @param keysIn a container; empty = not known
     * @param fullAtMillis when the space will be used up
     */
    public static List<Problem> of(
            ClusterView view, LongFunction<Optional<Amount>> keysIn, Optional<Long> fullAtMillis) {
        DatanodeProblems datanodes = new DatanodeProblems(view);
        List<Problem> found = new ArrayList<>(datanodes.all());
        view.groups()
                .forEach(group -> found.addAll(GroupProblems.of(
                        group, group.isOfPeers() ? view.deployment() : Deployment.DAEMONS, datanodes.silentNodes())));
        view.groups().forEach(group -> found.addAll(GroupProblems.ofCatchingUp(group, view)));
        GroupProblems.ofVersions(DaemonVersions.all(view.groups(), view.datanodes()))
                .ifPresent(found::add);
        view.scm().ifPresent(scm -> {
            found.addAll(BlockProblems.of(scm, keysIn, view.nowMillis()));
            SpaceProblems.of(scm, fullAtMillis, view.nowMillis()).ifPresent(found::add);
        });
        view.redundancy().stream()
                .flatMap(redundancy -> redundancy.getHarmsList().stream())
                .forEach(harm -> found.add(new Problem(
                        Kind.DATA_UNREACHABLE,
                        harm.getSubject(),
                        "Without the silent datanodes, " + harm.getText(),
                        "Nothing is known to be lost",
                        "Start the silent datanodes, and keep their disks",
                        "datanodes")));
        view.backups().ifPresent(status -> found.addAll(BackupProblems.of(status, view.deployment())));
        view.backups()
                .flatMap(status -> BackupProblems.ofFirstAttempt(
                        status, view.seen().states().values()))
                .ifPresent(found::add);
        found.sort(Comparator.comparing(Problem::kind));
        return found;
    }
}
