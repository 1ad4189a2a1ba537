package io.ozone.cli.console;

import io.ozone.cli.Action;
import io.ozone.cli.ErrorReport;
import io.ozone.cli.Terminal;
import io.ozone.cli.status.StatusCommand;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code ozone status --json} for a bug report. */
@NullMarked
final class ReportedStatus {
    private static final Set<String> WITH_NAMES = Set.of("QUOTA", "BACKUP_OVERDUE", "MIRROR");

    private ReportedStatus() {}

    /** @param options those that choose the settings */
    static String collect(List<String> options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Action status = new StatusCommand();
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(), printing(out), printing(OutputStream.nullOutputStream()), false);
        status.attach(terminal);
        List<String> arguments = new ArrayList<>(options);
        arguments.add("--json");
        AtomicReference<Exception> failure = new AtomicReference<>();
        // The exit code only says whether the cluster has problems.
        int unused = new CommandLine(status)
                .setExecutionExceptionHandler((thrown, line, parsed) -> {
                    failure.set(thrown);
                    return 1;
                })
                .execute(arguments.toArray(String[]::new));
        terminal.out().flush();
        Exception thrown = failure.get();
        if (out.size() == 0 && thrown != null) {
            throw ErrorReport.error(thrown);
        }
        return withoutNames(out.toString(StandardCharsets.UTF_8));
    }

    /** Problems with quotas and mirrors name buckets or their owners, and so can the destination of a backup. */
    static String withoutNames(String json) {
        JsonNode status = JsonMapper.shared().readTree(json);
        dropNames(status);
        return status.toPrettyString();
    }

    private static void dropNames(JsonNode node) {
        if (node instanceof ArrayNode items) {
            items.removeIf(item -> WITH_NAMES.contains(item.path("kind").asString("")));
        }
        if (node instanceof ObjectNode fields) {
            fields.remove("destination");
        }
        node.forEach(ReportedStatus::dropNames);
    }

    private static PrintStream printing(OutputStream out) {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }
}
