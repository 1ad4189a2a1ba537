package io.ozone.common.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentsTest {
    @Test
    void theIdsAreStoredFormat() {
        assertThat(Segments.id(0xabc, 0)).isEqualTo(0xabc);
        assertThat(Segments.id(0xabc, 0x12)).isEqualTo(0x4000_0000_00ab_c012L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4096, 1L << 45, (1L << 50) - 2})
    void anIdTellsItsBlockAndNumber(long block) {
        for (int number = 0; number < Segments.MAX; number++) {
            long id = Segments.id(block, number);
            assertThat(id).isBetween(1L, Long.MAX_VALUE - 1);
            assertThat(Segments.blockOf(id)).isEqualTo(block);
            assertThat(Segments.numberOf(id)).isEqualTo(number);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,4096", "1,-1", "1125899906842623,1", "-1,1", "4611686018427392001,0"})
    void noNumberLeadsIntoAnotherBlock(long block, int number) {
        assertThatThrownBy(() -> Segments.id(block, number)).hasMessageContaining("can't have a segment");
    }
}
