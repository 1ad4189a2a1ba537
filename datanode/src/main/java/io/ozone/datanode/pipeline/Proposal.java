package io.ozone.datanode.pipeline;

import io.ozone.common.block.Segments;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.datanode.container.Container;
import io.ozone.wire.datanode.BarrierEntry;
import io.ozone.wire.datanode.CloseContainerEntry;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.Leadership;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteChunk;
import io.ozone.wire.datanode.WriteRequest;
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
        WriteChunk.Builder chunk = WriteChunk.newBuilder()
                .setBlock(Segments.id(request.getBlock(), request.getSegment()))
                .setSegmentStart(request.getSegmentStart())
                .setOffset(request.getOffset())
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

    static Proposal close(long containerId, boolean create, long timeMillis) {
        return new Proposal(
                LogEntry.newBuilder()
                        .setTimeMillis(timeMillis)
                        .setCloseContainer(CloseContainerEntry.newBuilder()
                                .setContainerId(containerId)
                                .setCreate(create))
                        .build(),
                null,
                0,
                null);
    }

    static Proposal barrier(BarrierEntry barrier, long timeMillis) {
        return new Proposal(
                LogEntry.newBuilder()
                        .setTimeMillis(timeMillis)
                        .setBarrier(barrier)
                        .build(),
                null,
                0,
                null);
    }

    static Proposal delete(DeleteBlocksEntry blocks, long timeMillis) {
        return new Proposal(
                LogEntry.newBuilder()
                        .setTimeMillis(timeMillis)
                        .setDeleteBlocks(blocks)
                        .build(),
                null,
                0,
                null);
    }

    /**
     * Allocates the extent.
     *
     * @param atTerm the term in which this datanode leads
     */
    void admit(long atTerm, Leadership leadership) {
        term = atTerm;
        if (container == null) {
            entry = draft.toBuilder().setLeadership(leadership).build();
            return;
        }
        Extent extent = Extent.newBuilder()
                .setPosition(
                        besideLog == null ? container.allocate(chunkLength) : container.allocateBlocks(chunkLength))
                .setLength(chunkLength)
                .build();
        entry = draft.toBuilder()
                .setLeadership(leadership)
                .setWriteChunk(draft.getWriteChunk().toBuilder().setExtent(extent))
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
