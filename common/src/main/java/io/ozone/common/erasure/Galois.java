package io.ozone.common.erasure;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Arithmetic in GF(2^8) with the polynomial 0x11d, as ISA-L has it. Addition is XOR. */
final class Galois {
    private static final int POLYNOMIAL = 0x11d;
    private static final int ORDER = 255;
    private static final int[] POWER = new int[ORDER];
    private static final int[] LOGARITHM = new int[ORDER + 1];

    static {
        int value = 1;
        for (int i = 0; i < ORDER; i++) {
            POWER[i] = value;
            LOGARITHM[value] = i;
            value = value < 0x80 ? value << 1 : (value << 1) ^ POLYNOMIAL;
        }
    }

    private Galois() {}

    static int times(int a, int b) {
        return a == 0 || b == 0 ? 0 : POWER[(LOGARITHM[a] + LOGARITHM[b]) % ORDER];
    }

    /** @param a not 0 */
    static int inverse(int a) {
        return POWER[(ORDER - LOGARITHM[a]) % ORDER];
    }

    static int[] times(int[] row, int[][] matrix) {
        int[] product = new int[matrix[0].length];
        for (int i = 0; i < row.length; i++) {
            addMultiple(product, row[i], matrix[i]);
        }
        return product;
    }

    /** By Gauss and Jordan. */
    static int[][] inverse(int[][] matrix) {
        int size = matrix.length;
        int[][] rows = new int[size][];
        for (int i = 0; i < size; i++) {
            rows[i] = Arrays.copyOf(matrix[i], 2 * size);
            rows[i][size + i] = 1;
        }
        for (int i = 0; i < size; i++) {
            int column = i;
            int found = IntStream.range(i, size)
                    .filter(row -> rows[row][column] != 0)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("the rows depend on each other"));
            int[] pivot = new int[2 * size];
            addMultiple(pivot, inverse(rows[found][i]), rows[found]);
            rows[found] = rows[i];
            for (int[] row : rows) {
                addMultiple(row, row[i], pivot);
            }
            rows[i] = pivot;
        }
        return Arrays.stream(rows)
                .map(row -> Arrays.copyOfRange(row, size, 2 * size))
                .toArray(int[][]::new);
    }

    private static void addMultiple(int[] sum, int factor, int[] row) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] ^= times(factor, row[i]);
        }
    }
}
