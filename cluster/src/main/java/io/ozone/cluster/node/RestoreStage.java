package io.ozone.cluster.node;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a peer tells the others during a restore.
 *
 * @param scmGroup that of its own SCM, if that is complete; with RESTORED, the group that the peers keep
 * @param backupMillis the end of the backup that it can read; 0 = it can read none
 * @param until the wanted time, as the operator wrote it; empty = the newest state
 */
record RestoreStage(Step step, Optional<UUID> scmGroup, long backupMillis, String until) {
    private static final String NONE = "-";

    enum Step {
        /** Its node is stopped, and it has changed nothing. */
        READY,
        /** It has restored the backup, and the others must set aside what that replaces. */
        RESTORED,
        /** It has set that aside. From the restorer, it means that all peers have. */
        DONE
    }

    static RestoreStage parse(String text) {
        String[] words = text.split(" ", 4);
        return new RestoreStage(
                Step.valueOf(words[0]),
                Optional.of(words[1]).filter(word -> !word.equals(NONE)).map(UUID::fromString),
                Long.parseLong(words[2]),
                words[3]);
    }

    /** The peer with the newest backup; of several, the first. */
    static Optional<String> restorer(Map<String, RestoreStage> peers) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().backupMillis > 0)
                .min(Comparator.comparingLong((Map.Entry<String, RestoreStage> peer) -> -peer.getValue().backupMillis)
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    /**
     * The group of SCM that a majority still has; empty = SCM must be restored. A majority has every change, and a
     * minority can't form a rival group. An SCM that an interrupted restore has left is of another group.
     */
    static Optional<UUID> keptScmGroup(Map<String, RestoreStage> peers) {
        List<UUID> groups =
                peers.values().stream().flatMap(peer -> peer.scmGroup.stream()).toList();
        return groups.stream()
                .filter(group -> Collections.frequency(groups, group) > peers.size() / 2)
                .findAny();
    }

    RestoreStage at(Step next) {
        return new RestoreStage(next, scmGroup, backupMillis, until);
    }

    @Override
    public String toString() {
        return step + " " + scmGroup.map(UUID::toString).orElse(NONE) + " " + backupMillis + " " + until;
    }
}
