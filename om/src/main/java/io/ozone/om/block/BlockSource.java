package io.ozone.om.block;

import io.ozone.common.block.ContainerOwners;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.rewrite.Targets;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksReply;
import io.ozone.wire.scm.AllocateBlocksRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Blocks for new keys, without a call to SCM for each key. One {@link BlockPool} per replication is refilled in the
 * background.
 *
 * <p>A client that reports failed pipelines, datanodes or containers gets a block directly from SCM, and the pools
 * discard their blocks there. A discarded block costs nothing: SCM only never reuses its id.
 *
 * <p>Threads: any; no call blocks.
 */
public final class BlockSource {

    private final ScmCalls scm;
    private final ContainerLocations locations;
    private final long blockSize;
    private final int batch;
    private final Duration maxAge;
    private final Clock clock;
    private final IntSupplier version;
    private final Map<Replication, BlockPool> pools = new ConcurrentHashMap<>();

    /**
     * @param locations caches the pipelines of new blocks, so that the first read needs no call
     * @param blockSize longest block, in bytes
     * @param batch blocks in one call to SCM
     * @param maxAge how long a block may stay in the pool; after that its pipeline may have failed
     * @param version the active cluster version
     */
    public BlockSource(
            ScmCalls scm,
            ContainerLocations locations,
            long blockSize,
            int batch,
            Duration maxAge,
            Clock clock,
            IntSupplier version) {
        this.version = version;
        this.scm = scm;
        this.locations = locations;
        this.blockSize = blockSize;
        this.batch = batch;
        this.maxAge = maxAge;
        this.clock = clock;
    }

    /** Longest block, in bytes. */
    public long blockSize() {
        return blockSize;
    }

    /**
     * @param ownDatanode the UUID of the datanode on the writer's host, or empty
     * @return {@code count} blocks. Those of a code have three replicas, and say so, while datanodes are away. Fails
     *     with SCM's error, such as NO_PIPELINE or SCM_IN_SAFE_MODE, and soon with NOT_READY when SCM does not answer
     */
    public CompletableFuture<List<BlockLocation>> take(
            Replication replication, int count, Exclusions exclusions, String ownDatanode) {
        if (count == 0) {
            return CompletableFuture.completedFuture(List.of());
        }
        if (!exclusions.isEmpty()) {
            pools.values().forEach(pool -> pool.discard(exclusions));
            // A request that times out here before a thread takes it is never sent to SCM.
            return scm.soon(scm.allocate(request(replication, count, exclusions)))
                    .thenApply(this::remember);
        }
        return scm.soon(pools.computeIfAbsent(replication, this::newPool).take(count, ownDatanode));
    }

    /** Blocks for the rewriter, which never fall back. Fails as {@link #take} does. */
    public CompletableFuture<List<BlockLocation>> takeForCopies(
            Replication replication, int count, Exclusions exclusions) {
        return scm.soon(scm.allocate(request(replication, count, exclusions).toBuilder()
                        .setOwner(ContainerOwners.REWRITER)
                        .clearMayFallBack()
                        .setLeavesRoom(true)
                        .build()))
                .thenApply(this::remember);
    }

    /** Fails when the cluster is too small for the replication, even with the datanodes that are away. */
    public CompletableFuture<Void> requireDatanodesFor(Replication replication) {
        ClusterVersion.requireActive("Rewriting a bucket", ClusterVersion.REWRITING, version.getAsInt());
        return scm.rewriteConditions()
                .thenAccept(conditions -> Targets.findRefusal(replication, conditions)
                        .ifPresent(reason -> {
                            throw ErrorCode.NOT_ENOUGH_DATANODES.failure("%s", reason);
                        }));
    }

    /** Number of blocks in all pools. */
    public int pooled() {
        return pools.values().stream().mapToInt(BlockPool::size).sum();
    }

    private BlockPool newPool(Replication replication) {
        return new BlockPool(
                count -> scm.allocate(request(replication, count, Exclusions.NONE))
                        .thenApply(this::remember),
                batch,
                maxAge,
                clock);
    }

    private AllocateBlocksRequest request(Replication replication, int count, Exclusions exclusions) {
        return AllocateBlocksRequest.newBuilder()
                .setCount(count)
                .setBlockSize(blockSize)
                .setReplication(replication)
                .setOwner(ContainerOwners.CLIENTS)
                .setMayFallBack(version.getAsInt() >= ClusterVersion.REWRITING)
                .addAllExcludePipelines(exclusions.pipelines())
                .addAllExcludeDatanodes(exclusions.datanodes())
                .addAllExcludeContainers(exclusions.containers())
                .build();
    }

    private List<BlockLocation> remember(AllocateBlocksReply reply) {
        for (BlockLocation block : reply.getBlocksList()) {
            locations.remember(block.getBlock().getId().getContainerId(), block.getPipeline());
        }
        return reply.getBlocksList();
    }
}
