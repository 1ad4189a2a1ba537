package io.ozone.cli.status;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.GroupWatch;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Finds what clients would suffer if a host stopped now. A daemon counts only if it has answered and has caught up,
 * and what is not known counts against the stop.
 *
 * @param passing the reasons that end when daemons return or catch up, or a repair finishes
 * @param lasting the reasons that the layout of the cluster causes
 */
record StopCheck(List<String> passing, List<String> lasting) {
    static StopCheck of(ClusterView view, Machine machine, Function<RedundancyRequest, Redundancy> scm) {
        StopCheck check = new StopCheck(new ArrayList<>(), new ArrayList<>());
        view.groups().stream()
                .filter(group -> group.concerns(machine::is))
                .forEach(group -> check.addGroup(view, group, machine));
        if (view.scm().isEmpty()) {
            check.passing.add("SCM does not say where the data is");
        } else if (view.scm().get().getSafeMode().getOn()) {
            check.passing.add("SCM is in safe mode");
        } else {
            check.addData(view, machine, scm);
        }
        return check;
    }

    private void addGroup(ClusterView view, GroupWatch group, Machine machine) {
        if (group.leader().isEmpty()) {
            passing.add("no " + group.name() + " leads");
            return;
        }
        int majority = group.size() / 2 + 1;
        if (group.votersOn(machine::is).isEmpty()) {
            return;
        }
        List<GroupWatch.Member> others = group.members().stream()
                .filter(member -> !machine.is(group.hostOf(member)))
                .toList();
        // A member that runs without a vote, as after the loss of its disks, will get one.
        long joining = others.stream()
                .filter(member -> member.state() == GroupWatch.State.OUTSIDE)
                .count();
        if (group.size() - group.votersOn(machine::is).size() + joining < majority) {
            lasting.add("the %s group has no majority".formatted(group.name()));
            return;
        }
        List<String> missing = others.stream()
                .filter(member -> !view.counts(group, member))
                .map(member -> group.hostOf(member) + (member.answers() ? " is catching up" : " does not take part"))
                .toList();
        if (others.size() - missing.size() < majority) {
            passing.add(
                    "the %s group would lose its majority (%s)".formatted(group.name(), String.join(", ", missing)));
        }
    }

    private void addData(ClusterView view, Machine machine, Function<RedundancyRequest, Redundancy> scm) {
        RedundancyRequest.Builder request = RedundancyRequest.newBuilder();
        List<String> away = new ArrayList<>();
        for (DatanodeInfo info : view.presentDatanodes()) {
            Datanode datanode = info.getDatanode();
            if (machine.is(datanode.getHost())) {
                request.addLeaving(datanode.getUuid());
            } else {
                view.findAbsence(info).ifPresent(reason -> {
                    request.addAway(datanode.getUuid());
                    away.add(datanode.getHost() + " " + reason);
                });
            }
        }
        String causes = away.isEmpty() ? "" : " (" + String.join(", ", away) + ")";
        try {
            for (Harm harm : scm.apply(request.build()).getHarmsList()) {
                (harm.getLasting() ? lasting : passing).add(harm.getText() + (harm.getLasting() ? "" : causes));
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.NOT_IMPLEMENTED) {
                passing.add("SCM can't judge the data: " + e.getMessage());
                return;
            }
            lasting.add(
                    "keys with a single replica or an erasure code may fail, which an SCM of release 0.3 can't tell");
            if (!away.isEmpty() || lacksReplicas(view)) {
                passing.add("some data may have too few replicas" + causes);
            }
        }
    }

    private static boolean lacksReplicas(ClusterView view) {
        return view.scm().stream()
                .flatMap(scm -> scm.getContainers().getClassesList().stream())
                .anyMatch(
                        some -> some.getHealth() == ContainerHealth.CONTAINER_UNDER_REPLICATED && some.getCount() > 0);
    }
}
