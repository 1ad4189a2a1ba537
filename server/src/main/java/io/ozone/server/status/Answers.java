package io.ozone.server.status;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Channel;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** The replies of several daemons to one question, and the failures of the others. Both have the callers' keys. */
record Answers<T>(Map<String, T> replies, Map<String, OzoneException> failures) {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Counts from the latest reply, because the first connections of a new JVM can take seconds. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private static final long POLL_MILLIS = 100;

    /**
     * Asks all daemons at the same time.
     *
     * @param silent failures by address. These daemons are not waited for again, and this call adds to them
     */
    static <T> Answers<T> of(
            Channels channels,
            Map<String, String> addresses,
            Map<String, OzoneException> silent,
            BiFunction<Channel, Duration, ListenableFuture<T>> ask)
            throws InterruptedException {
        AtomicLong endNanos = new AtomicLong(System.nanoTime() + 2 * TIMEOUT.toNanos());
        Map<String, ListenableFuture<T>> calls = new HashMap<>();
        Maps.filterValues(addresses, address -> !silent.containsKey(address))
                .forEach((key, address) -> calls.put(
                        key,
                        Futures.transform(
                                ask.apply(channels.to(address), TIMEOUT),
                                reply -> {
                                    endNanos.set(System.nanoTime() + GRACE.toNanos());
                                    return reply;
                                },
                                Runnable::run)));
        Answers<T> answers = new Answers<>(new HashMap<>(), new HashMap<>());
        addresses.forEach((key, address) ->
                Optional.ofNullable(silent.get(address)).ifPresent(failure -> answers.failures.put(key, failure)));
        for (Map.Entry<String, ListenableFuture<T>> call : calls.entrySet()) {
            String address = addresses.getOrDefault(call.getKey(), "");
            try {
                answers.replies.put(call.getKey(), await(call.getValue(), endNanos));
            } catch (ExecutionException e) {
                answers.failures.put(call.getKey(), Rpc.fromStatus(e, address));
            } catch (TimeoutException e) {
                call.getValue().cancel(false);
                answers.failures.put(call.getKey(), ErrorCode.TIMEOUT.failure("%s did not answer in time", address));
            }
        }
        answers.failures.forEach((key, failure) -> {
            if (failure.code() == ErrorCode.TIMEOUT || failure.code() == ErrorCode.UNREACHABLE) {
                silent.put(addresses.getOrDefault(key, ""), failure);
            }
        });
        return answers;
    }

    private static <T> T await(ListenableFuture<T> call, AtomicLong endNanos)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            boolean isOver = System.nanoTime() - endNanos.get() >= 0;
            try {
                return call.get(isOver ? 0 : POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (isOver) {
                    throw e;
                }
            }
        }
    }
}
