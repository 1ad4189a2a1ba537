package io.ozone.harness.load;

import io.ozone.harness.Content;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Content of a write: its number and length, then bytes that follow from the number. The number stands in the key's
 * metadata as well, so that also an empty object tells who wrote it, and a mixture of two writes shows.
 */
public final class Payload {
    /** S3 clients see it as user metadata with the name "write". */
    static final String METADATA = "x-amz-meta-write";

    private static final int[] SMALL = {0, 1, 17, 300, 4096, 4096, 4096, 30_000, 70_000, 300_000};

    /** The larger one takes more than one chunk. */
    private static final int[] LARGE = {1 << 20, 5 << 20};

    /** More large writes would take most of a test's CPU time. */
    private static final int WRITES_PER_LARGE = 30;

    private static final int HEAD = Long.BYTES + Integer.BYTES;

    private Payload() {}

    public static byte[] of(long write) {
        SplittableRandom random = new SplittableRandom(write);
        int[] lengths = random.nextInt(WRITES_PER_LARGE) == 0 ? LARGE : SMALL;
        byte[] bytes = Content.of(write, lengths[random.nextInt(lengths.length)]);
        if (bytes.length >= HEAD) {
            ByteBuffer.wrap(bytes).putLong(write).putInt(bytes.length);
        }
        return bytes;
    }

    /** What is wrong with bytes that were read; empty = nothing. */
    static String difference(long write, byte[] found) {
        byte[] wanted = of(write);
        if (Arrays.equals(wanted, found)) {
            return "";
        }
        String head = found.length >= HEAD
                ? ", and the bytes call themselves write %d of %d bytes"
                        .formatted(
                                ByteBuffer.wrap(found).getLong(),
                                ByteBuffer.wrap(found).getInt(Long.BYTES))
                : "";
        return "write %d has %d bytes; read were %d that differ from byte %d on%s"
                .formatted(write, wanted.length, found.length, Arrays.mismatch(wanted, found), head);
    }
}
