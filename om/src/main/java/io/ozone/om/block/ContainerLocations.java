package io.ozone.om.block;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.wire.ClusterSpace;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.ContainerLocation;
import io.ozone.wire.scm.LocateContainersReply;
import io.ozone.wire.scm.LocateContainersRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A cache of the datanodes that serve each container. Entries may be out of date; a client that notices this asks for a
 * refresh. While SCM is unreachable, cached entries are still used.
 *
 * <p>Requests for unknown containers are batched: one call runs at a time, and the next takes all that were requested
 * meanwhile.
 *
 * <p>Threads: any; no call blocks. {@code requested} and {@code calling} are guarded by {@code this}.
 */
public final class ContainerLocations {
    /** With the widest erasure code, the answer takes about 2 KB for each container. */
    private static final int MAX_CALL_SIZE = 2_000;

    private final ScmCalls scm;
    private final Cache<Long, Pipeline> known;
    private final Map<Long, CompletableFuture<Void>> requested = new LinkedHashMap<>();
    private boolean calling;
    private CompletableFuture<ClusterSpace> space;

    public ContainerLocations(ScmCalls scm, long maxSize, Duration maxAge) {
        this.scm = scm;
        this.known = Caffeine.newBuilder()
                .maximumSize(maxSize)
                .expireAfterWrite(maxAge)
                .build();
    }

    /** Every user may ask, so callers share a running call to SCM. */
    public synchronized CompletableFuture<ClusterSpace> space() {
        if (space == null || space.isDone()) {
            space = scm.space();
        }
        return space;
    }

    /** The cached pipeline; null when there is none. */
    public Pipeline known(long container) {
        return known.getIfPresent(container);
    }

    /** Caches a pipeline, unless the container has one. */
    void remember(long container, Pipeline pipeline) {
        if (known.getIfPresent(container) == null) {
            known.put(container, pipeline);
        }
    }

    /**
     * @param refresh containers whose cached pipeline is wrong
     * @return pipelines of the containers that SCM knows. Fails with SCM's error, unless all are cached
     */
    public CompletableFuture<Map<Long, Pipeline>> locate(Collection<Long> containers, Collection<Long> refresh) {
        Map<Long, Pipeline> found = new HashMap<>();
        Set<Long> missing = new HashSet<>();
        for (Long container : containers) {
            Pipeline pipeline = known.getIfPresent(container);
            if (pipeline != null) {
                found.put(container, pipeline);
            }
            if (pipeline == null || refresh.contains(container)) {
                missing.add(container);
            }
        }
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(found);
        }
        return scm.soon(fetch(missing)).handle((nothing, failure) -> {
            for (Long container : missing) {
                Pipeline pipeline = known.getIfPresent(container);
                if (pipeline != null) {
                    found.put(container, pipeline);
                }
            }
            if (failure != null && found.size() < new HashSet<>(containers).size()) {
                throw io.ozone.common.rpc.Rpc.fromStatus(failure);
            }
            return found;
        });
    }

    private CompletableFuture<Void> fetch(Set<Long> containers) {
        CompletableFuture<?>[] answers;
        synchronized (this) {
            answers = containers.stream()
                    .map(container -> requested.computeIfAbsent(container, key -> new CompletableFuture<>()))
                    .toArray(CompletableFuture<?>[]::new);
        }
        callNext();
        return CompletableFuture.allOf(answers);
    }

    private void callNext() {
        Map<Long, CompletableFuture<Void>> batch = new LinkedHashMap<>();
        synchronized (this) {
            if (calling || requested.isEmpty()) {
                return;
            }
            calling = true;
            requested.entrySet().stream()
                    .limit(MAX_CALL_SIZE)
                    .forEach(entry -> batch.put(entry.getKey(), entry.getValue()));
            requested.keySet().removeAll(batch.keySet());
        }
        scm.locate(LocateContainersRequest.newBuilder()
                        .addAllContainerIds(batch.keySet())
                        .build())
                .whenComplete((reply, failure) -> answered(batch, reply, failure));
    }

    private void answered(Map<Long, CompletableFuture<Void>> batch, LocateContainersReply reply, Throwable failure) {
        if (failure == null) {
            for (ContainerLocation location : reply.getContainersList()) {
                known.put(location.getContainerId(), location.getPipeline());
            }
        }
        synchronized (this) {
            calling = false;
        }
        callNext();
        for (CompletableFuture<Void> answer : batch.values()) {
            if (failure == null) {
                answer.complete(null);
            } else {
                answer.completeExceptionally(failure);
            }
        }
    }
}
