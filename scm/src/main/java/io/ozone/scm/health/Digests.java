package io.ozone.scm.health;

import io.ozone.wire.scm.ContainerReport;
import java.util.List;

/**
 * Compares replicas by the digests of their blocks. Digests mean something only at the same deletion transaction, so
 * replicas can be neither known to be the same nor known to differ.
 */
public final class Digests {
    private Digests() {}

    /** Whether all are known to have the same blocks. */
    public static boolean areSame(List<Replica> replicas) {
        return replicas.stream()
                .allMatch(replica -> areComparable(replica, replicas.get(0))
                        && replica.digest() == replicas.get(0).digest());
    }

    /** Whether two have different blocks by their digests, or else by their counts and BCSIDs. */
    public static boolean differ(List<Replica> replicas) {
        return differ(replicas, true);
    }

    /** As {@link #differ}, for two with the same replica index. A failed write makes other indexes differ. */
    public static boolean differInIndex(List<Replica> replicas) {
        return differ(replicas, false);
    }

    /** Whether other replicas with its index have digests, but none at its deletion transaction. */
    public static boolean awaitsDeletions(Replica one, List<Replica> others) {
        List<Replica> known = others.stream()
                .filter(other -> other.index() == one.index() && other.digest() != 0)
                .toList();
        return one.digest() != 0 && !known.isEmpty() && known.stream().noneMatch(other -> areComparable(one, other));
    }

    private static boolean differ(List<Replica> replicas, boolean acrossIndexes) {
        for (int i = 1; i < replicas.size(); i++) {
            Replica one = replicas.get(i);
            for (Replica other : replicas.subList(0, i)) {
                if ((acrossIndexes || one.index() == other.index())
                        && one.digest() != other.digest()
                        && (areComparable(one, other) || lags(one, other) || lags(other, one))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a replica is behind in a way that no deletion explains. A deletion under way must not hide that. */
    private static boolean lags(Replica one, Replica other) {
        ContainerReport own = one.report();
        ContainerReport theirs = other.report();
        boolean fewerBlocks = own.getDeletedTransaction() < theirs.getDeletedTransaction()
                && own.getKeyCount() < theirs.getKeyCount();
        // The BCSID of a shard says nothing about its blocks.
        boolean fewerCommits = one.index() == 0 && own.getBcsid() < theirs.getBcsid();
        return one.digest() != 0 && other.digest() != 0 && (fewerBlocks || fewerCommits);
    }

    private static boolean areComparable(Replica one, Replica other) {
        return one.digest() != 0
                && other.digest() != 0
                && one.report().getDeletedTransaction() == other.report().getDeletedTransaction();
    }
}
