package io.ozone.client;

import io.ozone.client.write.BlockSupply;
import io.ozone.client.write.Segment;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.om.AbortKeyCommand;
import io.ozone.wire.om.AllocateBlockCommand;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.GrowingWriter;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.SyncFileCommand;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write session at OM. It allocates blocks, excludes pipelines and containers that failed, and commits the key. Used
 * by one thread at a time.
 */
final class KeySession implements BlockSupply {
    private static final Logger LOG = LoggerFactory.getLogger(KeySession.class);

    /** A long write would otherwise fall back to three replicas for hours after a datanode has returned. */
    private static final long SUSPICION_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final OmCalls om;
    private final String volume;
    private final String bucket;
    private final String key;
    private final PutOptions options;
    private CreateKeyCommand creation;
    private final Queue<BlockLocation> blocks = new ArrayDeque<>();
    /** Null until the first block is needed. What has no data needs no session. */
    private OpenedKey opened;

    private final Set<String> failedPipelines = new LinkedHashSet<>();
    private final Set<String> failedDatanodes = new LinkedHashSet<>();
    private long datanodeFailedNanos;
    private final Set<Long> failedContainers = new LinkedHashSet<>();

    private String checksum = "";

    /** That has the first block; 0 = none. */
    private long lease;

    private Runnable leaseFailed = () -> {};
    /** The file can be read already. */
    private boolean synced;
    /** The block that may grow without commands; the default instance = none. */
    private volatile BlockId growing = BlockId.getDefaultInstance();
    /** The bytes and the last block of this session that OM knows. */
    private long toldLength;

    private Block toldEnd = Block.getDefaultInstance();
    /** The last block as of the last successful sync. */
    private Block syncedEnd = Block.getDefaultInstance();
    /** The key's whole length, for the allocation of its first block; else 0. */
    private long knownLength;

    private boolean tookBlock;

    private Runnable ended = () -> {};

    private KeySession(OmCalls om, CreateKeyCommand creation, PutOptions options) {
        this.om = om;
        this.volume = creation.getVolume();
        this.bucket = creation.getBucket();
        this.key = creation.getKey();
        this.options = options;
        this.creation = creation;
    }

    /** @param empty whether the key has no data, or none that needs a session yet */
    static KeySession open(OmCalls om, String volume, String bucket, String key, PutOptions options, boolean empty) {
        return begin(om, creation(volume, bucket, key, options), options, empty);
    }

    /** Commits a key that has the source's blocks. */
    static KeyInfo share(OmCalls om, String volume, String bucket, KeyInfo source, String key, PutOptions options) {
        CreateKeyCommand.Builder command = creation(volume, bucket, key, options)
                .setLength(source.length())
                .setSourceKey(source.name())
                .setSourceVersionId(source.versionId())
                .setSourceGeneration(source.generation());
        // An OM that doesn't know sources refuses this length without blocks.
        command.getCommitBuilder()
                .setLength(source.length())
                .setEtag(options.etag())
                .setCondition(options.condition());
        return Rows.key(volume, bucket, key, om.submit(OmCommand.newBuilder().setCreateKey(command)));
    }

    static KeySession openFile(
            OmCalls om, String volume, String bucket, String path, PutOptions options, FileCreation file) {
        PutOptions whole = file.getReplace()
                ? options
                : options.withCondition(
                        options.condition().toBuilder().setAbsent(true).build());
        return begin(om, creation(volume, bucket, path, whole).setFile(file).setNoData(true), whole, false);
    }

    static KeySession append(OmCalls om, AppendFileCommand command) {
        KeySession session = begin(
                om,
                creation(command.getVolume(), command.getBucket(), command.getPath(), PutOptions.DEFAULT)
                        .setFile(FileCreation.newBuilder().setLease(command.getLease())),
                PutOptions.DEFAULT,
                true);
        session.opened(om.submit(OmCommand.newBuilder().setAppendFile(command)).getOpenedKey());
        session.synced = true;
        return session;
    }

