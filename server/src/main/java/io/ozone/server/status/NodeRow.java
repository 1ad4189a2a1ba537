package io.ozone.server.status;

import io.ozone.common.storage.Space;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.VolumeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The OMs, SCMs and datanodes of one host.
 *
 * @param state up, down, partly up, not ready, leaving, removed or maintenance
 * @param version the release of its datanodes; empty = not known
 * @param space by the last reports, also of a host that is down
 */
public record NodeRow(
        String host, String state, List<String> roles, String version, long disks, long failedDisks, Space space) {

    static List<NodeRow> all(ClusterView view) {
        Map<String, Daemons> hosts = new TreeMap<>();
        for (GroupWatch group : view.groups()) {
            for (GroupWatch.Member member : group.members()) {
                hosts.computeIfAbsent(group.hostOf(member), host -> new Daemons(view))
                        .add(group.name(), member);
            }
        }
        for (DatanodeInfo datanode : view.presentDatanodes()) {
            hosts.computeIfAbsent(datanode.getDatanode().getHost(), host -> new Daemons(view))
                    .add(datanode);
        }
        return hosts.entrySet().stream()
                .map(host -> host.getValue().row(host.getKey()))
                .toList();
    }

    private static final class Daemons {
        private final ClusterView view;
        private final List<String> roles = new ArrayList<>();
        private final List<Boolean> answering = new ArrayList<>();
        private final List<DatanodeInfo> datanodes = new ArrayList<>();

        Daemons(ClusterView view) {
            this.view = view;
        }

        void add(String group, GroupWatch.Member member) {
            roles.add(group
                    + switch (member.state()) {
                        case LEADER -> " leader";
                        case OUTSIDE -> " (no member)";
                        default -> "";
                    });
            answering.add(member.answers() || member.state() == GroupWatch.State.OUTSIDE);
        }

        void add(DatanodeInfo datanode) {
            datanodes.add(datanode);
            answering.add(!view.isSilent(datanode));
        }

        NodeRow row(String host) {
            List<VolumeReport> disks = datanodes.stream()
                    .flatMap(datanode -> datanode.getReport().getVolumesList().stream())
                    .toList();
            if (!datanodes.isEmpty()) {
                roles.add(datanodes.size() == 1 ? "datanode" : datanodes.size() + " datanodes");
            }
            return new NodeRow(
                    host,
                    state(),
                    List.copyOf(roles),
                    states().map(state -> state.getRelease().isEmpty() ? "before 0.4" : state.getRelease())
                            .distinct()
                            .collect(Collectors.joining(", ")),
                    disks.size(),
                    disks.stream().filter(VolumeReport::getFailed).count(),
                    Space.ofDisks(disks));
        }

        private Stream<DatanodeState> states() {
            return datanodes.stream()
                    .flatMap(datanode -> Stream.ofNullable(
                            view.seen().states().get(datanode.getDatanode().getUuid())));
        }

        private String state() {
            Optional<String> wanted = datanodes.stream()
                    .flatMap(datanode -> switch (datanode.getOperationalState()) {
                        case DECOMMISSIONING -> Stream.of("leaving");
                        case DECOMMISSIONED -> Stream.of("removed");
                        case ENTERING_MAINTENANCE, IN_MAINTENANCE -> Stream.of("maintenance");
                        default -> Stream.<String>empty();
                    })
                    .findFirst();
            if (answering.contains(false)) {
                return (answering.contains(true) ? "partly up" : "down")
                        + wanted.map(text -> ", " + text).orElse("");
            }
            return wanted.orElse(
                    datanodes.stream()
                                    .allMatch(datanode ->
                                            view.findAbsence(datanode).isEmpty())
                            ? "up"
                            : "not ready");
        }
    }
}
