package io.ozone.datanode.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.datanode.container.DamagedRows;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three volumes whose checks take virtual time. */
class DiskWatchTest implements Clock, DiskWatch.Check {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private Volumes volumes;
    private long now = 1;
    private final Map<Volume, Duration> durations = new HashMap<>();
    private final Map<Volume, IOException> failures = new HashMap<>();
    private final List<Volume> reported = new ArrayList<>();
    /** Checks that hang until the test runs them. */
    private final Deque<Runnable> hanging = new ArrayDeque<>();

    private boolean hang;
    private DiskWatch watch;

    @BeforeEach
    void open() {
        volumes = Volumes.open(
                Stream.of("a", "b", "c").map(directory::resolve).toList(),
                "CID-6ba7b810-9dad-11d1-80b4-00c04fd430c8",
                "6ba7b810-9dad-11d1-80b4-00c04fd430c9",
                new SpaceGuard(0, 0, 0, 0),
                this,
                new Random(1));
        watch = new DiskWatch(
                volumes.working(),
                this,
                task -> {
                    if (hang) {
                        hanging.add(task);
                    } else {
                        task.run();
                    }
                },
                TIMEOUT,
                this,
                reported::add);
    }

    @AfterEach
    void close() {
        volumes.close();
    }

    @Override
    public long millis() {
        return now / 1_000_000;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public void run(Volume volume) throws IOException {
        now += durations.getOrDefault(volume, Duration.ofMillis(1)).toNanos();
        if (failures.containsKey(volume)) {
            throw failures.get(volume);
        }
    }

    private void runs(int count) {
        for (int i = 0; i < count; i++) {
            watch.run();
            now += Duration.ofSeconds(15).toNanos();
        }
    }

    @Test
    void aWipedDiskFailsItsCheckAlthoughItTakesWrites() throws IOException {
        Volume volume = volumes.working().get(0);
        new DiskCheck().run(volume);

        Files.delete(volume.versionFile());

        assertThatThrownBy(() -> new DiskCheck().run(volume)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void aDiskHasFailedWhenThreeChecksInARowFail() {
        Volume broken = volumes.working().get(1);
        failures.put(broken, new IOException("Input/output error"));
        runs(2);
        assertThat(volumes.working()).hasSize(3);
        failures.clear();
        runs(1);
        failures.put(broken, new IOException("Input/output error"));
        runs(2);
        assertThat(volumes.working()).hasSize(3);
        runs(1);
        assertThat(volumes.working()).hasSize(2).doesNotContain(broken);
        assertThat(reported).containsExactly(broken);
        assertThat(volumes.report().getVolumesList())
                .filteredOn(report -> report.getFailed())
                .singleElement()
                .satisfies(report -> assertThat(report.getReason()).isEqualTo("Input/output error"));
    }

    @Test
    void aDiskThatDoesNotAnswerIsSlowAndThenFailed() {
        runs(5);
        hang = true;
        watch.run();
        Runnable first = hanging.remove();
        hanging.forEach(Runnable::run);
        hang = false;
        runs(2);
        assertThat(volumes.working()).hasSize(3).filteredOn(Volume::isSlow).hasSize(1);
        now += TIMEOUT.toNanos();
        runs(1);
        assertThat(volumes.working()).hasSize(2);
        first.run();
        // Once as slow and once as failed.
        assertThat(reported).hasSize(2);
    }

    @Test
    void aDiskMuchSlowerThanTheOthersTakesNoNewContainersUntilItIsFastAgain() {
        Volume slow = volumes.working().get(2);
        durations.put(slow, Duration.ofMillis(500));
        runs(6);
        assertThat(slow.isSlow()).isTrue();
        assertThat(volumes.takesNoMore(slow)).isTrue();
        assertThat(reported).containsExactly(slow);
        for (int i = 0; i < 50; i++) {
            assertThat(volumes.choose(0, any -> true, Set.of())).isNotSameAs(slow);
        }
        durations.clear();
        runs(6);
        assertThat(volumes.takesNoMore(slow)).isFalse();
    }

    @Test
    void disksThatAreAllSlowStayInUse() {
        volumes.working().forEach(volume -> durations.put(volume, Duration.ofMillis(500)));
        runs(6);
        assertThat(volumes.working()).noneMatch(Volume::isSlow);
    }

    @Test
    void aDiskWhoseStoreRefusesWritesFailsItsCheck() throws IOException {
        Volume volume = volumes.working().get(0);
        DamagedRows.refuseWrites(volume);

        assertThatThrownBy(() -> new DiskCheck().run(volume)).hasMessageContaining("container.db");
        volume.abandon();
    }

    @Test
    void aDiskThatWasTakenOutOfUseElsewhereIsReportedOnce() {
        Volume volume = volumes.working().get(0);
        volume.fail("its store is damaged");

        runs(2);

        assertThat(reported).containsExactly(volume);
    }
}
