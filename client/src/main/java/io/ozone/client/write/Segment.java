package io.ozone.client.write;

import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ErasureCode;
import java.util.Optional;

/**
 * The place of a segment in its block.
 *
 * @param number from 0
 * @param start bytes of the block before the segment
 */
public record Segment(BlockLocation location, int number, long start) {
    public static Segment firstOf(BlockLocation location) {
        return new Segment(location, 0, 0);
    }

    public BlockId block() {
        return location.getBlock().getId();
    }

    boolean isStriped() {
        return Schemes.isStriped(location.getPipeline().getReplication());
    }

    /** A block can grow only from a multiple of this many bytes, because only its last stripe may be short. */
    public int stripeBytes() {
        return isStriped() ? StripeLayout.stripeBytes(code()) : 1;
    }

    /** Bytes before the segment on each datanode. */
    public long storedStart() {
        return isStriped() ? start / code().getData() : start;
    }

    /** The place behind this segment when it has this length; empty when the block can't continue there. */
    public Optional<Segment> next(long length) {
        return length % stripeBytes() == 0 && Segments.isValid(block().getLocalId(), number + 1)
                ? Optional.of(new Segment(location, number + 1, start + length))
                : Optional.empty();
    }

    private ErasureCode code() {
        return location.getPipeline().getReplication().getCode();
    }
}
