package io.ozone.s3.mirror;

import io.ozone.server.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Copies several parts of an object at once. All objects of a pass share a few additional threads, which limits their
 * buffers and connections. An object never waits for such a thread, since its own thread copies too.
 */
final class PartThreads {
    static final int MOST = 7;

    interface Copy {
        void of(int number) throws IOException;
    }

    private final Semaphore free;

    PartThreads(int helpers) {
        free = new Semaphore(helpers);
    }

    /**
     * Returns when no part is under way any more, also if it fails. No part is begun after a failure.
     *
     * @param numbers the caller's thread copies the first
     */
    void copyAll(List<Integer> numbers, Copy copy) throws IOException {
        Queue<Integer> waiting = new ConcurrentLinkedQueue<>(numbers);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(DaemonThreads.factory("mirror-part"))) {
            for (Integer own; (own = waiting.poll()) != null; ) {
                for (int wanted = waiting.size(); wanted > 0 && free.tryAcquire(); wanted--) {
                    threads.execute(() -> help(copy, waiting, failure));
                }
                attempt(copy, own, waiting, failure);
            }
        }
        switch (failure.get()) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Throwable e -> throw new IllegalStateException(e);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("The copy was cancelled");
        }
    }

    private void help(Copy copy, Queue<Integer> waiting, AtomicReference<Throwable> failure) {
        try {
            for (Integer number; (number = waiting.poll()) != null; ) {
                attempt(copy, number, waiting, failure);
            }
        } finally {
            free.release();
        }
    }

    private static void attempt(Copy copy, int number, Queue<Integer> waiting, AtomicReference<Throwable> failure) {
        try {
            copy.of(number);
        } catch (IOException | RuntimeException | Error e) {
            waiting.clear();
            failure.compareAndSet(null, e);
        }
    }
}
