package io.ozone.om.service;

import io.micrometer.core.instrument.Timer;
import io.ozone.server.Metrics;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures the latency of calls by kind and operation, as {@code ozone_om_call_seconds}. */
final class CallMeters<E extends Enum<E>> {
    private final Map<E, Timer> succeeded;
    private final Map<E, Timer> failed;

    CallMeters(Metrics metrics, String kind, Class<E> cases) {
        succeeded = new EnumMap<>(cases);
        failed = new EnumMap<>(cases);
        for (E one : cases.getEnumConstants()) {
            String operation = one.name().toLowerCase(Locale.ROOT);
            succeeded.put(one, timer(metrics, kind, operation, "ok"));
            failed.put(one, timer(metrics, kind, operation, "failed"));
        }
    }

    void record(E one, boolean failure, long startNanos) {
        (failure ? failed : succeeded).get(one).record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    long succeeded(E one) {
        return succeeded.get(one).count();
    }

    private static Timer timer(Metrics metrics, String kind, String operation, String result) {
        return metrics.timer(
                "ozone.om.call",
                "Measures the duration of clients' calls to this OM, in seconds. The kind is command (a write) or"
                        + " query (a read). The result is ok or failed.",
                "kind",
                kind,
                "operation",
                operation,
                "result",
                result);
    }
}
