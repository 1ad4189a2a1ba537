package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CellsTest {
    /** Writers hold their cells while they wait for a frozen datanode. */
    @Test
    @Timeout(60)
    void holdersOfMoreThanThePoolHoldUpNoOtherWriter() {
        List<Cells> stuck =
                Stream.generate(() -> new Cells(9, 1 << 20)).limit(30).toList();
        try (Cells other = new Cells(9, 1 << 20)) {
            assertThat(other.bytes(0, 9)).allMatch(cell -> cell.remaining() == 1 << 20);
        } finally {
            stuck.forEach(Cells::close);
        }
    }
}
