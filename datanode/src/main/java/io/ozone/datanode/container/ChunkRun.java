package io.ozone.datanode.container;

import io.ozone.common.checksum.Checksums;
import io.ozone.wire.datanode.ChunkRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Chunks that lie next to each other in the data file of a container, so that one read gets them all. */
public record ChunkRun(List<ChunkRow> chunks) {
    /** Reads a range of the data file. */
    public interface Source {
        ByteBuffer read(long position, int length) throws IOException;
    }

    /** Splits chunks at each gap between them, and keeps their order. */
    public static List<ChunkRun> split(List<ChunkRow> chunks) {
        List<ChunkRun> runs = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= chunks.size(); i++) {
            if (i == chunks.size() || end(chunks.get(i - 1)) != position(chunks.get(i))) {
                runs.add(new ChunkRun(chunks.subList(first, i)));
                first = i;
            }
        }
        return runs;
    }

    public static long position(ChunkRow chunk) {
        return chunk.getExtent().getPosition();
    }

    public static long end(ChunkRow chunk) {
        return position(chunk) + chunk.getExtent().getLength();
    }

    public int length() {
        return Math.toIntExact(end(chunks.get(chunks.size() - 1)) - position(chunks.get(0)));
    }

    /**
     * Reads the chunks and verifies each.
     *
     * @throws io.ozone.common.error.OzoneException CHECKSUM_MISMATCH
     */
    public ByteBuffer read(Source source, long containerId) throws IOException {
        long start = position(chunks.get(0));
        ByteBuffer data = source.read(start, length());
        for (ChunkRow chunk : chunks) {
            Checksums.verify(
                    chunk.getChecksum(),
                    data.slice(
                            (int) (position(chunk) - start),
                            Math.toIntExact(chunk.getExtent().getLength())),
                    "container " + containerId + " at " + position(chunk));
        }
        return data;
    }
}
