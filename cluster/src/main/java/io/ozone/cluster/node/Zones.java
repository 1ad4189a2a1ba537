package io.ozone.cluster.node;

import io.ozone.client.ClientSettings;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.scm.ScmSettings;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code --zone} means. A zone is a rack, and three replicas need three of them. */
public final class Zones {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");

    private Zones() {}

    /** The settings of a node in this zone. */
    public static Settings enter(Settings given, String zone) {
        if (zone.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--zone is empty. Name this machine's zone. A pod gets its zone from the label"
                            + " topology.kubernetes.io/zone of its machine, with Kubernetes 1.35 or later");
        }
        if (!NAME.matcher(zone).matches()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--zone: '%s' is not the name of a zone. Use letters, digits, '-', '_' and '.', as in eu-1a", zone);
        }
        Stream.of(ScmSettings.RACK_TABLE, ScmSettings.RACK_SCRIPT)
                .filter(source -> !given.get(source).isEmpty())
                .findAny()
                .ifPresent(source -> {
                    throw ErrorCode.CONFIGURATION.failure(
                            "%s would take precedence over --zone %s. Remove the setting", source.name(), zone);
                });
        return NodeSettings.withDerived(
                given,
                Map.of(
                        ScmSettings.PLACEMENT_RACKS.name(), "3",
                        DatanodeSettings.LOCATION.name(), "/" + zone,
                        ClientSettings.LOCATION.name(), "/" + zone));
    }

    /**
     * Describes a zone without which the other peers are no majority. A peer is in the zone of its datanode, so a peer
     * whose datanode has never registered is left to its own check.
     */
    static Optional<String> findMajority(Peers peers, List<DatanodeInfo> datanodes) {
        int all = peers.hosts().size();
        // A host that has lost its disks has had several datanodes.
        Map<String, List<String>> byZone = peers.hosts().stream()
                .flatMap(peer -> datanodes.stream()
                        .filter(info -> info.getDatanode().getHost().equals(peer))
                        .max(Comparator.comparingLong(DatanodeInfo::getLastHeartbeatMillis))
                        .stream())
                .map(DatanodeInfo::getDatanode)
                .filter(datanode -> !datanode.getLocation().isEmpty())
                .collect(Collectors.groupingBy(
                        Datanode::getLocation,
                        TreeMap::new,
                        Collectors.mapping(Datanode::getHost, Collectors.toList())));
        return byZone.entrySet().stream()
                .filter(zone -> 2 * zone.getValue().size() >= all)
                .findFirst()
                .map(zone -> ("The zone %s has %d of the %d peers (%s), so the cluster stops if that zone fails. Spread"
                                + " the peers over three zones; see docs/operating/zones.md")
                        .formatted(zone.getKey(), zone.getValue().size(), all, String.join(",", zone.getValue())));
    }
}
