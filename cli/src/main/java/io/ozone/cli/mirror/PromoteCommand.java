package io.ozone.cli.mirror;

import com.google.common.base.Strings;
import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.mirror.Losses;
import io.ozone.server.console.Ages;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.MirrorState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes mirrors ordinary buckets. */
@Command(
        description = {
            "Copy the rest, also changed tags and locks, and then make the mirror an ordinary"
                    + " bucket. Stop the writes to the source first.",
            "The bucket stays a mirror, and the exit code is 1, if keys or settings can't be copied."
        },
        footerHeading = MirrorAction.EXAMPLES,
        footer = {
            "  ozone mirror promote photos",
            "  ozone mirror promote photos --read-through",
            "  ozone mirror promote photos --accept-losses 3f9a12c0",
            "  ozone mirror promote --all main --force"
        })
final class PromoteCommand extends RequestCommand {
    @Option(
            names = "--accept-losses",
            paramLabel = "CODE",
            description = "Promote without the keys and settings that are not copied. The status shows their code.")
    private String acceptedLosses = "";

    @Option(
            names = "--force",
            description = "Promote at once, without the source. The mirror of a site returns to its last whole round."
                    + " Any other keeps what it has.")
    private boolean force;

    @Option(
            names = "--read-through",
            description = "Take writes at once, and read the keys that are not copied yet from the source. The mirror"
                    + " ends by itself when it has copied the rest. This can't be undone.")
    private boolean readThrough;

    private final List<Outcome> outcomes = new ArrayList<>();

