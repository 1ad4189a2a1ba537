package io.ozone.cli.mirror;

import com.google.common.base.Strings;
import io.ozone.common.settings.Units;
import io.ozone.common.text.PrintableText;
import io.ozone.s3.mirror.Losses;
import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The status of a mirror, as text and as JSON. */
final class MirrorText {
    private MirrorText() {}

    static String source(Mirror mirror) {
        return mirror.getRemote() + "/" + mirror.getSourceBucket();
    }

    static String activity(Mirror mirror) {
        return (mirror.getSwitchedMillis() != 0 && !mirror.getRestored() ? "reading through, " : "") + work(mirror);
    }

    private static String work(Mirror mirror) {
        MirrorState state = mirror.getState();
        if (mirror.getPaused()) {
            return "paused";
        }
        if (mirror.getWaiting()) {
            return "waiting for the other site";
        }
        if (!state.getObstacle().isEmpty()) {
            return "stopped";
        }
        if (mirror.getDue()) {
            return "waiting for a gateway";
        }
        if (!state.hasRunning() && !state.hasVerifying()) {
            return mirror.getLease() == 0 ? "resting" : "starting";
        }
        return switch (underWay(state).getKind()) {
            case SURVEY -> "counting";
            case LAST -> "promoting";
            case VERIFY, VERIFY_BYTES -> "verifying";
            default -> "copying";
        };
    }

    /** The rounds of a site continue during its verification, and are short. */
    static MirrorPass underWay(MirrorState state) {
        return state.hasVerifying() && state.getBase() != 0 ? state.getVerifying() : state.getRunning();
    }

    /** The pass has all that the source had when it began, unless it has findings. */
    static Optional<Instant> currentAsOf(Mirror mirror) {
        MirrorPass copied = mirror.getState().getCopied();
        return mirror.getState().hasCopied() && copied.getFindingCount() == 0
                ? Optional.of(Instant.ofEpochMilli(copied.getBegunMillis()))
                : Optional.empty();
    }

    private static boolean awaitsSwitch(String name, Mirror mirror) {
        return !mirror.getSite() && !Selection.isOfAllBuckets(name) && mirror.getSwitchedMillis() == 0;
    }

    /** Why the mirror of a bucket can't be switched to reading through; empty = it can. */
    static Optional<String> againstSwitch(Mirror mirror) {
        if (mirror.getState().getFileTree()) {
            return Optional.of("its source lists keys in another order than S3");
        }
        // Only a copy can prove a source whose creation date changes, as it does at AWS with a new policy.
        if (!mirror.getState().hasCopied() && mirror.getState().getRunning().getCopiedVersions() == 0) {
            return Optional.of("it has copied nothing yet");
        }
        return mirror.getPaused() ? Optional.of("it is paused") : Optional.empty();
    }

    private static Optional<Duration> timeLeft(Mirror mirror) {
        if (mirror.getState().getBase() != 0 && !mirror.getState().hasVerifying()) {
            // A round does not know how many changes it has.
            return Optional.empty();
        }
        MirrorPass pass = underWay(mirror.getState());
        long left = mirror.getState().getLatest().getBytes() - pass.getBytes();
        return left > 0 && pass.getBytesPerSecond() > 0 && mirror.getLease() != 0
                ? Optional.of(Duration.ofSeconds(Math.ceilDiv(left, pass.getBytesPerSecond())))
                : Optional.empty();
    }

    private static String amount(long versions, long bytes) {
        return Units.formatSize(bytes) + " in " + Problem.count(versions, "version");
    }

    static String text(String name, Mirror mirror) {
        MirrorState state = mirror.getState();
        List<String> lines = new ArrayList<>();
        lines.add("%s follows %s: %s".formatted(name, source(mirror), activity(mirror)));
        if (!state.getObstacle().isEmpty()) {
            lines.add("Stopped by:    " + state.getObstacle());
        }
        if (mirror.getSwitchedMillis() != 0) {
            lines.add("Takes writes:  since " + Instant.ofEpochMilli(mirror.getSwitchedMillis()));
        }
        if (mirror.getRestored()) {
            lines.add("Restored:      listings and keys that are not copied fail until 'ozone mirror resume'");
        }
        if (state.hasLatest()) {
            lines.add("Source:        "
                    + amount(state.getLatest().getVersions(), state.getLatest().getBytes()));
        }
        if (state.hasRunning() || state.hasVerifying()) {
            MirrorPass pass = underWay(state);
            lines.add("This pass:     %s done, %s copied; reported at %s"
                    .formatted(
                            amount(pass.getVersions(), pass.getBytes()),
                            Units.formatSize(pass.getCopiedBytes()),
                            Instant.ofEpochMilli(pass.getReportedMillis())));
            timeLeft(mirror)
                    .ifPresent(left -> lines.add("Time left:     %s at %s/s"
                            .formatted(Ages.of(left), Units.formatSize(pass.getBytesPerSecond()))));
        }
        lines.add("Complete:      "
                + currentAsOf(mirror).map(time -> "as of " + time).orElse("no"));
        if (awaitsSwitch(name, mirror)) {
            lines.add("Read-through:  "
                    + againstSwitch(mirror)
                            .map(reason -> "not possible, because " + reason)
                            .orElse("possible"));
        }
        if (mirror.getBytesPerSecond() > 0) {
            lines.add("Bandwidth:     " + Units.formatSize(mirror.getBytesPerSecond()) + "/s");
        }
        MirrorPass verified = state.getAnswered();
        if (verified.getKind() == MirrorPass.Kind.VERIFY || verified.getKind() == MirrorPass.Kind.VERIFY_BYTES) {
            lines.add("Verified:      at %s, with %s"
                    .formatted(
                            Instant.ofEpochMilli(verified.getBegunMillis()),
                            Problem.count(verified.getFindingCount(), "difference")));
        }
        lines.addAll(losses(name, state, unfinished(state)));
        return printable(lines);
    }

