package io.ozone.java8;

import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.Objects;

/** The methods of {@link ByteBuffer} that Java 8 lacks, or has only with the result type {@link Buffer}. */
public final class BufferMethods {
    private BufferMethods() {}

    public static ByteBuffer clear(ByteBuffer buffer) {
        ((Buffer) buffer).clear();
        return buffer;
    }

    public static ByteBuffer flip(ByteBuffer buffer) {
        ((Buffer) buffer).flip();
        return buffer;
    }

    public static ByteBuffer limit(ByteBuffer buffer, int limit) {
        ((Buffer) buffer).limit(limit);
        return buffer;
    }

    public static ByteBuffer position(ByteBuffer buffer, int position) {
        ((Buffer) buffer).position(position);
        return buffer;
    }

    public static ByteBuffer slice(ByteBuffer buffer, int index, int length) {
        Objects.checkFromIndexSize(index, length, buffer.limit());
        return buffer.duplicate().position(index).limit(index + length).slice();
    }

    /** Does not align, since Java 8 hides addresses. Only the direct I/O of datanodes needs the alignment. */
    public static ByteBuffer alignedSlice(ByteBuffer buffer, int unit) {
        return buffer.slice();
    }

    public static ByteBuffer get(ByteBuffer buffer, int index, byte[] target, int offset, int length) {
        slice(buffer, index, length).get(target, offset, length);
        return buffer;
    }

    public static ByteBuffer put(ByteBuffer buffer, int index, byte[] source, int offset, int length) {
        slice(buffer, index, length).put(source, offset, length);
        return buffer;
    }

    public static ByteBuffer put(ByteBuffer buffer, int index, ByteBuffer source, int offset, int length) {
        slice(buffer, index, length).put(slice(source, offset, length));
        return buffer;
    }
}
