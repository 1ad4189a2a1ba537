package io.ozone.datanode.reconcile;

import io.grpc.StatusRuntimeException;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.RawBytes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.DatanodeCopiesGrpc.DatanodeCopiesBlockingStub;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ExportedBlock;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The replica of a container on another datanode. Failed calls throw an OzoneException. */
final class Peer {
    private static final int LIST_SECONDS = 60;
    private static final IdleTimeout IDLE_TIMEOUT = IdleTimeout.of(Duration.ofMinutes(1));

    /** Takes the verified chunks of a block in order. */
    interface ChunkSink {
        void accept(ChunkRow chunk, ByteBuffer data) throws IOException;
    }

    private final Channels channels;
    private final String address;
    private final long containerId;

    Peer(Channels channels, Datanode datanode, long containerId) {
        this.channels = channels;
        this.address = Units.format(datanode.getHost(), datanode.getReplicationPort());
        this.containerId = containerId;
    }

    /** A page of its blocks. */
    ListBlocksReply list(long fromLocalId) {
        try {
            return stub(LIST_SECONDS)
                    .listBlocks(ListBlocksRequest.newBuilder()
                            .setContainerId(containerId)
                            .setFromLocalId(fromLocalId)
                            .build());
        } catch (StatusRuntimeException e) {
            throw Rpc.fromStatus(e);
        }
    }

    /** @return the block's row; empty when the peer does not have the block */
    Optional<BlockRow> fetch(long localId, ChunkSink sink) throws IOException {
        ExportRequest request = ExportRequest.newBuilder()
                .setContainerId(containerId)
                .setFromLocalId(localId)
                .setOneBlock(true)
                .build();
        try (DataCall<ExportRequest, ExportReply> call =
                channels.lanes().call(address, DatanodeCopiesGrpc.getExportMethod(), 0, IDLE_TIMEOUT)) {
            call.send(request);
            return read(call, localId, sink);
        }
    }

    private Optional<BlockRow> read(DataCall<ExportRequest, ExportReply> call, long localId, ChunkSink sink)
            throws IOException {
        BlockRow row = null;
        int next = 0;
        while (true) {
            DataCall.Reply<ExportReply> received = call.take();
            ExportReply reply = received.message();
            ByteBuffer data = RawBytes.of(received.data().lasting());
            received.data().release();
            for (ExportedBlock part : reply.getBlocksList()) {
                if (part.getLocalId() != localId) {
                    return Optional.empty();
                }
                row = part.hasRow() ? part.getRow() : row;
                for (int i = 0; i < part.getChunks(); i++) {
                    ChunkRow chunk = row.getChunks(next++);
                    int length = Math.toIntExact(chunk.getExtent().getLength());
                    ByteBuffer bytes = data.slice(data.position(), length);
                    Checksums.verify(chunk.getChecksum(), bytes, "block " + localId + " of " + this);
                    sink.accept(chunk, bytes);
                    data.position(data.position() + length);
                }
                if (next == row.getChunksCount()) {
                    return Optional.of(row);
                }
            }
            if (reply.getEnd()) {
                return Optional.empty();
            }
        }
    }

    private DatanodeCopiesBlockingStub stub(int seconds) {
        return DatanodeCopiesGrpc.newBlockingStub(channels.to(address)).withDeadlineAfter(seconds, TimeUnit.SECONDS);
    }

    @Override
    public String toString() {
        return "container " + containerId + " at " + address;
    }
}
