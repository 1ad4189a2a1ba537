package io.ozone.om.command.path;

import io.ozone.kv.Tx;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeDirectoriesCommand;

/** Deletes some of what lies in deleted directories, and queues its blocks for deletion. */
public final class PurgeDirectories {
    private PurgeDirectories() {}

    public static OmReply apply(Tx tx, Stamp stamp, PurgeDirectoriesCommand command) {
        DeletedDirectories.purge(TreeTx.of(tx).stored(), stamp, command.getStartAfter(), command.getLimit());
        return OmReply.getDefaultInstance();
    }
}
