package io.ozone.cli.status;

import io.ozone.common.error.OzoneException;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.GroupWatch;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds what clients would suffer if a host stopped now. A daemon counts only if it has answered and has caught up,
 * and what is not known counts against the stop.
 *
 * @param passing the reasons that end when daemons return or catch up, or a repair finishes
 * @param lasting the reasons that the layout of the cluster causes
 */
record StopCheck(List<String> passing, List<String> lasting) {
    static StopCheck of(ClusterView view, Marks marks, String host, Function<RedundancyRequest, Redundancy> scm) {
        StopCheck check = new StopCheck(new ArrayList<>(), new ArrayList<>());
        view.groups().forEach(group -> check.addGroup(group, marks, host));
        if (view.scm().isEmpty()) {
            check.passing.add("SCM does not say where the data is");
        } else if (view.scm().get().getSafeMode().getOn()) {
            check.passing.add("SCM is in safe mode");
        } else {
            check.addData(view, marks, host, scm);
        }
        return check;
    }

    private void addGroup(GroupWatch group, Marks marks, String host) {
        if (group.leader().isEmpty()) {
            passing.add("no " + group.name() + " leads");
            return;
        }
        int own = group.votersOn(host).size();
        int majority = group.size() / 2 + 1;
        if (own == 0) {
            return;
        }
        if (group.size() - own < majority) {
            lasting.add("the %s group has no majority without %s".formatted(group.name(), host));
            return;
        }
        List<String> missing = new ArrayList<>();
        int staying = 0;
        for (GroupWatch.Member member : group.members()) {
            if (group.hostOf(member).equalsIgnoreCase(host)) {
                continue;
            }
            if (member.answers() && marks.arePassedBy(group, member)) {
                staying++;
            } else {
                missing.add(group.hostOf(member) + (member.answers() ? " is catching up" : " does not take part"));
            }
        }
        if (staying < majority) {
            passing.add("the %s group would lose its majority (%s)".formatted(group.name(), String.join(", ", missing)));
        }
    }

    private void addData(ClusterView view, Marks marks, String host, Function<RedundancyRequest, Redundancy> scm) {
        RedundancyRequest.Builder request = RedundancyRequest.newBuilder();
        Map<String, String> away = new TreeMap<>();
        for (DatanodeInfo info : view.presentDatanodes()) {
            Datanode datanode = info.getDatanode();
            if (datanode.getHost().equalsIgnoreCase(host)) {
                request.addLeaving(datanode.getUuid());
            } else {
                findAbsence(view, marks, info).ifPresent(reason -> {
                    request.addAway(datanode.getUuid());
                    away.put(datanode.getHost(), datanode.getHost() + " " + reason);
                });
            }
        }
        try {
            for (Harm harm : scm.apply(request.build()).getHarmsList()) {
                if (harm.getLasting()) {
                    lasting.add(harm.getText());
                } else {
                    passing.add(harm.getText() + (away.isEmpty() ? "" : " (" + String.join(", ", away.values()) + ")"));
                }
            }
        } catch (OzoneException e) {
            passing.add("SCM can't judge the data: " + e.getMessage());
        }
    }

    private static Optional<String> findAbsence(ClusterView view, Marks marks, DatanodeInfo info) {
        DatanodeState state = view.seen().states().get(info.getDatanode().getUuid());
        if (state == null || view.isSilent(info)) {
            return Optional.of("does not answer");
        }
        if (!state.getObstacle().isEmpty()) {
            return Optional.of("is not ready: " + state.getObstacle());
        }
        return marks.arePassedBy(state) ? Optional.empty() : Optional.of("is catching up");
    }
}
