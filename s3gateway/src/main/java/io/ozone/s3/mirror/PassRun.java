package io.ozone.s3.mirror;

import com.google.common.base.Ascii;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.text.PrintableText;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues a pass. Many keys are under way at once, and the position moves only over those that have ended, so any
 * gateway can continue behind it.
 */
final class PassRun {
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
    synchronized MirrorPass progress() {
        long nanos = Math.max(1, clock.nanos() - begunNanos);
        return pass.setReportedMillis(clock.millis())
                .setBytesPerSecond((long) (1e9 * (pass.getBytes() - bytesBefore) / nanos))
                .build();
    }

    synchronized void addFinding(MirrorFinding finding) {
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

    void run(KeyWalk keys, KeyStep step, Executor workers) throws InterruptedException {
        MirrorPass.Kind kind = progress().getKind();
        for (Optional<KeyWalk.Key> next = keys.next(); next.isPresent(); next = keys.next()) {
            KeyWalk.Key key = next.get();
            MirrorPass.Builder counts = MirrorPass.newBuilder()
                    .setPosition(key.name())
                    .setVersions(key.source().size())
                    .setBytes(key.source().stream().mapToLong(Version::length).sum());
            int versions = key.source().size() + key.local().size();
            window.add(new Started(
                    kind != MirrorPass.Kind.SURVEY && step.isNeeded(key)
                            ? CompletableFuture.supplyAsync(() -> runStep(step, key, counts), workers)
                            : CompletableFuture.completedFuture(counts.build()),
                    versions));
            versionsInWindow += versions;
            while (!window.isEmpty()
                    && (versionsInWindow > WINDOW || window.getFirst().counts.isDone())) {
                endFirst();
            }
        }
        while (!window.isEmpty()) {
            endFirst();
        }
    }

    /** The next pass tries a failed key again. */
    private static MirrorPass runStep(KeyStep step, KeyWalk.Key key, MirrorPass.Builder counts) {
        try {
            step.run(key, counts);
        } catch (IOException | RuntimeException e) {
            counts.addFindingsBuilder().setKey(key.name()).setReason(Failures.describe(e));
        }
        if (counts.getFindingsCount() > 0) {
            counts.setFindingSum(Losses.hash(key.source()));
        }
        return counts.build();
    }

    private void endFirst() throws InterruptedException {
        Started first = window.removeFirst();
        versionsInWindow -= first.versions;
        try {
            add(first.counts.get());
        } catch (ExecutionException e) {
            throw ErrorCode.IO_ERROR.failure("%s", Failures.describe(e));
        }
    }

    private synchronized void add(MirrorPass counts) {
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
