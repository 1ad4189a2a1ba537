package io.ozone.om.write;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A fair read-write lock for each name, which blocks no thread. An action holds its locks until its future completes.
 * Only names in use take memory.
 */
final class NameLocks {
    private static final CompletableFuture<Void> FREE = CompletableFuture.completedFuture(null);

    /**
     * @param turn completes when the latest action may start
     * @param exclusive completes when the latest exclusive action has finished
     * @param all completes when all actions have finished
     */
    private record Queue(
            CompletableFuture<Void> turn, CompletableFuture<Void> exclusive, CompletableFuture<Void> all, int actions) {
        static final Queue EMPTY = new Queue(FREE, FREE, FREE, 0);

        Queue with(CompletableFuture<Void> finished, boolean alone) {
            return alone
                    ? new Queue(all, finished, finished, actions + 1)
                    : new Queue(
                            exclusive,
                            exclusive,
                            all.isDone() ? finished : CompletableFuture.allOf(all, finished),
                            actions + 1);
        }

        /** Null = no action is left. */
        Queue withoutOne() {
            return actions == 1 ? null : new Queue(turn, exclusive, all, actions - 1);
        }
    }

    private final Map<String, Queue> queues = new HashMap<>();
    private final Executor threads;

    /** @param threads run the actions that had to wait */
    NameLocks(Executor threads) {
        this.threads = threads;
    }

    /** @param names for each name, whether the action needs it exclusively */
    <T> CompletableFuture<T> run(Map<String, Boolean> names, Supplier<CompletableFuture<T>> action) {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        CompletableFuture<Void> turn = enqueue(names, finished);
        CompletableFuture<T> result = turn.isDone()
                ? turn.thenCompose(free -> action.get())
                : turn.thenComposeAsync(free -> action.get(), threads);
        return result.whenComplete((value, failure) -> {
            dequeue(names);
            finished.complete(null);
        });
    }

    /** An action joins all of its queues in one step. So it waits only for earlier actions, and none can deadlock. */
    private synchronized CompletableFuture<Void> enqueue(Map<String, Boolean> names, CompletableFuture<Void> finished) {
        List<CompletableFuture<Void>> turns = new ArrayList<>();
        names.forEach((name, exclusive) -> {
            Queue queue = queues.getOrDefault(name, Queue.EMPTY).with(finished, exclusive);
            queues.put(name, queue);
            turns.add(queue.turn());
        });
        return CompletableFuture.allOf(turns.toArray(CompletableFuture<?>[]::new));
    }

    private synchronized void dequeue(Map<String, Boolean> names) {
        names.keySet().forEach(name -> queues.computeIfPresent(name, (same, queue) -> queue.withoutOne()));
    }
}
