package io.ozone.cli.admin;

import io.ozone.cli.RewriteText;
import io.ozone.common.settings.Units;
import io.ozone.common.text.PrintableText;
import io.ozone.server.console.Ages;
import io.ozone.wire.om.BacklogStatus;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.RewriteStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The status of the rewriter, as text and as JSON. */
@NullMarked
final class RewriterReport {
    private RewriterReport() {}

    static String text(RewriteStatus status) {
        List<String> lines = new ArrayList<>(List.of(headline(status)));
        if (status.getRows() > 0) {
            lines.add("Waiting:       " + RewriteText.amount(status.getRows(), status.getBytes()));
            lines.add("Rate:          " + Units.formatSize(status.getBytesPerSecond()) + "/s");
            lines.add("Time left:     "
                    + (hasEstimate(status) ? Ages.of(Duration.ofMillis(status.getEstimatedMillis())) : "not known"));
        }
        lines.add("Gateways:      " + status.getWorkers());
        lines.add("Rewritten:     " + Units.formatSize(status.getRewrittenBytes()) + " since the cluster was created");
        lines.add("Not yet freed: " + Units.formatSize(status.getUnfreedBytes()) + " of replaced blocks");
        if (status.getFailedCopies() > 0) {
            lines.add("Failed copies: " + status.getFailedCopies() + "; the rewriter repeats them");
            lines.add("Last failure:  " + status.getLastFailure());
        }
        if (status.getPassesCount() > 0) {
            lines.addAll(List.of("", "Passes:"));
        }
        for (RewritePass pass : status.getPassesList()) {
            lines.add("  " + RewriteText.line(pass));
            RewriteText.reasons(pass).forEach(reason -> lines.add("    " + reason));
        }
        if (status.getBacklogsCount() > 0) {
            lines.addAll(List.of("", "Waiting longest:"));
        }
        for (BacklogStatus waiting : status.getBacklogsList()) {
            Duration idle = Duration.ofMillis(
                    status.getTimeMillis() - waiting.getBacklog().getProgressMillis());
            lines.add("  " + RewriteText.line(waiting.getBacklog()) + ", last progress " + Ages.of(idle) + " ago");
            if (!waiting.getObstacle().isEmpty()) {
                lines.add("    " + waiting.getObstacle());
            }
        }
        // A line break in a gateway's reason must not begin a line of the report.
        return lines.stream().map(PrintableText::of).collect(Collectors.joining("\n"));
    }

    private static String headline(RewriteStatus status) {
        if (status.getPaused()) {
            return "The rewriter is paused; 'ozone admin rewrite resume' continues.";
        }
        if (!status.getObstacle().isEmpty()) {
            return "The rewriter is waiting. " + status.getObstacle();
        }
        return status.getRows() == 0 && status.getPassesCount() == 0
                ? "Nothing waits for the rewriter."
                : "The rewriter is running.";
    }

    /** The rate is that of the last minute, so it outlasts the start of a pause. */
    private static boolean hasEstimate(RewriteStatus status) {
        return status.getEstimatedMillis() > 0 && status.getObstacle().isEmpty();
    }

    static Map<String, @Nullable Object> fields(RewriteStatus status) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("paused", status.getPaused());
        fields.put("obstacle", orNull(status.getObstacle()));
        fields.put("waitingKeys", status.getRows());
        fields.put("waitingBytes", status.getBytes());
        fields.put("bytesPerSecond", status.getBytesPerSecond());
        fields.put("secondsLeft", hasEstimate(status) ? Math.ceilDiv(status.getEstimatedMillis(), 1000) : null);
        fields.put("workers", status.getWorkers());
        fields.put("rewrittenBytes", status.getRewrittenBytes());
        fields.put("unfreedBytes", status.getUnfreedBytes());
        fields.put("failedCopies", status.getFailedCopies());
        fields.put("lastFailure", orNull(status.getLastFailure()));
        fields.put(
                "passes",
                status.getPassesList().stream().map(RewriteText::fields).toList());
        fields.put(
                "backlogs",
                status.getBacklogsList().stream().map(RewriterReport::backlog).toList());
        return fields;
    }

    private static Map<String, @Nullable Object> backlog(BacklogStatus waiting) {
        Map<String, @Nullable Object> fields = RewriteText.fields(waiting.getBacklog());
        fields.put("obstacle", orNull(waiting.getObstacle()));
        return fields;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
