package io.ozone.s3.mirror;

import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** What a pass does with each key. Thread-safe. */
interface KeyStep {
    /** Whether {@link #run} has anything to do. */
    boolean isNeeded(KeyWalk.Key key);

    /** @param counts gets what was copied, deleted and found, also if the step then fails */
    void run(KeyWalk.Key key, MirrorPass.Builder counts) throws IOException;

    /** Takes the step for all keys of a walk. */
    default MirrorPass runFor(KeyWalk keys, PassRun pass, Executor workers) throws InterruptedException {
        boolean onlyCounts = pass.progress().getKind() == MirrorPass.Kind.SURVEY;
        for (Optional<KeyWalk.Key> next = keys.next(); next.isPresent(); next = keys.next()) {
            KeyWalk.Key key = next.get();
            MirrorPass.Builder counts = MirrorPass.newBuilder()
                    .setPosition(key.name())
                    .setVersions(key.source().size())
                    .setBytes(key.source().stream().mapToLong(Version::length).sum());
            pass.add(
                    !onlyCounts && isNeeded(key)
                            ? CompletableFuture.supplyAsync(() -> tryRun(key, counts), workers)
                            : CompletableFuture.completedFuture(counts.build()),
                    key.source().size() + key.local().size());
        }
        return pass.finish();
    }

    /** The next pass tries a failed key again. */
    private MirrorPass tryRun(KeyWalk.Key key, MirrorPass.Builder counts) {
        try {
            run(key, counts);
        } catch (IOException | RuntimeException e) {
            counts.addFindingsBuilder().setKey(key.name()).setReason(Failures.describe(e));
        }
        if (counts.getFindingsCount() > 0) {
            counts.setFindingSum(Losses.hash(key.source()));
        }
        return counts.build();
    }

    static MirrorFinding finding(Version version, String reason) {
        return MirrorFinding.newBuilder()
                .setKey(version.key())
                .setVersionId(version.isNull() ? "" : version.id())
                .setReason(reason)
                .build();
    }
}
