package io.ozone.scm.command;

import static io.ozone.scm.command.ScmStateMachine.refuse;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.ReserveIdsCommand;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.Sequence;

/** Reserves a range of ids of a sequence; they are never reserved again. */
final class ReserveIds {
    private ReserveIds() {}

    static ScmReply apply(Tx tx, Stamp stamp, ReserveIdsCommand command) {
        if (command.getSequence().isEmpty() || command.getCount() <= 0) {
            return refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    "%d ids of sequence '%s' can't be reserved",
                    command.getCount(),
                    command.getSequence());
        }
        long first = tx.get(ScmTables.SEQUENCES, command.getSequence())
                .map(Sequence::getNext)
                .orElse(1L);
        tx.put(
                ScmTables.SEQUENCES,
                command.getSequence(),
                Sequence.newBuilder().setNext(first + command.getCount()).build());
        return ScmReply.newBuilder().setFirstId(first).build();
    }
}
