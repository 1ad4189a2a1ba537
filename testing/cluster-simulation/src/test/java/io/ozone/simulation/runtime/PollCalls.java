package io.ozone.simulation.runtime;

import io.ozone.common.lane.Frames;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.ConcurrentUtils;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.TimeDuration;

/** Leaves out the polls that can't find anything. They would be most of the work of an idle cluster. */
public final class PollCalls {
    private PollCalls() {}

    /**
     * After a failed call, Ratis' appender loops without a wait until its next heartbeat is due. Its updater polls ten
     * times a second for signals that it has missed.
     */
    @Replaces
    public static boolean await(AwaitForSignal signal, long time, TimeUnit unit) throws InterruptedException {
        if (time <= 0 && Scheduler.current().mayBeSpinning()) {
            return signal.await(50, TimeUnit.MILLISECONDS);
        }
        boolean polls =
                unit.toMillis(time) == 100 && Thread.currentThread().getName().endsWith("StateMachineUpdater");
        return signal.await(polls ? 40 * time : time, unit);
    }

    /** After an exception, the updater loops without a wait until another thread has closed its server. */
    @Replaces
    public static long getLastCommittedIndex(RaftLog log) {
        SimulatedThread self = Scheduler.current();
        if (self != null && self.countPoll()) {
            self.delay(TimeUnit.MILLISECONDS.toNanos(100));
        }
        return log.getLastCommittedIndex();
    }

    /** The monitor of pauses sleeps until its process has had one. The result is how much too long it has slept. */
    @Replaces
    public static TimeDuration sleep(TimeDuration time) throws InterruptedException {
        if (!Thread.currentThread().getName().startsWith("JvmPauseMonitor")) {
            return time.sleep();
        }
        return TimeDuration.valueOf(SimulatedProcess.current().awaitPause(), TimeUnit.NANOSECONDS);
    }

    /** The writer of a log wakes each second only to see whether it is being closed. */
    @Replaces
    public static Object poll(DataBlockingQueue<?> queue, TimeDuration timeout) throws InterruptedException {
        SimulatedThread self = Scheduler.current();
        self.pollsForClose = true;
        try {
            return queue.poll(timeout);
        } finally {
            self.pollsForClose = false;
        }
    }

    /** Between two frames, the server's end of a lane wakes each second only to look at the clock. */
    @Replaces
    public static boolean arrives(Frames frames, IdleTimeout timeout) throws IOException {
        SimulatedThread self = Scheduler.current();
        if (timeout.limit().equals(Lanes.KEPT.multipliedBy(2))
                && self.thread.getName().startsWith("lane-")) {
            self.quietUntil = Scheduler.get().later(timeout.limit().toNanos());
        }
        try {
            return frames.arrives(timeout);
        } finally {
            self.quietUntil = 0;
        }
    }

    @Replaces(ConcurrentUtils.class)
    public static void shutdownAndWait(TimeDuration time, ExecutorService executor, Consumer<TimeDuration> onTimeout) {
        SimulatedProcess.current().allowPolls(Duration.ofSeconds(5));
        ConcurrentUtils.shutdownAndWait(time, executor, onTimeout);
    }
}
