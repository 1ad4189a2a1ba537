package io.ozone.server.console;

import io.micrometer.core.instrument.Meter;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.SafeValues;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.version.ClusterVersion;
import io.ozone.server.Metrics;
import io.ozone.server.ServerSettings;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What a daemon adds to {@code ozone admin bug-report}. Each part has only what is known to hold no secret and no name
 * of a key, bucket or user. The parts are separate requests, because metrics take locks that a stuck daemon may hold.
 */
@NullMarked
final class ReportPages {
    /** Tells which consoles belong to one process, and so share their log, threads and settings file. */
    static final String PROCESS = UUID.randomUUID().toString();

    /** The values of these labels come from the code, apart from the names of webhooks. */
    private static final Set<String> SAFE_LABELS = Set.of(
            "action",
            "area",
            "cause",
            "daemon",
            "direction",
            "gc",
            "id",
            "kind",
            "limit",
            "method",
            "operation",
            "result",
            "severity",
            "stage",
            "state",
            "status",
            "target",
            "task");

    private final String title;
    private final String version;
    private final Settings settings;
    private final List<Setting<?>> declared = new ArrayList<>(ServerSettings.ALL);
    private final Metrics metrics;

    ReportPages(
            String title,
            String version,
            Settings settings,
            Collection<? extends Setting<?>> declared,
            Metrics metrics) {
        this.title = title;
        this.version = version;
        this.settings = settings;
        this.declared.addAll(declared);
        this.metrics = metrics;
    }

    ConsoleResponse answer(HttpConsole.Query query) {
        String part = query.parameter("part").orElse("daemon");
        return switch (part) {
            case "daemon" -> ConsoleResponse.json(daemon());
            case "log" -> ConsoleResponse.text(RecentLog.ofProcess());
            // A thread keeps the name that its pool has given it, so no name comes from a request.
            case "stacks" -> StandardPages.stacks();
            case "metrics" -> ConsoleResponse.text(metrics());
            default ->
                throw ErrorCode.INVALID_ARGUMENT.failure("part '%s' is none of daemon, log, stacks, metrics", part);
        };
    }

    private Map<String, Object> daemon() {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("daemon", title);
        facts.put("version", version);
        facts.put("clusterVersions", ClusterVersion.range(ClusterVersion.report(0)));
        facts.put("java", System.getProperty("java.vm.name") + " " + Runtime.version());
        facts.put(
                "os",
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"));
        facts.put("processors", Runtime.getRuntime().availableProcessors());
        facts.put("maxHeapBytes", Runtime.getRuntime().maxMemory());
        facts.put("process", PROCESS);
        facts.put(
                "started",
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime())
                        .toString());
        facts.put("time", Instant.now().toString());
        facts.put("settings", SafeValues.of(LiveSettings.textsInEffect(settings), declared));
        return facts;
    }

    private String metrics() {
        return metrics.registry().getMeters().stream()
                .filter(meter -> meter.getId().getTags().stream().allMatch(tag -> SAFE_LABELS.contains(tag.getKey())))
                .map(ReportPages::line)
                .sorted()
                .collect(Collectors.joining());
    }

    private static String line(Meter meter) {
        StringBuilder line = new StringBuilder(meter.getId().getName());
        meter.getId().getTags().forEach(tag -> line.append(" " + tag.getKey() + "=" + tag.getValue()));
        line.append(':');
        meter.measure()
                .forEach(measured -> line.append(
                        " " + measured.getStatistic().name().toLowerCase(Locale.ROOT) + "=" + measured.getValue()));
        return line.append('\n').toString();
    }
}