    /** @param action runs after the commit or abort */
    void onEnd(Runnable action) {
        ended = action;
    }

    /** Bytes that the file had before this session. */
    long start() {
        return opened == null ? 0 : opened.getLength();
    }

    /** The session's number while it claims a file that is not visible yet; else 0. */
    long claim() {
        return hasLease() && !synced ? opened.getSession() : 0;
    }

    /** Whether the commit names only the blocks that have changed, as a sync does. */
    boolean commitsChanges() {
        return hasLease() && synced;
    }

    /** For any thread. Empty unless the file grows without commands. */
    Optional<GrowingWriter> asGrowingWriter() {
        return growing.getLocalId() == 0
                ? Optional.empty()
                : Optional.of(GrowingWriter.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(opened.getSession())
                        .setLease(creation.getFile().getLease())
                        .build());
    }

    /** For any thread. The next sync goes to OM. */
    void stopGrowing() {
        growing = BlockId.getDefaultInstance();
    }

    boolean isPart() {
        return !creation.getUploadId().isEmpty();
    }

    boolean hasLease() {
        return creation.getFile().getLease() != 0;
    }

    private static CreateKeyCommand.Builder creation(String volume, String bucket, String key, PutOptions options) {
        CreateKeyCommand.Builder command = CreateKeyCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setLength(options.expectedLength())
                .setAppend(options.append())
                .addAllMetadata(Rows.pairs(options.metadata()))
                .addAllTags(Rows.pairs(options.tags()));
        if (options.replication() != null) {
            command.setReplication(options.replication());
        }
        if (!options.lock().equals(KeyLock.getDefaultInstance())) {
            command.setLock(options.lock());
        }
        setEncryption(command, options);
        return command;
    }

    /**
     * Opens a session for a part of a multipart upload.
     *
     * @param options only length, ETag and the encryption's nonce are used; parts have nothing else
     * @param empty whether the part has no data
     */
    static KeySession openPart(
            OmCalls om,
            String volume,
            String bucket,
            String key,
            String uploadId,
            int partNumber,
            PutOptions options,
            boolean empty) {
        CreateKeyCommand.Builder command = CreateKeyCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setUploadId(uploadId)
                .setPartNumber(partNumber)
                .setLength(options.expectedLength());
        setEncryption(command, options);
        return begin(om, command, options, empty);
    }

    private static void setEncryption(CreateKeyCommand.Builder command, PutOptions options) {
        if (!options.encryption().equals(Encryption.getDefaultInstance())) {
            command.setEncryption(options.encryption());
        }
    }

    /** @param later whether OM learns of the session only when there is data, or at the commit */
    private static KeySession begin(OmCalls om, CreateKeyCommand.Builder command, PutOptions options, boolean later) {
        if (options.append()) {
            om.requireVersion("Appending to a key", ClusterVersion.PROVISIONING);
        }
        KeySession session = new KeySession(om, command.build(), options);
        if (!later) {
            session.open();
        }
        return session;
    }

    private void open() {
        opened(om.submit(OmCommand.newBuilder().setCreateKey(creation)).getOpenedKey());
    }

    private void opened(OpenedKey answer) {
        opened = answer;
        blocks.addAll(answer.getBlocksList());
    }

    /**
     * For a key of one block, before it is open. It is opened only if that block fails.
     *
     * @param failed runs in that case
     */
    void beginWith(LeasedBlocks.Leased block, Runnable failed) {
        lease = block.lease();
        leaseFailed = failed;
        blocks.add(block.location());
    }

    /** Sets the checksum of a part, which the commit sends. */
    void setChecksum(String value) {
        checksum = value;
    }

    @Override
    public String key() {
        return key;
    }

    long expectedLength() {
        return options.expectedLength();
    }

