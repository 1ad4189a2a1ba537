package io.ozone.datanode.service;

import io.ozone.common.checksum.Checksums;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.SegmentRows;
import io.ozone.datanode.container.SegmentRows.Segment;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ReadReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consecutive short segments, as syncs leave them. One reply carries them all, under a new checksum. */
@NullMarked
final class ShortSegments {
    private static final int LONGEST = 32 << 10;

    private final List<ChunkRow> chunks = new ArrayList<>();
    private final long start;
    private Segment last;

    /** Takes the segments from the first one up to the one with the byte before {@code end}, while they are short. */
    ShortSegments(SegmentRows block, Segment first, long end) {
        start = first.start();
        last = first;
        add(first);
        block.forEachAfter(first, next -> isShort(next) && add(next) < end);
    }

    static boolean isShort(Segment segment) {
        return segment.row().getLength() <= LONGEST
                && segment.row().getChunksCount() == 1
                && segment.row().getChunks(0).getChecksum().getType() == ChecksumType.CHECKSUM_CRC32C;
    }

    private long add(Segment segment) {
        chunks.add(segment.row().getChunks(0));
        last = segment;
        return segment.end();
    }

    Segment last() {
        return last;
    }

    int length() {
        return (int) (last.end() - start);
    }

    /** The new checksum is computed before the stored ones are verified, so no byte is ever unprotected. */
    ReadReply read(Container container, ByteBuffer target) throws IOException {
        int filled = 0;
        for (int from = 0, to = 1; from < chunks.size(); to++) {
            if (to == chunks.size() || ChunkRun.position(chunks.get(to)) != ChunkRun.end(chunks.get(to - 1))) {
                int length = new ChunkRun(chunks.subList(from, to)).length();
                container.data().read(ChunkRun.position(chunks.get(from)), target.slice(filled, length));
                filled += length;
                from = to;
            }
        }
        Checksum joined = Checksums.compute(ChecksumType.CHECKSUM_CRC32C, LONGEST, target);
        int offset = 0;
        for (ChunkRow chunk : chunks) {
            int length = (int) chunk.getExtent().getLength();
            Checksums.verify(chunk.getChecksum(), target.slice(offset, length), "a short segment");
            offset += length;
        }
        return ReadReply.newBuilder().setOffset(start).setChecksum(joined).build();
    }
}
