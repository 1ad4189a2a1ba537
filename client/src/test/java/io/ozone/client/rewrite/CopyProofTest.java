package io.ozone.client.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.wire.Replication;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyProofTest {
    @Test
    void eachReplicaIsReadAlone() {
        assertThat(CopyProof.readings(Schemes.THREE_COPIES, 10)).containsExactly(List.of(1), List.of(2), List.of(3));
    }

    /**
     * A reader takes an empty shard before parity, also when it resumes in the last stripe after a failure. So a set
     * that lacks such a shard would leave some parity unread.
     */
    @ParameterizedTest
    @ValueSource(strings = {"xor-2-1", "rs-2-1", "rs-2-2", "rs-3-2", "rs-6-3", "rs-10-4"})
    void theReadingsOfACodeNeedEveryShard(String name) {
        Replication code = Schemes.parse(name);
        for (long length :
                List.of(1L, 4096L, 4097L, 9_000L, 13_000L, 100L << 20, StripeLayout.stripeBytes(code.getCode()) + 1L)) {
            StripeLayout layout = new StripeLayout(code.getCode(), length);
            List<Integer> all =
                    IntStream.rangeClosed(1, layout.indexes()).boxed().toList();
            List<List<Integer>> readings = CopyProof.readings(code, length);

            assertThat(readings.stream().flatMap(List::stream).distinct()).containsExactlyInAnyOrderElementsOf(all);
            for (List<Integer> reading : readings) {
                assertThat(reading)
                        .doesNotHaveDuplicates()
                        .hasSize(layout.code().getData());
                assertThat(all)
                        .allMatch(
                                index -> reading.contains(index) || layout.cellLength(layout.stripes() - 1, index) > 0);
            }
        }
    }
}
