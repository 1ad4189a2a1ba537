package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.om.AllocateBlockCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;

/** Adds a block to a write session, and replies with it. */
public final class AllocateBlock {
    /** Most blocks of a key. */
    static final int MAX_BLOCKS = 100_000;

    private AllocateBlock() {}

    public static OmReply apply(Tx tx, Stamp stamp, AllocateBlockCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key open = Namespace.session(tx, bucket, command.getKey(), command.getSession());
        if (open.getBlocksCount() >= MAX_BLOCKS) {
            throw new Refusal(
                    ErrorCode.ENTITY_TOO_LARGE,
                    "Key " + command.getKey() + " has " + MAX_BLOCKS + " blocks already, as many as a key may");
        }
        if (command.hasReplication() && !command.getReplication().equals(open.getReplication())) {
            if (open.getBlocksCount() > 0 || SessionKind.of(open).hasSynced() || open.getPartNumber() > 0) {
                throw new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "Key " + command.getKey() + " can name its length only for its first block");
            }
            open = open.toBuilder().setReplication(command.getReplication()).build();
        }
        String row = Rows.openKey(command.getVolume(), command.getBucket(), command.getKey(), command.getSession());
        tx.put(
                OmTables.OPEN_KEYS,
                row,
                open.toBuilder()
                        .addBlocks(command.getBlock())
                        .setModifiedMillis(stamp.timeMillis())
                        .build());
        return OmReply.newBuilder()
                .setBlock(BlockLocation.newBuilder().setBlock(command.getBlock()))
                .build();
    }
}
