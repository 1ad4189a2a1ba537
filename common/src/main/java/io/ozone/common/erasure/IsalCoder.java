package io.ozone.common.erasure;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Intel's ISA-L, which uses the vector instructions of x86 and ARM. It takes direct buffers; Java does the others. */
final class IsalCoder implements Coder {
    private static final Logger LOG = LoggerFactory.getLogger(IsalCoder.class);

    static final boolean IS_THERE = load();

    /** For each factor; see erasure_code.h. */
    private static final int TABLE_BYTES = 32;

    private final byte[] tables;
    private final Coder forHeap;

    IsalCoder(int[][] factors) {
        int known = factors[0].length;
        byte[] flat = new byte[factors.length * known];
        for (int i = 0; i < flat.length; i++) {
            flat[i] = (byte) factors[i / known][i % known];
        }
        tables = new byte[TABLE_BYTES * flat.length];
        Library.ec_init_tables(known, factors.length, flat, tables);
        forHeap = new TableCoder(factors);
    }

    private static boolean load() {
        try {
            return Library.load();
        } catch (LinkageError e) {
            LOG.info("Erasure codes are computed in Java; ISA-L (libisal.so.2) with JNA would be faster");
            LOG.debug("ISA-L can't be loaded", e);
            return false;
        }
    }

    @Override
    public void compute(List<ByteBuffer> known, List<ByteBuffer> wanted) {
        int length = known.get(0).remaining();
        boolean fits = tables.length == TABLE_BYTES * known.size() * wanted.size()
                && Stream.concat(known.stream(), wanted.stream())
                        .allMatch(cell -> cell.isDirect() && cell.remaining() == length);
        if (!fits) {
            forHeap.compute(known, wanted);
            return;
        }
        Library.ec_encode_data(
                length, known.size(), wanted.size(), tables, Library.addresses(known), Library.addresses(wanted));
        Reference.reachabilityFence(known);
        Reference.reachabilityFence(wanted);
    }

    /** A class of its own, since JNA may be missing. */
    private static final class Library {
        static boolean load() {
            Native.register(Library.class, "libisal.so.2");
            return Native.POINTER_SIZE == Long.BYTES;
        }

        static long[] addresses(List<ByteBuffer> cells) {
            return cells.stream()
                    .mapToLong(cell -> Pointer.nativeValue(Native.getDirectBufferPointer(cell)) + cell.position())
                    .toArray();
        }

        static native void ec_init_tables(int known, int wanted, byte[] factors, byte[] tables);

        static native void ec_encode_data(int length, int known, int wanted, byte[] tables, long[] from, long[] to);
    }
}
