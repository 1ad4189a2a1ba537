package io.ozone.om.state;

import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The marks by which a row asks the rewriter for work: a block waits for the row's replication, or for another
 * container. Marks move with their row, so no command has to tell the rewriter of a rename.
 */
@NullMarked
public final class BlockMarks {
    private BlockMarks() {}

    public static boolean isMarked(Block block) {
        return block.getConverting() || block.getLeaving() != 0;
    }

    /** How a block of this row is stored. Resolve a block that may be forwarded first. */
    public static Replication storedAs(Key row, Block block) {
        return block.hasReplication() ? block.getReplication() : row.getReplication();
    }

    /**
     * A block of a row that wants this replication. It names its own otherwise, also once it is forwarded: a lookup may
     * read the row and miss the forward.
     */
    public static Block.Builder inRow(Replication wanted, Block block, Replication own) {
        return own.equals(wanted)
                ? block.toBuilder().clearReplication()
                : block.toBuilder().setReplication(own);
    }

    /**
     * The blocks that a writer has named, as rows store them. A writer could otherwise make readers misread a block.
     *
     * @param known the same blocks in OM's rows
     */
    public static List<Block> asWritten(List<Block> named, List<Block> known) {
        Map<BlockId, Block> special = new HashMap<>();
        known.stream()
                .filter(block -> isMarked(block) || block.hasReplication() || block.hasOrigin())
                .forEach(block -> special.put(block.getId(), block));
        return named.stream()
                .map(block -> asWritten(block, special.getOrDefault(block.getId(), Block.getDefaultInstance())))
                .toList();
    }

    public static Block asWritten(Block named, Block known) {
        Block.Builder block = named.toBuilder()
                .clearOpenEnded()
                .clearReplication()
                .clearOrigin()
                .setLeaving(known.getLeaving())
                .setConverting(known.getConverting());
        if (known.hasReplication()) {
            block.setReplication(known.getReplication());
        }
        if (known.hasOrigin()) {
            block.setOrigin(known.getOrigin());
        }
        return block.build();
    }
}
