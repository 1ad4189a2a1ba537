package io.ozone.cli.admin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.storage.Space;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options that choose and sort datanodes. */
final class DatanodeChoice {
    @Option(
            names = "--operational-state",
            paramLabel = "STATE",
            description = "Show only datanodes in this operational state, such as IN_SERVICE or DECOMMISSIONING.")
    private String operationalState;

    @Option(
            names = "--node-state",
            paramLabel = "HEALTH",
            description = "Show only datanodes with this health: HEALTHY, STALE or DEAD.")
    private String health;

    @Option(names = "--nodes-with-failed-volumes", description = "Show only datanodes that have a failed disk.")
    private boolean failedVolumes;

    @Option(
            names = {"--address", "--ip", "--id", "--hostname"},
            paramLabel = "DATANODE",
            description = "Show only datanodes with this host name, IP address, host:port or UUID.")
    private String named;

    @ArgGroup
    private Order order = new Order();

    /** One of them at most. */
    private static final class Order {
        @Option(
                names = {"-m", "--most-used"},
                description = "Show the fullest datanodes first.")
        private boolean mostUsed;

        @Option(
                names = {"-l", "--least-used"},
                description = "Show the emptiest datanodes first.")
        private boolean leastUsed;
    }

    @Option(
            names = {"-c", "--count"},
            paramLabel = "N",
            description = "Show at most this many datanodes.")
    private Long count;

    /** The chosen ones of all datanodes that SCM knows. */
    List<DatanodeInfo> from(ScmAction.Calls scm) {
        Stream<DatanodeInfo> chosen = scm
                .call(stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                .getDatanodesList()
                .stream();
        if (operationalState != null) {
            OperationalState wanted =
                    Wire.parse(OperationalState.class, "", "an operational state of datanodes", operationalState);
            chosen = chosen.filter(info -> info.getOperationalState() == wanted);
        }
        if (health != null) {
            NodeHealth wanted = Wire.parse(NodeHealth.class, "", "a health of datanodes", health);
            chosen = chosen.filter(info -> info.getHealth() == wanted);
        }
        if (failedVolumes) {
            chosen = chosen.filter(
                    info -> info.getReport().getVolumesList().stream().anyMatch(VolumeReport::getFailed));
        }
        if (named != null) {
            chosen = chosen.filter(
                    info -> named.equalsIgnoreCase(info.getDatanode().getHost())
                            || named.equalsIgnoreCase(info.getDatanode().getUuid())
                            || named.equalsIgnoreCase(Wire.host(info.getDatanode())));
        }
        if (order.mostUsed || order.leastUsed) {
            Comparator<DatanodeInfo> emptiest =
                    Comparator.comparingDouble(info -> Space.of(info).usedShare());
            chosen = chosen.sorted(Comparator.comparing((DatanodeInfo info) -> !info.hasReport())
                    .thenComparing(order.mostUsed ? emptiest.reversed() : emptiest));
        }
        List<DatanodeInfo> found = (count == null ? chosen : chosen.limit(Math.max(0, count))).toList();
        if (found.isEmpty() && named != null) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "No datanode fits '%s'; 'ozone admin datanode list' shows all", named);
        }
        return found;
    }
}
