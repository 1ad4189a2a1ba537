package io.ozone.s3.mirror;

import com.google.common.base.Ascii;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.text.PrintableText;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues a pass. Many keys are under way at once, and the position moves only over those that have ended, so any
 * gateway can continue behind it.
 */
public final class PassRun {
    private static final Logger LOG = LoggerFactory.getLogger(PassRun.class);

    /** So many versions can overtake a large one. */
    private static final int WINDOW = 10_000;

    private static final int KEPT_FINDINGS = 100;
    private static final int LONGEST_TEXT = 1_100;

    private record Started(CompletableFuture<MirrorPass> counts, int versions) {}

    private final String bucket;
    private final Clock clock;
    private final long begunNanos;
    private final long bytesBefore;
    private final Deque<Started> window = new ArrayDeque<>();
    private int versionsInWindow;

    /** Guarded by this. */
    private final MirrorPass.Builder pass;

    PassRun(String bucket, MirrorPass begun, Clock clock) {
        this.bucket = bucket;
        this.clock = clock;
        this.begunNanos = clock.nanos();
        this.bytesBefore = begun.getBytes();
        this.pass = begun.toBuilder();
    }

    /** For any thread. */
    public synchronized MirrorPass progress() {
        long nanos = Math.max(1, clock.nanos() - begunNanos);
        return pass.setReportedMillis(clock.millis())
                .setBytesPerSecond((long) (1e9 * (pass.getBytes() - bytesBefore) / nanos))
                .build();
    }

    public synchronized void addFinding(MirrorFinding finding) {
        LOG.warn(
                "Mirror {}, key '{}' {}: {}",
                bucket,
                PrintableText.of(finding.getKey()),
                PrintableText.of(finding.getVersionId()),
                PrintableText.of(finding.getReason()));
        pass.setFindingCount(pass.getFindingCount() + 1).setFindingSum(pass.getFindingSum() + Losses.hash(finding));
        if (pass.getFindingsCount() < KEPT_FINDINGS) {
            pass.addFindingsBuilder()
                    .setKey(shortened(finding.getKey()))
                    .setVersionId(shortened(finding.getVersionId()))
                    .setReason(shortened(finding.getReason()));
        }
    }

    private static String shortened(String text) {
        return Ascii.truncate(text, LONGEST_TEXT, "...");
    }

    /**
     * Adds the next key. It waits while too many are under way.
     *
     * @param counts those of the key, with its name as the position. A failure stops the pass
     * @param versions how many the key keeps in memory meanwhile
     */
    public void add(CompletableFuture<MirrorPass> counts, int versions) throws InterruptedException {
        window.add(new Started(counts, versions));
        versionsInWindow += versions;
        while (!window.isEmpty()
                && (versionsInWindow > WINDOW || window.getFirst().counts.isDone())) {
            endFirst();
        }
    }

    /** Waits for all keys. */
    public MirrorPass finish() throws InterruptedException {
        while (!window.isEmpty()) {
            endFirst();
        }
        return progress();
    }

    /** Whether the pass names each key that has a finding. */
    public static boolean namesAllKeys(MirrorPass pass) {
        return pass.getFindingCount() == pass.getFindingsCount()
                && pass.getFindingsList().stream().allMatch(one -> one.getKey().length() < LONGEST_TEXT);
    }

    private void endFirst() throws InterruptedException {
        Started first = window.removeFirst();
        versionsInWindow -= first.versions;
        try {
            count(first.counts.get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : ErrorCode.IO_ERROR.failure("%s", Failures.describe(e));
        }
    }

    private synchronized void count(MirrorPass counts) {
        pass.setPosition(counts.getPosition())
                .setVersions(pass.getVersions() + counts.getVersions())
                .setBytes(pass.getBytes() + counts.getBytes())
                .setCopiedVersions(pass.getCopiedVersions() + counts.getCopiedVersions())
                .setCopiedBytes(pass.getCopiedBytes() + counts.getCopiedBytes())
                .setFindingSum(pass.getFindingSum() + counts.getFindingSum())
                .setDeletedVersions(pass.getDeletedVersions() + counts.getDeletedVersions());
        counts.getFindingsList().forEach(this::addFinding);
    }
}
