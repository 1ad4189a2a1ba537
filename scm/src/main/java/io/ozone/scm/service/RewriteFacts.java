package io.ozone.scm.service;

import com.google.common.collect.Comparators;
import io.ozone.common.block.ContainerOwners;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.scm.block.StripedPipelines;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.SparseContainers;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What OM's rewriter has to know of the block space. SCM itself rewrites nothing, because it knows no keys.
 *
 * @param sparseBytes a container is sparse while no replica has this much
 * @param sparseAge how long it must have been closed. Young data is often deleted before a rewrite would pay
 */
@NullMarked
public record RewriteFacts(
        BlockSpace space,
        Nodes nodes,
        HealthCheck health,
        StripedPipelines striped,
        Supplier<ReplicationManagerReply> repair,
        Clock clock,
        long sparseBytes,
        Duration sparseAge) {
    private static final int MOST_SPARSE = 20_000;

    private record Sparse(long id, long bytes, boolean isSmallCopy) {}

    RewriteConditions conditions() {
        ReplicationManagerReply repairs = repair.get();
        return striped.count()
                .setRepairing(repairs.getLacking() > 0 && repairs.getCopying() > 0)
                .setFreeBytes(Space.of(nodes.describe()).remaining())
                .build();
    }

    SparseContainers sparseContainers() {
        long closedBefore = clock.millis() - sparseAge.toMillis();
        Stream<Sparse> sparse = Stream.iterate(
                        space.containers().higher(0),
                        Optional::isPresent,
                        last -> space.containers().higher(last.orElseThrow().getId()))
                .map(Optional::orElseThrow)
                .filter(row -> row.getState() == ContainerState.CONTAINER_CLOSED
                        && row.getStateChangedMillis() <= closedBefore)
                .filter(row -> usedBytes(row) < sparseBytes && health.check(row).isHealthy())
                .map(row -> new Sparse(
                        row.getId(),
                        usedBytes(row),
                        row.getOwner().equals(ContainerOwners.REWRITER) && 2 * usedBytes(row) > row.getUsedBytes()));
        SparseContainers.Builder reply = SparseContainers.newBuilder();
        sparse.collect(Comparators.least(MOST_SPARSE, Comparator.comparingLong(Sparse::bytes))).stream()
                .sorted(Comparator.comparingLong(Sparse::id))
                .forEach(one -> {
                    reply.addContainerIds(one.id);
                    if (one.isSmallCopy) {
                        reply.addSmallCopies(one.id);
                    }
                });
        return reply.build();
    }

    private long usedBytes(ContainerRow row) {
        return nodes.replicas(row.getId()).values().stream()
                .mapToLong(ContainerReport::getUsedBytes)
                .max()
                .orElse(0);
    }
}
