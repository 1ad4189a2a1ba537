package io.ozone.common.erasure;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.BufferPool;
import io.ozone.common.lane.SharedBuffer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Memory for the cells of one stripe. All writers and repairs of a process share one bounded pool, and wait for it.
 * Each takes what it needs at once and gives it back after the stripe, so none waits while it holds some.
 */
public final class Cells implements AutoCloseable {
    private static final int LIMIT =
            (int) Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final Semaphore FREE = new Semaphore(LIMIT, true);

    /** Its buffers are up to twice as long as their cells. */
    private static final BufferPool POOL = new BufferPool(2L * LIMIT);

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096);

    private final List<SharedBuffer> cells;
    private final int permits;

    private Cells(int count, int width, int permits) {
        this.cells = Stream.generate(() -> SharedBuffer.allocate(POOL, width))
                .limit(count)
                .toList();
        this.permits = permits;
    }

    /** Cells with any content. A stripe that is larger than the pool has it alone. */
    public static Cells take(int count, int width) {
        int permits = Math.min(LIMIT, count * width);
        try {
            FREE.acquire(permits);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.IO_ERROR.failure("The thread was interrupted while it waited for memory");
        }
        return new Cells(count, width, permits);
    }

    /** Without waiting, for a reader: it keeps them for as long as its caller likes, and must not hold up others. */
    public static Cells ofReader(int count, int width) {
        return new Cells(count, width, 0);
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
        FREE.release(permits);
    }
}
