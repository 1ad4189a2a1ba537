package io.ozone.common.erasure;

import io.ozone.wire.ErasureCode;

/**
 * Where the bytes of an erasure-coded block lie. This is stored format.
 *
 * <p>A stripe has a cell for each replica index: first the data in order, then the parity. A shard is the cells of one
 * index. The last stripe has cells just wide enough for the rest, in steps of 4 KB, so a block of any length costs its
 * share of parity and no more. Bytes that its last data cells lack count as zeros and are not stored.
 *
 * @param length bytes of the block's data
 */
public record StripeLayout(ErasureCode code, long length) {
    private static final int STEP = 4096;

    /** Data in a whole stripe. */
    public static int stripeBytes(ErasureCode code) {
        return code.getData() * code.getCellBytes();
    }

    /** The highest replica index. */
    public int indexes() {
        return code.getData() + code.getParity();
    }

    public long stripes() {
        return (length + stripeBytes(code) - 1) / stripeBytes(code);
    }

    public long stripeAt(long offset) {
        return offset / stripeBytes(code);
    }

    /** The replica index that has this byte of the block. */
    public int indexAt(long offset) {
        return (int) (offset % stripeBytes(code) / width(stripeAt(offset))) + 1;
    }

    /** Length of the stripe's first cell, and of those with parity. */
    public int width(long stripe) {
        long rest = Math.min(length - stripe * stripeBytes(code), stripeBytes(code));
        long row = (long) STEP * code.getData();
        return (int) Math.min(rest, (rest + row - 1) / row * STEP);
    }

    public int cellLength(long stripe, int index) {
        return index > code.getData()
                ? width(stripe)
                : (int) Math.max(0, Math.min(width(stripe), length - cellStart(stripe, index)));
    }

    /** Offset in the block of a cell with data. */
    public long cellStart(long stripe, int index) {
        return stripe * stripeBytes(code) + (index - 1L) * width(stripe);
    }

    /** Offset of the stripe's cell in each shard. */
    public long shardOffset(long stripe) {
        return stripe * code.getCellBytes();
    }

    public long shardLength(int index) {
        return length == 0 ? 0 : shardOffset(stripes() - 1) + cellLength(stripes() - 1, index);
    }

    /** How many of the block's bytes before this offset a shard with data has. */
    public long shardBytesBefore(int index, long offset) {
        if (offset >= length) {
            return shardLength(index);
        }
        long stripe = stripeAt(offset);
        return shardOffset(stripe)
                + Math.max(0, Math.min(cellLength(stripe, index), offset - cellStart(stripe, index)));
    }

    /** Of all shards. */
    public long storedBytes() {
        return length + code.getParity() * shardLength(indexes());
    }
}
