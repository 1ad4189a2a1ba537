package io.ozone.om.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NameLocksTest {
    private final NameLocks locks = new NameLocks(Runnable::run);
    private final List<String> started = new ArrayList<>();
    private final List<CompletableFuture<Void>> results = new ArrayList<>();

    @Test
    void anExclusiveActionWaitsForEarlierOnesAndHoldsBackLaterOnes() {
        CompletableFuture<Void> first = run("first", "key", false);
        CompletableFuture<Void> second = run("second", "key", false);
        CompletableFuture<Void> alone = run("alone", "key", true);
        CompletableFuture<Void> last = run("last", "key", false);
        run("elsewhere", "other", true).complete(null);
        assertThat(started).containsExactly("first", "second", "elsewhere");

        second.complete(null);
        assertThat(started).doesNotContain("alone");
        first.completeExceptionally(new IllegalStateException("failed"));
        assertThat(started).endsWith("alone");
        alone.complete(null);
        assertThat(started).endsWith("last");
        last.complete(null);
        assertThat(results).allMatch(CompletableFuture::isDone);
    }

    @Test
    void anActionThatThrowsReleasesTheLock() {
        CompletableFuture<Void> failed = locks.run(Map.of("key", true), () -> {
            throw new IllegalStateException("refused");
        });

        run("next", "key", true).complete(null);

        assertThat(failed).isCompletedExceptionally();
        assertThat(started).containsExactly("next");
    }

    /** @return finishes the action */
    private CompletableFuture<Void> run(String action, String name, boolean exclusive) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        results.add(locks.run(Map.of(name, exclusive), () -> {
            started.add(action);
            return end;
        }));
        return end;
    }
}
