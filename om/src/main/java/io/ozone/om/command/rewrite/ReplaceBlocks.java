package io.ozone.om.command.rewrite;

import io.ozone.common.block.Origins;
import io.ozone.kv.Tx;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Rewrite;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Counters;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.BlockReplacement;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.LeaseCopiesCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.ReplaceBlocksCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Puts proven copies in the place of their sources. The copies leave their lease, and the sources enter it, so each
 * block has an owner at all times. A replacement whose row no longer needs exactly that copy is skipped.
 */
public final class ReplaceBlocks {
    private final Tx tx;
    private final BlockLease lease;
    private final Map<BlockId, Block> leased = new LinkedHashMap<>();
    private final List<Block> replaced = new ArrayList<>();

    private ReplaceBlocks(Tx tx, BlockLease lease) {
        this.tx = tx;
        this.lease = lease;
        lease.getBlocksList().forEach(block -> leased.put(block.getId(), block));
    }

    public static OmReply lease(Tx tx, Stamp stamp, LeaseCopiesCommand command) {
        tx.put(
                OmTables.BLOCK_LEASES,
                stamp.index(),
                BlockLease.newBuilder()
                        .setOfRewriter(true)
                        .setCreatedMillis(stamp.timeMillis())
                        .setReplication(command.getReplication())
                        .addAllBlocks(command.getBlocksList())
                        .build());
        return OmReply.newBuilder()
                .setOpenedKey(OpenedKey.newBuilder().setSession(stamp.index()))
                .build();
    }

    public static OmReply apply(Tx tx, Stamp stamp, ReplaceBlocksCommand command) {
        ReplaceBlocks swap = new ReplaceBlocks(
                tx,
                tx.get(OmTables.BLOCK_LEASES, command.getLease())
                        .filter(lease -> lease.getOfRewriter() && lease.getReplacedBytes() == 0)
                        .orElse(BlockLease.getDefaultInstance()));
        command.getReplacementsList().stream()
                .collect(Collectors.groupingBy(
                        BlockReplacement::getRow,
                        LinkedHashMap::new,
                        Collectors.toMap(BlockReplacement::getBlock, one -> one, (first, second) -> first)))
                .forEach((name, replacements) ->
                        KeyRows.get(tx, name).ifPresent(row -> swap.change(name, row, replacements)));
        if (!swap.replaced.isEmpty()) {
            swap.keepSources(stamp, command.getLease());
        }
        return OmReply.getDefaultInstance();
    }

    private void change(KeyRow name, Key row, Map<BlockId, BlockReplacement> replacements) {
        Key.Builder changed = row.toBuilder();
        for (int i = 0; i < row.getBlocksCount(); i++) {
            BlockReplacement replacement = replacements.get(row.getBlocks(i).getId());
            if (replacement != null) {
                Block block = replace(name, row, row.getBlocks(i), replacement);
                changed.setBlocks(i, Rewrite.of(tx, name, row, block).settled());
            }
        }
        Key result = changed.build();
        if (!result.equals(row)) {
            tx.put(KeyRows.table(name), name.getRow(), result);
        }
    }

    /** Returns the block that the row names afterwards. */
    private Block replace(KeyRow name, Key row, Block block, BlockReplacement replacement) {
        Rewrite needed = Rewrite.of(tx, name, row, block);
        Block source = needed.source();
        Block written = replacement.getCopy();
        if (!needed.target().equals(Optional.of(lease.getReplication()))
                || !source.getId().equals(replacement.getSource())
                || source.getLength() != written.getLength()
                || leased.remove(written.getId()) == null) {
            return block;
        }
        replaced.add(source);
        Block copy = BlockMarks.asWritten(
                written,
                Block.newBuilder()
                        .setReplication(lease.getReplication())
                        .setOrigin(Origins.of(source))
                        .build());
        if (!SharedBlocks.isHeld(tx, block.getId())) {
            return BlockMarks.inRow(row.getReplication(), copy, copy.getReplication())
                    .setConverting(block.getConverting())
                    .build();
        }
        SharedBlocks.forward(tx, Rows.bucketOf(name.getRow()), block, copy);
        return block;
    }

    private void keepSources(Stamp stamp, long number) {
        long stored = replaced.stream()
                .mapToLong(block -> Quotas.replicatedBytes(block.getLength(), block.getReplication()))
                .sum();
        tx.put(
                OmTables.BLOCK_LEASES,
                number,
                lease.toBuilder()
                        .setCreatedMillis(stamp.timeMillis())
                        .setReplacedBytes(stored)
                        .clearBlocks()
                        .addAllBlocks(leased.values())
                        .addAllBlocks(replaced)
                        .build());
        Counters.add(tx, OmTables.UNFREED_BYTES, stored);
        Counters.add(
                tx,
                OmTables.REWRITTEN_BYTES,
                replaced.stream().mapToLong(Block::getLength).sum());
    }

    public static OmReply pause(Tx tx, Stamp stamp, PauseRewritesCommand command) {
        if (command.getPaused()) {
            tx.put(OmTables.META, OmTables.REWRITES_PAUSED, stamp.timeMillis());
        } else {
            tx.delete(OmTables.META, OmTables.REWRITES_PAUSED);
        }
        return OmReply.getDefaultInstance();
    }
}
