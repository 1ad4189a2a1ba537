package io.ozone.common.erasure;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Plain Java. One lookup for a known byte gives what it adds to all wanted cells, of which an int holds four. */
final class TableCoder implements Coder {
    /** Bytes and sums of a piece stay in the processor's first cache. */
    private static final int PIECE = 2048;

    private final int[][] tables;

    TableCoder(int[][] factors) {
        if (factors.length > Integer.BYTES) {
            throw new IllegalArgumentException(factors.length + " cells are too many");
        }
        tables = new int[factors[0].length][256];
        for (int cell = 0; cell < factors.length; cell++) {
            for (int known = 0; known < tables.length; known++) {
                for (int value = 0; value < 256; value++) {
                    tables[known][value] |= Galois.times(factors[cell][known], value) << (Byte.SIZE * cell);
                }
            }
        }
    }

    @Override
    public void compute(List<ByteBuffer> known, List<ByteBuffer> wanted) {
        byte[] bytes = new byte[PIECE];
        int[] sums = new int[PIECE];
        int length = known.get(0).remaining();
        for (int at = 0; at < length; at += PIECE) {
            int count = Math.min(PIECE, length - at);
            Arrays.fill(sums, 0);
            for (int i = 0; i < tables.length; i++) {
                known.get(i).get(known.get(i).position() + at, bytes, 0, count);
                add(tables[i], bytes, sums);
            }
            for (int i = 0; i < wanted.size(); i++) {
                extract(sums, Byte.SIZE * i, bytes);
                wanted.get(i).put(wanted.get(i).position() + at, bytes, 0, count);
            }
        }
    }

    private static void add(int[] table, byte[] bytes, int[] sums) {
        for (int i = 0; i < PIECE; i++) {
            // With this mask the compiler leaves the check of the index out.
            sums[i] ^= table[bytes[i] & (table.length - 1)];
        }
    }

    private static void extract(int[] sums, int shift, byte[] bytes) {
        for (int i = 0; i < PIECE; i++) {
            bytes[i] = (byte) (sums[i] >> shift);
        }
    }
}
