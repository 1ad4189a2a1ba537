package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.VirtualClock;
import io.ozone.integration.site.Journal;
import io.ozone.integration.site.MemoryDatanode;
import io.ozone.integration.site.SimulatedOm;
import io.ozone.om.FakeScm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulation never replaces the source's bucket. */
final class LastPassTest {
    private final Random random = new Random(1);
    private final Journal journal = new Journal();
    private final VirtualClock clock = new VirtualClock();
    private final SourceState source = new SourceState(random, clock, journal);

    @Test
    void aSourceThatIsReplacedBetweenTwoPagesSkipsNoKeyOfTheRealOne(@TempDir Path directory) throws IOException {
        try (FakeScm scm = new FakeScm();
                var _ = new MemoryDatanode(scm);
                Fleet fleet = new Fleet(new SimulatedOm(directory, scm, clock), source, random, clock, journal)) {
            source.put("a");
            Move.createMirror(fleet);
            fleet.runJob();
            for (char name = 'b'; name <= 'z'; name++) {
                source.put(String.valueOf(name));
            }
            Map<String, Versions> real = Map.copyOf(source.keys);
            Instant created = source.created;
            fleet.local.switchedMillis = clock.millis();
            Move.switchClients(fleet);
            AtomicInteger pages = new AtomicInteger();
            source.beforeListing = () -> {
                if (pages.incrementAndGet() == 3) {
                    source.keys.clear();
                    source.created = created.plusSeconds(1);
                }
            };

            fleet.runJob();

            assertThat(fleet.site.findMirror().orElseThrow().getState().getObstacle())
                    .contains("it may be another one");
            assertThat(fleet.local.rows()).containsKey("b").doesNotContainKey("z");
            source.keys.putAll(real);
            source.created = created;
            fleet.runJob();
            assertThat(fleet.site.findMirror()).isEmpty();
            assertThat(fleet.local.rows()).isEqualTo(real);
        }
    }
}
