package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.EndBlockLeasesCommand;
import io.ozone.wire.om.LeaseBlocksCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Blocks that a client writes before it names their keys, so that a small key takes one command. Each block leaves its
 * lease once: for a key, or for deletion when the lease ends.
 */
public final class BlockLeases {
    private BlockLeases() {}

    public static OmReply begin(Tx tx, Stamp stamp, OmCommand whole) {
        LeaseBlocksCommand command = whole.getLeaseBlocks();
        Namespace.bucket(tx, command.getVolume(), command.getBucket());
        tx.put(
                OmTables.BLOCK_LEASES,
                stamp.index(),
                BlockLease.newBuilder()
                        .setHolder(whole.getCaller().getClientId())
                        .setCreatedMillis(stamp.timeMillis())
                        .setReplication(command.getReplication())
                        .addAllBlocks(command.getBlocksList())
                        .build());
        OpenedKey.Builder opened = OpenedKey.newBuilder()
                .setSession(stamp.index())
                .setReplication(command.getReplication())
                .setBlockSize(command.getBlockSize());
        command.getBlocksList().forEach(block -> opened.addBlocksBuilder().setBlock(block));
        return OmReply.newBuilder().setOpenedKey(opened).build();
    }

    /** Takes the blocks that the command commits out of its lease, and returns them. */
    static List<Block> take(Tx tx, Caller caller, CreateKeyCommand command) {
        BlockLease lease = tx.get(OmTables.BLOCK_LEASES, command.getLease())
                .filter(found -> !found.getOfRewriter() && found.getHolder().equals(caller.getClientId()))
                .orElseThrow(() -> refusal(command, "has ended"));
        if (!lease.getReplication().equals(command.getReplication())) {
            throw refusal(command, "is for another replication");
        }
        List<Block> left = new ArrayList<>(lease.getBlocksList());
        for (Block block : command.getCommit().getBlocksList()) {
            if (!left.removeIf(leased -> leased.getId().equals(block.getId()))) {
                throw refusal(command, "does not have its block");
            }
        }
        if (left.isEmpty()) {
            tx.delete(OmTables.BLOCK_LEASES, command.getLease());
        } else {
            tx.put(
                    OmTables.BLOCK_LEASES,
                    command.getLease(),
                    lease.toBuilder().clearBlocks().addAllBlocks(left).build());
        }
        return BlockMarks.asWritten(command.getCommit().getBlocksList(), lease.getBlocksList());
    }

    private static Refusal refusal(CreateKeyCommand command, String reason) {
        return new Refusal(
                ErrorCode.SESSION_NOT_FOUND,
                "Key " + command.getKey() + " can't be committed: lease " + command.getLease() + " " + reason
                        + "; write it again");
    }

    public static OmReply end(Tx tx, Stamp stamp, EndBlockLeasesCommand command) {
        for (long number : command.getLeasesList()) {
            tx.get(OmTables.BLOCK_LEASES, number)
                    .filter(lease -> !hasBegunAgain(lease, command))
                    .ifPresent(lease -> {
                        tx.delete(OmTables.BLOCK_LEASES, number);
                        FreedBlocks.add(tx, stamp, number, lease);
                    });
        }
        return OmReply.getDefaultInstance();
    }

    private static boolean hasBegunAgain(BlockLease lease, EndBlockLeasesCommand command) {
        return lease.getOfRewriter()
                && command.getRewriterBeforeMillis() != 0
                && lease.getCreatedMillis() > command.getRewriterBeforeMillis();
    }
}
