package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.wire.ErasureCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoderTest {
    private final Random random = new Random(1);

    private static List<Integer> indexes(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    /** They begin within their buffers. */
    private List<ByteBuffer> cells(int count, int length) {
        return Stream.generate(() -> {
                    byte[] bytes = new byte[3 + length];
                    random.nextBytes(bytes);
                    return ByteBuffer.allocateDirect(bytes.length).put(bytes).position(3);
                })
                .limit(count)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "xor-2-1", "rs-2-1", "rs-2-2", "rs-3-1", "rs-3-2", "rs-3-3", "rs-4-2", "rs-4-4", "rs-6-3", "rs-10-4"
            })
    void anyCellsCanBeLostUpToTheParity(String scheme) {
        ErasureCode code = Schemes.parse(scheme).getCode();
        int data = code.getData();
        int all = data + code.getParity();
        List<ByteBuffer> stripe = cells(all, 2049);
        Coder.ofJava(code, indexes(1, data), indexes(data + 1, all))
                .compute(stripe.subList(0, data), stripe.subList(data, all));

        IntStream.range(0, 1 << all)
                .filter(bits -> bits != 0 && Integer.bitCount(bits) <= code.getParity())
                .forEach(bits -> {
                    List<Integer> lost = indexes(1, all).stream()
                            .filter(index -> (bits & (1 << (index - 1))) != 0)
                            .toList();
                    List<Integer> left = new ArrayList<>(indexes(1, all));
                    left.removeAll(lost);
                    Collections.shuffle(left, random);
                    left.subList(data, left.size()).clear();
                    List<ByteBuffer> computed = cells(lost.size(), 2049);

                    Coder.ofJava(code, left, lost)
                            .compute(
                                    left.stream()
                                            .map(index -> stripe.get(index - 1))
                                            .toList(),
                                    computed);

                    assertThat(computed)
                            .as("%s from %s", lost, left)
                            .isEqualTo(lost.stream()
                                    .map(index -> stripe.get(index - 1))
                                    .toList());
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15, 16, 31, 32, 33, 65, 4097})
    void theLibraryComputesTheSame(int length) {
        ErasureCode code = Schemes.parse("rs-10-4").getCode();
        List<Integer> wanted = List.of(1, 2, 13, 14);
        Optional<Coder> library = Coder.ofIsal(code, indexes(3, 12), wanted);
        assumeTrue(library.isPresent(), "ISA-L is not installed");
        List<ByteBuffer> known = cells(10, length);
        List<ByteBuffer> ours = cells(4, length);
        List<ByteBuffer> theirs = cells(4, length);

        Coder.ofJava(code, indexes(3, 12), wanted).compute(known, ours);
        library.get().compute(known, theirs);

        assertThat(theirs).isEqualTo(ours);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8191, 8192, 8193, 20_000})
    void aPlainSumIsTheSameAsByTables(int length) {
        List<ByteBuffer> known = cells(2, length);
        List<ByteBuffer> summed = cells(1, length);
        List<ByteBuffer> lookedUp = cells(1, length);

        Coder.ofJava(Schemes.parse("xor-2-1").getCode(), indexes(1, 2), List.of(3))
                .compute(known, summed);
        new TableCoder(new int[][] {{1, 1}}).compute(known, lookedUp);

        assertThat(summed).isEqualTo(lookedUp);
    }

    /** Stored parity depends on them. They are those of ISA-L's gf_gen_cauchy1_matrix. */
    @Test
    void theFactorsOfParityNeverChange() {
        List<ByteBuffer> units = IntStream.range(0, 3)
                .mapToObj(i -> ByteBuffer.allocate(3).put(i, (byte) 1))
                .toList();
        List<ByteBuffer> parity = List.of(ByteBuffer.allocate(3), ByteBuffer.allocate(3));

        Coder.of(Schemes.parse("rs-3-2").getCode(), indexes(1, 3), indexes(4, 5))
                .compute(units, parity);

        assertThat(parity)
                .extracting(cell -> HexFormat.of().formatHex(cell.array()))
                .containsExactly("f48e01", "47a77a");
    }
}
