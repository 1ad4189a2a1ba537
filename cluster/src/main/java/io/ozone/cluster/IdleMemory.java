package io.ozone.cluster;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.ozone.common.lane.BufferPool;
import io.ozone.common.time.Background;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Gives memory back to the system when the process has become idle. Only a marking of the whole heap frees unused
 * network buffers and shrinks the heap. G1's periodic collection does not come to that, because each young collection
 * postpones it, and heartbeats alone cause those.
 */
@NullMarked
final class IdleMemory {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A process that takes a fifth of a core is busy. */
    private static final long BUSY_NANOS = INTERVAL.toNanos() / 5;

    /** The first marking finds the garbage, and the second shrinks the heap. */
    private static final Set<Duration> FIRST_TIMES = Set.of(Duration.ofSeconds(20), Duration.ofSeconds(45));

    /** Caches expire meanwhile, and light work leaves garbage without ever counting as busy. */
    private static final Duration LATER_INTERVAL = Duration.ofMinutes(6);

    private final LongSupplier processorNanos;
    private final Runnable collectGarbage;
    private long usedNanos;
    private Duration idle = Duration.ZERO;

    IdleMemory(LongSupplier processorNanos, Runnable collectGarbage) {
        this.processorNanos = processorNanos;
        this.collectGarbage = collectGarbage;
    }

    /** Runs until the process ends. */
    static void start() {
        IdleMemory memory = new IdleMemory(
                () -> ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime(),
                IdleMemory::collectConcurrently);
        Background.shared().repetition(INTERVAL, memory::check).start(INTERVAL);
    }

    /** A collection that stops all threads could outlast an election timeout. */
    private static void collectConcurrently() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (jvm != null && isOn(jvm, "UseG1GC") && isOn(jvm, "ExplicitGCInvokesConcurrent")) {
            System.gc();
        }
    }

    private static boolean isOn(HotSpotDiagnosticMXBean jvm, String option) {
        return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
    }

    void check() {
        BufferPool.dropAllUnused();
        idle = processorNanos.getAsLong() - usedNanos > BUSY_NANOS ? Duration.ZERO : idle.plus(INTERVAL);
        if (FIRST_TIMES.contains(idle) || (idle.isPositive() && idle.toSeconds() % LATER_INTERVAL.toSeconds() == 0)) {
            collectGarbage.run();
        }
        // The collection itself must not count as work.
        usedNanos = processorNanos.getAsLong();
    }
}
