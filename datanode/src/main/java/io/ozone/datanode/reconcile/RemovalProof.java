package io.ozone.datanode.reconcile;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.Lanes;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.ContentChecksum;
import io.ozone.datanode.erasure.BlockList;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.ShardSource;
import java.util.HashSet;
import java.util.Set;

/**
 * The proof that a replica may be deleted: each of its blocks is on every survivor with the same checksums, or was
 * deleted there. It is taken from the rows when the command runs, because Storage Container Manager decides by reports,
 * which are hints and may be old.
 *
 * <p>The replica is marked as leaving before the survivors are asked, and a leaving replica is no survivor. So of two
 * replicas that are told to rely on each other, at least one stays.
 */
final class RemovalProof {
    private RemovalProof() {}

    /** @throws OzoneException with the reason why the replica must stay */
    static void require(Container container, DeleteReplicaCommand command, Lanes lanes) {
        if (container.isOpen()) {
            throw ErrorCode.INVALID_STATE.failure("it is open");
        }
        requireStillDamaged(container, command);
        // First, because a refusal is repeated every few seconds, and reading a replica takes minutes.
        requireAllInSurvivors(container, command, lanes);
        // A block may have rotted on all survivors since their last scans. One intact copy shows that this is not so.
        // A damaged replica needs all: it may not know its index, and then its survivors have different shards.
        command.getSurvivorsList().stream()
                .limit(command.getReadSurvivors() || container.isUnhealthy() ? Long.MAX_VALUE : 1)
                .forEach(survivor -> new Peer(lanes, survivor, container.id()).verify(command.getReadSurvivors()));
        requireAllInSurvivors(container, command, lanes);
        container.requirePresent();
    }

    private static void requireAllInSurvivors(Container container, DeleteReplicaCommand command, Lanes lanes) {
        long deletedTransaction = container.stats().getDeletedTransaction();
        for (ShardSource survivor : command.getSurvivorsList()) {
            requireAllIn(container, deletedTransaction, new BlockList(lanes, survivor, container.id()));
        }
    }

    /** A command for a damaged replica may arrive again after its new copy, and a repair may end during the proof. */
    static void requireStillDamaged(Container container, DeleteReplicaCommand command) {
        if (command.getOnlyIfDamaged() && !container.isUnhealthy()) {
            throw ErrorCode.INVALID_STATE.failure("it is not damaged any more");
        }
    }

    private static void requireAllIn(Container container, long deletedTransaction, BlockList survivor) {
        String address = BlockList.address(survivor.source());
        if (survivor.deletedTransaction() < deletedTransaction) {
            // SCM may have forgotten these deletions, and then only a merge with this replica frees their blocks.
            throw ErrorCode.INVALID_STATE.failure("the replica at %s has yet to learn of its deletions", address);
        }
        // The survivor lists a deleted segment only if it had that segment, so earlier deletions of the block count
        // too.
        Set<Long> deletedBlocks = new HashSet<>();
        Set<Long> grownBlocks = grownBlocks(container);
        for (CommittedBlocks own = new CommittedBlocks(container, 0); own.hasNext(); ) {
            CommittedBlocks.Row row = own.next();
            while (survivor.peek() < row.localId()) {
                if (survivor.entry().getDeleted() && grownBlocks.contains(Segments.blockOf(survivor.peek()))) {
                    deletedBlocks.add(Segments.blockOf(survivor.peek()));
                }
                survivor.advance();
            }
            boolean listed = survivor.peek() == row.localId();
            boolean deleted =
                    listed ? survivor.entry().getDeleted() : deletedBlocks.contains(Segments.blockOf(row.localId()));
            boolean kept = (deleted && !row.block().getContested())
                    || (listed && survivor.entry().getHash() == ContentChecksum.ofBlock(row.localId(), row.block()));
            if (!kept) {
                throw ErrorCode.INVALID_STATE.failure("the replica at %s lacks its block %d", address, row.localId());
            }
        }
        if (!survivor.isIntact()) {
            throw ErrorCode.INVALID_STATE.failure("the replica at %s is not intact, or is being deleted", address);
        }
    }

    private static Set<Long> grownBlocks(Container container) {
        Set<Long> blocks = new HashSet<>();
        for (CommittedBlocks own = new CommittedBlocks(container, Segments.FIRST_LATER_ID); own.hasNext(); ) {
            blocks.add(Segments.blockOf(own.next().localId()));
        }
        return blocks;
    }
}
