package io.ozone.s3.mirror.site;

import io.ozone.s3.mirror.Losses;
import io.ozone.s3.mirror.PassRun;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        List<RowStep.Name> gathered = new ArrayList<>();
        boolean hasEnded;
        do {
            Optional<String> next = Stream.concat(source.peek().stream(), local.flatMap(RowPages::peek).stream())
                    .min(RowPages.ORDER);
            hasEnded = next.isEmpty();
            if (!hasEnded) {
                String name = next.get();
                gathered.add(new RowStep.Name(name, source.take(name), local.map(pages -> pages.take(name))));
                bytes += gathered.getLast().bytes();
                if (gathered.size() == SiteService.MOST_SHORT_READS || !step.isSmall(gathered.getLast())) {
                    addAll(gathered);
                    gathered.clear();
                }
            }
        } while (!hasEnded && !pauses.test(bytes));
        addAll(gathered);
        return hasEnded;
    }

    /** The small names share one thread, so no more of their bytes are in memory than the threads are storing. */
    private void addAll(List<RowStep.Name> names) throws InterruptedException {
        List<RowStep.Name> small = names.stream()
                .filter(name -> step.isSmall(name) && !step.isDirectory(name) && step.isNeeded(name))
                .toList();
        Map<RowStep.Name, CompletableFuture<MirrorPass>> started = new IdentityHashMap<>();
        small.forEach(name -> started.put(name, new CompletableFuture<>()));
        names.forEach(name -> started.computeIfAbsent(name, _ -> start(name, name.name())));
        if (!small.isEmpty()) {
            workers.execute(() -> runAll(small, started));
        }
        for (RowStep.Name name : names) {
            pass.add(Objects.requireNonNull(started.get(name)), name.versions());
        }
    }

    private void runAll(List<RowStep.Name> small, Map<RowStep.Name, CompletableFuture<MirrorPass>> results) {
        try {
            RowStep prepared = step.prepare(small);
            for (RowStep.Name name : small) {
                Objects.requireNonNull(results.get(name)).complete(run(prepared, name, countsOf(name, name.name())));
            }
        } catch (RuntimeException | Error e) {
            small.forEach(name -> Objects.requireNonNull(results.get(name)).completeExceptionally(e));
        }
    }

    /** @param position where the pass continues once this name and all before it are done */
    void add(RowStep.Name name, String position) throws InterruptedException {
        pass.add(start(name, position), name.versions());
    }

    private CompletableFuture<MirrorPass> start(RowStep.Name name, String position) {
        MirrorPass.Builder counts = countsOf(name, position);
        if (!step.isNeeded(name)) {
            return CompletableFuture.completedFuture(counts.build());
        }
        return step.isDirectory(name)
                ? CompletableFuture.completedFuture(run(step, name, counts))
                : CompletableFuture.supplyAsync(() -> run(step, name, counts), workers);
    }

    private static MirrorPass.Builder countsOf(RowStep.Name name, String position) {
        return MirrorPass.newBuilder()
                .setPosition(position)
                .setVersions(name.source().size())
                .setBytes(name.bytes());
    }

    private static MirrorPass run(RowStep step, RowStep.Name name, MirrorPass.Builder counts) {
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
