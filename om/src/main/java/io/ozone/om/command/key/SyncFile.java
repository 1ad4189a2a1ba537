package io.ozone.om.command.key;

import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SyncFileCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lengthens a file's last block and adds blocks of its write session, while the session goes on. The first time, the
 * file appears, or replaces the one of before.
 */
public final class SyncFile {
    /** In a file's row, the field only says that its session has a lease. */
    private static final long LEASED = 1;

    private SyncFile() {}

    public static OmReply apply(Tx tx, Stamp stamp, SyncFileCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key open = Namespace.session(tx, bucket, command.getKey(), command.getSession());
        SessionKind kind = SessionKind.of(open);
        if (kind == SessionKind.KEY || kind == SessionKind.PART) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Key " + command.getKey() + " can't be read before it is committed: it is not written as a file");
        }
        String name = SyncedFiles.currentName(TreeTx.of(tx).stored(), bucket, open, command.getKey());
        String row = Rows.openKey(command.getVolume(), command.getBucket(), command.getKey(), command.getSession());
        FileWrites.end(tx, bucket, name, open);
        Key old = tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), name))
                .orElse(null);
        Key.Builder file;
        if (!kind.hasSynced()) {
            Conditions.check(stamp, command.getCondition(), command.getVolume(), command.getBucket(), name, old);
            FileClaims.redeem(tx, row, open, name);
            file = KeyOwners.written(
                    stamp, bucket, false, newFile(open, command, name).build(), old)
                    .toBuilder();
        } else {
            file = SyncedFiles.requireOwn(old, name, open).toBuilder();
            // Its blocks stay.
            old = file.clone().clearBlocks().build();
        }
        long charged = 0;
        if (file.hasGrowing()) {
            charged = charge(tx, bucket, old, command);
            bucket = Quotas.used(bucket, charged, 0);
            open = open.toBuilder()
                    .addAllBlocks(Tails.behind(file.getGrowing()))
                    .build();
            file.clearGrowing();
        }
        List<Block> known = new ArrayList<>(open.getBlocksList());
        known.addAll(file.getBlocksList().subList(Math.max(0, file.getBlocksCount() - 1), file.getBlocksCount()));
        List<Block> left = without(open, command, removeGrown(file, command));
        long more = command.getBlocksList().stream().mapToLong(Block::getLength).sum();
        if (file.getBlocksCount() + command.getBlocksCount() > AllocateBlock.MAX_BLOCKS) {
            throw new Refusal(
                    ErrorCode.ENTITY_TOO_LARGE,
                    "File " + command.getKey() + " can't have more than " + AllocateBlock.MAX_BLOCKS + " blocks");
        }
        file.addAllBlocks(BlockMarks.asWritten(command.getBlocksList(), known))
                .setLength(file.getLength() + more)
                .setUpdateId(stamp.index())
                .setModifiedMillis(stamp.timeMillis());
        requireLength(file.getLength(), command);
        List<Block> ended = command.getBlocksList();
        if (kind.hasLease() && mayGrow(tx, bucket, file.getReplication(), command, more)) {
            file.setGrowing(file.getBlocks(file.getBlocksCount() - 1));
            ended = ended.subList(0, ended.size() - 1);
        }
        Key kept = Replacement.apply(tx, stamp, bucket, name, old, file.build(), List.of(), charged);
        tx.put(
                OmTables.OPEN_KEYS,
                row,
                open.toBuilder()
                        .clearBlocks()
                        .addAllBlocks(left)
                        .addAllBlocks(Tails.of(ended))
                        .setWriter(command.getSession())
                        .setModifiedMillis(stamp.timeMillis())
                        .build());
        return OmReply.newBuilder().setKey(kept.toBuilder().clearBlocks()).build();
    }

    /**
     * Programs such as HBase take logs from a writer by renaming their directory and recovering each file in it.
     * No further log may appear there. They create their logs without creating the directory.
     */
    private static Key.Builder newFile(Key open, SyncFileCommand command, String name) {
        if (open.getPinned() && !name.equals(command.getKey())) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + command.getKey() + "' can't be synced: its directory was renamed before its first sync");
        }
        Key.Builder file =
                open.toBuilder().clearDirectoryId().clearBlocks().clearPinned().setWriter(command.getSession());
        return SessionKind.of(open).hasLease() ? file.setLease(LEASED).setOtherName(command.getKey()) : file;
    }

    /** Counts the growth that OM has allowed earlier, which no quota may refuse now. */
    private static long charge(Tx tx, Bucket bucket, Key file, SyncFileCommand command) {
        Key grown = command.getBlocksCount() == 0 ? file : SyncedFiles.grown(file, command.getBlocks(0));
        long bytes = Quotas.replicatedBytes(grown) - Quotas.replicatedBytes(file);
        tx.put(OmTables.BUCKETS, Rows.bucket(bucket.getVolume(), bucket.getName()), Quotas.used(bucket, bytes, 0));
        return bytes;
    }

    /** The command names only changes, which don't fit an OM that was set back to an earlier state. */
    private static void requireLength(long length, SyncFileCommand command) {
        if (command.getLength() != 0 && command.getLength() != length) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "File '" + command.getKey() + "' would have " + length + " bytes, but its writer has written "
                            + command.getLength());
        }
    }

    /** Stripes have no common log that could order a fence. Near a quota, a bucket must see every sync. */
    private static boolean mayGrow(Tx tx, Bucket bucket, Replication replication, SyncFileCommand command, long more) {
        return command.getGrowth() > 0
                && command.getBlocksCount() > 0
                && command.getBlocks(command.getBlocksCount() - 1).getOpenEnded()
                && !Schemes.isStriped(replication)
                && Quotas.replicatedBytes(more + command.getGrowth(), replication) <= Quotas.freeBytes(tx, bucket);
    }

    /** If the command names the file's last block again, takes that block out of the file, and returns its id. */
    private static Optional<BlockId> removeGrown(Key.Builder file, SyncFileCommand command) {
        int last = file.getBlocksCount() - 1;
        if (last < 0 || command.getBlocksCount() == 0) {
            return Optional.empty();
        }
        Block before = file.getBlocks(last);
        Block now = command.getBlocks(0);
        if (!now.getId().equals(before.getId())
                || now.getLaterSegments() <= before.getLaterSegments()
                || now.getLength() <= before.getLength()) {
            return Optional.empty();
        }
        file.removeBlocks(last).setLength(file.getLength() - before.getLength());
        return Optional.of(now.getId());
    }

    /** What the session keeps. A block can grow only into a tail that the session owns. */
    private static List<Block> without(Key open, SyncFileCommand command, Optional<BlockId> grown) {
        Map<BlockId, Block> rest = new LinkedHashMap<>();
        for (Block block : open.getBlocksList()) {
            rest.put(grown.filter(Segments.blockOf(block.getId())::equals).orElse(block.getId()), block);
        }
        for (Block block : command.getBlocksList()) {
            if (rest.remove(block.getId()) == null) {
                throw new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "File " + command.getKey() + " can't get a block that was not handed out to session "
                                + command.getSession() + ", or that it has");
            }
        }
        return List.copyOf(rest.values());
    }
}
