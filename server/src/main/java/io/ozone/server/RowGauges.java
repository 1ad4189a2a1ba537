package io.ozone.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gauges with one series for each row of a list that changes. The series of a row disappear with the row. */
@NullMarked
public final class RowGauges<T> {
    private static final Logger LOG = LoggerFactory.getLogger(RowGauges.class);

    private final MeterRegistry registry;
    private final Supplier<List<T>> rows;
    private final Function<T, Tags> labels;
    private final Map<MultiGauge, ToDoubleFunction<T>> gauges = new ConcurrentHashMap<>();

    RowGauges(MeterRegistry registry, Supplier<List<T>> rows, Function<T, Tags> labels) {
        this.registry = registry;
        this.rows = rows;
        this.labels = labels;
    }

    public RowGauges<T> gauge(String name, String doc, ToDoubleFunction<T> value) {
        gauges.put(MultiGauge.builder(name).description(doc).register(registry), value);
        return this;
    }

    void refresh() {
        List<T> current = read();
        gauges.forEach((gauge, value) -> gauge.register(
                current.stream()
                        .<MultiGauge.Row<?>>map(row -> MultiGauge.Row.of(labels.apply(row), value.applyAsDouble(row)))
                        .toList(),
                true));
    }

    /** Rows that can't be read must not hide the daemon's other metrics. */
    private List<T> read() {
        try {
            return rows.get();
        } catch (RuntimeException e) {
            LOG.warn("Some metrics are missing, because their rows can't be read", e);
            return List.of();
        }
    }
}
