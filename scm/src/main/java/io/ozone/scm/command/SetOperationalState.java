package io.ozone.scm.command;

import static io.ozone.scm.command.ScmStateMachine.refuse;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.SetOperationalStateCommand;
import java.util.Optional;

/** Takes a datanode out of service, or back into it. */
final class SetOperationalState {
    private SetOperationalState() {}

    static ScmReply apply(Tx tx, Stamp stamp, SetOperationalStateCommand command) {
        Optional<NodeRow> row = tx.get(ScmTables.NODES, command.getUuid());
        if (row.isEmpty()) {
            return refuse(ErrorCode.INVALID_ARGUMENT, "There is no datanode %s", command.getUuid());
        }
        NodeRow changed = row.get().toBuilder()
                .setState(command.getState())
                .setStateChangedMillis(stamp.timeMillis())
                .setMaintenanceEndMillis(command.getMaintenanceEndMillis())
                .build();
        tx.put(ScmTables.NODES, command.getUuid(), changed);
        return ScmStateMachine.DONE;
    }
}
