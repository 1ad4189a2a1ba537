package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.server.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** How long a disk may hold up the others. An access that hangs can't be ended, so it keeps a thread of its own. */
@NullMarked
record DiskTimeLimit(Duration longest) {
    static final DiskTimeLimit DEFAULT = new DiskTimeLimit(Duration.ofSeconds(60));

    private static final ThreadFactory THREADS = DaemonThreads.factory("disk-access");

    /** @throws OzoneException IO_ERROR when the time is up, or the error of the access */
    <T> T call(Path root, Supplier<T> access) {
        return call(root, access, late -> {});
    }

    <T> T call(Path root, Supplier<T> access, Consumer<T> discard) {
        CompletableFuture<T> running = CompletableFuture.supplyAsync(
                access, task -> THREADS.newThread(task).start());
        try {
            return limit(running, discard).join();
        } catch (CompletionException e) {
            throw failure(root, e);
        }
    }

    void run(Path root, Runnable access) {
        call(root, () -> {
            access.run();
            return true;
        });
    }

    /** @param discard takes a result that comes too late */
    <T> CompletableFuture<T> limit(CompletableFuture<T> access, Consumer<T> discard) {
        CompletableFuture<T> limited = new CompletableFuture<>();
        CompletableFuture<T> unused = access.whenComplete((result, failure) -> {
            if (failure != null) {
                limited.completeExceptionally(failure);
            } else if (!limited.complete(result)) {
                discard.accept(result);
            }
        });
        return limited.orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    OzoneException failure(Path root, CompletionException failure) {
        if (Rpc.unwrap(failure) instanceof OzoneException reported) {
            return reported;
        }
        String reason = Rpc.unwrap(failure) instanceof TimeoutException
                ? "its disk has not answered for " + longest.toSeconds() + " s"
                : failure.toString();
        return new OzoneException(ErrorCode.IO_ERROR, "The volume " + root + " can't be opened: " + reason, failure);
    }
}
