package io.ozone.om.command.key;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.Upload;

/**
 * Opens a write session on a key or on a part of an upload. Replies with the session's number and first blocks. The
 * same command can commit what has no data, or has it in leased blocks.
 *
 * <p>Several sessions may write the same key or part; the last commit takes effect, unless the leader refuses it as
 * stale. Quotas are checked early against the length that the client expects, and again at the commit.
 */
public final class CreateKey {
    private CreateKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CreateKeyCommand command = whole.getCreateKey();
        Bucket found = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        long directory = command.hasFile() ? FileWrites.begin(tx, stamp, found, command) : 0;
        // New directories count for the quota.
        Bucket bucket = directory == 0 ? found : Namespace.bucket(tx, command.getVolume(), command.getBucket());
        if (!command.getUploadId().isEmpty()) {
            checkUpload(tx, bucket, command);
            if (whole.getBaseGeneration() > 0) {
                recordBase(tx, bucket, command, whole.getBaseGeneration());
            }
        }
        TreeTx.of(tx).check(bucket, command.getKey());
        if (bucket.getSpaceQuota() > 0
                || bucket.getNamespaceQuota() > 0
                || Quotas.ofOwner(tx, bucket.getOwner()).isPresent()) {
            checkQuota(tx, bucket, command);
        }
        KeyLocks.checkNew(bucket, command.getLock(), stamp.timeMillis());
        Key.Builder open = Key.newBuilder()
                .setObjectId(stamp.index())
                .setUpdateId(stamp.index())
                .setCreatedMillis(stamp.timeMillis())
                .setModifiedMillis(stamp.timeMillis())
                .setReplication(command.getReplication())
                .addAllBlocks(command.getBlocksList())
                .setOwner(command.getOwner())
                .addAllMetadata(command.getMetadataList())
                .addAllTags(command.getTagsList())
                .setUploadId(command.getUploadId())
                .setPartNumber(command.getPartNumber())
                .setWriterOrder(command.getWriterOrder())
                .setFirstSession(command.getFirstSession())
                .setDirectoryId(directory);
        if (!KeyLocks.isNone(command.getLock())) {
            open.setLock(command.getLock());
        }
        if (command.hasEncryption()) {
            open.setEncryption(command.getEncryption());
        }
        if (command.getFile().hasModes()) {
            open.getAttributesBuilder().setMode(command.getFile().getModes().getOwn());
        }
        if (command.getCommit().getAppend()) {
            Appending.requirePlain(command.getCommit(), open.build());
        }
        if (!command.getSourceKey().isEmpty()) {
            return SharedCopy.commit(tx, stamp, whole, bucket, open);
        }
        if (command.hasCommit()) {
            if (command.getLease() != 0) {
                open.addAllBlocks(BlockLeases.take(tx, whole.getCaller(), command));
            }
            return CommitKey.store(tx, stamp, whole.getCaller(), command.getCommit(), bucket, open.build());
        }
        String row = Rows.openKey(command.getVolume(), command.getBucket(), command.getKey(), stamp.index());
        if (command.getFile().getLease() != 0) {
            FileClaims.add(
                    tx,
                    row,
                    open.setLease(command.getFile().getLease())
                            .setPinned(!command.getFile().getCreateParents())
                            .build());
            DirectoryLinks.addAbove(TreeTx.of(tx), bucket, command.getKey());
        }
        tx.put(OmTables.OPEN_KEYS, row, open.build());
        OpenedKey.Builder opened = OpenedKey.newBuilder()
                .setSession(stamp.index())
                .setReplication(command.getReplication())
                .setBlockSize(command.getBlockSize())
                .setBlocksGrow(stamp.version() >= ClusterVersion.GROWING_BLOCKS)
                .setLeastStripedLength(command.getLeastStripedLength());
        for (Block block : command.getBlocksList()) {
            opened.addBlocks(BlockLocation.newBuilder().setBlock(block));
        }
        return OmReply.newBuilder().setOpenedKey(opened).build();
    }

    /** Records that a part is copied from the key which the upload will replace. */
    private static void recordBase(Tx tx, Bucket bucket, CreateKeyCommand command, long generation) {
        Upload upload = Namespace.upload(tx, bucket, command.getKey(), command.getUploadId());
        if (upload.getBaseGeneration() == 0 || generation < upload.getBaseGeneration()) {
            tx.put(
                    OmTables.UPLOADS,
                    Rows.upload(command.getVolume(), command.getBucket(), command.getKey(), command.getUploadId()),
                    upload.toBuilder().setBaseGeneration(generation).build());
        }
    }

    private static void checkQuota(Tx tx, Bucket bucket, CreateKeyCommand command) {
        long bytes = Quotas.replicatedBytes(command.getLength(), command.getReplication());
        if (!command.getUploadId().isEmpty()) {
            Quotas.checkGrowth(tx, bucket, bytes - bytesOfPart(tx, command), 0);
            return;
        }
        if (command.getAppend()) {
            Quotas.checkGrowth(tx, bucket, bytes, 0);
            return;
        }
        Key old = tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), command.getKey()))
                .orElse(null);
        Key replaced = Versions.replaced(tx, bucket, command.getKey(), old);
        if (replaced == null) {
            Quotas.checkGrowth(tx, bucket, bytes, 1);
        } else {
            Quotas.checkGrowth(tx, bucket, bytes - Quotas.replicatedBytes(replaced), 1 - Quotas.keys(replaced));
        }
    }

    private static long bytesOfPart(Tx tx, CreateKeyCommand command) {
        String upload = Rows.upload(command.getVolume(), command.getBucket(), command.getKey(), command.getUploadId());
        return tx.get(OmTables.PARTS, Rows.part(upload, command.getPartNumber()))
                .map(old -> Quotas.replicatedBytes(old.getLength(), command.getReplication()))
                .orElse(0L);
    }

    /**
     * Checks that the part matches its upload. Admission chose the replication from the upload's row as it was then.
     */
    private static void checkUpload(Tx tx, Bucket bucket, CreateKeyCommand command) {
        Upload upload = Namespace.upload(tx, bucket, command.getKey(), command.getUploadId());
        Replication replication = upload.getReplication();
        if (!command.getReplication().equals(replication)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "A part can't be kept as " + Schemes.name(command.getReplication()) + ": its upload "
                            + command.getUploadId() + " has " + Schemes.name(replication));
        }
        if (command.hasEncryption() != upload.hasEncryption()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    upload.hasEncryption()
                            ? "The parts of upload " + command.getUploadId() + " must be encrypted, as at the S3 door"
                            : "The parts of upload " + command.getUploadId() + " can't be encrypted: it is not");
        }
    }
}
