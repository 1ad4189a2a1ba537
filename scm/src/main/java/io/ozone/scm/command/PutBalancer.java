package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.ScmReply;

/** Stores the balancer's run, so that the next leader goes on with it. */
final class PutBalancer {
    private PutBalancer() {}

    static ScmReply apply(Tx tx, Stamp stamp, BalancerRow row) {
        tx.put(ScmTables.SERVICES, ScmTables.BALANCER, row);
        return ScmStateMachine.DONE;
    }
}
