package io.ozone.om.command;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.home.Homes;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.FreeOrphansCommand;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmReply;
import java.util.List;

/** Queues blocks that no row refers to. They take the path of all deleted blocks, so holds and claims apply. */
final class FreeOrphans {
    private static final int KEPT_CHECKS = 100;

    private FreeOrphans() {}

    static OmReply apply(Tx tx, Stamp stamp, FreeOrphansCommand command) {
        Homes.find(tx).ifPresent(homes -> noteCheck(tx, homes.state(), command));
        List<Block> blocks = command.getBlocksList().stream()
                .filter(id -> !SharedBlocks.isHeld(tx, id))
                .map(id -> Block.newBuilder().setId(id).setBcsid(1).build())
                .toList();
        // No volume has this name.
        FreedBlocks.add(tx, stamp, "/#orphans/all", Replication.getDefaultInstance(), blocks);
        return OmReply.getDefaultInstance();
    }

    /** A group that is restored to an earlier time may need the blocks that the root frees for this check. */
    private static void noteCheck(Tx tx, GroupState state, FreeOrphansCommand command) {
        if (!state.getOthersList().stream()
                .allMatch(other -> command.getGroupsList().contains(other.getName()))) {
            throw new Refusal(ErrorCode.INVALID_STATE, "The check has not read the rows of all OM groups; repeat it");
        }
        GroupState.Builder next = state.toBuilder();
        if (state.getName().equals(Homes.ROOT)) {
            command.getGroupsList().forEach(group -> next.putChecks(group, command.getCheck()));
        } else if (!state.getOwnChecksList().contains(command.getCheck())) {
            List<Long> kept = state.getOwnChecksList().stream()
                    .skip(state.getOwnChecksCount() / KEPT_CHECKS)
                    .toList();
            next.clearOwnChecks().addAllOwnChecks(kept).addOwnChecks(command.getCheck());
        }
        Homes.store(tx, next.build());
    }
}
