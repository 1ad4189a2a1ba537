package io.ozone.datanode.container;

import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Second replicas of a container on this datanode. They appear when a failed disk returns after its containers were
 * copied to other disks, or after a crash in a move between disks. A replica that awaits its log becomes one when it is
 * replaced.
 *
 * <p>Storage Container Manager knows one replica for each datanode, so a duplicate is neither reported nor read. It may
 * be another replica index or have other blocks, so it is kept with its rows, and its volume's report names it. It does
 * not take the place of a deleted replica before the next start, because a repeated command would delete it unseen.
 */
public final class Duplicates {
    private static final Logger LOG = LoggerFactory.getLogger(Duplicates.class);
    private static final int MOST_NAMED = 10;
    private static final int DELETIONS_IN_BATCH = 1_000;

    private final List<Container> replicas = new ArrayList<>();
    private BiConsumer<Volume, List<Long>> recorder = (volume, ids) -> {};

    Duplicates() {}

    /** Whether the first replica has more of the container than the second. */
    static boolean isBetter(Container one, Container other) {
        return Comparator.comparing(Container::isUnhealthy)
                        .reversed()
                        .thenComparing(replica -> replica.state() == ReplicaState.CLOSED)
                        .thenComparing(replica -> keptLostBlocks(replica, replica == one ? other : one))
                        .thenComparing(replica -> replica.stats().getBcsid())
                        .thenComparing(replica -> replica.stats().getDeletedTransaction())
                        .compare(one, other)
                > 0;
    }

    private static long keptLostBlocks(Container replica, Container other) {
        try {
            return other.stats().getLostBlocksList().stream()
                    .filter(localId ->
                            !replica.state().isOffline() && replica.row(localId).isPresent())
                    .count();
        } catch (OzoneException e) {
            // The caller may be loading the other replica's disk, which must not fail for this one.
            LOG.warn(
                    "The rows of container {} in {} can't be read: {}",
                    replica.id(),
                    replica.directory(),
                    e.getMessage());
            return 0;
        }
    }

    /** Whether each block that the other has lost is kept, deleted or lost in this replica, and so is no garbage. */
    static boolean knowsLostBlocks(Container replica, Container other) {
        Set<Long> lost = Set.copyOf(replica.stats().getLostBlocksList());
        return other.stats().getLostBlocksList().stream()
                .allMatch(localId -> lost.contains(localId) || replica.hasOrDeleted(localId));
    }

    /**
     * Whether both replicas are closed and of the same index, and each block of the duplicate is in the replica in use
     * or was deleted there. The replica in use must also have the duplicate's deletions. Reads no data.
     */
    public static boolean isRedundant(Container duplicate, Container used) {
        if (duplicate.state() != ReplicaState.CLOSED
                || used.state() != ReplicaState.CLOSED
                || duplicate.replicaIndex() != used.replicaIndex()
                || hasLaterDeletions(duplicate, used)) {
            return false;
        }
        long blocks = 0;
        for (CommittedBlocks rows = new CommittedBlocks(duplicate, 0); rows.hasNext(); blocks++) {
            if (!isKept(rows.next(), used)) {
                return false;
            }
        }
        // Rows that are lost prove nothing.
        return blocks >= duplicate.stats().getBlockCount() && knowsLostBlocks(used, duplicate);
    }

    /** SCM may have forgotten these deletions, and the duplicate may be the only replica that has them. */
    public static boolean hasLaterDeletions(Container duplicate, Container used) {
        return duplicate.state() == ReplicaState.CLOSED
                && used.state() == ReplicaState.CLOSED
                && duplicate.stats().getDeletedTransaction() > used.stats().getDeletedTransaction();
    }

    /** As a merge does with the deletions of a peer. No pipeline's log may need the replica in use any more. */
    public static void passOnDeletions(Container duplicate, Container used) {
        List<Long> deleted = duplicate.deletedBlocks().list(0, DELETIONS_IN_BATCH);
        while (!deleted.isEmpty()) {
            BlockChanges.deleteAsPeer(used, deleted);
            long last = deleted.get(deleted.size() - 1);
            deleted = last == Long.MAX_VALUE
                    ? List.of()
                    : duplicate.deletedBlocks().list(last + 1, DELETIONS_IN_BATCH);
        }
        BlockChanges.caughtUp(used, duplicate.stats().getDeletedTransaction(), 0);
    }

    private static boolean isKept(CommittedBlocks.Row row, Container used) {
        long localId = row.localId();
        return used.row(localId)
                .map(block -> ContentChecksum.ofBlock(localId, block) == ContentChecksum.ofBlock(localId, row.block()))
                .orElseGet(() ->
                        used.deletedBlocks().contains(localId) && !row.block().getContested());
    }

    synchronized void add(Container duplicate) {
        LOG.warn(
                "A replica of container {} in {} (index {}, {} blocks) is kept and not used",
                duplicate.id(),
                duplicate.directory(),
                duplicate.replicaIndex(),
                duplicate.stats().getBlockCount());
        replicas.add(duplicate);
        describe(duplicate.volume());
    }

    synchronized void remove(Container duplicate) {
        replicas.remove(duplicate);
        describe(duplicate.volume());
    }

    synchronized void recordWith(BiConsumer<Volume, List<Long>> next, List<Volume> volumes) {
        recorder = next;
        volumes.forEach(this::describe);
    }

    synchronized List<Container> all() {
        return List.copyOf(replicas);
    }

    synchronized boolean isOn(Volume volume, long id) {
        return replicas.stream().anyMatch(replica -> replica.volume() == volume && replica.id() == id);
    }

    private void describe(Volume volume) {
        List<Long> unused = replicas.stream()
                .filter(replica -> replica.volume() == volume)
                .map(Container::id)
                .sorted()
                .toList();
        recorder.accept(volume, unused);
        List<Long> first = unused.stream().limit(MOST_NAMED).toList();
        volume.setUnusedReplicas(
                unused,
                unused.isEmpty()
                        ? ""
                        : ("It keeps %d unused replicas of containers that are also on another disk, such as %s; the"
                                        + " datanode's log names their directories. Those without blocks of their"
                                        + " own are deleted. When no upload from before the disk's failure is open,"
                                        + " and then the keys of the others can be read, delete these directories and"
                                        + " restart the datanode. If a key can't be read, start the datanode once"
                                        + " without the other disk, so that SCM sees these replicas")
                                .formatted(unused.size(), first));
    }
}
