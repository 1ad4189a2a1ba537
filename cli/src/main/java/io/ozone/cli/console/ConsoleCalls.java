package io.ozone.cli.console;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.ozone.cli.ErrorReport;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** Calls many consoles at the same time. */
@NullMarked
final class ConsoleCalls implements AutoCloseable {
    private static final int THREADS = 32;
    private static final int LONGEST_PAGE_BYTES = 4 << 20;

    /** Consoles that turned out not to exist are in neither map. */
    record Answers<T>(Map<DaemonConsole, T> values, Map<DaemonConsole, OzoneException> failures) {}

    private final Settings settings;
    private final Duration timeout;
    /** A read from a socket can't be interrupted, and must not keep the command from exiting. */
    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, new ThreadFactoryBuilder().setDaemon(true).build());

    /** @param timeout for each round of {@link #askAll} */
    ConsoleCalls(Settings settings, Duration timeout) {
        this.settings = settings;
        this.timeout = timeout;
    }

    <T> Answers<T> askAll(Collection<DaemonConsole> consoles, BiFunction<DaemonConsole, ConsoleClient, T> question)
            throws InterruptedException {
        long deadlineNanos = deadlineNanos();
        Map<DaemonConsole, Future<T>> calls = new LinkedHashMap<>();
        for (DaemonConsole console : consoles) {
            calls.put(console, submit(() -> question.apply(console, client(console))));
        }
        Answers<T> answers = new Answers<>(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (Map.Entry<DaemonConsole, Future<T>> call : calls.entrySet()) {
            try {
                answers.values().put(call.getKey(), await(call.getValue(), deadlineNanos));
            } catch (OzoneException e) {
                if (!call.getKey().isAbsent(e)) {
                    answers.failures().put(call.getKey(), e);
                }
            }
        }
        return answers;
    }

    <T> Future<T> submit(Callable<T> work) {
        return threads.submit(work);
    }

    long deadlineNanos() {
        return System.nanoTime() + timeout.toNanos();
    }

    <T> T await(Future<T> call, long deadlineNanos) throws InterruptedException {
        try {
            return call.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw ErrorReport.error(e);
        } catch (TimeoutException e) {
            // An interrupt would close a file channel that the call shares with others.
            call.cancel(false);
            throw ErrorCode.TIMEOUT.failure("There was no answer in %d s; --timeout waits longer", timeout.toSeconds());
        }
    }

    private ConsoleClient client(DaemonConsole console) {
        return new ConsoleClient(settings, console.address(), ConsoleClient.needsHttps(settings), LONGEST_PAGE_BYTES);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
