package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.ErasureCode;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StripeLayoutTest {
    @ParameterizedTest
    @ValueSource(strings = {"xor-2-1", "rs-3-2-512k", "rs-6-3", "rs-10-4-4096k"})
    void theCellsOfAnyLengthHoldEachByteOnceAndCostTheirShareOfParity(String scheme) {
        ErasureCode code = Schemes.parse(scheme).getCode();
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            long edge = (long) random.nextInt(3) * StripeLayout.stripeBytes(code)
                    + 4096L * random.nextInt(random.nextBoolean() ? 24 : 3000);
            StripeLayout layout = new StripeLayout(code, Math.max(1, edge + random.nextInt(-1, 2)));
            long position = 0;
            long[] shards = new long[code.getData() + 1];
            for (long stripe = 0; stripe < layout.stripes(); stripe++) {
                for (int index = 1; index <= code.getData() && layout.cellLength(stripe, index) > 0; index++) {
                    assertThat(List.of(
                                    layout.cellStart(stripe, index),
                                    layout.shardOffset(stripe),
                                    layout.shardBytesBefore(index, position)))
                            .containsExactly(position, shards[index], shards[index]);
                    position += layout.cellLength(stripe, index);
                    shards[index] += layout.cellLength(stripe, index);
                    assertThat(layout.indexAt(position - 1)).isEqualTo(index);
                }
            }
            assertThat(position).isEqualTo(layout.length());
            assertThat(IntStream.rangeClosed(1, code.getData()))
                    .allMatch(index -> layout.shardLength(index) == shards[index]);
            assertThat(layout.storedBytes() - position * layout.indexes() / code.getData())
                    .isBetween(0L, 4096L * code.getParity());
        }
    }

    /** Stored blocks depend on them. */
    @ParameterizedTest
    @CsvSource({
        "1, 1 0 0 1 1",
        "4097, 4096 1 0 4096 4096",
        "12289, 8192 4097 0 8192 8192",
        "3145729, 1048577 1048576 1048576 1048577 1048577"
    })
    void theLengthsOfShardsNeverChange(long length, String shards) {
        StripeLayout layout = new StripeLayout(Schemes.parse("rs-3-2").getCode(), length);

        assertThat(IntStream.rangeClosed(1, 5)
                        .mapToObj(index -> Long.toString(layout.shardLength(index)))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(shards);
    }
}
