package io.ozone.om.service;

import io.ozone.common.erasure.Schemes;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.openfile.BlockEnds;
import io.ozone.om.openfile.GrowingLengths;
import io.ozone.om.state.BlockMarks;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.om.DirectoryList;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Adds the locations of blocks to replies. Rows have block ids only, because containers move without a change of the
 * namespace.
 */
public final class BlockLocator {
    /** A listing names no datanodes for further blocks of a file. They only help to place tasks, and would not fit. */
    private static final int MAX_LISTED_LOCATIONS = 5_000;

    private final ContainerLocations locations;
    private final BlockEnds ends;

    public BlockLocator(ContainerLocations locations, BlockEnds ends) {
        this.locations = locations;
        this.ends = ends;
    }

    /** Adds what rows don't have: the lengths of growing files, locations, and free space. */
    CompletableFuture<OmAnswer> complete(OmQuery query, OmAnswer fromRows) {
        if (query.hasGetSpace()) {
            return locations
                    .space()
                    .thenApply(space -> OmAnswer.newBuilder().setSpace(space).build());
        }
        CompletableFuture<OmAnswer> current = GrowingLengths.add(ends, query, fromRows);
        if (query.hasLookupKey()) {
            return current.thenCompose(answer -> withLocations(answer, query.getLookupKey()));
        }
        return query.getListDirectory().getLocations()
                ? current.thenCompose(answer -> withLocations(answer.getDirectory())
                        .thenApply(located -> located.toBuilder()
                                .setSnapshotNumber(answer.getSnapshotNumber())
                                .build()))
                : current;
    }

    /**
     * @param taken the blocks allocated for this call. A retried call is answered with those of its first attempt,
     *     which can differ
     */
    CompletableFuture<OmReply> withLocations(OmReply reply, List<BlockLocation> taken) {
        return switch (reply.getReplyCase()) {
            case OPENED_KEY -> {
                OpenedKey opened = reply.getOpenedKey();
                yield located(opened.getBlocksList(), taken)
                        .thenApply(blocks -> reply.toBuilder()
                                .setOpenedKey(opened.toBuilder().clearBlocks().addAllBlocks(blocks))
                                .build());
            }
            case BLOCK ->
                located(List.of(reply.getBlock()), taken)
                        .thenApply(blocks ->
                                reply.toBuilder().setBlock(blocks.get(0)).build());
            default -> CompletableFuture.completedFuture(reply);
        };
    }

    /** Answers a head request without blocks and locations. */
    CompletableFuture<OmAnswer> withLocations(OmAnswer answer, LookupKeyQuery query) {
        KeyInfo info = answer.getKey();
        if (query.getHead()) {
            return CompletableFuture.completedFuture(OmAnswer.newBuilder()
                    .setKey(info.toBuilder().setKey(info.getKey().toBuilder().clearBlocks()))
                    .build());
        }
        List<Block> blocks = info.getKey().getBlocksList();
        KeyInfo.Builder located = info.toBuilder();
        if (query.getRefreshContainersCount() == 0 && addCached(blocks, located)) {
            return CompletableFuture.completedFuture(answer(located, query));
        }
        List<Long> containers = containersOf(blocks);
        return locations.locate(containers, query.getRefreshContainersList()).thenApply(pipelines -> {
            located.clearLocations();
            blocks.forEach(block -> addLocation(located, location(block, pipelines)));
            return answer(located, query);
        });
    }

    /** Clients that name a range also know the short form. */
    private static OmAnswer answer(KeyInfo.Builder located, LookupKeyQuery query) {
        if (query.hasRange()) {
            located.setKey(located.getKey().toBuilder().clearBlocks());
            Set<Long> sent = new HashSet<>();
            for (int i = 0; i < located.getLocationsCount(); i++) {
                BlockLocation location = located.getLocations(i);
                if (!sent.add(location.getBlock().getId().getContainerId())) {
                    located.setLocations(i, location.toBuilder().clearPipeline());
                }
            }
        }
        return OmAnswer.newBuilder().setKey(located).build();
    }

