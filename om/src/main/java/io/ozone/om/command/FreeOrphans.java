package io.ozone.om.command;

import io.ozone.kv.Tx;
import io.ozone.om.home.Homes;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.FreedBlocks;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.FreeOrphansCommand;
import io.ozone.wire.om.OmReply;
import java.util.List;

/** Queues blocks that no row refers to. They take the path of all deleted blocks, so holds and claims apply. */
final class FreeOrphans {
    private FreeOrphans() {}

    static OmReply apply(Tx tx, Stamp stamp, FreeOrphansCommand command) {
        Homes.requireOneGroup(tx, "Checks of blocks");
        List<Block> blocks = command.getBlocksList().stream()
                .filter(id -> !SharedBlocks.isHeld(tx, id))
                .map(id -> Block.newBuilder().setId(id).setBcsid(1).build())
                .toList();
        // No volume has this name.
        FreedBlocks.add(tx, stamp, "/#orphans/all", Replication.getDefaultInstance(), blocks);
        return OmReply.getDefaultInstance();
    }
}
