package io.ozone.om.admission;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.Exclusions;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.state.Names;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.KeyValue;
import io.ozone.wire.Replication;
import io.ozone.wire.om.AbortKeyCommand;
import io.ozone.wire.om.AllocateBlockCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateKeyCommandOrBuilder;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.LeaseBlocksCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import io.ozone.wire.om.SyncFileCommand;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.VersionName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Admission of commands on keys: checks names, lengths and replication, and adds blocks. */
public final class KeyAdmission {
    /** S3's limit for one call; it keeps a log entry near a megabyte. */
    static final int MAX_DELETED_KEYS = 1000;

    /** Each commit writes the row of its lease again. */
    private static final int MAX_LEASED_BLOCKS = 256;

    private static final long MAX_BLOCK_BYTES = 1L << 40;

    private final Names names;
    private final Limits limits;
    private final Replications replications;
    private final BlockSource blocks;
    private final Supplier<Reader> rows;

    /** @param rows the latest rows of this replica, for defaults only; {@code apply} decides what depends on rows */
    public KeyAdmission(
            Names names, Limits limits, Replications replications, BlockSource blocks, Supplier<Reader> rows) {
        this.names = names;
        this.limits = limits;
        this.replications = replications;
        this.blocks = blocks;
        this.rows = rows;
    }

