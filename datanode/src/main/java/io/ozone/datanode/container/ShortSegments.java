package io.ozone.datanode.container;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.container.SegmentRows.Segment;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.SegmentRunRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Consecutive short segments, as syncs leave them. One reply carries them all, under a new checksum. */
@NullMarked
public final class ShortSegments {
    private static final int LONGEST = 32 << 10;

    private final List<ChunkRow> chunks = new ArrayList<>();
    private final long start;
    private Segment last;

    /** Takes segments up to the one with the byte before {@code end}, while they are short and of one run. */
    public ShortSegments(SegmentRows block, Segment first, long end) {
        start = first.start();
        last = first;
        add(first);
        block.forEachAfter(first, next -> !SegmentRuns.isFirst(next.number()) && isShort(next) && add(next) < end);
    }

    public static boolean isShort(Segment segment) {
        return segment.row().getLength() <= LONGEST
                && segment.row().getChunksCount() == 1
                && segment.row().getChunks(0).getChecksum().getType() == ChecksumType.CHECKSUM_CRC32C
                && segment.row().getChunks(0).getChecksum().getValues().size() == Integer.BYTES;
    }

    private long add(Segment segment) {
        chunks.add(segment.row().getChunks(0));
        last = segment;
        return segment.end();
    }

    public Segment last() {
        return last;
    }

    public int length() {
        return (int) (last.end() - start);
    }

    /** The new checksum is computed before the stored ones are verified, so no byte is ever unprotected. */
    public SegmentRunRow read(Container container, ByteBuffer target) throws IOException {
        SegmentRunRow.Builder run = SegmentRunRow.newBuilder().setStart(start);
        for (ChunkRun adjacent : ChunkRun.split(chunks)) {
            long position = ChunkRun.position(adjacent.chunks().get(0));
            run.addExtents(Extent.newBuilder().setPosition(position).setLength(adjacent.length()));
        }
        SegmentRuns.read(container, run.getExtentsList(), target);
        Checksum joined = Checksums.compute(ChecksumType.CHECKSUM_CRC32C, LONGEST, target);
        ByteBuffer rest = target.duplicate();
        CRC32C crc = new CRC32C();
        for (ChunkRow chunk : chunks) {
            crc.reset();
            crc.update(rest.limit(rest.position() + (int) chunk.getExtent().getLength()));
            ByteString stored = chunk.getChecksum().getValues();
            if ((int) crc.getValue()
                    != Ints.fromBytes(stored.byteAt(0), stored.byteAt(1), stored.byteAt(2), stored.byteAt(3))) {
                throw ErrorCode.CHECKSUM_MISMATCH.failure("A short segment of container %d is damaged", container.id());
            }
        }
        return run.setChecksum(joined).build();
    }
}
