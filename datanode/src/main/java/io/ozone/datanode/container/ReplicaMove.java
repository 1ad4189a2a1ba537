package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves a closed replica to another volume of this datanode. The old one serves until the new one is durable. After a
 * crash in between there are two, and the datanode uses the one that has applied more deletions ({@link Duplicates}).
 */
public final class ReplicaMove implements AutoCloseable {
    private final Containers containers;
    private final Container old;
    private final IncomingReplica copy;

    /** @param old that no pipeline's log concerns any more */
    public ReplicaMove(Containers containers, Container old, Volume target) {
        this.containers = containers;
        this.old = old;
        this.copy = containers.receiveOwn(old, target);
        old.beginExport();
        copy.begin(old.describe());
    }

    /** Takes the old replica's blocks. */
    public IncomingReplica copy() {
        return copy;
    }

    /** After the last block. */
    public void finish() {
        Container moved = copy.complete();
        boolean switched = false;
        try {
            synchronized (old) {
                old.requirePresent();
                // The copy has counted its own rows, and would hide that the old replica has lost one.
                if (old.updateChecksum()) {
                    containers.changed(old.id());
                }
                if (old.isDamaged()) {
                    throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged, and is not moved", old.id());
                }
                catchUp(moved);
                containers.received(old.id(), moved);
                old.markDeleted();
                switched = true;
            }
        } finally {
            try {
                containers.eraseAfterMove(switched ? old : moved);
            } finally {
                if (!switched) {
                    containers.received(old.id(), null);
                }
            }
        }
    }

    /** Applies the deletions that came while it was copied. */
    private void catchUp(Container moved) {
        long transaction = old.stats().getDeletedTransaction();
        if (transaction != moved.stats().getDeletedTransaction()) {
            List<Long> deleted = new ArrayList<>();
            for (CommittedBlocks blocks = new CommittedBlocks(moved, 0); blocks.hasNext(); ) {
                long localId = blocks.next().localId();
                if (old.volume()
                        .store()
                        .get(VolumeTables.BLOCKS, RowKey.of(old.id(), localId))
                        .isEmpty()) {
                    deleted.add(localId);
                }
            }
            BlockChanges.delete(moved, new BlockDeletion(deleted, transaction, 0), "", 0, null);
            moved.volume().store().flush();
        }
        if (moved.isDamaged() || ContentChecksum.ofAll(moved) != old.stats().getDataChecksum()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d has got other blocks while it was moved, or the new disk has failed", old.id());
        }
    }

    @Override
    public void close() {
        old.endExport();
        copy.close();
    }
}
