package io.ozone.kv.buffer;

import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.NullMarked;

/** Holds the flushes of a store until it is closed, as a slow disk does. The hook is private to this package. */
@NullMarked
public final class FlushGate implements AutoCloseable {
    private final CountDownLatch opened = new CountDownLatch(1);
    private volatile boolean reached;

    public ReplicatedStoreOptions in(ReplicatedStoreOptions options) {
        return options.withSteps(step -> {
            if (step == FlushSteps.Step.FLUSHING) {
                reached = true;
                opened.await();
            }
        });
    }

    public boolean isReached() {
        return reached;
    }

    @Override
    public void close() {
        opened.countDown();
    }
}
