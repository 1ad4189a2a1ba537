package io.ozone.server.status;

import io.ozone.common.settings.Units;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.VersionRange;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import java.util.List;
import java.util.stream.Stream;

/** The cluster versions of a daemon that answers. */
public record DaemonVersions(String role, String name, int lowest, int highest, int active) {
    public static DaemonVersions of(String role, String name, VersionRange reported) {
        VersionRange range = ClusterVersion.of(reported);
        return new DaemonVersions(role, name, range.getLowest(), range.getHighest(), range.getActive());
    }

    public static List<DaemonVersions> all(List<GroupWatch> groups, List<DatanodeInfo> known) {
        Stream<DaemonVersions> datanodes = known.stream()
                .filter(node -> node.getHealth() == NodeHealth.HEALTHY && node.hasVersions())
                .map(node -> of(
                        "datanode",
                        Units.format(
                                node.getDatanode().getHost(), node.getDatanode().getDataPort()),
                        node.getVersions()));
        return Stream.concat(groups.stream().flatMap(group -> group.versions().stream()), datanodes)
                .toList();
    }
}
