package io.ozone.recon.watch;

import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.recon.CapacitySample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cluster's space, one sample an hour. It is all that Recon can't fetch again, so it has a store of its own. */
public final class CapacityHistory implements AutoCloseable {
    private static final Table<Long, CapacitySample> SAMPLES =
            new Table<>("capacityTable", Codec.LONG, Codec.message(CapacitySample.parser()));
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final Duration TREND = Duration.ofDays(14);
    /** Fewer hours would take one job for a trend. */
    private static final int FEWEST_SAMPLES = 6;

    private static final int FARTHEST_DAYS = 3650;

    private final Store store;
    private final Clock clock;

    /** @param fullAtMillis empty = not within ten years */
    public record Forecast(long bytesPerDay, Optional<Long> fullAtMillis) {}

    public CapacityHistory(Path directory, Clock clock) {
        this.store = Store.open(directory, new Schema("recon-history", List.of(SAMPLES)), StoreOptions.defaults());
        this.clock = clock;
    }

    /** Keeps the first of each hour. */
    public void record(Space space) {
        long now = clock.millis();
        if (!store.contains(SAMPLES, now / HOUR_MILLIS)) {
            Batch batch = store.batch();
            batch.put(
                    SAMPLES,
                    now / HOUR_MILLIS,
                    CapacitySample.newBuilder()
                            .setTimeMillis(now)
                            .setCapacity(space.capacity())
                            .setUsed(space.used())
                            .setOtherUsed(space.otherUsed())
                            .setRemaining(space.remaining())
                            .build());
            store.write(batch);
            store.flush();
        }
    }

    public List<CapacitySample> last(Duration span) {
        List<CapacitySample> samples = new ArrayList<>();
        try (Cursor<Long, CapacitySample> rows =
                store.scan(SAMPLES, null, Math.max(0, clock.millis() - span.toMillis()) / HOUR_MILLIS)) {
            while (rows.next()) {
                samples.add(rows.value());
            }
        }
        return samples;
    }

    /**
     * By the median of the slopes between all pairs of samples (Theil and Sen), which the hours in which a rack was
     * away don't bend. Empty while there are too few.
     */
    public Optional<Forecast> forecast(Space now) {
        List<CapacitySample> samples = last(TREND);
        if (samples.size() < FEWEST_SAMPLES) {
            return Optional.empty();
        }
        double[] slopes = IntStream.range(0, samples.size())
                .boxed()
                .flatMapToDouble(i ->
                        samples.subList(0, i).stream().mapToDouble(earlier -> bytesPerDay(earlier, samples.get(i))))
                .sorted()
                .toArray();
        double perDay = slopes[slopes.length / 2];
        double days = now.remaining() / perDay;
        return Optional.of(new Forecast(
                Math.round(perDay),
                perDay > 0 && days < FARTHEST_DAYS
                        ? Optional.of(clock.millis() + Math.round(days * DAY_MILLIS))
                        : Optional.empty()));
    }

    /** Other files fill the disks as blocks do. */
    private static double bytesPerDay(CapacitySample earlier, CapacitySample later) {
        return (double) (later.getUsed() + later.getOtherUsed() - earlier.getUsed() - earlier.getOtherUsed())
                * DAY_MILLIS
                / (later.getTimeMillis() - earlier.getTimeMillis());
    }

    @Override
    public void close() {
        store.close();
    }
}
