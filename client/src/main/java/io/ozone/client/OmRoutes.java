package io.ozone.client;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Shortcut;
import io.ozone.wire.om.BucketPlace;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Route;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the OM group of each bucket. A call goes to the root until that refuses it, so a cluster with one group costs
 * no further call. Thread-safe.
 */
@NullMarked
final class OmRoutes {
    static final Route ROOT = Route.getDefaultInstance();

    private static final int MOST_ROUTES = 100_000;
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    private final OmLeader root;
    private final Function<KnownPeers, OmLeader> connect;
    private final Duration timeout;

    /** By {@code /volume/bucket}, as calls name them. */
    private final Map<String, Route> routes = new ConcurrentHashMap<>();

    private final Map<String, List<String>> addresses = new ConcurrentHashMap<>();
    private final Map<String, OmLeader> leaders = new ConcurrentHashMap<>();

    /** @param timeout how long a call follows its bucket */
    OmRoutes(OmLeader root, Function<KnownPeers, OmLeader> connect, Duration timeout) {
        this.root = root;
        this.connect = connect;
        this.timeout = timeout;
    }

    OmRoutes preferring(Shortcut lane) {
        return new OmRoutes(root.preferring(lane), connect.andThen(group -> group.preferring(lane)), timeout);
    }

    /** The names of the groups besides the root of which this client has heard. */
    List<String> otherGroups() {
        return addresses.keySet().stream().sorted().toList();
    }

    /** @param state the root's */
    void learn(GroupState state) {
        state.getOthersList().forEach(group -> addresses.put(group.getName(), group.getAddressesList()));
    }

    OmLeader leaderOf(Route route) {
        return route.getGroup().isEmpty()
                ? root
                : leaders.computeIfAbsent(
                        route.getGroup(),
                        group -> connect.apply(
                                KnownPeers.following(() -> Objects.requireNonNull(addresses.get(group)))));
    }

    /** For OMs that the root does not name yet. */
    OmLeader connect(List<String> peers) {
        return connect.apply(KnownPeers.of(peers));
    }

    /**
     * @param attempt ends with WRONG_GROUP only if the call was not applied, and never will be by this route
     * @param find asks the root
     */
    <T> T follow(String bucket, Function<Route, T> attempt, Function<String, BucketPlace> find) {
        long startNanos = System.nanoTime();
        long pauseMillis = 0;
        Route route = routes.getOrDefault(bucket, ROOT);
        while (true) {
            try {
                return attempt.apply(route);
            } catch (OzoneException e) {
                // The root may also know other addresses of a group that does not answer.
                if (e.code() == ErrorCode.WRONG_GROUP || e.code().retry() == ErrorCode.Retry.ELSEWHERE) {
                    routes.remove(bucket, route);
                }
                if (e.code() != ErrorCode.WRONG_GROUP
                        || System.nanoTime() - startNanos > timeout.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
            // A call about a link itself is for the root, whichever group has the link's bucket.
            route = route.equals(ROOT) ? remember(bucket, find.apply(bucket)) : ROOT;
            if (route.equals(ROOT)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
                pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, Math.max(FIRST_PAUSE_MILLIS, 2 * pauseMillis));
            }
        }
    }

    private Route remember(String bucket, BucketPlace place) {
        Route route = place.getRoute();
        if (!route.getGroup().isEmpty()) {
            addresses.put(route.getGroup(), place.getAddressesList());
        }
        if (routes.size() >= MOST_ROUTES) {
            routes.clear();
        }
        routes.put(bucket, route);
        return route;
    }
}