    /** These bytes, or those of the longest block that the server takes. That is known once the session is open. */
    long limitToBlock(long bytes) {
        return opened == null || opened.getBlockSize() == 0 ? bytes : Math.min(bytes, opened.getBlockSize());
    }

    /** False in a cluster whose version has no segments. */
    boolean blocksGrow() {
        return opened != null && opened.getBlocksGrow();
    }

    @Override
    public WriteRequest.Builder request(Segment segment) {
        BlockLocation block = segment.location();
        return WriteRequest.newBuilder()
                .setPipelineId(block.getPipeline().getId())
                .setBlock(segment.block())
                .setSegment(segment.number())
                .setSegmentStart(segment.storedStart())
                .setToken(block.getToken())
                .setCaller(om.caller());
    }

    /** Tells the key's whole length before its first block is taken, so that OM can keep a short one out of stripes. */
    void knowLength(long length) {
        if (hasLease()) {
            knownLength = synced || tookBlock ? 0 : length;
        } else if (opened != null && !synced && length < opened.getLeastStripedLength()) {
            abort();
            creation = creation.toBuilder().setFirstSession(opened.getSession()).build();
            opened = null;
            blocks.clear();
        }
        creation = creation.toBuilder().setLength(length).build();
    }

    BlockLocation nextBlock() {
        return nextBlock(true, () -> false);
    }

    @Override
    public BlockLocation nextBlock(boolean reuseFailed, BooleanSupplier recovered) {
        BlockLocation block = anyBlock(reuseFailed, recovered);
        tookBlock = true;
        // The reply to a repeated call names the replicas that there are by then.
        while (Schemes.isStriped(block.getPipeline().getReplication())
                && block.getPipeline().getId().isEmpty()) {
            excludeContainer(block.getBlock().getId().getContainerId());
            block = anyBlock(reuseFailed, recovered);
        }
        return block;
    }

    private BlockLocation anyBlock(boolean reuseFailed, BooleanSupplier recovered) {
        if (opened == null && blocks.isEmpty()) {
            leaseFailed.run();
            open();
        }
        while (!blocks.isEmpty()) {
            BlockLocation block = blocks.remove();
            if (!failedPipelines.contains(block.getPipeline().getId())
                    && block.getPipeline().getMembersList().stream()
                            .noneMatch(member -> failedDatanodes.contains(member.getUuid()))
                    && !failedContainers.contains(block.getBlock().getId().getContainerId())) {
                return block;
            }
        }
        if (System.nanoTime() - datanodeFailedNanos > SUSPICION_NANOS) {
            failedDatanodes.clear();
        }
        if (failedPipelines.isEmpty() && failedDatanodes.isEmpty() && failedContainers.isEmpty()) {
            return om.submit(allocate()).getBlock();
        }
        try {
            return om.submitBriefly(allocate(), recovered).getBlock();
        } catch (OzoneException e) {
            if (!reuseFailed || e.code().retry() == ErrorCode.Retry.NEVER) {
                throw e;
            }
            // OM has no other pipeline or container. The first that failed may have recovered meanwhile.
            failedPipelines.clear();
            failedDatanodes.clear();
            failedContainers.clear();
            return om.submit(allocate()).getBlock();
        }
    }

    @Override
    public void excludePipeline(String pipelineId) {
        failedPipelines.add(pipelineId);
    }

    @Override
    public void excludeDatanode(String uuid) {
        failedDatanodes.add(uuid);
        datanodeFailedNanos = System.nanoTime();
    }

    @Override
    public void excludeContainer(long containerId) {
        failedContainers.add(containerId);
    }

    /**
     * Makes the written blocks readable, while the session goes on. Only for files.
     *
     * @param written the blocks that have grown or begun since OM was last told
     * @param createOnly whether the first sync must not replace a file
     * @return whether OM was told; else the datanodes' acknowledgement was enough
     */
    boolean sync(List<Block> written, boolean createOnly) {
        boolean needsOm = written.size() != 1 || !written.get(0).getId().equals(growing);
        if (needsOm) {
            submitSync(written, createOnly);
        }
        if (!written.isEmpty()) {
            syncedEnd = written.get(written.size() - 1);
        }
        return needsOm;
    }

