package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what a peer without an SCM does. It can't tell by itself whether the cluster is new or it has lost its disks.
 *
 * <p>Only the first peer founds, and only when every peer has the same list of peers and is empty. A peer stops being
 * empty only by founding or by joining. So no cluster is founded while any peer has a trace of one.
 */
final class Founding {
    /** What asking another peer has shown. */
    sealed interface Answer {}

    /**
     * @param members the hosts in the sender's groups; none while it is in no group with a leader; absent from a
     *     release before 0.4
     * @param restore present while the sender runs a restore in place of its node
     */
    record Report(Peers peers, boolean isEmpty, Optional<List<String>> members, Optional<RestoreStage> restore)
            implements Answer {
        Report(Peers peers, boolean isEmpty, Optional<List<String>> members) {
            this(peers, isEmpty, members, Optional.empty());
        }

        Report(Peers peers, boolean isEmpty) {
            this(peers, isEmpty, Optional.empty());
        }
    }

    /** @param reason follows the peer's name in a sentence */
    record Silence(String reason) implements Answer {}

    enum Step {
        FOUND,
        JOIN,
        WAIT
    }

    /** @param awaited what a peer waits for; empty for the other steps */
    record Decision(Step step, String awaited) {}

    private Founding() {}

    /** @param answers of all other peers */
    static Decision decide(Peers peers, String self, boolean isEmpty, Map<String, Answer> answers) {
        if (admitsNewPeers(answers.values())) {
            return new Decision(Step.JOIN, "");
        }
        List<String> obstacles = new ArrayList<>();
        for (String other : peers.without(self)) {
            Answer answer = answers.getOrDefault(other, new Silence("was not asked"));
            if (answer instanceof Silence silence) {
                obstacles.add(other + ", which " + silence.reason());
            } else if (answer instanceof Report report) {
                if (!report.isEmpty() && report.peers().has(self)) {
                    return new Decision(Step.JOIN, "");
                }
                if (!report.peers().equals(peers)) {
                    obstacles.add("%s to be restarted with --peers %s in place of %s, unless this node's list is wrong"
                            .formatted(other, peers, report.peers()));
                }
            }
        }
        if (!obstacles.isEmpty()) {
            return new Decision(Step.WAIT, blameOwnList(peers, answers).orElse(String.join("; ", obstacles)));
        }
        if (!isEmpty) {
            return new Decision(
                    Step.WAIT,
                    "the cluster of its own directories, but no peer has an SCM of it. Mount the peers' disks, or"
                            + " restore them from a backup");
        }
        return self.equals(peers.first())
                ? new Decision(Step.FOUND, "")
                : new Decision(Step.WAIT, peers.first() + " to found the cluster");
    }

    /** Nodes follow their groups since release 0.4. A single peer has other defaults, and needs a restart. */
    private static boolean admitsNewPeers(Collection<Answer> answers) {
        List<Report> used = answers.stream()
                .flatMap(answer ->
                        answer instanceof Report report && !report.isEmpty() ? Stream.of(report) : Stream.empty())
                .toList();
        return !used.isEmpty()
                && used.stream()
                        .allMatch(report -> report.members().isPresent()
                                && report.peers().hosts().size() > 1);
    }

    /** One node is more likely wrong than several that agree, or than a cluster that is in use. */
    private static Optional<String> blameOwnList(Peers peers, Map<String, Answer> answers) {
        Map<String, Report> reports = new TreeMap<>();
        answers.forEach((host, answer) -> {
            if (answer instanceof Report report) {
                reports.put(host, report);
            }
        });
        List<Peers> lists =
                reports.values().stream().map(Report::peers).distinct().toList();
        // A single peer that grows to three is the one that needs the new list.
        boolean inUse = reports.values().stream()
                .anyMatch(report -> !report.isEmpty() && report.peers().hosts().size() > 1);
        if (lists.size() != 1 || lists.get(0).equals(peers) || (reports.size() < 2 && !inUse)) {
            return Optional.empty();
        }
        return Optional.of(("a restart with --peers %s, because its own list %s seems wrong: the list of %s differs."
                        + " Only if you are changing the peers, restart the others with this node's list")
                .formatted(lists.get(0), peers, String.join(" and ", reports.keySet())));
    }

    /**
     * Only a peer that is no member yet may create its data directories. A member's disks may just not be mounted.
     *
     * @return what to wait for; empty when the peer may create them
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the peer is a member
     */
    static Optional<String> checkCreation(List<Path> missing, Peers peers, String self, Map<String, Answer> answers) {
        List<List<String>> groups = answers.values().stream()
                .flatMap(answer -> answer instanceof Report report && !report.isEmpty()
                        ? report.members().stream()
                        : Stream.empty())
                .toList();
        if (groups.stream().anyMatch(members -> members.contains(self))) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is a member of the cluster, but its directories %s are missing. Mount their disks, and start"
                            + " again. Only if their data is lost or was deleted on purpose, create them as user %s",
                    self, missing, System.getProperty("user.name"));
        }
        Decision decision = decide(peers, self, true, answers);
        if (decision.step() == Step.WAIT) {
            return Optional.of(decision.awaited());
        }
        return !groups.isEmpty() && groups.stream().allMatch(List::isEmpty)
                ? Optional.of("SCM's leader; it then creates " + missing)
                : Optional.empty();
    }
}
