package io.ozone.s3.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class RecentAnswersTest {
    private static final Duration KEPT = Duration.ofSeconds(3);

    private volatile long nanos;
    private volatile Runnable whileAsking = () -> {};
    private int questions;
    private final Clock clock = new Clock() {
        @Override
        public long millis() {
            return nanos / 1_000_000;
        }

        @Override
        public long nanos() {
            return nanos;
        }
    };
    private final RecentAnswers<Integer> answers = new RecentAnswers<>(10, KEPT, clock, name -> ask());

    private synchronized int ask() {
        questions++;
        whileAsking.run();
        return questions;
    }

    @Test
    void theAgeOfAnAnswerCountsFromTheQuestion() {
        whileAsking = () -> nanos = Duration.ofSeconds(2).toNanos();
        assertThat(answers.get("a")).isOne();
        assertThat(answers.get("a")).isOne();
        nanos = KEPT.toNanos();
        assertThat(answers.get("a")).isEqualTo(2);
    }

    @Test
    void anAnswerThatIsForgottenOnItsWayIsNotKept() {
        whileAsking = answers::forgetAll;
        answers.get("a");
        assertThat(answers.get("a")).isEqualTo(2);
    }

    @Test
    void concurrentCallersShareOneFailureAndLaterOnesAskAgain() {
        CompletableFuture<Void> om = new CompletableFuture<>();
        whileAsking = om::join;
        FutureTask<Integer> first = waitingCaller();
        FutureTask<Integer> second = waitingCaller();
        om.completeExceptionally(new IllegalStateException("down"));
        assertThatThrownBy(first::get).hasRootCauseMessage("down");
        assertThatThrownBy(second::get).hasRootCauseMessage("down");

        whileAsking = () -> {};
        assertThat(answers.get("a")).isEqualTo(2);
    }

    private FutureTask<Integer> waitingCaller() {
        FutureTask<Integer> caller = new FutureTask<>(() -> answers.get("a"));
        Thread thread = new Thread(caller);
        thread.start();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> thread.getState() == Thread.State.WAITING);
        return caller;
    }
}
