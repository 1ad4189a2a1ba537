package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.Volume;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.ExportedReplica;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a closed replica to another volume of this datanode. The old one serves until the new one is durable. After a
 * crash in between there are two, and the datanode uses the one that has applied more deletions ({@link Duplicates}).
 */
public final class ReplicaMove implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMove.class);

    private final Containers containers;
    private final Container old;
    private final IncomingReplica copy;
    private final long firstChecksum;
    private final int firstRowLosses;

    /** @param old that no pipeline's log concerns any more */
    public ReplicaMove(Containers containers, Container old, Volume target) {
        this.containers = containers;
        this.old = old;
        this.firstRowLosses = old.rowLosses();
        ExportedReplica described = recount();
        if (described.getState() == ContainerState.CONTAINER_UNHEALTHY) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged, and is not moved", old.id());
        }
        this.firstChecksum = ContentChecksum.of(described.getStats());
        this.copy = containers.receiveOwn(old, target);
        old.beginExport();
        copy.begin(described);
    }

    /** The copy counts its own rows, and would hide that the old replica has lost one. */
    private ExportedReplica recount() {
        synchronized (old) {
            containers.updateChecksum(old);
            return old.describe();
        }
    }

    /** Takes the old replica's blocks. */
    public IncomingReplica copy() {
        return copy;
    }

    /** After the last block. */
    public void finish() {
        if (ContentChecksum.ofRows(copy.volume(), old.id()).getDataChecksum() != firstChecksum && mayHaveLostRows()) {
            copy.markIncomplete();
        }
        Container moved = copy.complete();
        try {
            synchronized (old) {
                old.requirePresent();
                catchUp(moved);
                containers.received(old.id(), moved);
                old.markGone();
            }
        } catch (RuntimeException e) {
            giveUp(moved, e);
            throw e;
        }
        containers.eraseAfterMove(old);
    }

    private boolean mayHaveLostRows() {
        try {
            recount();
            return old.state().isOffline() || old.rowLosses() != firstRowLosses;
        } catch (OzoneException e) {
            LOG.warn("The rows of container {} can't be counted: {}", old.id(), e.getMessage());
            return true;
        }
    }

    private void giveUp(Container moved, RuntimeException reason) {
        try {
            if (!old.isGone() && (old.isUnhealthy() || mayHaveLostRows())) {
                // It may have the last intact copy of a block.
                containers.keepUnused(moved, reason);
            } else {
                containers.eraseAfterMove(moved);
            }
        } finally {
            containers.received(old.id(), null);
        }
    }

    /** Applies the deletions that came while it was copied. */
    private void catchUp(Container moved) {
        long transaction = old.stats().getDeletedTransaction();
        if (transaction != moved.stats().getDeletedTransaction()) {
            List<Long> deleted = new ArrayList<>();
            for (CommittedBlocks blocks = new CommittedBlocks(moved, 0); blocks.hasNext(); ) {
                long localId = blocks.next().localId();
                if (old.row(localId).isEmpty() && old.deletedBlocks().contains(localId)) {
                    deleted.add(localId);
                }
            }
            moved.stats().getLostBlocksList().stream()
                    .filter(localId -> old.deletedBlocks().contains(localId))
                    .forEach(deleted::add);
            BlockChanges.delete(moved, new BlockDeletion(deleted, transaction, 0), "", 0, null);
            moved.volume().store().flush();
        }
        if (moved.isUnhealthy()
                || ContentChecksum.ofRows(moved.volume(), moved.id()).getDataChecksum()
                        != ContentChecksum.of(old.stats())
                || !Duplicates.knowsLostBlocks(moved, old)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d has got or lost blocks while it was moved, or a disk has failed", old.id());
        }
    }

    @Override
    public void close() {
        old.endExport();
        copy.close();
    }
}