    /** The pass whose findings are the keys that the mirror lacks. */
    private static MirrorPass unfinished(MirrorState state) {
        boolean isFirst = !state.hasCopied() && state.getRunning().getKind() == MirrorPass.Kind.COPY;
        return isFirst ? state.getRunning() : state.getCopied();
    }

    static List<String> losses(String bucket, MirrorState state, MirrorPass pass) {
        List<String> lines = new ArrayList<>();
        if (state.getLostSettingsCount() > 0) {
            lines.addAll(List.of("", "Settings that are not copied:"));
            state.getLostSettingsList().forEach(setting -> lines.add("  " + setting));
        }
        if (pass.getFindingCount() > 0) {
            lines.addAll(List.of("", "Not copied:"));
            lines.addAll(findings(pass));
        }
        if (!lines.isEmpty()) {
            lines.add("");
            lines.add("To do without these: ozone mirror promote %s --accept-losses %s"
                    .formatted(
                            Selection.isOfAllBuckets(bucket) ? "'" + bucket + "'" : bucket,
                            Losses.code(pass, state.getLostSettingsList())));
        }
        return lines;
    }

    static List<String> findings(MirrorPass pass) {
        List<String> lines = new ArrayList<>();
        for (MirrorFinding finding : pass.getFindingsList()) {
            String version = finding.getVersionId().isEmpty() ? "" : " (" + finding.getVersionId() + ")";
            lines.add(
                    "  " + (finding.getKey().isEmpty() ? "" : finding.getKey() + version + ": ") + finding.getReason());
        }
        if (pass.getFindingCount() > pass.getFindingsCount()) {
            lines.add("  and " + (pass.getFindingCount() - pass.getFindingsCount())
                    + " more, which the gateways' logs name");
        }
        return lines;
    }

    /** A line break in a key must not begin a line of the report. */
    static String printable(List<String> lines) {
        return lines.stream().map(PrintableText::of).collect(Collectors.joining("\n"));
    }

    static Map<String, @Nullable Object> fields(String name, Mirror mirror) {
        MirrorState state = mirror.getState();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", name);
        fields.put("source", source(mirror));
        fields.put("activity", activity(mirror));
        fields.put("readsThrough", mirror.getSwitchedMillis() != 0);
        fields.put(
                "canReadThrough",
                awaitsSwitch(name, mirror) && againstSwitch(mirror).isEmpty());
        fields.put("obstacle", state.getObstacle().isEmpty() ? null : state.getObstacle());
        fields.put("completeAsOf", currentAsOf(mirror).orElse(null));
        fields.put("sourceVersions", state.hasLatest() ? state.getLatest().getVersions() : null);
        fields.put("sourceBytes", state.hasLatest() ? state.getLatest().getBytes() : null);
        fields.put("doneBytes", state.hasRunning() ? state.getRunning().getBytes() : null);
        fields.put("secondsLeft", timeLeft(mirror).map(Duration::toSeconds).orElse(null));
        fields.put("bandwidth", mirror.getBytesPerSecond() == 0 ? null : mirror.getBytesPerSecond());
        fields.putAll(lossFields(state, unfinished(state)));
        return fields;
    }

    static Map<String, @Nullable Object> lossFields(MirrorState state, MirrorPass pass) {
        Map<String, @Nullable Object> fields = findingFields(pass);
        fields.put("lostSettings", state.getLostSettingsList());
        fields.put("lossCode", Strings.emptyToNull(Losses.code(pass, state.getLostSettingsList())));
        return fields;
    }

    static Map<String, @Nullable Object> findingFields(MirrorPass pass) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("findingCount", pass.getFindingCount());
        fields.put(
                "findings",
                pass.getFindingsList().stream().map(MirrorText::fields).toList());
        return fields;
    }

    private static Map<String, @Nullable Object> fields(MirrorFinding finding) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("key", finding.getKey().isEmpty() ? null : finding.getKey());
        fields.put("versionId", finding.getVersionId().isEmpty() ? null : finding.getVersionId());
        fields.put("reason", finding.getReason());
        return fields;
    }
}
