package io.ozone.om.background;

import io.ozone.common.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time by which background tasks delete old data. Without a majority that confirms it there is none, and nothing is
 * deleted.
 *
 * <p>A leader whose clock is years ahead would delete data that must be kept for years. So each round of a task first
 * asks whether a majority of the group, the leader included, has about the same time. Within the round, time advances
 * by the monotonic clock.
 *
 * <p>{@link io.ozone.raft.GroupClock} can't replace this class. It stamps commands, so it has a time also when no
 * majority answers.
 */
public final class GroupTime {
    private static final Logger LOG = LoggerFactory.getLogger(GroupTime.class);

    private final Clock clock;
    private final BooleanSupplier clockIsTrusted;
    private final AtomicLong refusals = new AtomicLong();

    /** @param clockIsTrusted whether a majority confirms the clock's time now; called once per round */
    public GroupTime(Clock clock, BooleanSupplier clockIsTrusted) {
        this.clock = clock;
        this.clockIsTrusted = clockIsTrusted;
    }

    /**
     * The time for one round of a task; empty when the task must not delete anything now.
     *
     * @param task its name in the log, such as "Lifecycles"
     */
    Optional<Round> round(String task) {
        Round round = new Round(clock);
        if (clockIsTrusted.getAsBoolean()) {
            return Optional.of(round);
        }
        refusals.incrementAndGet();
        LOG.warn(
                "{} delete nothing in this round: no majority of the OMs confirms that it is about {}",
                task,
                Instant.ofEpochMilli(round.startMillis));
        return Optional.empty();
    }

    /** The number of rounds so far that got no time. */
    long refusals() {
        return refusals.get();
    }

    /** Not confirmed, so not for deletions. */
    long ownMillis() {
        return clock.millis();
    }

    /** The time within one round. */
    static final class Round {
        private final Clock clock;
        private final long startMillis;
        private final long startNanos;

        private Round(Clock clock) {
            this.clock = clock;
            this.startMillis = clock.millis();
            this.startNanos = clock.nanos();
        }

        /** Milliseconds since 1970. */
        long now() {
            return startMillis + TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos);
        }
    }
}
