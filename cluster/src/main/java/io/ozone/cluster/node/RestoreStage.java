package io.ozone.cluster.node;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * What a peer tells the others during a restore.
 *
 * @param hasScm whether it had a complete SCM when its command began
 * @param backupMillis the end of the backup that it can read; 0 = it can read none
 */
record RestoreStage(Step step, boolean hasScm, long backupMillis) {
    enum Step {
        /** Its node is stopped, and it has changed nothing. */
        READY,
        /** It has restored OM, and the others must set theirs aside. */
        RESTORED_OM,
        RESTORED_BOTH,
        /** It has set aside what the restore replaces. */
        DONE
    }

    static RestoreStage parse(String text) {
        String[] words = text.split(" ", -1);
        return new RestoreStage(Step.valueOf(words[0]), Boolean.parseBoolean(words[1]), Long.parseLong(words[2]));
    }

    /** The peer with the newest backup; of several, the first. */
    static Optional<String> restorer(Map<String, RestoreStage> peers) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().backupMillis > 0)
                .min(Comparator.comparingLong((Map.Entry<String, RestoreStage> peer) -> -peer.getValue().backupMillis)
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    /** A majority has every change of SCM, and is newer than any backup. A minority can't form a rival group. */
    static boolean needsScm(Map<String, RestoreStage> peers) {
        return peers.values().stream().filter(RestoreStage::hasScm).count() <= peers.size() / 2;
    }

    RestoreStage at(Step next) {
        return new RestoreStage(next, hasScm, backupMillis);
    }

    @Override
    public String toString() {
        return step + " " + hasScm + " " + backupMillis;
    }
}
