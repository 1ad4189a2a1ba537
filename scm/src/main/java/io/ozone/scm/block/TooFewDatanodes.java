package io.ozone.scm.block;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Units;
import io.ozone.scm.node.Nodes;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the error for a request that needs more copies than there are healthy datanodes. It names the missing
 * datanodes and the next step.
 */
public final class TooFewDatanodes {
    private static final int MOST_NAMED = 5;

    private TooFewDatanodes() {}

    public static OzoneException failure(int factor, Nodes nodes) {
        String next = factor == 1
                ? "Start a datanode"
                : "Start more datanodes, or keep one copy: -r 1 (--type=RATIS --replication=ONE) on the command line,"
                        + " x-amz-storage-class REDUCED_REDUNDANCY in S3, or ozone.server.default.replication=ONE for OM";
        return ErrorCode.NOT_ENOUGH_DATANODES.failure(
                "%s%s. %s", count(factor, nodes), unusable(nodes.describe(), nodes.usable()), next);
    }

    static String count(int factor, Nodes nodes) {
        int usable = nodes.usable().size();
        return (usable == 1 ? "1 datanode is healthy, " : usable + " datanodes are healthy, ")
                + (factor == 1 ? "1 is needed" : factor + " are needed");
    }

    private static String unusable(List<DatanodeInfo> known, List<Datanode> usable) {
        List<DatanodeInfo> missing = known.stream()
                .filter(info -> !usable.contains(info.getDatanode()))
                .toList();
        if (missing.isEmpty()) {
            return "";
        }
        String named = missing.stream()
                .limit(MOST_NAMED)
                .map(info -> address(info.getDatanode()) + reason(info))
                .collect(Collectors.joining(", "));
        int more = missing.size() - MOST_NAMED;
        return " (" + named + (more > 0 ? ", and " + more + " more" : "") + ")";
    }

    private static String reason(DatanodeInfo info) {
        if (info.getHealth() != NodeHealth.HEALTHY) {
            return " is silent";
        }
        return info.getOperationalState() == OperationalState.IN_SERVICE
                ? " has no disk that works"
                : " is " + info.getOperationalState();
    }

    private static String address(Datanode datanode) {
        return Units.format(datanode.getHost(), datanode.getDataPort());
    }
}
