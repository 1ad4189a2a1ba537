package io.ozone.cli.mirror;

import io.ozone.cli.Action;
import io.ozone.cli.Connection;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.S3Settings;
import io.ozone.wire.om.Mirror;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A command on mirrors. */
abstract class MirrorAction extends Action {
    static final String EXAMPLES = "%nExamples:%n";

    private static final long FIRST_POLL_MILLIS = 50;
    private static final long POLL_MILLIS = 1000;

    abstract void run(Mirrors mirrors) throws IOException, InterruptedException;

    @Override
    protected final void run() throws IOException, InterruptedException {
        try (OzoneClient client = connect()) {
            run(client.mirrors(settings().get(S3Settings.VOLUME_NAME)));
        }
    }

    final OzoneClient connect() {
        return Connection.open(settings(), "", reason -> note("Waiting: %s", reason));
    }

    /** What a command says about one mirror, as text and as JSON. */
    record Outcome(String text, Map<String, @Nullable Object> fields) {}

    /** @param asList whether JSON has a list, as it does for all mirrors of a remote */
    final void show(boolean asList, List<Outcome> outcomes) {
        output().lines(
                        outcomes.stream().map(Outcome::text).collect(Collectors.joining("\n")),
                        asList || outcomes.size() != 1
                                ? Map.of(
                                        "mirrors",
                                        outcomes.stream().map(Outcome::fields).toList())
                                : outcomes.getFirst().fields());
    }

    static Mirror require(Mirrors mirrors, String bucket) {
        return mirrors.find(bucket)
                .orElseThrow(() -> ErrorCode.BUCKET_NOT_FOUND.failure(
                        "Bucket '%s' is no mirror; 'ozone mirror status' lists the mirrors", bucket));
    }

    /**
     * Shows the progress until the condition holds. It fails when the mirror stops, which mostly needs the operator.
     *
     * @return empty = the mirror was promoted
     */
    final Optional<Mirror> await(Mirrors mirrors, String bucket, Predicate<Mirror> isDone) throws InterruptedException {
        try (Progress progress = Progress.ofMany(bucket, 0, " MB", 1 << 20, terminal(), wantsJson())) {
            long shown = 0;
            for (long pause = FIRST_POLL_MILLIS; ; pause = Math.min(2 * pause, POLL_MILLIS)) {
                Optional<Mirror> found = mirrors.find(bucket);
                if (found.isEmpty() || isDone.test(found.get())) {
                    return found;
                }
                Mirror mirror = found.get();
                if (mirror.getPaused()) {
                    throw ErrorCode.INVALID_STATE.failure(
                            "The mirror is paused; 'ozone mirror resume %s' continues", bucket);
                }
                if (!mirror.getState().getObstacle().isEmpty() && mirror.getLease() == 0) {
                    throw ErrorCode.IO_ERROR.failure(
                            "%s. Gateways try again by themselves; see 'ozone mirror status %s'",
                            mirror.getState().getObstacle().replaceFirst("\\.$", ""), bucket);
                }
                long bytes = MirrorText.underWay(mirror.getState()).getBytes();
                if (mirror.getState().getLatest().getBytes() > 0) {
                    progress.resize(
                            Math.max(bytes, mirror.getState().getLatest().getBytes()));
                }
                progress.add(bytes - shown);
                progress.detail(MirrorText.activity(mirror));
                shown = bytes;
                Thread.sleep(pause);
            }
        }
    }
}
