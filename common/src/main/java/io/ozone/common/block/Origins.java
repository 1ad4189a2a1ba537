package io.ozone.common.block;

import io.ozone.wire.Block;
import io.ozone.wire.BlockId;

/** Recognises the bytes of a block after the rewriter has moved them into another block. */
public final class Origins {
    private Origins() {}

    /** The id under which a client wrote the block's bytes. */
    public static BlockId of(Block block) {
        return block.hasOrigin() ? block.getOrigin() : block.getId();
    }

    /** What no rewrite changes. It is equal for blocks with the same bytes of the same write. */
    public static Block content(Block block) {
        return Block.newBuilder().setId(of(block)).setLength(block.getLength()).build();
    }
}
