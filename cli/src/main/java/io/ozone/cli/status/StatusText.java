package io.ozone.cli.status;

import io.ozone.cli.Output;
import io.ozone.common.settings.Units;
import io.ozone.common.storage.Space;
import io.ozone.server.console.Ages;
import io.ozone.server.status.BackupProblems;
import io.ozone.server.status.ClusterStatus;
import io.ozone.server.status.NodeRow;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.scm.ReplicationManagerReply;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints a status for people. */
record StatusText(ClusterStatus status, PrintStream out, Output tables) {
    private static final String UNKNOWN = "not known";
    /** A larger cluster shows only the nodes that need attention, so that the status fits on a screen. */
    private static final int MOST_NODES = 30;

    private static final int MOST_PROBLEMS = 20;

    void print() {
        line("Health", status.severity().map(StatusText::name).orElse("OK"));
        line("Survives", status.tolerance().map(StatusText::describe).orElse(UNKNOWN));
        line("Space", status.space().map(StatusText::describe).orElse(UNKNOWN));
        line("Repair", status.view().scm().map(scm -> describe(scm.getRepair())).orElse(UNKNOWN));
        line("Backup", status.view().backups().map(StatusText::describe).orElse(UNKNOWN));
        out.println();
        printNodes();
        status.problems().stream().limit(MOST_PROBLEMS).forEach(this::print);
        if (status.problems().size() > MOST_PROBLEMS) {
            out.printf("%n--json shows %,d more problems.%n", status.problems().size() - MOST_PROBLEMS);
        }
        if (!status.remarks().isEmpty()) {
            out.println();
            status.remarks().forEach(remark -> out.println("Note: " + remark + "."));
        }
        out.flush();
    }

    private void line(String label, String text) {
        out.printf("%-10s%s%n", label, text);
    }

    private void printNodes() {
        List<NodeRow> all = status.nodes();
        List<NodeRow> shown = all.stream()
                .filter(node -> all.size() <= MOST_NODES
                        || !node.state().equals("up")
                        || node.failedDisks() > 0
                        || node.roles().size() > 1)
                .toList();
        try (Output.Rows rows = tables.rows("node", "state", "roles", "version", "disks", "used", "free")) {
            for (NodeRow node : shown) {
                boolean hasDisks = node.disks() > 0;
                rows.add(
                        node.host(),
                        node.state(),
                        String.join(", ", node.roles()),
                        node.version().isEmpty() ? null : node.version(),
                        hasDisks ? disks(node) : null,
                        hasDisks ? Units.formatSize(node.space().used()) : null,
                        hasDisks ? Units.formatSize(node.space().remaining()) : null);
            }
        }
        if (shown.size() < all.size()) {
            out.printf("%,d more nodes are up; --json lists them.%n", all.size() - shown.size());
        }
    }

    private static String disks(NodeRow node) {
        return node.disks() + (node.failedDisks() > 0 ? " (" + node.failedDisks() + " failed)" : "");
    }

    private void print(Problem problem) {
        out.println();
        out.println(name(problem.kind().severity()) + ": " + problem.title());
        if (!problem.detail().isEmpty()) {
            out.println("  " + problem.detail());
        }
        out.println("  Next: " + problem.nextStep());
    }

    private static String name(Problem.Severity severity) {
        return severity.name().replace('_', ' ');
    }

    private static String describe(ClusterStatus.Tolerance tolerance) {
        return switch (tolerance.failures()) {
                    case 0 -> "no further failure";
                    case 1 -> "the failure of any 1 node";
                    default -> "the failure of any " + tolerance.failures() + " nodes";
                }
                + " (limited by " + tolerance.limit() + ")";
    }

    private static String describe(Space space) {
        return String.format(
                Locale.ROOT,
                "%s used (%.0f %%), %s free, counting all replicas",
                Units.formatSize(space.used()),
                100 * space.usedShare(),
                Units.formatSize(space.remaining()));
    }

    private static String describe(ReplicationManagerReply repair) {
        if (!repair.getRunning()) {
            return "stopped";
        }
        if (repair.getLacking() == 0) {
            return "none is running";
        }
        if (repair.getWaiting()) {
            return Problem.count(repair.getLacking(), "container")
                    + " to repair; SCM has just started, and waits for datanodes to register";
        }
        String time = repair.getEstimatedMillis() > 0
                ? "about " + Ages.of(Duration.ofMillis(repair.getEstimatedMillis())) + " left"
                : "the time left is not known yet";
        return "%s to repair; %s"
                .formatted(
                        Problem.count(repair.getLacking(), "container"),
                        repair.getCopying() == 0 ? "none is being copied" : time);
    }

    private static String describe(BackupStatus backups) {
        if (backups.getHoldsCount() == 0) {
            return "none; see docs/operating/backups.md";
        }
        return backups.getHoldsList().stream()
                .map(hold -> (hold.getBackedUpMillis() == 0
                                ? "not complete yet"
                                : Ages.of(Duration.ofMillis(BackupProblems.ageMillis(hold, backups.getTimeMillis())))
                                        + " old")
                        + ", in " + hold.getDestination())
                .collect(Collectors.joining("; "));
    }
}
