package io.ozone.s3.mirror;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The threads that a copy starts by itself, and its waiting. A simulation replaces them, to run on one thread.
 *
 * @param renewals each task renews a claim until that ends
 * @param partHelpers how many further threads copy the parts of objects
 */
public record CopyThreads(Executor renewals, Pause pause, int partHelpers) {
    static final CopyThreads REAL = new CopyThreads(
            task -> Thread.ofVirtual().name("mirror-claim").start(task), Thread::sleep, PartThreads.MOST);

    /** Lets at least so much time pass. */
    public interface Pause {
        void of(Duration time) throws InterruptedException;
    }
}
