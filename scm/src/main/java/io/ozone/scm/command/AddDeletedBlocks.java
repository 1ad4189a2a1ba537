package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.scm.state.Sequences;
import io.ozone.wire.scm.AddDeletedBlocksCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.Sequence;

/**
 * Stores blocks until every datanode with a replica has deleted them. Transactions get their ids here, because replicas
 * apply those of a container in the order of their ids.
 */
final class AddDeletedBlocks {
    private AddDeletedBlocks() {}

    static ScmReply apply(Tx tx, Stamp stamp, AddDeletedBlocksCommand command) {
        long next = tx.get(ScmTables.SEQUENCES, Sequences.DELETE_TRANSACTION_ID)
                .map(Sequence::getNext)
                .orElse(1L);
        long first = next;
        for (DeletedBlocksTx transaction : command.getTransactionsList()) {
            DeletedBlocksTx.Builder row = transaction.toBuilder();
            // Entries of release 0.1 have ids, which were reserved before, and no time.
            if (transaction.getId() == 0) {
                row.setId(next).setCreatedMillis(stamp.timeMillis());
                next++;
            }
            tx.put(ScmTables.DELETED_BLOCKS, row.getId(), row.build());
        }
        if (next > first) {
            tx.put(
                    ScmTables.SEQUENCES,
                    Sequences.DELETE_TRANSACTION_ID,
                    Sequence.newBuilder().setNext(next).build());
        }
        command.getOmServicesList()
                .forEach(row -> tx.put(ScmTables.OM_SERVICES, row.getEpoch().getIncarnation(), row));
        return ScmStateMachine.DONE;
    }
}
