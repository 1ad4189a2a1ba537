package io.ozone.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides what a peer without an SCM does. It can't tell by itself whether the cluster is new or it has lost its disks.
 *
 * <p>Only the first peer founds, and only when every peer has the same list of peers and is empty. A peer stops being
 * empty only by founding or by joining. So no cluster is founded while any peer has a trace of one.
 */
final class Founding {
    /** What asking another peer has shown. */
    sealed interface Answer {}

    record Report(Peers peers, boolean isEmpty) implements Answer {}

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
            return new Decision(Step.WAIT, String.join("; ", obstacles));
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
}
