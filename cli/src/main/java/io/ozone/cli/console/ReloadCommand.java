package io.ozone.cli.console;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.ConsoleEndpoints;
import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Units;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code ozone admin reload}. Every process checks its new values before any process applies them. */
@NullMarked
@Command(
        description = {
            "Make running daemons read their ozone-site.xml again. They apply the bandwidth of repair and the"
                    + " webhooks, and name the other changed settings, which need a restart.",
            "",
            "Edit the file on each machine first. If a daemon refuses a value, nothing changes on any daemon."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone admin reload --dry-run",
            "  ozone admin reload host1 host2",
            "  ozone admin reload --set ozone.datanode.replication.bandwidth=20MB"
        })
public final class ReloadCommand extends ConsolesAction {
    private static final String WEBHOOKS = "ozone.om.notification.webhook.names";

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Set ozone.datanode.replication.bandwidth until each daemon restarts, and read no file. An"
                    + " empty VALUE returns to the value of the file.")
    private @Nullable String set;

    @Option(names = "--dry-run", description = "Check and show the changes, and apply none.")
    private boolean dryRun;

    record Reply(String process, String file, LiveSettings.Outcome outcome) {}

    @Override
    void run(ConsoleCalls calls, ClusterConsoles.Found found) throws InterruptedException {
        String query = query();
        ConsoleCalls.Answers<Reply> checks =
                calls.askAll(found.consoles(), (console, client) -> post(client, "/reload?dryRun=true&" + query));
        refuseWrongValues(checks.failures());
        if (set == null) {
            refuseDifferentWebhooks(checks.values());
            warnOfOtherOms(checks.values());
        }

        // The daemons of a node share their settings, so one console speaks for each process.
        Map<String, List<DaemonConsole>> processes = new LinkedHashMap<>();
        checks.values()
                .forEach((console, reply) -> processes
                        .computeIfAbsent(reply.process(), any -> new ArrayList<>())
                        .add(console));
        Map<DaemonConsole, OzoneException> failures = new LinkedHashMap<>(checks.failures());
        Map<DaemonConsole, Reply> replies = checks.values();
        List<DaemonConsole> speakers = processes.values().stream()
                .map(consoles -> consoles.get(0).expected())
                .toList();
        if (!dryRun) {
            ConsoleCalls.Answers<Reply> applied =
                    calls.askAll(speakers, (console, client) -> post(client, "/reload?" + query));
            failures.putAll(applied.failures());
            replies = applied.values();
        }
        Map<List<DaemonConsole>, Reply> results = new LinkedHashMap<>();
        replies.forEach(
                (console, reply) -> results.put(processes.getOrDefault(reply.process(), List.of(console)), reply));

        List<String> gaps = gaps(found, checks);
        print(results, failures, gaps);
        if (!failures.isEmpty() || !gaps.isEmpty()) {
            throw ErrorCode.IO_ERROR.failure(
                    "Some daemons may still use their old settings; repeat the command for the hosts named above");
        }
    }

    private String query() {
        if (set == null) {
            return "";
        }
        String[] parts = set.split("=", 2);
        // Any other value could be a secret, and would reach the audit logs.
        if (parts.length < 2 || !(parts[1].isEmpty() || isSize(parts[1]))) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--set %s needs a size, as in ozone.datanode.replication.bandwidth=20MB; other settings belong"
                            + " into ozone-site.xml",
                    parts[0]);
        }
        if (parts[0].isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--set needs the name of a setting in front of '='");
        }
        return "name=" + URLEncoder.encode(parts[0], StandardCharsets.UTF_8) + "&value="
                + URLEncoder.encode(parts[1], StandardCharsets.UTF_8);
    }

    private static boolean isSize(String text) {
        try {
            return Units.parseSize(text) >= 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Reply post(ConsoleClient client, String uri) {
        return JsonMapper.shared().readValue(client.send("POST", uri.replaceFirst("[?&]$", "")), Reply.class);
    }

    private static void refuseWrongValues(Map<DaemonConsole, OzoneException> failures) {
        Map<String, Set<String>> hostsByReason = new LinkedHashMap<>();
        failures.forEach((console, failure) -> {
            if (failure instanceof ConsoleClient.WrongRequest wrong) {
                hostsByReason
                        .computeIfAbsent(wrong.reason(), any -> new TreeSet<>())
                        .add(console.host());
            }
        });
        if (!hostsByReason.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure("Nothing was changed."
                    + hostsByReason.entrySet().stream()
                            .map(refusal -> "\n" + String.join(", ", refusal.getValue()) + ": " + refusal.getKey())
                            .collect(Collectors.joining()));
        }
    }

    /** An OM that lacks a webhook would drop the webhook's events when it becomes the leader. */
    private static void refuseDifferentWebhooks(Map<DaemonConsole, Reply> checks) {
        Map<String, Set<String>> names = new TreeMap<>();
        checks.forEach((console, reply) -> {
            if (console.daemon().equals("om")) {
                names.put(
                        console.address(),
                        Arrays.stream(reply.outcome()
                                        .values()
                                        .getOrDefault(WEBHOOKS, "")
                                        .split(",", -1))
                                .map(String::strip)
                                .filter(name -> !name.isEmpty())
                                .collect(Collectors.toCollection(TreeSet::new)));
            }
        });
        if (Set.copyOf(names.values()).size() > 1) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Nothing was changed. The OMs would have different webhooks: %s. Give %s the same value in the"
                            + " file of each",
                    names, WEBHOOKS);
        }
    }

    private void warnOfOtherOms(Map<DaemonConsole, Reply> checks) {
        long configured = ConsoleEndpoints.of(settings()).keySet().stream()
                .filter(name -> name.startsWith("OM"))
                .count();
        long asked = checks.keySet().stream()
                .filter(console -> console.daemon().equals("om"))
                .count();
        boolean changesWebhooks = checks.values().stream()
                .flatMap(reply -> reply.outcome().changes().stream())
                .anyMatch(change -> change.name().equals(WEBHOOKS));
        if (changesWebhooks && asked < configured) {
            warn("Not all OMs were reached. Give the others the same webhooks before a bucket uses a new one, because a"
                    + " leader drops the events of webhooks that it lacks");
        }
    }

    private void print(
            Map<List<DaemonConsole>, Reply> results, Map<DaemonConsole, OzoneException> failures, List<String> gaps) {
        List<String> lines = new ArrayList<>();
        List<Map<String, Object>> processes = new ArrayList<>();
        results.forEach((consoles, reply) -> {
            String host = consoles.get(0).host();
            List<String> daemons = consoles.stream().map(DaemonConsole::daemon).toList();
            lines.add("%s (%s), %s:".formatted(host, String.join(", ", daemons), reply.file()));
            describe(reply.outcome()).forEach(line -> lines.add("  " + line));
            processes.add(fields(host, daemons, reply));
        });
        Map<String, String> failed = new LinkedHashMap<>();
        failures.forEach((console, failure) -> failed.put(console.toString(), String.valueOf(failure.getMessage())));
        failed.forEach((console, reason) -> lines.add(console + " failed: " + reason));
        lines.addAll(gaps);
        output().lines(
                        String.join("\n", lines),
                        new TreeMap<>(
                                Map.of("dryRun", dryRun, "processes", processes, "failed", failed, "gaps", gaps)));
    }

    private List<String> describe(LiveSettings.Outcome outcome) {
        List<String> lines = new ArrayList<>();
        outcome.changes()
                .forEach(change -> lines.add("%s %s: %s -> %s"
                        .formatted(
                                dryRun ? "would change" : "changed",
                                change.name(),
                                Objects.requireNonNullElse(change.before(), "not set"),
                                Objects.requireNonNullElse(change.after(), "not set"))));
        if (lines.isEmpty()) {
            lines.add("nothing to apply");
        }
        outcome.temporary()
                .forEach((name, value) -> lines.add(
                        "%s=%s lasts only until the restart; put it into the file to keep it".formatted(name, value)));
        outcome.needRestart().forEach(name -> lines.add("needs a restart: " + name));
        outcome.warnings().forEach(warning -> lines.add("Warning: " + warning));
        return lines;
    }

    private static Map<String, Object> fields(String host, List<String> daemons, Reply reply) {
        List<Map<String, @Nullable String>> changes = new ArrayList<>();
        for (LiveSettings.Change change : reply.outcome().changes()) {
            Map<String, @Nullable String> values = new LinkedHashMap<>();
            values.put("name", change.name());
            values.put("before", change.before());
            values.put("after", change.after());
            changes.add(values);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("host", host);
        fields.put("daemons", daemons);
        fields.put("file", reply.file());
        fields.put("changes", changes);
        fields.put("untilRestart", reply.outcome().temporary());
        fields.put("needRestart", reply.outcome().needRestart());
        fields.put("warnings", reply.outcome().warnings());
        return fields;
    }
}
