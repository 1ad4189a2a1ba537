package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LogPurgeTest {
    @Test
    void theReserveOfALargeStoreIsWhatAStartReadsInTime() {
        assertThat(LogPurge.reserveOf(1000L << 20)).isEqualTo(100L << 20);
        assertThat(LogPurge.reserveOf(500L << 30)).isEqualTo(512L << 20);
    }
}
