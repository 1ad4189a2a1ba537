package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a starting node waits for. A node waits without a limit, because its peers may be started at any time. */
final class Progress {
    private static final long PAUSE_MILLIS = 100;
    /** Shorter waits are part of every start. */
    private static final Duration WORTH_SAYING = Duration.ofSeconds(2);

    private static final Duration REPEATED = Duration.ofMinutes(1);
    private static final Set<ErrorCode> PASSING = EnumSet.of(
            ErrorCode.UNREACHABLE,
            ErrorCode.TIMEOUT,
            ErrorCode.NOT_LEADER,
            ErrorCode.NOT_READY,
            ErrorCode.BUSY,
            ErrorCode.OUTCOME_UNKNOWN);

    private final Consumer<String> listener;
    private volatile boolean stopped;
    private String awaited = "its directories and its console";
    private Supplier<Optional<String>> cause = Optional::empty;
    private long dueNanos = System.nanoTime() + WORTH_SAYING.toNanos();

    Progress(Consumer<String> listener) {
        this.listener = listener;
    }

    synchronized String awaited() {
        return awaited + cause.get().map(text -> " (" + text + ")").orElse("");
    }

    /** Adds a likely cause, while there is one, to all later waits. */
    synchronized void explainWith(Supplier<Optional<String>> cause) {
        this.cause = cause;
    }

    synchronized void waitsFor(String what) {
        if (!what.equals(awaited)) {
            awaited = what;
            dueNanos = System.nanoTime() + WORTH_SAYING.toNanos();
        }
    }

    /** Called regularly by another thread, because the starting thread may be in a long call. */
    synchronized void sayIfDue() {
        if (System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + REPEATED.toNanos();
            listener.accept(awaited());
        }
    }

    /** Returns when the supplier names nothing to wait for. */
    void until(Supplier<Optional<String>> obstacle) {
        for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            waitsFor(found.get());
            pause();
        }
    }

    /** One pause of a thread that has nothing else to do. */
    void await(String what) {
        waitsFor(what);
        sayIfDue();
        pause();
    }

    /** Repeats a step for as long as it fails because other daemons are missing or busy. */
    <T> T repeat(String what, Supplier<T> step) {
        requireRunning();
        waitsFor(what);
        while (true) {
            try {
                return step.get();
            } catch (OzoneException e) {
                if (!PASSING.contains(e.code())) {
                    throw e;
                }
                waitsFor(what + ": " + e.getMessage());
            }
            pause();
        }
    }

    void repeat(String what, Runnable step) {
        repeat(what, () -> {
            step.run();
            return true;
        });
    }

    /** Ends all waits, and lets no further step begin. */
    void stop() {
        stopped = true;
    }

    private void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        requireRunning();
    }

    private void requireRunning() {
        if (stopped) {
            throw ErrorCode.INVALID_STATE.failure("The node was stopped during its start");
        }
    }
}
