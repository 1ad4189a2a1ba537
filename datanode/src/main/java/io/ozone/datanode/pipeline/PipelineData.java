package io.ozone.datanode.pipeline;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.RawBytes;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.file.DataFile;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteChunk;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the bytes of large chunks to the container files. Only their extents and checksums are in the log.
 *
 * <p>{@link #write} queues them in the order of the log; Ratis writes the log entry only when they are written.
 * {@link #flush} runs on Ratis' log thread just before it syncs the log, and syncs each data file written since: one
 * fdatasync for all chunks of the group. An entry counts as stored on a member only after both.
 *
 * <p>Followers get the bytes by {@link #bytesOf} or, from Ratis, by {@link #read}: from memory while they keep up, and
 * else from the file. Entries that a new leader discards need no undo: later chunks overwrite
 * their extents, and {@code DataWrites} keeps those writes in order.
 */
final class PipelineData implements StateMachine.DataApi {
    private static final Logger LOG = LoggerFactory.getLogger(PipelineData.class);

    private final PipelineStateMachine state;
    private final PipelineOptions options;
    private final Set<Container> unsynced = ConcurrentHashMap.newKeySet();
    private final RecentChunks recent = new RecentChunks(Runtime.getRuntime().maxMemory() / 32);
    private volatile long applied = -1;
    /** Set by a placeholder. The log ends there, so no entry would ever name or free the bytes of later chunks. */
    private volatile IOException gap;

    PipelineData(PipelineStateMachine state, PipelineOptions options) {
        this.state = state;
        this.options = options;
    }

    @Override
    public CompletableFuture<?> write(LogEntryProto entry, TransactionContext context) {
        if (state.isKilled()) {
            return CompletableFuture.failedFuture(new IOException("the datanode was killed"));
        }
        WriteChunk chunk = chunkOf(entry, context);
        SharedBuffer bytes;
        if (context != null && context.getStateMachineContext() instanceof Proposal proposal) {
            bytes = proposal.largeChunk();
            if (bytes.retain()) {
                recent.add(entry.getIndex(), bytes);
            }
        } else {
            bytes = SharedBuffer.wrap(entry.getStateMachineLogEntry()
                    .getStateMachineEntry()
                    .getStateMachineData()
                    .asReadOnlyByteBuffer());
        }

        Optional<Container> found;
        try {
            found = state.containerOf(chunk.getBlock().getContainerId());
        } catch (OzoneException e) {
            return CompletableFuture.failedFuture(new IOException(e));
        }
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Container container = found.get();
        if (container.isUnhealthy()) {
            return CompletableFuture.failedFuture(
                    new IOException("container " + container.id() + " is damaged on this member"));
        }
        if (Placeholders.isOne(bytes.bytes(), chunk)) {
            gap = new IOException("the leader no longer has the bytes of entry " + entry.getIndex()
                    + ", which this member lacks in container " + container.id());
        }
        if (gap != null) {
            return CompletableFuture.failedFuture(gap);
        }
        container
                .writes()
                .reserveUpTo(chunk.getExtent().getPosition() + chunk.getExtent().getLength());
        return container
                .writes()
                .writeInOrder(chunk.getExtent().getPosition(), bytes.bytes())
                .thenRun(() -> {
                    unsynced.add(container);
                    bytes.release();
                });
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        if (state.isKilled()) {
            return CompletableFuture.failedFuture(new IOException("the datanode was killed"));
        }
        if (!options.sync()) {
            return CompletableFuture.completedFuture(null);
        }
        for (Container container : unsynced) {
            unsynced.remove(container);
            try {
                container.data().sync();
            } catch (IOException | OzoneException e) {
                return CompletableFuture.failedFuture(new IOException("syncing " + container.data() + " failed", e));
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<ByteString> read(LogEntryProto entry, TransactionContext context) {
        Optional<SharedBuffer> known = recent.find(entry.getIndex());
        if (known.isPresent()) {
            ByteString copy = RaftBytes.of(RawBytes.of(known.get().lasting()));
            known.get().release();
            return CompletableFuture.completedFuture(copy);
        }

        WriteChunk chunk = chunkOf(entry, context);
        Optional<Container> container = state.containerOf(chunk.getBlock().getContainerId());
        if (container.isEmpty()) {
            return CompletableFuture.completedFuture(RaftBytes.of(Placeholders.of(chunk)));
        }
        return container
                .get()
                .writes()
                .writesDone()
                .thenApplyAsync(
                        done -> RaftBytes.of(readForFollower(container.get(), chunk, entry.getIndex())),
                        container.get().volume().threads());
    }

    /**
     * The bytes of a large chunk in the log, for the caller to release.
     *
     * @throws OzoneException when they are not whole here
     */
    SharedBuffer bytesOf(LogEntryProto entry) {
        return recent.find(entry.getIndex()).orElseGet(() -> {
            WriteChunk chunk = chunkOf(entry, null);
            long id = chunk.getBlock().getContainerId();
            Container container = state.containerOf(id)
                    .orElseThrow(() -> ErrorCode.CONTAINER_NOT_FOUND.failure("container %d is deleted here", id));
            container.writes().writesDone().join();
            SharedBuffer bytes =
                    SharedBuffer.allocate(Math.toIntExact(chunk.getExtent().getLength()));
            requireNoHole(container, chunk, entry.getIndex(), readWhole(container, chunk, bytes.bytes()));
            return bytes;
        });
    }

    /**
     * A chunk whose space may be freed is sent as a placeholder. A follower that has the entry ignores it, and one that
     * lacks the entry leaves the pipeline.
     */
    private ByteBuffer readForFollower(Container container, WriteChunk chunk, long index) {
        try {
            ByteBuffer bytes = readWhole(container, chunk);
            requireNoHole(container, chunk, index, bytes);
            return bytes;
        } catch (OzoneException e) {
            if (index <= state.progress().committedEverywhere()
                    || (DataFile.showsDamage(e) && mayBeFreed(container, chunk, index))) {
                return Placeholders.of(chunk);
            }
            throw e;
        }
    }

    /** Without checksums, the zeros of a hole would pass for the chunk. */
    private void requireNoHole(Container container, WriteChunk chunk, long index, ByteBuffer bytes) {
        if (chunk.getChecksum().getType() == ChecksumType.CHECKSUM_NONE
                && DataFile.mayHaveHole(bytes)
                && mayBeFreed(container, chunk, index)) {
            throw ErrorCode.CHECKSUM_MISMATCH.failure(
                    "the chunk of entry %d is deleted in container %d", index, container.id());
        }
    }

    private boolean mayBeFreed(Container container, WriteChunk chunk, long index) {
        synchronized (container) {
            // Before its entry is applied, a chunk has no row either.
            return (index <= state.snapshot().index() || container.state() == ReplicaState.CLOSED)
                    && !container.hasOpenChunk(chunk)
                    && !container.hasCommittedChunk(chunk);
        }
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        recent.truncate(index);
        return CompletableFuture.completedFuture(null);
    }

    void applied(long index) {
        applied = index;
        forgetSent();
    }

    /** Frees the memory of chunks that are applied here and sent to all. */
    void forgetSent() {
        if (!recent.isEmpty()) {
            recent.forget(applied, state.progress().sentToAll());
        }
    }

    /**
     * A large chunk's bytes in the container file; empty when they are missing or do not match the checksum.
     *
     * @throws OzoneException when the read could not take place, which says nothing about the bytes
     * @throws IOException for an error of the disk, which may pass
     */
    Optional<ByteBuffer> findWhole(Container container, WriteChunk chunk) throws IOException {
        try {
            return Optional.of(readWhole(container, chunk));
        } catch (OzoneException e) {
            if (!DataFile.showsDamage(e)) {
                throw e;
            }
            if (e.getCause() instanceof IOException error && !(error instanceof EOFException)) {
                throw error;
            }
            LOG.debug("Container {} lacks bytes of its log", container.id(), e);
            return Optional.empty();
        }
    }

    private static ByteBuffer readWhole(Container container, WriteChunk chunk) {
        return readWhole(
                container,
                chunk,
                ByteBuffer.allocate(Math.toIntExact(chunk.getExtent().getLength())));
    }

    private static ByteBuffer readWhole(Container container, WriteChunk chunk, ByteBuffer bytes) {
        try {
            container.data().read(chunk.getExtent().getPosition(), bytes);
            Checksums.verify(
                    chunk.getChecksum(),
                    bytes,
                    "container " + container.id() + " at " + chunk.getExtent().getPosition());
            return bytes;
        } catch (IOException e) {
            throw DataFile.showsDamage(e)
                    ? new OzoneException(ErrorCode.CHECKSUM_MISMATCH, String.valueOf(e.getMessage()), e)
                    : new OzoneException(ErrorCode.IO_ERROR, container.data() + " can't be read now: " + e, e);
        }
    }

    private static WriteChunk chunkOf(LogEntryProto entry, TransactionContext context) {
        LogEntry known = context != null ? PipelineStateMachine.entryOf(context) : RaftBytes.bodyOf(entry);
        return known.getWriteChunk();
    }
}
