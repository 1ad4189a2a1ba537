package io.ozone.kv.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CellTest {
    /** The rows of an entry are installed one by one, and not in the order of its commands. */
    @Test
    void readersSeeNoRowOfAnEntryUntilAllAreInstalled() {
        Cell cell = new Cell(5, "first");
        assertThat(cell.published(() -> 4)).isNull();

        cell.add(6, "second", false);

        assertThat(cell.published(() -> 5)).isEqualTo("first");
        assertThat(cell.published(() -> 6)).isEqualTo("second");
    }
}
