package io.ozone.common.erasure;

import io.ozone.common.lane.BufferPool;
import io.ozone.common.lane.SharedBuffer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * Memory for the cells of one stripe, from a pool of the process or else from the heap.
 *
 * <p>Nobody waits for it: holders block on the sockets of datanodes, so one frozen datanode would stall all others. The
 * holders bound it instead. A writer has the stripe's data in its limited memory, and repairs have a few threads.
 */
public final class Cells implements AutoCloseable {
    private static final int LIMIT =
            (int) Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** Its buffers are up to twice as long as their cells. */
    private static final BufferPool POOL = new BufferPool(2L * LIMIT);

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096);

    private final List<SharedBuffer> cells;

    /** Cells with any content. */
    public Cells(int count, int width) {
        this.cells = Stream.generate(() -> SharedBuffer.allocate(POOL, width))
                .limit(count)
                .toList();
    }

    /** @param number from 0 */
    public SharedBuffer get(int number) {
        return cells.get(number);
    }

    /** The cells from one number up to, but without, another. */
    public List<ByteBuffer> bytes(int from, int to) {
        return cells.subList(from, to).stream().map(SharedBuffer::bytes).toList();
    }

    /** Fills the rest of a cell with zeros. */
    public static void pad(ByteBuffer cell) {
        while (cell.hasRemaining()) {
            cell.put(ZEROS.slice(0, Math.min(cell.remaining(), ZEROS.capacity())));
        }
    }

    @Override
    public void close() {
        cells.forEach(SharedBuffer::release);
    }
}
