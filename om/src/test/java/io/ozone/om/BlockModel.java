package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.ozone.common.block.Origins;
import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Reader;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.KeyRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What datanodes would have stored. Each row must lead to a block that gives its bytes when it is read as named. */
final class BlockModel {
    /**
     * @param origin of the bytes
     * @param length unknown for a client's block, which may grow
     * @param onlyWhole whether the block has stripes that no shorter row has been made for
     */
    private record Stored(BlockId origin, long length, Replication replication, boolean onlyWhole) {}

    private final Map<BlockId, Stored> stored = new HashMap<>();
    private final Set<BlockId> freed = new HashSet<>();

    void written(BlockId id, Replication replication) {
        stored.put(id, new Stored(id, Long.MAX_VALUE, replication, false));
    }

    void copied(Block source, BlockId copy, Replication replication) {
        Stored from = require(source, source.getReplication());
        boolean onlyWhole = Schemes.isStriped(replication) && (from.onlyWhole || !replication.equals(from.replication));
        stored.put(copy, new Stored(from.origin, source.getLength(), replication, onlyWhole));
    }

    void freed(Block block) {
        assertThat(freed.add(block.getId()) || Segments.isLater(block.getId().getLocalId()))
                .as("block %s is freed once", block.getId().getLocalId())
                .isTrue();
    }

    void check(Reader rows) {
        KeyRows.walk(rows, null, KeyRow.getDefaultInstance(), (name, row) -> {
            for (Block named : row.getBlocksList()) {
                Block block = SharedBlocks.resolve(rows, named);
                Stored found = require(block, BlockMarks.storedAs(row, block));
                assertThat(BlockMarks.storedAs(row, named))
                        .as("without the forward")
                        .isEqualTo(stored.get(named.getId()).replication);
                assertThat(List.of(Origins.of(named), Origins.of(block))).containsOnly(found.origin);
            }
            return true;
        });
    }

    private Stored require(Block block, Replication replication) {
        Stored found = stored.get(block.getId());
        assertThat(freed.contains(block.getId())).as("%s is freed", block).isFalse();
        assertThat(replication).as("the replication of %s", block).isEqualTo(found.replication);
        assertThat(block.getLength())
                .as("the length of %s", block)
                .isBetween(found.onlyWhole ? found.length : 0, found.length);
        return found;
    }

    Set<BlockId> unfreed() {
        return Sets.difference(stored.keySet(), freed);
    }
}
