package io.ozone.om.command;

import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RecordTaskCommand;

/** Stores the progress of a background task, so that the next leader continues there. */
final class RecordTask {
    private RecordTask() {}

    static OmReply apply(Tx tx, Stamp stamp, RecordTaskCommand command) {
        tx.put(OmTables.TASKS, command.getProgress().getTask(), command.getProgress());
        return OmReply.getDefaultInstance();
    }
}
