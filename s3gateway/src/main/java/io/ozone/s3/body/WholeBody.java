package io.ozone.s3.body;

import io.ozone.common.lane.SharedBuffer;
import io.ozone.s3.error.S3Error;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** Buffers a body in memory that grows with the received bytes. */
public final class WholeBody implements ByteSink {
    private static final int GROWTH = 4;

    private final long length;
    private final long limit;
    private final IntFunction<SharedBuffer> memory;
    private SharedBuffer buffer = SharedBuffer.EMPTY;
    private int count;

    private WholeBody(long length, long limit, IntFunction<SharedBuffer> memory) {
        this.length = length;
        this.limit = limit;
        this.memory = memory;
    }

    /**
     * For documents, which need no {@link #clear}.
     *
     * @param length declared length of the body; -1 = unknown
     * @param limit bytes; more is EntityTooLarge
     */
    static WholeBody onHeap(long length, long limit) {
        return new WholeBody(length, limit, bytes -> SharedBuffer.wrap(ByteBuffer.allocate(bytes)));
    }

    /** For objects. On the heap they would outlive a collection or two, and the heap would grow with the garbage. */
    public static WholeBody pooled(long length, long limit) {
        return new WholeBody(length, limit, SharedBuffer::allocate);
    }

    @Override
    public void accept(ByteBuffer data) {
        int more = data.remaining();
        if (more > buffer.length() - count) {
            grow(count + (long) more);
        }
        buffer.bytes().position(count).put(data);
        count += more;
    }

    private void grow(long needed) {
        if (needed > limit) {
            throw S3Error.ENTITY_TOO_LARGE.failure("The body has more than the %d bytes that are read here", limit);
        }
        long most = needed <= length ? length : limit;
        SharedBuffer longer = memory.apply((int) Math.min(most, Math.max(needed, (long) GROWTH * buffer.length())));
        longer.bytes().put(bytes());
        buffer.release();
        buffer = longer;
    }

    /** Memory in use, in bytes. */
    public long bufferedBytes() {
        return buffer.length();
    }

    /** The buffered bytes, which are valid until the next call of {@link #accept} or {@link #clear}. */
    public ByteBuffer bytes() {
        return buffer.bytes().slice(0, count);
    }

    /** Empties the buffer, and lets others use its memory. */
    public void clear() {
        buffer.release();
        buffer = SharedBuffer.EMPTY;
        count = 0;
    }
}
