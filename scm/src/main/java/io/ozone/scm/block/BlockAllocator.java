package io.ozone.scm.block;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.Sequences;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Allocates blocks, spread over the writable pipelines and their open containers. It works in memory, except when it
 * needs a new batch of ids or a new container.
 */
public final class BlockAllocator {
    private static final int MAX_BLOCKS = 10_000;

    private final WritablePipelines pipelines;
    private final StripedPipelines striped;
    private final OpenContainers containers;
    private final SequenceIds ids;
    private final Nodes nodes;
    private final IntConsumer pipelineWanted;
    private final AtomicInteger turn = new AtomicInteger();

    /** @param pipelineWanted called with the replication factor when a request finds no pipeline */
    public BlockAllocator(
            WritablePipelines pipelines,
            StripedPipelines striped,
            OpenContainers containers,
            SequenceIds ids,
            Nodes nodes,
            IntConsumer pipelineWanted) {
        this.pipelines = pipelines;
        this.containers = containers;
        this.ids = ids;
        this.striped = striped;
        this.nodes = nodes;
        this.pipelineWanted = pipelineWanted;
    }

    /**
     * @throws OzoneException NO_PIPELINE when no pipeline can take the blocks now, NOT_ENOUGH_DATANODES when none is
     *     expected soon
     */
    public List<BlockLocation> allocate(AllocateBlocksRequest request) {
        Replication replication = request.getReplication();
        Schemes.check(replication);
        int count = request.getCount();
        if (count < 1 || count > MAX_BLOCKS) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%d blocks can't be allocated; 1 to %d can", count, MAX_BLOCKS);
        }
        Set<String> barred = request.getLeavesRoom() ? nearlyFull() : Set.of();
        List<Pipeline> candidates = Schemes.isStriped(replication)
                ? striped.candidates(request, barred)
                : candidates(request, replication, barred);
        boolean fallsBack = candidates.isEmpty();
        if (fallsBack) {
            replication = Schemes.THREE_COPIES;
            candidates = candidates(request, replication, barred);
        }
        Set<Long> excluded =
                request.getExcludeContainersCount() == 0 ? Set.of() : new HashSet<>(request.getExcludeContainersList());
        List<BlockLocation> blocks = new ArrayList<>(count);
        long localId = 0;
        for (int i = 0; i < count; i++) {
            BlockLocation.Builder block = place(candidates, request.getOwner(), excluded);
            if (block == null) {
                throw noPipeline(replication, candidates.size() + " are open but take no new container");
            }
            localId = i == 0 ? ids.take(Sequences.LOCAL_ID, count) : localId + 1;
            block.getBlockBuilder().getIdBuilder().setLocalId(localId);
            if (fallsBack) {
                block.getBlockBuilder().setReplication(replication).setConverting(true);
            }
            blocks.add(block.build());
        }
        return blocks;
    }

    private BlockLocation.Builder place(List<Pipeline> candidates, String owner, Set<Long> excluded) {
        int start = turn.getAndIncrement();
        for (int i = 0; i < candidates.size(); i++) {
            Pipeline pipeline = candidates.get(Math.floorMod(start + i, candidates.size()));
            OptionalLong container = containers.next(pipeline.getId(), owner, excluded);
            if (container.isPresent()) {
                BlockId.Builder id = BlockId.newBuilder().setContainerId(container.getAsLong());
                return BlockLocation.newBuilder()
                        .setBlock(Block.newBuilder().setId(id))
                        .setPipeline(pipeline);
            }
        }
        return null;
    }

    private Set<String> nearlyFull() {
        return nodes.uuids().stream()
                .filter(uuid -> nodes.disks(uuid).areNearlyFull())
                .collect(Collectors.toSet());
    }

    private List<Pipeline> candidates(AllocateBlocksRequest request, Replication replication, Set<String> barred) {
        List<Pipeline> all = pipelines.of(replication);
        if (all.isEmpty()) {
            throw noPipeline(
                    replication,
                    pipelines.hasDormant(replication)
                            ? "'ozone admin pipeline activate --all' opens those that were deactivated"
                            : "none is open yet");
        }
        if (request.getExcludePipelinesCount() == 0 && request.getExcludeDatanodesCount() == 0 && barred.isEmpty()) {
            return all;
        }
        Set<String> excluded = new HashSet<>(request.getExcludePipelinesList());
        List<Pipeline> rest = all.stream()
                .filter(pipeline -> !excluded.contains(pipeline.getId()) && members(pipeline, barred) == 0)
                .toList();
        Set<String> avoided = new HashSet<>(request.getExcludeDatanodesList());
        List<Pipeline> best = rest.stream()
                .filter(pipeline -> members(pipeline, avoided) == 0)
                .toList();
        // A datanode that failed one client may still serve others. So pipelines in which a minority of members is
        // excluded are the second choice.
        List<Pipeline> usable = best.isEmpty()
                ? rest.stream()
                        .filter(pipeline -> 2 * members(pipeline, avoided) < pipeline.getMembersCount())
                        .toList()
                : best;
        if (usable.isEmpty()) {
            throw noPipeline(
                    replication,
                    all.size() + " are open, all excluded by the request"
                            + (barred.isEmpty() ? "" : " or nearly full"));
        }
        return usable;
    }

    private static long members(Pipeline pipeline, Set<String> uuids) {
        return pipeline.getMembersList().stream()
                .map(Datanode::getUuid)
                .filter(uuids::contains)
                .count();
    }

    /** NO_PIPELINE, which clients retry, unless datanodes are missing and none has registered for a while. */
    private OzoneException noPipeline(Replication replication, String detail) {
        int factor = replication.getFactor();
        pipelineWanted.accept(factor);
        boolean comes = pipelines.isKept(replication) || nodes.usable().size() >= factor || nodes.awaitsMore();
        return comes
                ? ErrorCode.NO_PIPELINE.failure(
                        "There is no pipeline for %s factor %d (%s): %s",
                        replication.getType(), factor, detail, TooFewDatanodes.count(factor, nodes))
                : TooFewDatanodes.failure(factor, nodes);
    }
}