    CompletableFuture<Prepared> createKey(OmCommand command) {
        CreateKeyCommand request = command.getCreateKey();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        if (request.getLength() < 0 || request.getLength() / MAX_BLOCK_BYTES > limits.firstBlocks()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The expected length of a key can't be " + request.getLength() + " bytes");
        }
        if (request.getAppend() && (request.hasFile() || !request.getSourceKey().isEmpty())) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "Neither a file nor a copy can be appended to a key");
        }
        Locks.check(request.getLock());
        PathAdmission.checkModes(request.getFile().getModes());
        if (request.getFile().getLease() != 0 && !request.getUploadId().isEmpty()) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "A part of an upload is no file, and has no lease");
        }
        if (request.getSourceKey().isEmpty()) {
            EncryptionAdmission.check(request);
        } else {
            checkCopy(request);
        }
        Replication replication = replicationOf(request);
        CreateKeyCommand.Builder ready = request.toBuilder()
                .setReplication(replication)
                .setLeastStripedLength(
                        request.getUploadId().isEmpty() && !request.getAppend()
                                ? replications.leastLength(replication)
                                : 0)
                .setBlockSize(blocks.blockSize())
                .setOwner(command.getCaller().getUser())
                .clearMetadata()
                .addAllMetadata(Annotations.normalised("metadata", request.getMetadataList(), limits.metadataBytes()))
                .clearTags()
                .addAllTags(tags(request.getTagsList()));
        if (request.hasCommit()) {
            ready.setNoData(true)
                    .setCommit(commitKey(OmCommand.newBuilder()
                                    .setCommitKey(request.getCommit().toBuilder()
                                            .setVolume(request.getVolume())
                                            .setBucket(request.getBucket())
                                            .setKey(request.getKey()))
                                    .build())
                            .getCommitKey());
        }
        return blocks.take(replication, firstBlocks(ready), Exclusions.NONE, command.getOwnDatanode())
                .thenApply(taken -> {
                    ready.clearBlocks();
                    taken.forEach(location -> ready.addBlocks(location.getBlock()));
                    return new Prepared(command.toBuilder().setCreateKey(ready).build(), taken);
                });
    }

    /** {@code apply} accepts only the source's encryption. */
    private void checkCopy(CreateKeyCommand request) {
        names.checkKey(request.getSourceKey());
        if (!request.hasCommit()
                || request.getCommit().getAppend()
                || request.hasFile()
                || request.getLease() != 0
                || request.getPartNumber() != 0
                || !request.getUploadId().isEmpty()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "Only a whole key that is committed at once can share blocks");
        }
    }

    CompletableFuture<Prepared> leaseBlocks(OmCommand command) {
        LeaseBlocksCommand request = command.getLeaseBlocks();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        if (request.getCount() < 1 || request.getCount() > MAX_LEASED_BLOCKS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "A lease has 1 to " + MAX_LEASED_BLOCKS + " blocks, not " + request.getCount());
        }
        Replication wanted = request.hasReplication()
                ? checked(request.getReplication())
                : defaultOf(request.getVolume(), request.getBucket());
        Replication replication = replications.forLength(wanted, Math.max(1, request.getLeastLength()));
        long size = replication.equals(wanted)
                ? blocks.blockSize()
                : Math.min(blocks.blockSize(), replications.leastLength(wanted) - 1);
        return blocks.take(replication, request.getCount(), Exclusions.NONE, command.getOwnDatanode())
                .thenApply(taken -> {
                    LeaseBlocksCommand.Builder ready = request.toBuilder()
                            .setReplication(replication)
                            .setBlockSize(size)
                            .clearLeastLength()
                            .clearBlocks();
                    taken.forEach(location -> ready.addBlocks(location.getBlock()));
                    return new Prepared(
                            command.toBuilder().setLeaseBlocks(ready).build(), taken);
                });
    }

    CompletableFuture<Prepared> allocateBlock(OmCommand command) {
        AllocateBlockCommand request = command.getAllocateBlock();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        String row = Rows.openKey(request.getVolume(), request.getBucket(), request.getKey(), request.getSession());
        Replication replication =
                rows.get().get(OmTables.OPEN_KEYS, row).map(Key::getReplication).orElse(replications.serverDefault());
        Replication chosen = replications.forLength(replication, request.getLength());
        AllocateBlockCommand.Builder allocate = request.toBuilder().clearReplication();
        if (!chosen.equals(replication)) {
            allocate.setReplication(chosen);
        }
        return blocks.take(chosen, 1, Exclusions.of(request), command.getOwnDatanode())
                .thenApply(taken -> {
                    Block block = one(taken).getBlock();
                    OmCommand ready = command.toBuilder()
                            .setAllocateBlock(allocate.setBlock(block))
                            .build();
                    return new Prepared(ready, taken);
                });
    }

    CompletableFuture<Prepared> rewriteBucket(OmCommand command) {
        RewriteBucketCommand request = command.getRewriteBucket();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        if (request.getCancel()) {
            return CompletableFuture.completedFuture(Prepared.of(command));
        }
        Replication target = Conversion.checked(
                request.hasReplication()
                        ? request.getReplication()
                        : defaultOf(request.getVolume(), request.getBucket()));
        return blocks.requireDatanodesFor(target)
                .thenApply(enough -> Prepared.of(command.toBuilder()
                        .setRewriteBucket(request.toBuilder()
                                .setReplication(target)
                                .setLeastStripedLength(replications.leastLength(target)))
                        .build()));
    }

    OmCommand commitKey(OmCommand command) {
        CommitKeyCommand request = command.getCommitKey();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        UploadAdmission.checkPart(request);
        checkLengths(request.getKey(), request.getBlocksList());
        if (request.getMetadataCount() == 0) {
            return command;
        }
        return command.toBuilder()
                .setCommitKey(request.toBuilder()
                        .clearMetadata()
                        .addAllMetadata(
                                Annotations.normalised("metadata", request.getMetadataList(), limits.metadataBytes())))
                .build();
    }

    OmCommand syncFile(OmCommand command) {
        SyncFileCommand request = command.getSyncFile();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        checkLengths(request.getKey(), request.getBlocksList());
        return request.getGrowth() == 0
                ? command
                : command.toBuilder()
                        .setSyncFile(request.toBuilder().setGrowth(blockSize()))
                        .build();
    }

    long blockSize() {
        return blocks.blockSize();
    }

    private static void checkLengths(String key, List<Block> blocks) {
        for (Block block : blocks) {
            if (!Segments.isValid(block.getId().getLocalId(), block.getLaterSegments())) {
                throw new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "There is no block %s with %s later segments (key %s)"
                                .formatted(block.getId().getLocalId(), block.getLaterSegments(), key));
            }
            if (block.getLength() < 0 || block.getLength() > MAX_BLOCK_BYTES) {
                throw new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "A block can't have " + block.getLength() + " bytes (key " + key + ")");
            }
        }
    }

    OmCommand abortKey(OmCommand command) {
        AbortKeyCommand request = command.getAbortKey();
        checkLengths(request.getKey(), List.of(request.getEnd()));
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        return command;
    }

    OmCommand renameKey(OmCommand command) {
        RenameKeyCommand request = command.getRenameKey();
        checkNames(request.getVolume(), request.getBucket(), request.getFromKey());
        names.checkKey(request.getToKey());
        if (!request.getToken().isEmpty()) {
            Admission.checkText("token", request.getToken());
        }
        if (!request.getCopyOwner().isEmpty()) {
            Admission.checkText("owner", request.getCopyOwner());
            if (!command.getCaller().getGateway()) {
                throw ErrorCode.PERMISSION_DENIED.failure("Only an S3 gateway can give a key other rights by a rename");
            }
        }
        return command;
    }

    OmCommand setKeyTags(OmCommand command) {
        SetKeyTagsCommand request = command.getSetKeyTags();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        if (!request.getVersionId().isEmpty()) {
            Versions.checkId(rows(), request.getVolume(), request.getBucket(), request.getVersionId());
        }
        return command.toBuilder()
                .setSetKeyTags(request.toBuilder().clearTags().addAllTags(tags(request.getTagsList())))
                .build();
    }

    OmCommand setKeyMetadata(OmCommand command) {
        SetKeyMetadataCommand request = command.getSetKeyMetadata();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        if (!request.getVersionId().isEmpty()) {
            Versions.checkId(rows(), request.getVolume(), request.getBucket(), request.getVersionId());
        }
        Annotations.normalised("metadata", List.of(request.getEntry()), limits.metadataBytes());
        return command;
    }

    OmCommand setKeyLock(OmCommand command) {
        SetKeyLockCommand request = command.getSetKeyLock();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        if (!request.getVersionId().isEmpty()) {
            Versions.checkId(rows(), request.getVolume(), request.getBucket(), request.getVersionId());
        }
        Locks.checkChange(request.getLock());
        return command;
    }

    OmCommand deleteKey(OmCommand command) {
        DeleteKeyCommand request = command.getDeleteKey();
        checkNames(request.getVolume(), request.getBucket(), request.getKey());
        if (!request.getVersionId().isEmpty()) {
            Versions.checkId(rows(), request.getVolume(), request.getBucket(), request.getVersionId());
        }
        return command.toBuilder()
                .setDeleteKey(request.toBuilder().setOwner(command.getCaller().getUser()))
                .build();
    }

    OmCommand deleteKeys(OmCommand command) {
        DeleteKeysCommand request = command.getDeleteKeys();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        int count = request.getKeysCount() + request.getVersionsCount();
        if (count > MAX_DELETED_KEYS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "At most " + MAX_DELETED_KEYS + " keys can be deleted in one call, not " + count);
        }
        request.getKeysList().forEach(names::checkKey);
        for (VersionName version : request.getVersionsList()) {
            names.checkKey(version.getKey());
            Versions.checkId(rows(), request.getVolume(), request.getBucket(), version.getVersionId());
        }
        return command.toBuilder()
                .setDeleteKeys(request.toBuilder().setOwner(command.getCaller().getUser()))
                .build();
    }

    /** Normalises tags to the form in which rows keep them. */
    List<KeyValue> tags(List<KeyValue> given) {
        return Annotations.normalised("list of tags", given, limits.metadataBytes());
    }

    void checkNames(String volume, String bucket, String key) {
        names.checkVolume(volume);
        names.checkBucket(volume, bucket);
        names.checkKey(key);
    }

    private Replication replicationOf(CreateKeyCommand request) {
        if (!request.getUploadId().isEmpty() || request.getPartNumber() != 0) {
            return replicationOfPart(request);
        }
        return replications.forLength(
                request.hasReplication()
                        ? checked(request.getReplication())
                        : defaultOf(request.getVolume(), request.getBucket()),
                request.getAppend() ? 0 : request.getLength());
    }

    static Replication checked(Replication replication) {
        Replications.check(replication);
        return replication;
    }

    /**
     * The bucket's default replication. For a missing bucket this is the server's default; {@code apply} then refuses
     * the command.
     */
    Replication defaultOf(String volume, String bucket) {
        return rows.get()
                .get(OmTables.BUCKETS, Rows.bucket(volume, bucket))
                .filter(Bucket::hasReplication)
                .map(Bucket::getReplication)
                .orElse(replications.serverDefault());
    }

    /** The latest rows of this replica. */
    Reader rows() {
        return rows.get();
    }

    /** The bucket's owner; empty = the bucket is missing. */
    Optional<String> ownerOf(String volume, String bucket) {
        return rows.get().get(OmTables.BUCKETS, Rows.bucket(volume, bucket)).map(Bucket::getOwner);
    }

    /** A part has the replication of its upload. When the upload is missing, {@code apply} refuses the command. */
    private Replication replicationOfPart(CreateKeyCommand request) {
        UploadAdmission.checkPart(request);
        String row = Rows.upload(request.getVolume(), request.getBucket(), request.getKey(), request.getUploadId());
        return rows.get().get(OmTables.UPLOADS, row).map(Upload::getReplication).orElse(replications.serverDefault());
    }

    private int firstBlocks(CreateKeyCommandOrBuilder request) {
        if (request.getNoData()) {
            return 0;
        }
        long needed = (request.getLength() + blocks.blockSize() - 1) / blocks.blockSize();
        return (int) Math.max(1, Math.min(needed, limits.firstBlocks()));
    }

    private static BlockLocation one(List<BlockLocation> taken) {
        if (taken.isEmpty()) {
            throw ErrorCode.NO_PIPELINE.failure("SCM has no block to give outside of what was excluded; try again");
        }
        return taken.get(0);
    }
}
