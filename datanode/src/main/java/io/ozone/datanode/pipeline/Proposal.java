package io.ozone.datanode.pipeline;

import io.ozone.common.block.Segments;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.datanode.container.Container;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.Leadership;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteBlocks;
import io.ozone.wire.datanode.WriteChunk;
import io.ozone.wire.datanode.WriteRequest;
import java.util.List;
import org.apache.ratis.protocol.Message;

/**
 * An entry that the leader proposes. Ratis takes it as the message of a request and hands the same object to the
 * state machine, so that nothing is encoded twice.
 */
final class Proposal implements Message {
    private final LogEntry draft;
    /** Null when the entry is not a chunk. */
    private final Container container;
    /** A large chunk's bytes, which are not written to the log; null otherwise. */
    private final SharedBuffer largeChunk;

    /** The same bytes for Ratis, which looks only at their number. */
    private final org.apache.ratis.thirdparty.com.google.protobuf.ByteString besideLog;

    private final int chunkLength;

    private volatile LogEntry entry;
    private volatile long term;

    private Proposal(LogEntry draft, Container container, int chunkLength, SharedBuffer largeChunk) {
        this.draft = draft;
        this.container = container;
        this.chunkLength = chunkLength;
        this.largeChunk = largeChunk;
        this.besideLog = largeChunk == null ? null : RaftBytes.of(largeChunk.bytes());
    }

    static Proposal chunk(
            WriteRequest request, SharedBuffer data, Container container, long smallLimit, long timeMillis) {
        boolean small = data.length() <= smallLimit;
        boolean first = request.getSegment() == 0 && request.getOffset() == 0;
        WriteChunk.Builder chunk = WriteChunk.newBuilder()
                .setBlock(Segments.id(request.getBlock(), request.getSegment()))
                .setSegmentStart(request.getSegmentStart())
                .setOffset(request.getOffset())
                .setUnlessDeleted(first)
                .setChecksum(request.getChecksum())
                .setEndOfBlock(request.getEndOfBlock());
        if (request.hasStripes()) {
            chunk.setStripes(request.getStripes());
        }
        if (small) {
            chunk.setData(data.lasting());
            data.release();
        }
        return new Proposal(
                LogEntry.newBuilder()
                        .setTimeMillis(timeMillis)
                        .setWriteChunk(chunk)
                        .build(),
                container,
                data.length(),
                small ? null : data);
    }

    /** One entry for the chunks of these proposals, each of which {@link #joins} the ones before it. */
    static Proposal combine(List<Proposal> blocks) {
        Proposal first = blocks.get(0);
        if (blocks.size() == 1) {
            return first;
        }
        WriteBlocks.Builder all = WriteBlocks.newBuilder();
        blocks.forEach(block -> all.addChunks(block.draft.getWriteChunk()));
        return new Proposal(
                first.draft.toBuilder().setWriteBlocks(all).build(),
                first.container,
                blocks.stream().mapToInt(block -> block.chunkLength).sum(),
                null);
    }

    /** Whether this is a block's complete first segment, with its bytes in the entry. */
    boolean isSmallBlock() {
        WriteChunk chunk = draft.getWriteChunk();
        return !chunk.getData().isEmpty()
                && chunk.getOffset() == 0
                && chunk.getEndOfBlock()
                && !Segments.isLater(localId());
    }

    /** For small blocks. A repetition must see the rows of the first attempt, so it needs a later entry. */
    boolean joins(List<Proposal> others) {
        return container.equals(others.get(0).container)
                && others.stream().noneMatch(other -> other.localId() == localId());
    }

    private long localId() {
        return draft.getWriteChunk().getBlock().getLocalId();
    }

    long containerId() {
        return container.id();
    }

    int draftBytes() {
        return draft.getSerializedSize();
    }

    /** An entry without chunks. */
    static Proposal of(LogEntry entry) {
        return new Proposal(entry, null, 0, null);
    }

    /**
     * Allocates the extents.
     *
     * @param atTerm the term in which this datanode leads
     */
    void admit(long atTerm, Leadership leadership) {
        term = atTerm;
        LogEntry.Builder admitted = draft.toBuilder().setLeadership(leadership);
        if (draft.hasWriteChunk()) {
            long position = besideLog == null
                    ? container.writes().allocate(chunkLength)
                    : container.writes().allocateBlocks(chunkLength);
            admitted.setWriteChunk(place(draft.getWriteChunk(), position, chunkLength));
        } else if (draft.hasWriteBlocks()) {
            long position = container.writes().allocate(chunkLength);
            WriteBlocks.Builder placed = WriteBlocks.newBuilder();
            for (WriteChunk chunk : draft.getWriteBlocks().getChunksList()) {
                placed.addChunks(place(chunk, position, chunk.getData().size()));
                position += chunk.getData().size();
            }
            admitted.setWriteBlocks(placed);
        }
        entry = admitted.build();
    }

    private static WriteChunk place(WriteChunk chunk, long position, int length) {
        return chunk.toBuilder()
                .setExtent(Extent.newBuilder().setPosition(position).setLength(length))
                .build();
    }

    LogEntry entry() {
        return entry;
    }

    SharedBuffer largeChunk() {
        return largeChunk;
    }

    long term() {
        return term;
    }

    org.apache.ratis.thirdparty.com.google.protobuf.ByteString besideLog() {
        return besideLog;
    }

    /** Ratis counts this size against its limit of pending bytes. */
    @Override
    public org.apache.ratis.thirdparty.com.google.protobuf.ByteString getContent() {
        return besideLog == null ? org.apache.ratis.thirdparty.com.google.protobuf.ByteString.EMPTY : besideLog;
    }

    @Override
    public String toString() {
        return draft.getEntryCase() + " of " + chunkLength + " bytes";
    }
}
