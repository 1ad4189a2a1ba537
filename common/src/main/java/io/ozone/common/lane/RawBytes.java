package io.ozone.common.lane;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Gets the array of a ByteString without copying it. {@link ByteString#asReadOnlyByteBuffer} hides the array, and the
 * checksum of a buffer without an accessible array is computed over copies of 4 KB pieces.
 */
public final class RawBytes extends ByteOutput {
    private ByteBuffer found;
    private boolean inPieces;

    private RawBytes() {}

    /** Must not be written to. */
    public static ByteBuffer of(ByteString bytes) {
        RawBytes raw = new RawBytes();
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, raw);
        } catch (IOException e) {
            throw new IllegalStateException("nothing here does I/O", e);
        }
        return raw.found == null || raw.inPieces ? ByteBuffer.wrap(bytes.toByteArray()) : raw.found;
    }

    @Override
    public void writeLazy(ByteBuffer value) {
        inPieces |= found != null;
        found = value;
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        writeLazy(ByteBuffer.wrap(value, offset, length).slice());
    }

    @Override
    public void write(byte value) {
        inPieces = true;
    }

    @Override
    public void write(byte[] value, int offset, int length) {
        inPieces = true;
    }

    @Override
    public void write(ByteBuffer value) {
        inPieces = true;
    }
}