    @Override
    void run(Mirrors mirrors) throws InterruptedException {
        List<String> names = selection.names(mirrors);
        if (force && readThrough) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--force ends a mirror, so it excludes --read-through");
        }
        try {
            run(mirrors, names);
        } finally {
            // Nothing else tells the times of the buckets that were promoted before a failure.
            if (!outcomes.isEmpty()) {
                show(selection.isAll(), outcomes);
            }
        }
    }

    private void run(Mirrors mirrors, List<String> names) throws InterruptedException {
        if (readThrough) {
            readThrough(mirrors, names);
        } else if (force) {
            // The row for all buckets ends first, so the second list has the mirrors that it has created meanwhile.
            force(mirrors, names.getFirst());
            for (String name : selection.isAll() ? selection.remaining(mirrors) : List.<String>of()) {
                force(mirrors, name);
            }
        } else {
            requireNotPaused(mirrors, names);
            boolean switchesSite =
                    selection.isAll() && require(mirrors, names.getFirst()).getSite();
            promote(mirrors, switchesSite ? rehearse(mirrors, names.getFirst()) : names);
        }
    }

    /**
     * A switch can't be given up once a bucket is promoted, so no mirror is promoted before all have shown that they
     * can be. Returns their names, with those that the first one has just created.
     */
    private List<String> rehearse(Mirrors mirrors, String first) throws InterruptedException {
        requireCopies(mirrors, List.of(first));
        List<String> names = selection.remaining(mirrors);
        requireCopies(
                mirrors, names.stream().filter(name -> !name.equals(first)).toList());
        return names;
    }

    private void requireCopies(Mirrors mirrors, List<String> names) throws InterruptedException {
        MirrorRequest.Builder request = MirrorRequest.newBuilder().setKind(MirrorPass.Kind.COPY);
        ask(mirrors, names, request);
        List<String> refusals = new ArrayList<>();
        for (String name : names) {
            Optional<MirrorState> refused;
            try {
                refused = awaitAnswer(mirrors, name, request).filter(state -> !isAccepted(state));
            } catch (OzoneException e) {
                throw e.code().failure("Nothing was promoted, because %s has stopped: %s", name, e.getMessage());
            }
            if (refused.isPresent()) {
                MirrorState state = refused.get();
                List<String> lines = new ArrayList<>(state.getLostSettingsList());
                lines.replaceAll(setting -> "  " + setting);
                lines.addAll(MirrorText.findings(state.getAnswered()));
                refusals.add("%s has not copied these:%n%s%nCorrect them, or promote %s with --accept-losses %s"
                        .formatted(
                                name,
                                MirrorText.printable(lines),
                                Selection.isOfAllBuckets(name) ? "all" : "that bucket",
                                Losses.code(state.getAnswered(), state.getLostSettingsList())));
            }
        }
        if (!refusals.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure("Nothing was promoted, because %s", String.join("\n\n", refusals));
        }
    }

    /** The row for all buckets comes last. Its last pass can find further buckets, and then waits for these. */
    private void promote(Mirrors mirrors, List<String> names) throws InterruptedException {
        MirrorRequest.Builder request =
                MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST).setAcceptedLosses(acceptedLosses);
        List<String> buckets =
                names.stream().filter(name -> !Selection.isOfAllBuckets(name)).toList();
        ask(mirrors, buckets, request);
        for (String name : buckets) {
            report(name, awaitAnswer(mirrors, name, request));
        }
        if (!succeeded || buckets.size() == names.size()) {
            return;
        }
        ask(mirrors, names.subList(0, 1), request);
        Optional<MirrorState> refused = awaitAnswer(mirrors, names.getFirst(), request);
        List<String> remaining = selection.isAll() ? selection.remaining(mirrors) : List.of();
        if (refused.isPresent() && remaining.size() > 1) {
            promote(mirrors, remaining);
        } else {
            report(names.getFirst(), refused);
        }
    }

    /** The row for all buckets first looks for new buckets, and ends when the others read through. */
    private void readThrough(Mirrors mirrors, List<String> names) throws InterruptedException {
        MirrorRequest.Builder request =
                MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST).setAcceptedLosses(acceptedLosses);
        String first = names.getFirst();
        boolean hasRowOfAll = Selection.isOfAllBuckets(first);
        if (require(mirrors, first).getSite() || (hasRowOfAll && !selection.isAll())) {
            throw ErrorCode.NOT_IMPLEMENTED.failure(
                    "--read-through is not implemented for %s. It takes a BUCKET or --all, of a remote without --site",
                    first);
        }
        requireSwitchable(mirrors, names);
        Optional<MirrorState> ofAll = Optional.empty();
        if (hasRowOfAll) {
            ask(mirrors, List.of(first), request);
            ofAll = awaitAnswer(mirrors, first, request);
        }
        if (ofAll.filter(state -> !isAccepted(state)).isPresent()) {
            report(first, ofAll);
            return;
        }
        List<String> buckets = (hasRowOfAll ? selection.remaining(mirrors) : names)
                .stream().filter(name -> !Selection.isOfAllBuckets(name)).toList();
        requireSwitchable(mirrors, buckets);
        for (String name : buckets) {
            Optional<Mirror> found = mirrors.find(name);
            if (found.isPresent()) {
                mirrors.change(
                        name,
                        ChangeMirrorCommand.newBuilder().setRequest(request).setReadThrough(true));
            }
            outcomes.add(found.map(mirror -> switched(name, mirror.getState()))
                    .orElseGet(() -> new Outcome(promoted(name), fields(name, true))));
        }
        if (ofAll.isPresent()) {
            mirrors.change(first, ChangeMirrorCommand.newBuilder().setForce(true));
        }
    }

    /** No bucket is switched before all can be. The writes are stopped, and a first pass may be days away. */
    private static void requireSwitchable(Mirrors mirrors, List<String> names) {
        requireNotPaused(mirrors, names);
        for (String name : names) {
            Optional<String> reason = Selection.isOfAllBuckets(name)
                    ? Optional.empty()
                    : mirrors.find(name).flatMap(MirrorText::againstSwitch);
            if (reason.isPresent()) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s can't read through, because %s. No bucket was switched; see 'ozone mirror status'",
                        name, reason.get());
            }
        }
    }

    private boolean isAccepted(MirrorState state) {
        String losses = Losses.code(state.getAnswered(), state.getLostSettingsList());
        return state.getAnswered().getFailure().isEmpty() && (losses.isEmpty() || losses.equals(acceptedLosses));
    }

    private static Outcome switched(String name, MirrorState state) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Bucket %s takes writes, and reads through. Keep its source unchanged while 'ozone mirror status' lists it."
                        .formatted(name));
        lines.addAll(MirrorText.losses(name, state, state.getCopied()));
        Map<String, @Nullable Object> fields = fields(name, false);
        fields.put("readsThrough", true);
        fields.putAll(MirrorText.lossFields(state, state.getCopied()));
        return new Outcome(MirrorText.printable(lines), fields);
    }

    private void force(Mirrors mirrors, String name) {
        Mirror last = require(mirrors, name);
        String undone = mirrors.change(name, ChangeMirrorCommand.newBuilder().setForce(true));
        // An earlier reading is never too optimistic.
        Optional<Instant> asOf = Optional.of(last.getState())
                .filter(MirrorState::hasCopied)
                .map(state -> Instant.ofEpochMilli(state.getCopied().getBegunMillis()));
        List<String> lines = new ArrayList<>();
        lines.add(promoted(name)
                + (last.getWaiting()
                        ? " It has all that it had before."
                        : asOf.map(time -> " It may lack the source's changes since %s, %s ago."
                                        .formatted(time, Ages.of(Duration.between(time, Instant.now()))))
                                .orElse(" It may lack any of the source's keys.")));
        if (last.getSwitchedMillis() != 0) {
            lines.add("  It no longer reads through, and keeps what clients have written.");
        }
        if (!undone.isEmpty()) {
            lines.add("  Snapshot " + undone + " keeps the part of a later round that had arrived.");
        } else if (last.getSite() && last.getState().hasRunning() && asOf.isPresent()) {
            lines.add("  If it has object lock, it also has a part of a later round.");
        }
        if (last.getState().getCopied().getFindingCount() > 0) {
            lines.add(
                    last.getSite() && !Selection.isOfAllBuckets(name)
                            ? "  These were not copied. If an earlier round had them, a snapshot before-losses-* keeps it:"
                            : "  These were not copied:");
            lines.addAll(MirrorText.findings(last.getState().getCopied()));
        }
        Map<String, @Nullable Object> fields = fields(name, true);
        fields.put("completeAsOf", asOf.orElse(null));
        fields.put("snapshot", Strings.emptyToNull(undone));
        fields.putAll(MirrorText.findingFields(last.getState().getCopied()));
        outcomes.add(new Outcome(MirrorText.printable(lines), fields));
    }

    private static String promoted(String name) {
        return Selection.isOfAllBuckets(name)
                ? "This cluster no longer follows " + name.substring(0, name.lastIndexOf(':')) + "."
                : "Bucket " + name + " is promoted, and takes writes.";
    }

    private void report(String name, Optional<MirrorState> refused) {
        Map<String, @Nullable Object> fields = fields(name, refused.isEmpty());
        if (refused.isEmpty()) {
            outcomes.add(new Outcome(promoted(name), fields));
            return;
        }
        succeeded = false;
        MirrorState state = refused.get();
        String failure = state.getAnswered().getFailure();
        List<String> lines = new ArrayList<>();
        if (failure.isEmpty()) {
            lines.add(name + " is still a mirror.");
            lines.addAll(MirrorText.losses(name, state, state.getAnswered()));
        } else {
            lines.add("%s is still a mirror, and the promotion is cancelled: %s".formatted(name, failure));
        }
        fields.put("failure", Strings.emptyToNull(failure));
        fields.putAll(MirrorText.lossFields(state, state.getAnswered()));
        outcomes.add(new Outcome(MirrorText.printable(lines), fields));
    }

    private static Map<String, @Nullable Object> fields(String name, boolean promoted) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("bucket", name);
        fields.put("promoted", promoted);
        return fields;
    }
}
