package io.ozone.backup;

import com.google.common.base.Throwables;
import io.ozone.common.error.ErrorCode;
import io.ozone.server.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Works on several files at once, because one transfer mostly waits for its peer. */
final class Parallel {
    /** Each thread holds one piece at a time, so this number also limits the memory. */
    static final int THREADS = 8;

    interface FileWork<T> {
        void on(T item) throws IOException;
    }

    private Parallel() {}

    /** Returns only when no item is being worked on, also after a failure. No item is begun after a failure. */
    static <T> void forEach(List<T> items, Consumer<T> work) {
        AtomicInteger next = new AtomicInteger();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Runnable worker = () -> {
            try {
                for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
                    requireNotInterrupted();
                    work.accept(items.get(i));
                }
            } catch (RuntimeException | Error e) {
                next.set(items.size());
                failure.compareAndSet(null, e);
            }
        };
        // While it waits, close() passes an interrupt on to the threads.
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS, DaemonThreads.factory("backup-copy"))) {
            for (int i = 0; i < Math.min(THREADS, items.size()); i++) {
                threads.execute(worker);
            }
        }
        requireNotInterrupted();
        Throwable first = failure.get();
        if (first != null) {
            Throwables.throwIfUnchecked(first);
        }
    }

    /** As {@link #forEach}, for work on local files. */
    static <T> void forEachFile(List<T> items, FileWork<T> work) throws IOException {
        try {
            forEach(items, item -> {
                try {
                    work.on(item);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private static void requireNotInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw ErrorCode.NOT_READY.failure("The command was stopped");
        }
    }
}
