package io.ozone.cli.sh.bucket;

import io.ozone.cli.RewriteText;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.client.BucketRewrites;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.RewriteBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Follows the conversion of a bucket with a progress bar, and says why it does not finish. */
@NullMarked
final class ConversionWait {
    private static final long FIRST_POLL_MILLIS = 50;
    private static final long POLL_MILLIS = 1000;
    private static final int STALLED_POLLS = 60;

    private final Progress progress;
    private final Consumer<String> notes;
    private List<String> reasons = List.of();
    private long waiting;
    private long steps;
    private long done;
    private int unchangedPolls;

    ConversionWait(Progress progress, Consumer<String> notes) {
        this.progress = progress;
        this.notes = notes;
    }

    BucketRewrite await(BucketRewrites rewrites) throws InterruptedException {
        for (long pause = FIRST_POLL_MILLIS; ; pause = Math.min(2 * pause, POLL_MILLIS)) {
            BucketRewrite status = rewrites.status();
            show(status);
            if (ConversionText.isComplete(status)) {
                return status;
            }
            Thread.sleep(pause);
        }
    }

    void show(BucketRewrite status) {
        long now = status.getBacklogsList().stream()
                .mapToLong(RewriteBacklog::getBytes)
                .sum();
        // OM knows only what waits, so the total grows while the pass queues keys.
        long copied = Math.max(0, waiting - now);
        unchangedPolls = now == waiting && status.getPass().getSteps() == steps ? unchangedPolls + 1 : 0;
        steps = status.getPass().getSteps();
        waiting = now;
        done += copied;
        if (done + waiting > 0) {
            progress.resize(done + waiting);
        }
        progress.add(copied);

        List<String> current = new ArrayList<>(RewriteText.reasons(status.getPass()));
        if (unchangedPolls >= STALLED_POLLS) {
            current.add("No block was rewritten for a minute; 'ozone admin rewrite status' says why.");
        }
        for (String reason : current) {
            if (!reasons.contains(reason)) {
                progress.clear();
                notes.accept(reason);
            }
        }
        reasons = current;
    }
}
