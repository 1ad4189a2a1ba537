package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import org.jspecify.annotations.NullMarked;

/** Stores a key that shares the blocks of another key in its bucket. */
@NullMarked
final class SharedCopy {
    private SharedCopy() {}

    /** @param open the new key as a session would have it */
    static OmReply commit(Tx tx, Stamp stamp, OmCommand whole, Bucket found, Key.Builder open) {
        CreateKeyCommand command = whole.getCreateKey();
        Key source = source(tx, found, command);
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Bucket bucket = found.toBuilder().setSharesBlocks(true).build();
        tx.put(OmTables.BUCKETS, bucketRow, bucket);
        SharedBlocks.share(tx, bucketRow, source);
        return CommitKey.store(
                tx,
                stamp,
                whole.getCaller(),
                command.getCommit().toBuilder()
                        .clearBlocks()
                        .addAllBlocks(source.getBlocksList())
                        .build(),
                bucket,
                open.clearBlocks()
                        .addAllBlocks(source.getBlocksList())
                        .setUploadId(source.getUploadId())
                        .addAllParts(source.getPartsList())
                        .build());
    }

    private static Key source(Tx tx, Bucket bucket, CreateKeyCommand command) {
        Key source = command.getSourceVersionId().isEmpty()
                ? tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), command.getSourceKey()))
                        .orElse(null)
                : Versions.find(tx, bucket, command.getSourceKey(), command.getSourceVersionId());
        // Files can be open, and their blocks can still grow.
        if (Directories.areIn(bucket)
                || source == null
                || source.getDeleteMarker()
                || source.getUpdateId() != command.getSourceGeneration()
                || source.getLength() != command.getCommit().getLength()
                || !source.getReplication().equals(command.getReplication())
                || !source.getEncryption().equals(command.getEncryption())) {
            throw new Refusal(
                    ErrorCode.BLOCKS_NOT_SHARED,
                    "Key " + command.getKey() + " can't share the blocks of " + command.getSourceKey()
                            + ". The source has changed, is stored in another way, or is in a bucket with directories."
                            + " Copy its bytes");
        }
        return source;
    }
}
