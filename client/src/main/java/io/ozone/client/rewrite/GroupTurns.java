package io.ozone.client.rewrite;

import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OmRewritesGrpc.OmRewritesBlockingStub;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The OM groups from which one rewriter takes its batches, in turns. For one thread. */
final class GroupTurns {
    private static final RetryPolicy PATIENT = RetryPolicy.growing(Duration.ofMinutes(1), Duration.ofSeconds(30));

    private final Channels channels;
    private final Group root;

    /** By their addresses. */
    private final Map<List<String>, Group> others = new LinkedHashMap<>();

    final class Group {
        private final LeaderCalls leader;
        private long dueNanos = System.nanoTime();

        /** The other groups get as much time as a silent one has cost. */
        private long wastedNanos;

        private Group(KnownPeers peers) {
            leader = new LeaderCalls("OM", channels, peers, PATIENT, (waited, reason) -> {});
        }

        <T> T call(Function<OmRewritesBlockingStub, T> call) {
            long startNanos = System.nanoTime();
            try {
                return leader.call((channel, time) -> call.apply(OmRewritesGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(time.toNanos(), TimeUnit.NANOSECONDS)));
            } catch (OzoneException e) {
                wastedNanos = others.isEmpty() ? 0 : System.nanoTime() - startNanos;
                throw e;
            }
        }

        void rest(long millis) {
            dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis) + wastedNanos;
            wastedNanos = 0;
        }
    }

    GroupTurns(Channels channels, KnownPeers root) {
        this.channels = channels;
        this.root = new Group(root);
    }

    /** Returns early when the thread is interrupted. */
    Group awaitNext() {
        Group next = root;
        for (Group other : others.values()) {
            next = other.dueNanos - next.dueNanos < 0 ? other : next;
        }
        LockSupport.parkNanos(next.dueNanos - System.nanoTime());
        return next;
    }

    void learn(Group from, List<OmGroup> named) {
        if (from.equals(root)) {
            Set<List<String>> wanted = new LinkedHashSet<>();
            named.forEach(group -> wanted.add(List.copyOf(group.getAddressesList())));
            others.keySet().retainAll(wanted);
            wanted.forEach(addresses -> others.computeIfAbsent(addresses, any -> new Group(KnownPeers.of(addresses))));
        }
    }
}
