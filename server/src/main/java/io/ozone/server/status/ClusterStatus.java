package io.ozone.server.status;

import io.ozone.common.storage.Space;
import io.ozone.server.status.Problem.Severity;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ScmOverview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer to "is it fine, and what should I do?".
 *
 * @param problems in the order of damage
 * @param hasNamespace whether Recon has added the problems that need a copy of the namespace
 */
public record ClusterStatus(ClusterView view, List<Problem> problems, boolean hasNamespace) {
    /**
     * @param failures how many more machines may fail, whichever they are, without an outage or a loss
     * @param limit what would not survive one more
     */
    public record Tolerance(int failures, String limit) {}

    /** The severity of the worst problem; empty when all is well. */
    public Optional<Severity> severity() {
        return problems.stream().map(problem -> problem.kind().severity()).min(Comparator.naturalOrder());
    }

    public List<NodeRow> nodes() {
        return NodeRow.all(view);
    }

    /** Empty when it is not known, unless the known parts already rule out any failure. */
    public Optional<Tolerance> tolerance() {
        Stream<Tolerance> groups = view.groups().stream()
                .map(group -> new Tolerance(
                        Math.max(0, group.spare(member -> view.counts(group, member))),
                        "the " + group.name() + " group"));
        Stream<Tolerance> data = view.redundancy().stream()
                .map(redundancy -> new Tolerance(Math.max(0, redundancy.getSpare()), redundancy.getLimit()));
        return Stream.concat(groups, data)
                .min(Comparator.comparingInt(Tolerance::failures))
                .filter(lowest -> lowest.failures == 0 || view.redundancy().isPresent());
    }

    public Optional<Space> space() {
        return view.scm()
                .map(ScmOverview::getDatanodesList)
                .filter(Space::isKnown)
                .map(Space::of);
    }

    /** Facts that an operator should know, although nothing has failed. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (view.seen().states().values().stream()
                .anyMatch((DatanodeState state) -> state.getInNode() && state.getPlainHttp())) {
            remarks.add("Plain HTTP ports are open, so secrets and objects can travel unencrypted."
                    + " 'ozone node --tls-only' closes these ports");
        }
        if (view.backups().isEmpty()
                && view.oms().leader().isPresent()
                && problems.stream().noneMatch(problem -> problem.kind() == Problem.Kind.STATE_UNKNOWN)) {
            remarks.add("Backups, restores and the read-only switch are not checked; only administrators see them");
        }
        if (!hasNamespace && view.scm().isPresent()) {
            remarks.add("Quotas, mirrors and the keys of lost containers are not checked, because that needs Recon");
        }
        return remarks;
    }

    /** For JSON. Null stands for what is not known. */
    public Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("health", severity().map(Severity::name).orElse("OK"));
        fields.put("survivesFailures", tolerance().map(Tolerance::failures).orElse(null));
        fields.put("limitedBy", tolerance().map(Tolerance::limit).orElse(null));
        fields.put("space", space().map(ClusterStatus::fields).orElse(null));
        fields.put("repair", view.scm().map(scm -> fields(scm.getRepair())).orElse(null));
        fields.put(
                "backups",
                view.backups()
                        .map(status -> status.getHoldsList().stream()
                                .map(hold -> fields(hold, status.getTimeMillis()))
                                .toList())
                        .orElse(null));
        fields.put("nodes", nodes().stream().map(ClusterStatus::fields).toList());
        fields.put("problems", problems.stream().map(ClusterStatus::fields).toList());
        fields.put("remarks", remarks());
        return fields;
    }

    private static Map<String, Object> fields(Space space) {
        return ordered("capacity", space.capacity(), "used", space.used(), "remaining", space.remaining());
    }

    private static Map<String, Object> fields(ReplicationManagerReply repair) {
        Map<String, Object> fields = ordered("containers", repair.getLacking(), "copying", repair.getCopying());
        if (repair.getEstimatedMillis() > 0) {
            fields.put("secondsLeft", repair.getEstimatedMillis() / 1000);
        }
        return fields;
    }

    private static Map<String, Object> fields(DeletionHold hold, long nowMillis) {
        Map<String, Object> fields =
                ordered("destination", hold.getDestination(), "overdue", BackupProblems.isOverdue(hold, nowMillis));
        if (hold.getBackedUpMillis() > 0) {
            fields.put("ageSeconds", BackupProblems.ageMillis(hold, nowMillis) / 1000);
        }
        return fields;
    }

    private static Map<String, Object> fields(NodeRow node) {
        Map<String, Object> fields = ordered("host", node.host(), "state", node.state(), "roles", node.roles());
        fields.putAll(ordered("version", node.version(), "disks", node.disks(), "failedDisks", node.failedDisks()));
        fields.putAll(fields(node.space()));
        return fields;
    }

    private static Map<String, Object> fields(Problem problem) {
        Map<String, Object> fields = ordered(
                "severity",
                problem.kind().severity().name(),
                "kind",
                problem.kind().name(),
                "title",
                problem.title());
        fields.putAll(ordered("detail", problem.detail(), "nextStep", problem.nextStep(), "page", problem.page()));
        return fields;
    }

    private static Map<String, Object> ordered(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }
}
