package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeKeysCommand;

/**
 * Deletes rows of deleted blocks that SCM has queued for deletion. These rows never change, so their names are enough.
 */
public final class PurgeKeys {
    private PurgeKeys() {}

    public static OmReply apply(Tx tx, Stamp stamp, PurgeKeysCommand command) {
        for (String row : command.getRowsList()) {
            FreedBlocks.purge(tx, row);
        }
        return OmReply.getDefaultInstance();
    }
}
