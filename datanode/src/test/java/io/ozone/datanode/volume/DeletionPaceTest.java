package io.ozone.datanode.volume;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.datanode.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeletionPaceTest {
    private final ManualClock clock = new ManualClock();
    private boolean servesClients = true;
    private final DeletionPace pace = new DeletionPace(() -> servesClients, clock);

    @Test
    void besideClientsAStepIsFollowedByFourTimesItsTime() {
        assertThat(restAfter(ofMillis(10))).isEqualTo(ofMillis(40));
    }

    @Test
    void anIdleDiskDeletesAtFullSpeed() {
        servesClients = false;

        assertThat(restAfter(ofMillis(10))).isZero();
    }

    @Test
    void shortStepsAddUpToARest() {
        assertThat(restAfter(ofMillis(3))).isZero();
        assertThat(restAfter(ofMillis(3))).isEqualTo(ofMillis(24));
        assertThat(restAfter(ofMillis(3))).isZero();
    }

    @Test
    void aStallIsNotMultiplied() {
        assertThat(restAfter(ofSeconds(5))).isEqualTo(ofMillis(200));
    }

    @Test
    void aBatchThatHasWaitedLongRunsAtFullSpeed() {
        clock.advance(ofSeconds(20));

        assertThat(restAfter(ofMillis(10))).isZero();
    }

    private Duration restAfter(Duration work) {
        long since = clock.nanos();
        clock.advance(work);
        return Duration.ofNanos(pace.restNanos(since));
    }
}
