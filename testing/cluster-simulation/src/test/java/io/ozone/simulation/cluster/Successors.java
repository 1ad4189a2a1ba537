package io.ozone.simulation.cluster;

import io.ozone.common.block.Origins;
import io.ozone.common.block.Segments;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Which block has the bytes of a block that the rewriter has replaced. */
final class Successors {
    private final Map<BlockId, BlockId> origins = new HashMap<>();

    /** By origin. */
    private final Map<BlockId, Block> latest = new HashMap<>();

    /** Origins whose latest block a restore may have undone. */
    private final Set<BlockId> inDoubt = new HashSet<>();

    /** Returns how many blocks are new successors. Old replies and lagging OMs show older ones, with lower ids. */
    int see(Stream<Block> blocks) {
        int replaced = 0;
        for (Block block : blocks.toList()) {
            BlockId origin = Origins.of(block);
            Block known = latest.get(origin);
            if (inDoubt.remove(origin)
                    || (block.hasOrigin()
                            && (known == null
                                    || known.getId().getLocalId()
                                            < block.getId().getLocalId()))) {
                origins.put(block.getId(), origin);
                latest.put(origin, block);
                replaced++;
            }
        }
        return replaced;
    }

    void forgetOrder() {
        inDoubt.addAll(latest.keySet());
    }

    List<BlockName> current(List<BlockName> segments) {
        return segments.stream()
                .flatMap(segment -> {
                    BlockId id = BlockId.newBuilder()
                            .setContainerId(segment.container())
                            .setLocalId(Segments.blockOf(segment.local()))
                            .build();
                    Block now = latest.get(origins.getOrDefault(id, id));
                    if (now == null) {
                        return Stream.of(segment);
                    }
                    return Segments.isLater(segment.local())
                            ? Stream.empty()
                            : Segments.of(now).map(one -> new BlockName(one.getContainerId(), one.getLocalId()));
                })
                .toList();
    }
}
