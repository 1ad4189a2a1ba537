package io.ozone.s3.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * A short-lived cache of OM's answers, by name. An answer's age counts from the question, so a slow answer is not used
 * for longer. Concurrent callers share one question and also its failure; otherwise each would wait for the timeouts of
 * all before it. Failures are not cached.
 */
@NullMarked
public final class RecentAnswers<V> {
    private final Cache<String, CompletableFuture<V>> answers;
    private final Function<String, V> question;

    public RecentAnswers(int most, Duration keepTime, Clock clock, Function<String, V> question) {
        this.answers = Caffeine.newBuilder()
                .maximumSize(most)
                .expireAfterWrite(keepTime)
                .ticker(clock::nanos)
                .build();
        this.question = question;
    }

    public V get(String name) {
        CompletableFuture<V> answer = answers.getIfPresent(name);
        if (answer == null) {
            CompletableFuture<V> own = new CompletableFuture<>();
            answer = answers.asMap().putIfAbsent(name, own);
            if (answer == null) {
                return ask(name, own);
            }
        }
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException shared ? shared : e;
        }
    }

    private V ask(String name, CompletableFuture<V> answer) {
        try {
            V value = question.apply(name);
            answer.complete(value);
            return value;
        } catch (RuntimeException | Error e) {
            answers.asMap().remove(name, answer);
            answer.completeExceptionally(e);
            throw e;
        }
    }

    public void forget(String name) {
        answers.invalidate(name);
    }

    public void forgetAll() {
        answers.invalidateAll();
    }
}
