package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.Lifecycles;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SyncFileCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Commits a write session: its data becomes the key's value, or the part of an upload that it was opened for. Replies
 * with the key's row; for a part, with a {@code Key} that has the part's values.
 *
 * <p>One transaction checks the conditions and quotas, makes the new value visible, and queues the old value's blocks
 * and the session's unused blocks for deletion.
 */
public final class CommitKey {
    private CommitKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CommitKeyCommand command = whole.getCommitKey();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key open = Namespace.session(tx, bucket, command.getKey(), command.getSession());
        String row = Rows.openKey(command.getVolume(), command.getBucket(), command.getKey(), command.getSession());
        Appending.requirePlain(command, open);
        OmReply reply = switch (SessionKind.of(open)) {
            case KEY, PART, NEW_FILE -> store(tx, stamp, whole.getCaller(), command, bucket, open);
            case CLAIMED_FILE -> {
                String name = SyncedFiles.currentName(TreeTx.of(tx).stored(), bucket, open, command.getKey());
                FileClaims.redeem(tx, row, open, name);
                yield store(tx, stamp, whole.getCaller(), named(command, name), bucket, open);
            }
            case SYNCED_FILE -> storeAgain(tx, stamp, whole.getCaller(), command, bucket, open);
            case LEASED_FILE -> close(tx, stamp, whole.getCaller(), command, bucket, row);
        };
        tx.delete(OmTables.OPEN_KEYS, row);
        return reply;
    }

    private static CommitKeyCommand named(CommitKeyCommand command, String name) {
        return command.toBuilder().setKey(name).build();
    }

    /** @param open the row of a session that has not synced */
    static OmReply store(Tx tx, Stamp stamp, Caller caller, CommitKeyCommand command, Bucket bucket, Key open) {
        if (open.getDirectoryId() != 0) {
            FileWrites.end(tx, bucket, command.getKey(), open);
        }
        List<Block> unused = unused(command, open);
        Key written = committed(stamp, command, open);
        OmReply.Builder reply = OmReply.newBuilder();
        if (open.getPartNumber() > 0) {
            PartCommit.apply(tx, stamp, bucket, command, written, unused);
            reply.setKey(written);
        } else {
            Key old = tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), command.getKey()))
                    .orElse(null);
            Conditions.check(
                    stamp, command.getCondition(), command.getVolume(), command.getBucket(), command.getKey(), old);
            Key kept = command.getAppend()
                    ? Appending.apply(tx, stamp, bucket, command.getKey(), old, written, unused)
                    : Replacement.apply(
                            tx,
                            stamp,
                            bucket,
                            command.getKey(),
                            old,
                            KeyOwners.written(stamp, bucket, caller.getGateway(), written, old),
                            unused,
                            0);
            Notifications.addWritten(tx, stamp, caller, bucket, command.getKey(), kept);
            reply.setKey(command.getAppend() ? Appending.forWriter(kept) : kept)
                    .setVersionId(Versions.idIn(bucket, kept));
            // The rule would tell an appender about the tags.
            Lifecycles.expiration(tx, command.getVolume(), command.getBucket(), command.getKey(), kept)
                    .filter(any -> !command.getAppend())
                    .ifPresent(reply::setExpiration);
        }
        return reply.build();
    }

    /** A last sync, and the end of the session. The file keeps what was changed while it was written. */
    private static OmReply close(
            Tx tx, Stamp stamp, Caller caller, CommitKeyCommand command, Bucket bucket, String row) {
        Tx stored = TreeTx.of(tx).stored();
        SyncedFiles.fileOf(stored, row)
                .ifPresent(old -> Conditions.check(
                        stamp,
                        command.getCondition(),
                        command.getVolume(),
                        command.getBucket(),
                        old.path(),
                        old.key()));
        SyncFile.apply(
                tx,
                stamp,
                SyncFileCommand.newBuilder()
                        .setVolume(command.getVolume())
                        .setBucket(command.getBucket())
                        .setKey(command.getKey())
                        .setSession(command.getSession())
                        .addAllBlocks(command.getBlocksList())
                        .setLength(command.getLength())
                        .build());
        PathEntry file = SyncedFiles.fileOf(stored, row).orElseThrow();
        AbortKey.end(tx, stamp, row, Block.getDefaultInstance());
        Key synced = stored.get(OmTables.KEYS, file.row()).orElseThrow();
        Key.Builder closed = synced.toBuilder().setEtag(command.getEtag());
        if (command.getMetadataCount() > 0) {
            closed.clearMetadata().addAllMetadata(command.getMetadataList());
            closed = KeyOwners.written(stamp, bucket, false, closed.build(), synced).toBuilder();
        }
        stored.put(OmTables.KEYS, file.row(), closed.build());
        Notifications.addWritten(tx, stamp, caller, bucket, file.path(), closed.build());
        return OmReply.newBuilder().setKey(closed.clearBlocks()).build();
    }

    /** Commits a file that can be read already, for a writer without a lease, which names all blocks again. */
    private static OmReply storeAgain(
            Tx tx, Stamp stamp, Caller caller, CommitKeyCommand command, Bucket bucket, Key open) {
        String name = SyncedFiles.nameOf(open, command.getKey());
        String row = Rows.key(command.getVolume(), command.getBucket(), name);
        Key file = SyncedFiles.requireOwn(tx.get(OmTables.KEYS, row).orElse(null), name, open);
        // The session takes the blocks back. So the file that it replaces has none to be freed.
        tx.put(OmTables.KEYS, row, file.toBuilder().clearBlocks().build());
        return store(tx, stamp, caller, named(command, name), bucket, SyncedFiles.whole(open, file));
    }

    private static Key committed(Stamp stamp, CommitKeyCommand command, Key open) {
        Key.Builder key = open.toBuilder()
                .setUpdateId(stamp.index())
                .setLength(command.getLength())
                .setModifiedMillis(stamp.timeMillis())
                .clearDirectoryId()
                .clearLease()
                .clearPinned()
                .clearBlocks()
                .addAllBlocks(BlockMarks.asWritten(command.getBlocksList(), open.getBlocksList()))
                .setEtag(command.getEtag());
        if (command.getMetadataCount() > 0) {
            key.clearMetadata().addAllMetadata(command.getMetadataList());
        }
        return key.build();
    }

    /** The session's blocks that the client did not use. Refuses block ids and lengths that don't match the session. */
    private static List<Block> unused(CommitKeyCommand command, Key open) {
        Set<BlockId> named = new HashSet<>();
        long length = 0;
        for (Block block : command.getBlocksList()) {
            named.add(block.getId());
            length += block.getLength();
        }
        List<Block> unused = new ArrayList<>();
        for (Block block : open.getBlocksList()) {
            if (!named.remove(block.getId())) {
                unused.add(block);
            }
        }
        if (open.getBlocksCount() - unused.size() != command.getBlocksCount()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Key " + command.getKey() + " can't be committed: a block is named twice or was not handed out to "
                            + "session " + command.getSession());
        }
        if (length != command.getLength()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Key " + command.getKey() + " can't be committed: its length is given as " + command.getLength()
                            + " but its blocks hold " + length + " bytes");
        }
        // A block may have grown into the tail that it had at its last sync.
        unused.removeIf(Tails::isTail);
        unused.addAll(Tails.of(command.getBlocksList()));
        return unused;
    }
}
