package io.ozone.common.lane;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bytes whose memory is used again when all holders have released them. Thread-safe.
 *
 * <p>To release is never a duty: the garbage collector takes care of the rest. A holder that is not sure whether
 * somebody still reads the bytes, as after a failure, does not release them.
 */
public final class SharedBuffer {
    public static final SharedBuffer EMPTY = wrap(ByteBuffer.allocate(0));

    private static final BufferPool POOL =
            new BufferPool(Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 8));

    private final ByteBuffer memory;
    private final int length;

    /** Null = not of a pool. */
    private final BufferPool pool;

    /** Null = the memory is never used again. */
    private final AtomicInteger holders;

    private SharedBuffer(ByteBuffer memory, int length, BufferPool pool, AtomicInteger holders) {
        this.pool = pool;
        this.memory = memory;
        this.length = length;
        this.holders = holders;
    }

    /** With any content. It is on the heap when it is small, or the pool is used up. */
    public static SharedBuffer allocate(int length) {
        return allocate(POOL, length);
    }

    public static SharedBuffer allocate(BufferPool pool, int length) {
        return pooled(pool, length).orElseGet(() -> wrap(ByteBuffer.allocate(length)));
    }

    static Optional<SharedBuffer> pooled(int length) {
        return pooled(POOL, length);
    }

    private static Optional<SharedBuffer> pooled(BufferPool pool, int length) {
        return Optional.ofNullable(pool.take(length))
                .map(memory -> new SharedBuffer(memory, length, pool, new AtomicInteger(1)));
    }

    /** @param bytes whose remaining ones nobody else changes any more */
    public static SharedBuffer wrap(ByteBuffer bytes) {
        return new SharedBuffer(bytes.slice(), bytes.remaining(), null, null);
    }

    /** For remaining bytes that their owner may change when all holders have released them. */
    public static SharedBuffer borrow(ByteBuffer bytes) {
        return new SharedBuffer(bytes.slice(), bytes.remaining(), null, new AtomicInteger(1));
    }

    public static SharedBuffer wrap(ByteString bytes) {
        return bytes.isEmpty() ? EMPTY : wrap(RawBytes.of(bytes));
    }

    public int length() {
        return length;
    }

    /** The first bytes. It takes the place of this one: only one of the two is released. */
    public SharedBuffer first(int count) {
        return new SharedBuffer(memory, Objects.checkIndex(count, length + 1), pool, holders);
    }

    /** A view with a position of its own, valid until {@link #release}. */
    public ByteBuffer bytes() {
        if (holders != null && holders.get() <= 0) {
            throw new IllegalStateException("the buffer was released");
        }
        return memory.slice(0, length);
    }

    /** The bytes in memory that is never used again; a copy if need be. */
    public ByteString lasting() {
        return holders == null ? UnsafeByteOperations.unsafeWrap(bytes()) : ByteString.copyFrom(bytes());
    }

    /** Adds a holder. Returns false when the last one has released the bytes already. */
    public boolean retain() {
        return holders == null || holders.getAndUpdate(count -> count > 0 ? count + 1 : count) > 0;
    }

    public void release() {
        int left = holders == null ? 1 : holders.decrementAndGet();
        if (left == 0 && pool != null) {
            pool.giveBack(memory);
        } else if (left < 0) {
            throw new IllegalStateException("the buffer was released twice");
        }
    }
}
