package io.ozone.common.peers;

import com.google.common.util.concurrent.Futures;
import io.grpc.Channel;
import io.ozone.common.time.Clock;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.datanode.FindOmsRequest;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.RaftAdminGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The addresses of a replicated service, as host:port. They may change while a caller runs. */
public final class KnownPeers {
    private static final long REFRESH_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long TIMEOUT_SECONDS = 10;

    private static final String OM_PORT = ":9862";
    private static final String DATANODE_PORT = ":9859";

    private final Supplier<List<String>> listed;
    private final boolean discovers;
    /** OMs of the caller's service, by which it knows a node of that service. Empty = it asks no node. */
    private final List<String> familiar;

    private final AtomicBoolean asksNode = new AtomicBoolean();
    private final Clock clock;
    private final AtomicLong dueNanos;
    private volatile List<String> discovered = List.of();

    private KnownPeers(Supplier<List<String>> listed, boolean discovers, List<String> familiar, Clock clock) {
        this.listed = listed;
        this.discovers = discovers;
        this.familiar = familiar;
        this.clock = clock;
        this.dueNanos = new AtomicLong(discovers ? clock.nanos() : 0);
    }

    public static KnownPeers of(List<String> addresses) {
        List<String> fixed = List.copyOf(addresses);
        return following(() -> fixed);
    }

    /** @param addresses is asked for each call, so it must be cheap */
    public static KnownPeers following(Supplier<List<String>> addresses) {
        return new KnownPeers(addresses, false, List.of(), Clock.SYSTEM);
    }

    /** A caller that was given a single address asks for the other members, so that it outlives that member. */
    public static KnownPeers discovering(Supplier<List<String>> addresses, Clock clock) {
        return new KnownPeers(addresses, addresses.get().size() == 1, List.of(), clock);
    }

    /**
     * As {@link #discovering}, for OMs. The single address may also be that of a node without an OM.
     *
     * @param familiar the node's OMs must include one of these, because another OM service may share the node's host,
     *     and all services of a cluster accept the same access tokens
     */
    public static KnownPeers discoveringAtAnyNode(List<String> oms, List<String> familiar, Clock clock) {
        List<String> given = List.copyOf(oms);
        boolean isSingle = given.size() == 1;
        boolean mayBeNode = isSingle && given.get(0).endsWith(OM_PORT);
        return new KnownPeers(() -> given, isSingle, mayBeNode ? List.copyOf(familiar) : List.of(), clock);
    }

    public List<String> addresses() {
        List<String> found = discovered;
        return found.isEmpty() ? listed.get() : found;
    }

    /** Nobody waits for the question, and a server that does not answer it leaves the addresses as they are. */
    public void answeredBy(Supplier<Channel> member) {
        if (!discovers) {
            return;
        }
        long due = dueNanos.get();
        long now = clock.nanos();
        if (now - due >= 0 && dueNanos.compareAndSet(due, now + REFRESH_NANOS)) {
            var unused = Futures.transform(
                    Futures.submitAsync(
                            () -> RaftAdminGrpc.newFutureStub(member.get())
                                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                    .getGroup(GroupRequest.getDefaultInstance()),
                            Runnable::run),
                    group -> group.getEndpointsCount() > 1 && learn(group.getEndpointsList()),
                    Runnable::run);
        }
    }

    /**
     * Call this after a failed attempt. Every node has a datanode, which knows the OMs. Nobody waits for its answer.
     *
     * @param channels by host:port
     */
    public void askNode(Function<String, Channel> channels) {
        if (!familiar.isEmpty() && discovered.isEmpty() && asksNode.compareAndSet(false, true)) {
            Futures.transform(
                            Futures.submitAsync(
                                    () -> DatanodeStatesGrpc.newFutureStub(channels.apply(
                                                    listed.get().get(0).replaceFirst(OM_PORT + "$", DATANODE_PORT)))
                                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                            .findOms(FindOmsRequest.getDefaultInstance()),
                                    Runnable::run),
                            oms -> !Collections.disjoint(oms.getAddressesList(), familiar)
                                    && learn(oms.getAddressesList()),
                            Runnable::run)
                    .addListener(() -> asksNode.set(false), Runnable::run);
        }
    }

    /** The given address stays, because it may be the only name that resolves on this host. */
    private boolean learn(List<String> members) {
        discovered = Stream.concat(listed.get().stream(), members.stream())
                .distinct()
                .toList();
        return true;
    }
}
