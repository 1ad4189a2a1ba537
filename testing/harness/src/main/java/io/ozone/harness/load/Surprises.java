package io.ozone.harness.load;

import io.ozone.harness.EventLog;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Answers that no client may get, whatever fails: wrong bytes, errors that mean a bug, data that can't be read. */
public final class Surprises {
    /** Calls to a dead gateway fail by the thousand. */
    private static final int EXPLAINED_FAILURES = 20;

    private final AtomicLong failures = new AtomicLong();
    private final Queue<String> seen = new ConcurrentLinkedQueue<>();
    private final EventLog log;

    public Surprises(EventLog log) {
        this.log = log;
    }

    public void note(String format, Object... values) {
        String text = format.formatted(values);
        log.note("surprise: %s", text);
        seen.add(text);
    }

    /** Logs why a call failed in a way that faults explain. It is no surprise, but some proofs allow no failure. */
    void explain(String call, Throwable failure) {
        if (failures.incrementAndGet() <= EXPLAINED_FAILURES) {
            log.note("failed: %s: %s", call, failure);
        }
    }

    public List<String> seen() {
        return List.copyOf(seen);
    }
}
