package io.ozone.java8;

import java.nio.ByteBuffer;
import java.util.zip.Checksum;
import org.apache.hadoop.util.PureJavaCrc32C;

/** Replaces {@code java.util.zip.CRC32C}. Uses that class where it exists, since it has the processor's instruction. */
public final class Crc32c implements Checksum {
    private static final Class<? extends Checksum> BEST = best();

    private final Checksum checksum;
    private byte[] copy = {};

    public Crc32c() throws ReflectiveOperationException {
        checksum = BEST.getConstructor().newInstance();
    }

    private static Class<? extends Checksum> best() {
        try {
            return Class.forName("java.util.zip.CRC32C").asSubclass(Checksum.class);
        } catch (ClassNotFoundException e) {
            return PureJavaCrc32C.class;
        }
    }

    @Override
    public void update(int value) {
        checksum.update(value);
    }

    @Override
    public void update(byte[] bytes) {
        checksum.update(bytes, 0, bytes.length);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        checksum.update(bytes, offset, length);
    }

    @Override
    public void update(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            int count = Math.min(4096, bytes.remaining());
            if (copy.length < count) {
                copy = new byte[count];
            }
            bytes.get(copy, 0, count);
            checksum.update(copy, 0, count);
        }
    }

    @Override
    public long getValue() {
        return checksum.getValue();
    }

    @Override
    public void reset() {
        checksum.reset();
    }
}
