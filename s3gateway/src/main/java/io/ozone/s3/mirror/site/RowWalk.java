package io.ozone.s3.mirror.site;

import io.ozone.s3.mirror.Losses;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Hands the names of a pass to threads. A directory is done before the names in it. */
record RowWalk(PassRun pass, RowStep step, Executor workers) {
    /**
     * Walks the source's listing, merged with the mirror's if that is given.
     *
     * @param pauses is asked after each name, with the lengths of all names so far
     * @return whether the listings have ended
     */
    boolean walk(RowPages source, Optional<RowPages> local, LongPredicate pauses) throws InterruptedException {
        long bytes = 0;
        do {
            Optional<String> next = Stream.concat(source.peek().stream(), local.flatMap(RowPages::peek).stream())
                    .min(RowPages.ORDER);
            if (next.isEmpty()) {
                return true;
            }
            String name = next.get();
            RowStep.Name both = new RowStep.Name(name, source.take(name), local.map(pages -> pages.take(name)));
            add(both, name);
            bytes += both.bytes();
        } while (!pauses.test(bytes));
        return false;
    }

    /** @param position where the pass continues once this name and all before it are done */
    void add(RowStep.Name name, String position) throws InterruptedException {
        MirrorPass.Builder counts = MirrorPass.newBuilder()
                .setPosition(position)
                .setVersions(name.source().size())
                .setBytes(name.bytes());
        CompletableFuture<MirrorPass> done;
        if (!step.isNeeded(name)) {
            done = CompletableFuture.completedFuture(counts.build());
        } else if (step.isDirectory(name)) {
            done = CompletableFuture.completedFuture(run(name, counts));
        } else {
            done = CompletableFuture.supplyAsync(() -> run(name, counts), workers);
        }
        pass.add(done, name.versions());
    }

    private MirrorPass run(RowStep.Name name, MirrorPass.Builder counts) {
        try {
            step.run(name, counts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (counts.getFindingsCount() > 0) {
            // Accepted losses cover these versions, and no later ones.
            counts.setFindingSum(name.source().stream()
                    .mapToLong(one -> Losses.hash(
                            one.getRow().getVersionId() + one.getRow().getCreatedMillis()))
                    .sum());
        }
        return counts.build();
    }
}
