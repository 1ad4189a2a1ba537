package io.ozone.common.block;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ids of a block's segments. This is stored format.
 *
 * <p>A block grows by whole segments. A datanode stores each segment like a block of its own, under its own local id.
 * So nothing that is committed ever changes, and copies, merges and proofs need not compare lengths.
 *
 * <p>The first segment has the block's id. The ids of the later segments are consecutive, and above those of all
 * blocks. The deletion of a segment also deletes the segments after it.
 */
public final class Segments {
    private static final int NUMBER_BITS = 12;

    /** Most segments of a block. */
    public static final int MAX = 1 << NUMBER_BITS;

    /** The ids of later segments begin here. */
    public static final long FIRST_LATER_ID = 1L << 62;

    private Segments() {}

    /** False for ids that leave no room for a number. SCM reaches them in 2060, or after a clock was far ahead. */
    public static boolean canGrow(long blockId) {
        // Lists of blocks use Long.MAX_VALUE for their end.
        return blockId > 0 && blockId < (FIRST_LATER_ID >> NUMBER_BITS) - 1;
    }

    /** Whether a block of this id can have a segment of this number. */
    public static boolean isValid(long blockId, int number) {
        return number == 0 ? !isLater(blockId) : number > 0 && number < MAX && canGrow(blockId);
    }

    /** The local id of a segment. Numbers begin at 0. */
    public static long id(long blockId, int number) {
        if (!isValid(blockId, number)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("Block %d can't have a segment %d", blockId, number);
        }
        return number == 0 ? blockId : FIRST_LATER_ID | (blockId << NUMBER_BITS) | number;
    }

    public static BlockId id(BlockId block, int number) {
        long id = id(block.getLocalId(), number);
        return number == 0 ? block : block.toBuilder().setLocalId(id).build();
    }

    /** The ids of all segments of a block, in order. */
    public static Stream<BlockId> of(Block block) {
        return Stream.concat(
                Stream.of(block.getId()),
                IntStream.rangeClosed(1, block.getLaterSegments()).mapToObj(number -> id(block.getId(), number)));
    }

    public static boolean isLater(long id) {
        return id >= FIRST_LATER_ID;
    }

    /** The local id of the block that a segment belongs to. */
    public static long blockOf(long id) {
        return isLater(id) ? (id - FIRST_LATER_ID) >> NUMBER_BITS : id;
    }

    public static BlockId blockOf(BlockId id) {
        return isLater(id.getLocalId())
                ? id.toBuilder().setLocalId(blockOf(id.getLocalId())).build()
                : id;
    }

    public static int numberOf(long id) {
        return isLater(id) ? (int) (id % MAX) : 0;
    }
}
