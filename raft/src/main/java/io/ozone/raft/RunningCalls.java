package io.ozone.raft;

import io.ozone.common.rpc.Rpc;
import io.ozone.raft.state.CallId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a repeated call wait for its running attempt. Ratis would let it wait for an entry of its retry cache, and never
 * answers if that entry expires first.
 */
@NullMarked
final class RunningCalls<R> {
    private final Map<CallId, CompletableFuture<R>> running = new ConcurrentHashMap<>();

    CompletableFuture<R> join(CallId call, Supplier<CompletableFuture<R>> attempt) {
        CompletableFuture<R> result = new CompletableFuture<>();
        CompletableFuture<R> earlier = running.putIfAbsent(call, result);
        if (earlier != null) {
            return earlier;
        }
        CompletableFuture<R> reply;
        try {
            reply = attempt.get();
        } catch (RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        var unused = reply.whenComplete((value, failure) -> {
            running.remove(call);
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(Rpc.unwrap(failure));
            }
        });
        return result;
    }
}
