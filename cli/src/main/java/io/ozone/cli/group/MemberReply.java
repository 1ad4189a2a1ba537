package io.ozone.cli.group;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Channel;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Liveness;
import io.ozone.common.rpc.Rpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** One member's reply to a question that all members of a group are asked at the same time. */
@NullMarked
public final class MemberReply<T> {
    /** Counts from another member's reply, because the first connections of a new JVM can take seconds. */
    private static final Duration GRACE = Duration.ofMillis(1_500);

    private final Endpoint endpoint;
    private final Liveness liveness;
    private final ListenableFuture<T> reply;
    private final CompletableFuture<Long> firstReplyNanos;

    private MemberReply(
            Endpoint endpoint, Liveness liveness, ListenableFuture<T> reply, CompletableFuture<Long> firstReplyNanos) {
        this.endpoint = endpoint;
        this.liveness = liveness;
        this.reply = reply;
        this.firstReplyNanos = firstReplyNanos;
    }

    /** @param question begins a call that has a deadline */
    public static <T> List<MemberReply<T>> askAll(
            Channels channels, List<Endpoint> endpoints, Function<Channel, ListenableFuture<T>> question) {
        CompletableFuture<Long> first = new CompletableFuture<>();
        List<MemberReply<T>> replies = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            ListenableFuture<T> reply = question.apply(channels.to(endpoint.address()));
            var unused = Futures.transform(reply, any -> first.complete(System.nanoTime()), Runnable::run);
            replies.add(new MemberReply<>(endpoint, channels.liveness(endpoint.address()), reply, first));
        }
        return replies;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Waits for the reply. Throws an {@link OzoneException} if the call fails or the member is silent. */
    public T await() {
        while (true) {
            try {
                return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(reply, Liveness.POLL));
            } catch (ExecutionException e) {
                throw Rpc.fromStatus(e);
            } catch (TimeoutException e) {
                long now = System.nanoTime();
                if (liveness.hasStalled(
                        Duration.ofNanos(now - firstReplyNanos.getNow(now)).minus(GRACE))) {
                    liveness.requireNotSilent("Member");
                }
            }
        }
    }
}
