package io.ozone.simulation.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.ozone.simulation.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Marker;

/**
 * Lets a fault hit in the middle of something: when a datanode or an SCM is about to log a line. The rarer a line has
 * been in the run, the likelier it is chosen. So faults find closes, copies and deletions without a list of them.
 */
final class Moments extends TurboFilter {
    static final List<String> LOGGERS = List.of("io.ozone.datanode", "io.ozone.scm");

    private final Random random;
    private final Map<String, Integer> counts = new HashMap<>();
    private final List<CompletableFuture<Moment>> waiting = new ArrayList<>();

    private final Map<String, Duration> registered = new HashMap<>();
    private boolean sticking;
    private Consumer<String> onMoveStep = step -> {};

    record Moment(String machine, String line) {}

    Moments(Random random) {
        this.random = random;
    }

    /** While this is on, a third of the threads that log a line stand still there for up to 40 seconds. */
    void setSticking(boolean on) {
        sticking = on;
    }

    /** The listener runs in the root's leader, before that sends the step. */
    void onMoveStep(Consumer<String> listener) {
        onMoveStep = listener;
    }

    /** When an SCM has first accepted a process of this datanode's machine. */
    Optional<Duration> registration(Daemon datanode) {
        return Optional.ofNullable(registered.get(datanode.toString()));
    }

    /** Empty when nothing happens for a while. */
    Optional<Moment> await() {
        CompletableFuture<Moment> next = new CompletableFuture<>();
        waiting.add(next);
        Moment moment = next.completeOnTimeout(null, 45, TimeUnit.SECONDS).join();
        waiting.remove(next);
        return Optional.ofNullable(moment);
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String line, Object[] values, Throwable cause) {
        if (logger.getName().equals("io.ozone.om.group.BucketMove") && level == Level.DEBUG && values != null) {
            onMoveStep.accept(values[1].toString());
        }
        if (line != null
                && level.isGreaterOrEqual(Level.INFO)
                && LOGGERS.stream().anyMatch(logger.getName()::startsWith)
                && !Scheduler.caller().isEmpty()) {
            if (line.startsWith("Registered with")) {
                registered.putIfAbsent(Scheduler.caller(), Scheduler.elapsed());
            }
            int count = counts.merge(line, 1, Integer::sum);
            if (!waiting.isEmpty() && random.nextInt(count) == 0) {
                waiting.remove(0).complete(new Moment(Scheduler.caller(), line));
                Scheduler.stall(Duration.ofMillis(Plan.oneOf(random, 1, 1, 2_000)));
            } else if (sticking && random.nextInt(3) == 0) {
                Scheduler.stall(Duration.ofMillis(random.nextInt(40_000)));
            }
        }
        return FilterReply.NEUTRAL;
    }
}
