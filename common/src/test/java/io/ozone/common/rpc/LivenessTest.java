package io.ozone.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Deque<CompletableFuture<Void>> probes = new ArrayDeque<>();
    private final Deque<Runnable> timer = new ArrayDeque<>();
    private final Liveness peer = new Liveness("host:1", this::probe, timer::add, () -> {});

    @Test
    void aQuickCallCausesNoProbe() {
        assertThat(peer.hasStalled(Liveness.POLL)).isFalse();
        assertThat(probes).isEmpty();
        assertThat(timer).isEmpty();
    }

    @Test
    void aSlowPeerIsNeverSilentAndGetsOneProbeForEachTick() {
        for (int round = 0; round < 20; round++) {
            for (int caller = 0; caller < 100; caller++) {
                assertThat(peer.hasStalled(LONG)).isFalse();
                probes.getLast().complete(null);
            }
            tick(1);
        }
        assertThat(probes).hasSize(20);
        assertThat(timer).isEmpty();
    }

    @Test
    void aPeerIsSilentFromASecondAfterTheProbeUntilItsAnswer() {
        peer.suspect();
        tick(Liveness.TICKS_UNTIL_SILENT - 1);
        assertThat(peer.hasStalled(LONG)).isFalse();

        tick(1);
        assertThat(peer.hasStalled(LONG)).isTrue();
        assertThat(peer.hasStalled(Duration.ofMillis(500)))
                .as("a call that makes progress")
                .isFalse();
        assertThat(probes).hasSize(1);

        probes.getLast().complete(null);
        assertThat(peer.isSilent()).isFalse();
    }

    /** The kernel soon refuses new connections to a vanished host, while established connections still wait. */
    @Test
    void aFailedProbeIsNoAnswer() {
        peer.suspect();
        probes.getLast().completeExceptionally(new IOException("No route to host"));
        tick(Liveness.TICKS_UNTIL_SILENT);

        assertThatThrownBy(() -> peer.requireNotSilent("Datanode"))
                .hasMessage("Datanode host:1 can't be reached: No route to host");
        assertThat(probes).hasSize(2);
    }

    @Test
    void aSilentPeerIsProbedOnlyWhileCallersAskAboutIt() {
        peer.suspect();
        for (int i = 0; i < 3; i++) {
            tick(Liveness.TICKS_UNTIL_FORGOTTEN - 1);
            assertThat(peer.isSilent()).isTrue();
        }

        tick(Liveness.TICKS_UNTIL_FORGOTTEN);

        assertThat(peer.isSilent()).isFalse();
        assertThat(timer).isEmpty();
    }

    @Test
    void afterAFalseAlarmAnOperationSkipsOnlyThePeersThatHaveStayedSilent() {
        Liveness dead = new Liveness("dead", CompletableFuture::new, timer::add, () -> {});
        Departures departures = new Departures(address -> address.equals("dead") ? dead : peer);
        peer.suspect();
        dead.suspect();
        tick(2 * Liveness.TICKS_UNTIL_SILENT);
        departures.recordIfSilent("slow");
        departures.recordIfSilent("dead");
        assertThat(departures.mayLeave("other")).isTrue();

        probes.getLast().complete(null);
        tick(2);
        peer.suspect();
        tick(2 * Liveness.TICKS_UNTIL_SILENT);

        assertThat(peer.isSilent()).as("silent again, for another call").isTrue();
        assertThat(departures.mayLeave("slow")).isFalse();
        assertThat(departures.mayLeave("other")).isFalse();
        assertThat(departures.mayLeave("dead")).isTrue();
    }

    private CompletableFuture<Void> probe() {
        probes.add(new CompletableFuture<>());
        return probes.getLast();
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            timer.remove().run();
        }
    }
}
