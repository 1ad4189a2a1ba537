package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.SuppressContainersCommand;

/** Excludes containers from health reports, or includes them again. Unknown ones are skipped. */
final class SuppressContainers {
    private SuppressContainers() {}

    static ScmReply apply(Tx tx, Stamp stamp, SuppressContainersCommand command) {
        for (long id : command.getIdsList()) {
            tx.get(ScmTables.CONTAINERS, id)
                    .ifPresent(row -> tx.put(
                            ScmTables.CONTAINERS,
                            id,
                            row.toBuilder()
                                    .setSuppressed(command.getSuppressed())
                                    .build()));
        }
        return ScmStateMachine.DONE;
    }
}
