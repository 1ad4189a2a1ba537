package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.RemoveDeletedBlocksCommand;
import io.ozone.wire.scm.ScmReply;
import java.util.Optional;

/**
 * Deletes the rows of deletions that all datanodes have confirmed. The container's row remembers the highest one: a
 * replica that turns up with less has missed a deletion.
 */
final class RemoveDeletedBlocks {
    private RemoveDeletedBlocks() {}

    static ScmReply apply(Tx tx, Stamp stamp, RemoveDeletedBlocksCommand command) {
        for (long id : command.getTransactionIdsList()) {
            Optional<DeletedBlocksTx> removed = tx.get(ScmTables.DELETED_BLOCKS, id);
            // Replicas do not know the transactions of release 0.1, which have no time.
            removed.filter(transaction -> transaction.getCreatedMillis() > 0 && !command.getNotRecorded())
                    .ifPresent(transaction -> remember(tx, transaction));
            tx.delete(ScmTables.DELETED_BLOCKS, id);
        }
        return ScmStateMachine.DONE;
    }

    private static void remember(Tx tx, DeletedBlocksTx removed) {
        tx.get(ScmTables.CONTAINERS, removed.getContainerId())
                .filter(row -> row.getDeletedTransaction() < removed.getId())
                .ifPresent(row -> tx.put(
                        ScmTables.CONTAINERS,
                        row.getId(),
                        row.toBuilder().setDeletedTransaction(removed.getId()).build()));
    }
}
