package io.ozone.common.rpc;

import io.ozone.common.error.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a silent peer from a slow peer. Thread-safe.
 *
 * <p>A machine that loses its power resets no connection, so its callers see only that a reply is late. A short timeout
 * would also hit a slow disk, and add retries to its load. A caller that waits therefore has the peer probed, and the
 * peer is <i>silent</i> when it has not answered for a second. Probes continue until the peer answers, or until no
 * caller has asked about it for a minute.
 *
 * <p>Silence is a hint for callers that have another peer to go to. It proves nothing: the peer may still carry out
 * every request that it was sent.
 *
 * <p>Time is counted in ticks of a timer, so that a pause of this process is not taken for the silence of its peers.
 */
@NullMarked
public final class Liveness {
    /** How often a waiting call should ask {@link #hasStalled}. */
    public static final Duration POLL = Duration.ofMillis(100);

    static final Duration TICK = Duration.ofMillis(250);
    static final int TICKS_UNTIL_SILENT = 4;
    static final int TICKS_UNTIL_FORGOTTEN = 240;

    private static final Duration SUSPICIOUS_WAIT = Duration.ofMillis(200);
    private static final Duration STALLED_WAIT = TICK.multipliedBy(TICKS_UNTIL_SILENT);

    private enum State {
        UNSUSPECTED,
        SUSPECTED,
        SILENT,
        /** Lasts until the next tick, which limits the rate of probes. */
        ANSWERED
    }

    private final String address;
    private final Supplier<CompletableFuture<Void>> probes;
    private final Executor afterTick;
    private final Runnable onSilence;

    // Changed under the lock of this object.
    private volatile State state = State.UNSUSPECTED;
    private volatile String reason = "";
    private boolean probing;
    private long answers;
    private long ticks;
    private long wantedAtTick;

    /**
     * @param probes sends a probe; the result fails if the peer has not answered
     * @param afterTick runs a task one {@link #TICK} later
     */
    Liveness(String address, Supplier<CompletableFuture<Void>> probes, Executor afterTick, Runnable onSilence) {
        this.address = address;
        this.probes = probes;
        this.afterTick = afterTick;
        this.onSilence = onSilence;
    }

    public boolean isSilent() {
        if (state != State.SILENT) {
            return false;
        }
        suspect();
        return true;
    }

    /** Whether the peer has left its probes unanswered for at least this long. */
    public synchronized boolean isSilentFor(Duration time) {
        return state == State.SILENT && TICK.multipliedBy(ticks).compareTo(time) >= 0;
    }

    /**
     * @param kind of the peer, for the message
     * @throws io.ozone.common.error.OzoneException UNREACHABLE if the peer is silent
     */
    public void requireNotSilent(String kind) {
        if (isSilent()) {
            throw ErrorCode.UNREACHABLE.failure("%s %s can't be reached: %s", kind, address, reason);
        }
    }

    /** Whether a call that has made no progress for this long should be given up. Probes the peer if necessary. */
    public boolean hasStalled(Duration waited) {
        if (waited.compareTo(SUSPICIOUS_WAIT) >= 0) {
            suspect();
        }
        return waited.compareTo(STALLED_WAIT) >= 0 && isSilent();
    }

    /** Begins to probe the peer. Does not wait. */
    public void suspect() {
        synchronized (this) {
            if (state != State.UNSUSPECTED) {
                wantedAtTick = ticks;
                return;
            }
            state = State.SUSPECTED;
            reason = Probe.NO_ANSWER;
            ticks = 0;
            wantedAtTick = 0;
        }
        probe();
        afterTick.execute(this::tick);
    }

    /** Any reply is a sign of life, also while the probe waits behind other calls. */
    void answered() {
        if (state != State.UNSUSPECTED) {
            synchronized (this) {
                answers++;
                state = state == State.UNSUSPECTED ? State.UNSUSPECTED : State.ANSWERED;
            }
        }
    }

    /** Counts the signs of life that have arrived while the peer was probed. */
    synchronized long answers() {
        return answers;
    }

    String reason() {
        return reason;
    }

    private void tick() {
        boolean fallsSilent;
        synchronized (this) {
            ticks++;
            if (state == State.ANSWERED || ticks - wantedAtTick >= TICKS_UNTIL_FORGOTTEN) {
                state = State.UNSUSPECTED;
                return;
            }
            fallsSilent = ticks == TICKS_UNTIL_SILENT;
            if (fallsSilent) {
                state = State.SILENT;
            }
        }
        afterTick.execute(this::tick);
        probe();
        if (fallsSilent) {
            onSilence.run();
        }
    }

    private void probe() {
        synchronized (this) {
            if (probing) {
                return;
            }
            probing = true;
        }
        var unused = probes.get().whenComplete((answer, failure) -> {
            synchronized (this) {
                probing = false;
                if (failure != null) {
                    reason = String.valueOf(failure.getMessage());
                } else {
                    answered();
                }
            }
        });
    }
}
