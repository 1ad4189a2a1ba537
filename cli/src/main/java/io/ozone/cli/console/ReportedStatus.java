package io.ozone.cli.console;

import io.ozone.cli.Action;
import io.ozone.cli.ErrorReport;
import io.ozone.cli.Terminal;
import io.ozone.common.error.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** The output of {@code ozone status --json} for a bug report. */
@NullMarked
final class ReportedStatus {
    private ReportedStatus() {}

    /** @param options those that choose the settings */
    static String collect(List<String> options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Action status = command();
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

    private static Action command() {
        try {
            return Class.forName("io.ozone.cli.status.StatusCommand")
                    .asSubclass(Action.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("'ozone status' is not in this release");
        }
    }

    /** Problems with quotas name buckets and their owners. */
    static String withoutNames(String json) {
        JsonNode status = JsonMapper.shared().readTree(json);
        dropQuotas(status);
        return status.toPrettyString();
    }

    private static void dropQuotas(JsonNode node) {
        if (node instanceof ArrayNode items) {
            items.removeIf(item -> item.path("kind").asString("").equals("QUOTA"));
        }
        node.forEach(ReportedStatus::dropQuotas);
    }

    private static PrintStream printing(OutputStream out) {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }
}
