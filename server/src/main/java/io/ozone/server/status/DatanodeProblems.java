package io.ozone.server.status;

import io.ozone.common.settings.Units;
import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Problems of datanodes and their disks. On a node, a silent datanode stands for all daemons of its machine. */
final class DatanodeProblems {
    private static final int FEWEST_PEERS = 3;

    private final List<Problem> found = new ArrayList<>();
    private final Set<String> silentNodes = new HashSet<>();
    private final ClusterView view;
    private final boolean hasNodes;

    DatanodeProblems(ClusterView view) {
        this.view = view;
        this.hasNodes = view.deployment() == Deployment.NODES;
        for (DatanodeInfo node : view.presentDatanodes()) {
            duplicates(node);
            if (node.getOperationalState() == OperationalState.DECOMMISSIONED
                    || node.getOperationalState() == OperationalState.IN_MAINTENANCE) {
                continue;
            }
            if (view.isSilent(node)) {
                silent(node);
            } else {
                node.getReport().getVolumesList().forEach(disk -> disk(node, disk));
                unready(node);
            }
        }
    }

    List<Problem> all() {
        return found;
    }

    /** The hosts whose problem also explains the silence of their OM and SCM. */
    Set<String> silentNodes() {
        return silentNodes;
    }

    private String name(DatanodeInfo node) {
        String host = node.getDatanode().getHost();
        return hasNodes ? host : Units.format(host, node.getDatanode().getDataPort());
    }

    private String title(DatanodeInfo node) {
        return (hasNodes ? "Node " : "Datanode ") + name(node);
    }

    private void duplicates(DatanodeInfo node) {
        if (node.getDuplicatesCount() > 0) {
            found.add(new Problem(
                    Kind.DATANODE_DUPLICATE,
                    node.getDatanode().getUuid(),
                    title(node) + " runs twice",
                    "SCM refuses another process with its UUID, at " + String.join(" and ", node.getDuplicatesList()),
                    "Stop the copy, and keep its directories until 'ozone status' shows no loss. If SCM refuses the"
                            + " original, stop the other process and restart the original",
                    "datanodes"));
        }
    }

    private void silent(DatanodeInfo node) {
        String host = node.getDatanode().getHost();
        String uuid = node.getDatanode().getUuid();
        boolean isDead = node.getHealth() == NodeHealth.DEAD;
        String nextStep = "On " + host + ", " + view.deployment().start("datanode");
        if (hasNodes) {
            silentNodes.add(host);
            if (runsMember(host)) {
                nextStep = "The node runs, and may be starting or stopping. If this lasts, read its log";
            } else if (node.getOperationalState() == OperationalState.DECOMMISSIONING) {
                nextStep = "It is being removed. If 'ozone admin node remove " + host + "' has ended early, repeat it";
            } else {
                nextStep += ". If it is lost, " + adviceForLost(host);
            }
        } else if (isDead) {
            nextStep += ". If it is lost, run 'ozone admin datanode decommission " + uuid + "'";
        }
        found.add(new Problem(
                isDead ? Kind.DATANODE_DEAD : Kind.DATANODE_STALE,
                uuid,
                title(node) + (isDead ? " is dead" : " is silent"),
                silence(node),
                nextStep,
                "datanodes"));
    }

    private boolean runsMember(String host) {
        return view.groups().stream()
                .anyMatch(group -> group.members().stream()
                        .anyMatch(member ->
                                member.answers() && group.hostOf(member).equals(host)));
    }

    private String adviceForLost(String host) {
        String remove = "run 'ozone admin node remove " + host + "'";
        if (view.groups().stream().anyMatch(GroupWatch::lacksMajority)) {
            return "wait for the other peers. If most of them are lost, see docs/operating/restoring.md";
        }
        GroupWatch scms = view.scms();
        List<String> others = scms.members().stream()
                .map(scms::hostOf)
                .filter(other -> !other.equals(host))
                .sorted()
                .toList();
        return scms.votersOn(host).isEmpty() || others.size() >= FEWEST_PEERS
                ? remove
                : "start another machine with 'ozone node --peers %s,NEW_HOST ...', and then %s"
                        .formatted(String.join(",", others), remove);
    }

    /** A missing leader or a failed disk makes nodes unready too, and is a problem of its own. */
    private void unready(DatanodeInfo node) {
        boolean isExplained = view.groups().stream()
                        .anyMatch(group -> group.isOfPeers() && group.leader().isEmpty())
                || node.getReport().getVolumesList().stream().allMatch(VolumeReport::getFailed);
        view.findAbsence(node)
                .filter(reason -> !isExplained)
                .ifPresent(reason -> found.add(new Problem(
                        Kind.DATANODE_STALE,
                        node.getDatanode().getUuid(),
                        title(node) + " " + reason,
                        "",
                        "Stop no other node now. If this lasts, read the log on "
                                + node.getDatanode().getHost(),
                        "datanodes")));
    }

    private String silence(DatanodeInfo node) {
        if (node.getHealth() == NodeHealth.HEALTHY) {
            return view.seen().silent().getOrDefault(node.getDatanode().getUuid(), "");
        }
        return node.getLastHeartbeatMillis() == 0
                ? "SCM has not heard of it since its own start"
                : "SCM has not heard of it for "
                        + Ages.of(Duration.ofMillis(view.nowMillis() - node.getLastHeartbeatMillis()));
    }

    private void disk(DatanodeInfo node, VolumeReport disk) {
        String subject = name(node) + disk.getPath();
        String title = "A disk of " + (hasNodes ? "node " : "datanode ") + name(node);
        // As the settings name it.
        String path = disk.getPath().replaceFirst("/hdds/[^/]+$", "");
        String detail = path + ": " + disk.getReason().replace(disk.getPath() + "/", "");
        if (disk.getFailed()) {
            found.add(new Problem(
                    Kind.DISK_FAILED,
                    subject,
                    title + " has failed",
                    detail,
                    adviceFor(disk, path, node.getDatanode().getHost()),
                    "datanodes"));
        } else if (disk.getReadOnly() && disk.getReason().startsWith("It does not answer")) {
            found.add(new Problem(
                    Kind.DISK_IMPAIRED,
                    subject,
                    title + " does not answer",
                    detail,
                    "Check that it is mounted",
                    "datanodes"));
        } else if (disk.getReadOnly()) {
            found.add(new Problem(
                    Kind.DISK_IMPAIRED, subject, title + " is full", detail, SpaceProblems.MAKE_SPACE, "datanodes"));
        } else if (disk.getSlow()) {
            found.add(new Problem(
                    Kind.DISK_IMPAIRED, subject, title + " is slow", detail, "Replace it if that lasts", "datanodes"));
        }
    }

    private String adviceFor(VolumeReport disk, String path, String host) {
        String restart = view.deployment().restart("datanode");
        // A datanode also reports its missing pipeline logs as a failed disk.
        if (disk.getReason().startsWith("The logs of the pipelines")
                || disk.getPath().contains("waiting-")) {
            return "Follow the reason above. Then, on " + host + ", " + restart;
        }
        return ("If the disk can return, mount it, and on %2$s, %3$s. If it is lost, mount a new disk there and run"
                        + " 'ozone admin disk replace %1$s %2$s', or run 'ozone admin disk retire %1$s %2$s'. Keep the"
                        + " old disk until the command has finished")
                .formatted(path, host, restart);
    }
}
