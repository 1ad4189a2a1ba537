package io.ozone.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowGaugesTest {
    @Test
    void theSeriesFollowTheirRows() {
        Map<String, Double> rows = new HashMap<>(Map.of("a", 1.0, "b", 2.0));
        try (Metrics metrics = new Metrics()) {
            metrics.rows(() -> List.copyOf(rows.entrySet()), row -> Tags.of("name", row.getKey()))
                    .gauge("row", "A value.", Map.Entry::getValue);
            assertThat(series(metrics)).containsExactly("row{name=\"a\"} 1.0", "row{name=\"b\"} 2.0");

            rows.remove("a");
            rows.put("b", Double.NaN);

            assertThat(series(metrics)).containsExactly("row{name=\"b\"} NaN");
        }
    }

    @Test
    void unreadableRowsHideNoOtherMetric() {
        try (Metrics metrics = new Metrics()) {
            metrics.<String>rows(
                            () -> {
                                throw new IllegalStateException("The store is closed");
                            },
                            row -> Tags.empty())
                    .gauge("row", "A value.", String::length);

            assertThat(metrics.scrape()).contains("process_uptime");
        }
    }

    private static List<String> series(Metrics metrics) {
        return metrics.scrape().lines().filter(line -> line.startsWith("row")).toList();
    }
}
