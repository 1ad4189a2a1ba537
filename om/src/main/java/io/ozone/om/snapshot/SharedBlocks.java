package io.ozone.om.snapshot;

import io.ozone.common.block.Segments;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.home.MoveLog;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.SharedBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Counts the references to the blocks of saved rows, and to those that several live rows have. A block is never queued
 * for deletion while it has a row here, unless the rewriter has replaced it. The row then forwards to the new block,
 * because nothing finds all rows that name the old one.
 */
public final class SharedBlocks {
    /** The count of a block that has no row here. */
    public static final SharedBlock ONLY_LIVE =
            SharedBlock.newBuilder().setLive(1).build();

    private SharedBlocks() {}

    /** The same for all segments of a block. */
    public static String row(BlockId id) {
        return id.getContainerId() + "/" + Segments.blockOf(id.getLocalId());
    }

    public static boolean isHeld(Reader stored, BlockId id) {
        return stored.contains(OmTables.SHARED_BLOCKS, row(id));
    }

    public static Optional<SharedBlock> find(Reader stored, Block block) {
        return stored.get(OmTables.SHARED_BLOCKS, row(block.getId()));
    }

    /** The block that has the bytes of a row's block now. Everything that reads or checks blocks must use it. */
    public static Block resolve(Reader stored, Block block) {
        return resolve(find(stored, block).orElse(ONLY_LIVE), block);
    }

    /** The same for all blocks of a row. */
    public static Key resolve(Reader stored, Bucket bucket, Key key) {
        return bucket.getForwardsBlocks()
                ? key.toBuilder()
                        .clearBlocks()
                        .addAllBlocks(key.getBlocksList().stream()
                                .map(block -> resolve(stored, block))
                                .toList())
                        .build()
                : key;
    }

    private static Block resolve(SharedBlock shared, Block block) {
        return shared.hasForward()
                ? shared.getForward().toBuilder().setLength(block.getLength()).build()
                : block;
    }

    /**
     * Replaces a block that has a row here, for all rows that name it.
     *
     * @param copy names its replication, and is as long as the block is in any row
     */
    public static void forward(Tx stored, String bucketRow, Block block, Block copy) {
        SharedBlock shared = find(stored, block).orElseThrow();
        long bytes = Quotas.replicatedBytes(copy.getLength(), copy.getReplication());
        store(stored, bucketRow, block, shared.toBuilder().setForward(copy).setReplicatedBytes(bytes));
        count(stored, bucketRow, shared.getLive() == 0 ? bytes - shared.getReplicatedBytes() : 0);
        Bucket bucket = stored.get(OmTables.BUCKETS, bucketRow).orElseThrow();
        if (!bucket.getForwardsBlocks()) {
            stored.put(
                    OmTables.BUCKETS,
                    bucketRow,
                    bucket.toBuilder()
                            .setSharesBlocks(true)
                            .setForwardsBlocks(true)
                            .build());
        }
    }

    /** @param saved a value whose blocks were live until this command */
    static void hold(Tx stored, String bucketRow, Key saved) {
        for (Block block : saved.getBlocksList()) {
            SharedBlock.Builder shared = covering(stored, saved, block);
            store(stored, bucketRow, block, shared.setSaved(shared.getSaved() + 1));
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
            store(stored, bucketRow, block, shared.setLive(shared.getLive() + 1));
        }
        count(stored, bucketRow, -revivedBytes);
    }

    private static SharedBlock.Builder covering(Reader stored, Key value, Block block) {
        SharedBlock shared = find(stored, block).orElse(ONLY_LIVE);
        long bytes = Quotas.replicatedBytes(block.getLength(), BlockMarks.storedAs(value, resolve(shared, block)));
        return shared.toBuilder()
                .setReplicatedBytes(Math.max(shared.getReplicatedBytes(), bytes))
                .setLaterSegments(Math.max(shared.getLaterSegments(), block.getLaterSegments()));
    }

    /** Ends the live references to blocks or their tails, and returns those that may be deleted. */
    static List<Block> releaseLive(Tx stored, String bucketRow, List<Block> blocks) {
        List<Block> free = new ArrayList<>();
        long heldBytes = 0;
        for (Block block : blocks) {
            SharedBlock shared = find(stored, block).orElse(null);
            int firstSegment = Segments.numberOf(block.getId().getLocalId());
            if (shared == null || firstSegment > shared.getLaterSegments()) {
                free.add(block);
            } else if (firstSegment == 0) {
                store(stored, bucketRow, block, shared.toBuilder().setLive(shared.getLive() - 1));
                if (shared.getLive() == 1 && shared.getSaved() == 0) {
                    free.add(resolve(shared, block));
                } else if (shared.getLive() == 1) {
                    heldBytes += shared.getReplicatedBytes();
                }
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
            SharedBlock shared = find(stored, block).orElseThrow();
            store(stored, bucketRow, block, shared.toBuilder().setSaved(shared.getSaved() - 1));
            if (shared.getSaved() == 1 && shared.getLive() == 0) {
                free.add(resolve(shared, block));
                freeBytes += shared.getReplicatedBytes();
            }
        }
        count(stored, bucketRow, -freeBytes);
        return free;
    }

    private static void store(Tx stored, String bucketRow, Block block, SharedBlock.Builder shared) {
        MoveLog.beforeChange(stored, bucketRow, OmTables.SHARED_BLOCKS, row(block.getId()));
        if (shared.getSaved() == 0 && shared.getLive() <= (shared.hasForward() ? 0 : 1)) {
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
