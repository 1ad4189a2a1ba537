package io.ozone.cli.console;

import io.ozone.cli.VersionCommand;
import io.ozone.cli.sh.OutputFile;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code ozone admin bug-report}. The daemons choose what is safe to share, so nothing else leaves their hosts. */
@NullMarked
@Command(
        description = {
            "Collect versions, settings, status, metrics, recent logs and stacks of all daemons in one ZIP file.",
            "",
            "The report has no secrets, and no names of keys, buckets or users. It does name hosts and directories."
                    + " Daemons keep their recent logs in memory, so collect the report before you restart them."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin bug-report", "  ozone admin bug-report --output report.zip host1 host2"})
public final class BugReportCommand extends ConsolesAction {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write this new file (default: ozone-report-TIME.zip).")
    private @Nullable Path output;

    @Option(names = "--dry-run", description = "Show which daemons answer, and write no file.")
    private boolean dryRun;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private ConsoleCalls.Answers<String> answers = new ConsoleCalls.Answers<>(Map.of(), Map.of());

    /** The folder of each process, by its id. */
    private final Map<UUID, String> processes = new ConcurrentHashMap<>();

    @Override
    void run(ConsoleCalls calls, ClusterConsoles.Found found) throws IOException, InterruptedException {
        Path file = output != null ? output : Path.of("ozone-report-" + TIME.format(Instant.now()) + ".zip");
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s exists already; name a new file with --output", file);
        }
        if (dryRun) {
            answers = calls.askAll(found.consoles(), (console, client) -> client.send("GET", "/report"));
        } else {
            OutputFile.write(file, OutputFile.Mode.SECRET, channel -> write(calls, found, channel));
        }
        print(file, found);
    }

    private void write(ConsoleCalls calls, ClusterConsoles.Found found, FileChannel channel) throws IOException {
        ReportArchive archive = new ReportArchive(Channels.newOutputStream(channel));
        Map<String, Object> contents = new LinkedHashMap<>();
        contents.put("command", VersionCommand.line());
        contents.put("time", Instant.now().toString());
        try {
            long deadlineNanos = calls.deadlineNanos();
            Future<String> status = calls.submit(() -> ReportedStatus.collect(settingsOptions()));
            answers = calls.askAll(found.consoles(), (console, client) -> collect(console, client, archive));
            try {
                archive.add("status.json", calls.await(status, deadlineNanos));
            } catch (OzoneException e) {
                warn("The report lacks the status: " + e.getMessage());
                contents.put("statusError", e.code());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The command was interrupted");
        }
        contents.put("logAndStacks", byName(answers.values(), folder -> folder));
        // The message of an error may name a user.
        contents.put("failed", byName(answers.failures(), OzoneException::code));
        contents.put("gaps", gaps(found, answers));
        archive.finish(
                "contents.json",
                JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(contents));
    }

    /** Returns the folder with the log and the stacks. Metrics come last, as a stuck daemon may not answer then. */
    private String collect(DaemonConsole console, ConsoleClient client, ReportArchive archive) {
        String host = console.host().replaceAll("[^\\w.-]|^\\.", "_");
        String own = "%s/%s-%d/".formatted(host, console.daemon(), console.port());
        String facts = client.send("GET", "/report");
        archive.add(own + "daemon.json", facts);
        UUID process = UUID.fromString(
                JsonMapper.shared().readTree(facts).path("process").asString());
        String shared = processes.computeIfAbsent(
                process, id -> "%s/process-%s/".formatted(host, id.toString().substring(0, 8)));
        for (String part : List.of("stacks", "log")) {
            if (!archive.has(shared + part + ".txt")) {
                archive.add(shared + part + ".txt", client.send("GET", "/report?part=" + part));
            }
        }
        archive.add(own + "metrics.txt", client.send("GET", "/report?part=metrics"));
        note("Collected %s", console);
        return shared;
    }

    private List<String> settingsOptions() {
        List<String> options = new ArrayList<>();
        for (String name : List.of("--conf", "--config", "-D")) {
            Objects.requireNonNull(spec.findOption(name))
                    .originalStringValues()
                    .forEach(value -> options.addAll(List.of(name, value)));
        }
        return options;
    }

    private void print(Path file, ClusterConsoles.Found found) {
        List<String> daemons =
                answers.values().keySet().stream().map(DaemonConsole::toString).toList();
        Map<String, Object> failed = byName(answers.failures(), failure -> String.valueOf(failure.getMessage()));
        List<String> gaps = gaps(found, answers);
        List<String> lines = new ArrayList<>();
        if (dryRun) {
            daemons.forEach(daemon -> lines.add(daemon + " answers"));
        }
        failed.forEach((daemon, reason) -> lines.add(daemon + " is missing or incomplete: " + reason));
        lines.addAll(gaps);
        lines.add("%s %s with %d of %d daemons."
                .formatted(dryRun ? "Would write" : "Wrote", file, daemons.size(), daemons.size() + failed.size()));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("file", file.toString());
        fields.put("dryRun", dryRun);
        fields.put("daemons", daemons);
        fields.put("failed", failed);
        fields.put("gaps", gaps);
        output().lines(String.join("\n", lines), fields);
        if (daemons.isEmpty()) {
            throw ErrorCode.IO_ERROR.failure(
                    "No daemon has answered. Run the command as an administrator; on a peer, it needs no running OM");
        }
    }

    private static <T> Map<String, Object> byName(Map<DaemonConsole, T> values, Function<T, Object> shown) {
        Map<String, Object> named = new LinkedHashMap<>();
        values.forEach((console, value) -> named.put(console.toString(), shown.apply(value)));
        return named;
    }
}
