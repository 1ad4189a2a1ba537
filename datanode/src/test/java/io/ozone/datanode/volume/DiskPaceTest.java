package io.ozone.datanode.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.datanode.ManualClock;
import io.ozone.datanode.scan.Scrubber;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Background work beside clients whose calls it delays, in virtual time. */
class DiskPaceTest {
    private static final long LIMIT = 100_000_000;
    private static final int MESSAGE = 1 << 20;
    private static final long CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ManualClock clock = new ManualClock();
    private final ClientDelay delay = new ClientDelay(clock);
    private final DiskPace pace = new DiskPace(LIMIT, delay, clock);
    private final Random random = new Random(1);
    private long nextMessage;

    @Test
    void workThatDelaysNobodyGetsItsWholeLimit() {
        live(Duration.ofMinutes(3), 0);
        // Without the quiet seconds.
        assertThat(live(Duration.ofMinutes(1), 0)).isBetween(0.75, 0.85);
    }

    @Test
    void workThatDelaysClientsGivesWayButNeverStops() {
        live(Duration.ofMinutes(3), 0.5);
        assertThat(live(Duration.ofMinutes(1), 0.5)).isBetween(0.1, 0.25);
        live(Duration.ofMinutes(3), 5);
        assertThat(live(Duration.ofMinutes(1), 5)).isBetween(0.03, 0.05);
    }

    @Test
    void aFullDiskIsScannedWithinItsIntervalBesideClients() {
        long disk = 20_000_000_000_000L;
        Duration week = Duration.ofDays(7);
        pace.need(new Scrubber.Schedule(week, week, week, LIMIT, LIMIT, true).neededRate(disk));
        for (long read = 0; read < disk / 1_000; read += MESSAGE) {
            clock.nanos = pace.reserve(MESSAGE, true);
        }
        assertThat(Duration.ofNanos(clock.nanos).multipliedBy(1_000)).isBetween(Duration.ofDays(6), week);
    }

    /** Copies rest for a fifth of the time, while the delay of clients is measured. */
    @Test
    void aFullDiskIsCopiedWithinNineDaysBesideClients() {
        long disk = 20_000_000_000_000L;
        DiskPace copies = DiskPace.forCopies(disk, LIMIT, delay, clock);

        for (long copied = 0; copied < disk / 1_000; copied += MESSAGE) {
            clock.nanos = copies.reserve(MESSAGE, true);
        }

        assertThat(Duration.ofNanos(clock.nanos).multipliedBy(1_000)).isBetween(Duration.ofDays(7), Duration.ofDays(9));
    }

    @Test
    void urgentWorkDoesNotWaitForWorkThatGivesWayToClients() {
        pace.reserve(LIMIT, true);

        assertThat(pace.reserve(MESSAGE, false)).isEqualTo(TimeUnit.SECONDS.toNanos(1));
        assertThat(pace.reserve(MESSAGE, true)).isGreaterThanOrEqualTo(TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void workWithoutClientsGetsItsWholeLimitAtOnce() {
        long first = pace.reserve(MESSAGE, false);
        assertThat(pace.reserve(MESSAGE, false) - first)
                .isEqualTo((long) (MESSAGE * (double) TimeUnit.SECONDS.toNanos(1) / LIMIT));
    }

    @Test
    void workBeginsSlowlyAfterAPause() {
        live(Duration.ofMinutes(3), 0);
        clock.nanos += Duration.ofMinutes(1).toNanos();
        assertThat(live(Duration.ofSeconds(5), 0)).isLessThan(0.2);
    }

    /**
     * Clients make one call after the other, and work goes on as fast as it may.
     *
     * @param harm by how much calls are longer when the work runs at its limit
     * @return share of the limit that the work had
     */
    private double live(Duration time, double harm) {
        long start = clock.nanos;
        long end = start + time.toNanos();
        nextMessage = Math.max(nextMessage, start);
        long bytes = 0;
        while (clock.nanos < end) {
            long began = clock.nanos;
            long passed = 0;
            while (nextMessage <= clock.nanos) {
                passed += MESSAGE;
                nextMessage = Math.max(clock.nanos, pace.reserve(MESSAGE, true));
                if (nextMessage <= clock.nanos) {
                    nextMessage = clock.nanos + 1;
                }
            }
            bytes += passed;
            double load = passed * (double) TimeUnit.SECONDS.toNanos(1) / CALL_NANOS / LIMIT;
            clock.nanos += (long) (CALL_NANOS * (0.5 + random.nextDouble()) * (1 + harm * load));
            delay.wrote(clock.nanos - began);
        }
        return bytes / (time.toNanos() / 1e9) / LIMIT;
    }

    @Test
    void copiesGetTheDefaultBandwidthOnEachDiskAndAnOperatorsLimitOnce(@TempDir Path directory) {
        String uuid = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
        List<Path> disks = Stream.of("a", "b", "c").map(directory::resolve).toList();
        try (Volumes volumes = Volumes.open(disks, "CID-" + uuid, uuid, new SpaceGuard(0, 0, 0, 0), clock, random)) {
            assertThat(megabytesCopiedInASecond(volumes, Map.of())).isEqualTo(300);
            assertThat(megabytesCopiedInASecond(volumes, Map.of("ozone.datanode.replication.bandwidth", "50MB")))
                    .isEqualTo(50);
        }
    }

    @Test
    void aNewLimitAppliesAtOnceWhateverTheOldOneHasGivenOut(@TempDir Path directory) {
        String uuid = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
        List<Path> disks = Stream.of("a", "b").map(directory::resolve).toList();
        Settings settings = LiveSettings.start(directory.resolve("none"), Settings::defaults, DatanodeSettings.ALL);
        LiveSettings live = LiveSettings.of(settings).orElseThrow();
        String name = DatanodeSettings.REPLICATION_BANDWIDTH.name();
        DiskPaces paces = DiskPaces.forCopies(settings, delay, clock);
        try (Volumes volumes = Volumes.open(disks, "CID-" + uuid, uuid, new SpaceGuard(0, 0, 0, 0), clock, random)) {
            assertThat(megabytesCopiedInASecond(volumes, paces)).isEqualTo(200);
            live.set(name, "1KB", false);
            assertThat(megabytesCopiedInASecond(volumes, paces)).isEqualTo(1);
            live.set(name, "50MB", false);
            assertThat(megabytesCopiedInASecond(volumes, paces)).isEqualTo(50);
            live.set(name, "", false);
            assertThat(megabytesCopiedInASecond(volumes, paces)).isEqualTo(200);
        }
    }

    private int megabytesCopiedInASecond(Volumes volumes, Map<String, String> settings) {
        return megabytesCopiedInASecond(volumes, DiskPaces.forCopies(Settings.of(settings), delay, clock));
    }

    private int megabytesCopiedInASecond(Volumes volumes, DiskPaces paces) {
        int megabytes = 0;
        for (Volume volume : volumes.working()) {
            while (paces.of(volume).reserve(MESSAGE, false) < TimeUnit.SECONDS.toNanos(1)) {
                megabytes++;
            }
        }
        return megabytes;
    }
}
