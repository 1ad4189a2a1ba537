package io.ozone.om.snapshot;

import io.ozone.common.block.Segments;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.SharedBlock;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the references to the blocks of saved rows, and to those that several live rows have. A block is never queued
 * for deletion while it has a row here.
 */
public final class SharedBlocks {
    private static final SharedBlock ONLY_LIVE =
            SharedBlock.newBuilder().setLive(1).build();

    private SharedBlocks() {}

    /** The same for all segments of a block. */
    public static String row(BlockId id) {
        return id.getContainerId() + "/" + Segments.blockOf(id.getLocalId());
    }

    public static boolean isHeld(Reader stored, BlockId id) {
        return stored.contains(OmTables.SHARED_BLOCKS, row(id));
    }

    /** @param saved a value whose blocks were live until this command */
    static void hold(Tx stored, Key saved) {
        for (Block block : saved.getBlocksList()) {
            SharedBlock.Builder shared = covering(stored, saved, block);
            store(stored, block, shared.setSaved(shared.getSaved() + 1));
        }
    }

    /**
     * Adds the references of one more live row. The bucket's row must have {@code shares_blocks}.
     *
     * @param value a live or a saved one
     */
    public static void share(Tx stored, String bucketRow, Key value) {
        long revivedBytes = 0;
        for (Block block : value.getBlocksList()) {
            SharedBlock.Builder shared = covering(stored, value, block);
            revivedBytes += shared.getLive() == 0 ? shared.getReplicatedBytes() : 0;
            store(stored, block, shared.setLive(shared.getLive() + 1));
        }
        count(stored, bucketRow, -revivedBytes);
    }

    private static SharedBlock.Builder covering(Reader stored, Key value, Block block) {
        SharedBlock shared =
                stored.get(OmTables.SHARED_BLOCKS, row(block.getId())).orElse(ONLY_LIVE);
        long bytes = Quotas.replicatedBytes(block.getLength(), value.getReplication());
        return shared.toBuilder()
                .setReplicatedBytes(Math.max(shared.getReplicatedBytes(), bytes))
                .setLaterSegments(Math.max(shared.getLaterSegments(), block.getLaterSegments()));
    }

    /** Ends the live references to blocks or their tails, and returns those that may be deleted. */
    static List<Block> releaseLive(Tx stored, String bucketRow, List<Block> blocks) {
        List<Block> free = new ArrayList<>();
        long heldBytes = 0;
        for (Block block : blocks) {
            SharedBlock shared =
                    stored.get(OmTables.SHARED_BLOCKS, row(block.getId())).orElse(null);
            int firstSegment = Segments.numberOf(block.getId().getLocalId());
            if (shared == null || firstSegment > shared.getLaterSegments()) {
                free.add(block);
            } else if (firstSegment == 0) {
                store(stored, block, shared.toBuilder().setLive(shared.getLive() - 1));
                heldBytes += shared.getLive() == 1 ? shared.getReplicatedBytes() : 0;
            }
            // A tail that reaches into a snapshot stays until its block is deleted.
        }
        count(stored, bucketRow, heldBytes);
        return free;
    }

    /** Ends the references of a saved value, and returns the blocks that may be deleted. */
    static List<Block> releaseSaved(Tx stored, String bucketRow, Key saved) {
        List<Block> free = new ArrayList<>();
        long freeBytes = 0;
        for (Block block : saved.getBlocksList()) {
            SharedBlock shared =
                    stored.get(OmTables.SHARED_BLOCKS, row(block.getId())).orElseThrow();
            store(stored, block, shared.toBuilder().setSaved(shared.getSaved() - 1));
            if (shared.getSaved() == 1 && shared.getLive() == 0) {
                free.add(block);
                freeBytes += shared.getReplicatedBytes();
            }
        }
        count(stored, bucketRow, -freeBytes);
        return free;
    }

    private static void store(Tx stored, Block block, SharedBlock.Builder shared) {
        if (shared.getSaved() == 0 && shared.getLive() <= 1) {
            stored.delete(OmTables.SHARED_BLOCKS, row(block.getId()));
        } else {
            stored.put(OmTables.SHARED_BLOCKS, row(block.getId()), shared.build());
        }
    }

    private static void count(Tx stored, String bucketRow, long bytes) {
        if (bytes != 0) {
            Snapshots.changeSummary(stored, bucketRow, summary -> summary.setUsedBytes(summary.getUsedBytes() + bytes));
        }
    }
}