    /** Replaces the blocks of a directory's files by their locations. */
    CompletableFuture<OmAnswer> withLocations(DirectoryList list) {
        List<Block> blocks = list.getEntriesList().stream()
                .flatMap(entry -> entry.getKey().getBlocksList().stream())
                .limit(MAX_LISTED_LOCATIONS)
                .toList();
        return locations.locate(containersOf(blocks), List.of()).thenApply(pipelines -> {
            DirectoryList.Builder located = list.toBuilder().clearEntries();
            for (KeyInfo entry : list.getEntriesList()) {
                KeyInfo.Builder file = entry.toBuilder();
                entry.getKey()
                        .getBlocksList()
                        .forEach(block -> addLocation(
                                file,
                                location(
                                        block,
                                        file.getLocationsCount() < MAX_LISTED_LOCATIONS ? pipelines : Map.of())));
                located.addEntries(file.setKey(entry.getKey().toBuilder().clearBlocks()));
            }
            return OmAnswer.newBuilder().setDirectory(located).build();
        });
    }

    /** Adds locations from the cache; false when one is missing. */
    private boolean addCached(List<Block> blocks, KeyInfo.Builder info) {
        for (Block block : blocks) {
            Pipeline pipeline = locations.known(block.getId().getContainerId());
            if (pipeline == null) {
                return false;
            }
            addLocation(
                    info,
                    BlockLocation.newBuilder()
                            .setBlock(block)
                            .setPipeline(pipeline)
                            .build());
        }
        return true;
    }

    private static void addLocation(KeyInfo.Builder info, BlockLocation location) {
        info.addLocations(withCode(BlockMarks.storedAs(info.getKey(), location.getBlock()), location));
    }

    /**
     * Readers get the erasure code that OM's rows have for the block. That of an adopted container is only what an
     * administrator has named, and with other cells a reader would put intact bytes in the wrong order.
     */
    static BlockLocation withCode(Replication written, BlockLocation location) {
        Replication named = location.getPipeline().getReplication();
        return Schemes.isStriped(written) && Schemes.isStriped(named) && !written.equals(named)
                ? location.toBuilder()
                        .setPipeline(location.getPipeline().toBuilder().setReplication(written))
                        .build()
                : location;
    }

    private CompletableFuture<List<BlockLocation>> located(List<BlockLocation> blocks, List<BlockLocation> taken) {
        if (isSame(blocks, taken)) {
            return CompletableFuture.completedFuture(taken);
        }
        List<Block> bare = blocks.stream().map(BlockLocation::getBlock).toList();
        return locations
                .locate(containersOf(bare), List.of())
                .thenApply(pipelines ->
                        bare.stream().map(block -> location(block, pipelines)).toList());
    }

    private static boolean isSame(List<BlockLocation> blocks, List<BlockLocation> taken) {
        if (blocks.size() != taken.size()) {
            return false;
        }
        for (int i = 0; i < blocks.size(); i++) {
            if (!blocks.get(i).getBlock().getId().equals(taken.get(i).getBlock().getId())) {
                return false;
            }
        }
        return true;
    }

    private static List<Long> containersOf(List<Block> blocks) {
        List<Long> containers = new ArrayList<>(blocks.size());
        blocks.forEach(block -> containers.add(block.getId().getContainerId()));
        return containers;
    }

    /** A block whose container SCM does not know gets no location; the client's error then names the block. */
    static BlockLocation location(Block block, Map<Long, Pipeline> pipelines) {
        BlockLocation.Builder location = BlockLocation.newBuilder().setBlock(block);
        Pipeline pipeline = pipelines.get(block.getId().getContainerId());
        return pipeline == null
                ? location.build()
                : location.setPipeline(pipeline).build();
    }
}
