package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PutNodeCommand;
import io.ozone.wire.scm.ScmReply;

/** Adds a datanode, or changes its addresses and the time of its last heartbeat. Its operational state stays. */
final class PutNode {
    private PutNode() {}

    static ScmReply apply(Tx tx, Stamp stamp, PutNodeCommand command) {
        String uuid = command.getDatanode().getUuid();
        NodeRow.Builder row = tx.get(ScmTables.NODES, uuid)
                .map(NodeRow::toBuilder)
                .orElseGet(() -> NodeRow.newBuilder()
                        .setState(OperationalState.IN_SERVICE)
                        .setStateChangedMillis(stamp.timeMillis())
                        .setFirstRegisteredMillis(stamp.timeMillis()));
        row.setDatanode(command.getDatanode()).setLastHeardMillis(command.getLastHeardMillis());
        tx.put(ScmTables.NODES, uuid, row.build());
        return ScmStateMachine.DONE;
    }
}