    private void submitSync(List<Block> written, boolean createOnly) {
        if (opened == null) {
            open();
        }
        Condition condition =
                createOnly && !synced ? condition().toBuilder().setAbsent(true).build() : condition();
        OmReply reply = om.submit(OmCommand.newBuilder()
                .setSyncFile(SyncFileCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(opened.getSession())
                        .addAllBlocks(written)
                        .setLength(lengthWith(written))
                        .setGrowth(hasLease() ? opened.getBlockSize() : 0)
                        .setCondition(condition)));
        growing = reply.getKey().getGrowing().getId();
        toldLength = lengthWith(written) - start();
        toldEnd = written.isEmpty() ? toldEnd : written.get(written.size() - 1);
        synced = true;
    }

    private long lengthWith(List<Block> changed) {
        boolean grown = !changed.isEmpty() && changed.get(0).getId().equals(toldEnd.getId());
        return start() + toldLength - (grown ? toldEnd.getLength() : 0) + sum(changed);
    }

    private static long sum(List<Block> blocks) {
        return blocks.stream().mapToLong(Block::getLength).sum();
    }

    /** Once the file is there, the session replaces what is its own. */
    private Condition condition() {
        return synced ? Condition.getDefaultInstance() : options.condition();
    }

    /**
     * @param etag replaces that of the options; null = keep it
     * @param metadata replaces that of the options; null = keep it
     */
    KeyInfo commit(List<Block> written, String etag, Map<String, String> metadata) {
        CommitKeyCommand.Builder command = CommitKeyCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setLength(commitsChanges() ? lengthWith(written) : sum(written))
                .addAllBlocks(written)
                .setEtag(etag == null ? options.etag() : etag)
                .setCondition(condition())
                .setAppend(options.append())
                .setChecksum(checksum);
        if (metadata != null) {
            command.addAllMetadata(Rows.pairs(metadata));
        }
        if (opened == null) {
            OmReply reply = om.submit(OmCommand.newBuilder()
                    .setCreateKey(
                            creation.toBuilder().setNoData(true).setLease(lease).setCommit(command)));
            if (!reply.hasKey()) {
                throw ClusterVersion.tooOld("OM runs an earlier release, and has not stored the key");
            }
            return Rows.key(volume, bucket, key, reply);
        }
        command.setSession(opened.getSession());
        OmReply reply = om.submit(OmCommand.newBuilder().setCommitKey(command));
        ended.run();
        return Rows.key(volume, bucket, key, reply);
    }

    /** Ends the session, so that OM deletes its blocks now. Sessions of clients that vanish expire at OM. */
    void abort() {
        ended.run();
        if (opened == null) {
            return;
        }
        // gRPC cancels blocking calls of an interrupted thread at once.
        boolean interrupted = Thread.interrupted();
        try {
            om.submitBriefly(OmCommand.newBuilder()
                    .setAbortKey(AbortKeyCommand.newBuilder()
                            .setVolume(volume)
                            .setBucket(bucket)
                            .setKey(key)
                            .setSession(opened.getSession())
                            .setEnd(syncedEnd)));
        } catch (OzoneException e) {
            LOG.debug("The write session of key '{}' is left to expire: {}", key, e.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private OmCommand.Builder allocate() {
        return OmCommand.newBuilder()
                .setAllocateBlock(AllocateBlockCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(opened.getSession())
                        .setLength(knownLength)
                        .addAllExcludePipelines(failedPipelines)
                        .addAllExcludeDatanodes(failedDatanodes)
                        .addAllExcludeContainers(failedContainers));
    }
}
