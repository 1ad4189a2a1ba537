package io.ozone.datanode.reconcile;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.common.lane.RawBytes;
import io.ozone.datanode.erasure.BlockList;
import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ExportedBlock;
import io.ozone.wire.scm.ShardSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The replica of a container on another datanode. Failed calls throw an OzoneException. */
final class Peer {

    static final IdleTimeout IDLE_TIMEOUT = IdleTimeout.of(Duration.ofMinutes(1));

    /** Stores a verified chunk, and returns its row here. */
    interface ChunkStore {
        ChunkRow add(long offset, Checksum checksum, ByteBuffer data) throws IOException;
    }

    private final Lanes lanes;
    private final ShardSource source;
    private final String address;
    private final long containerId;

    Peer(Lanes lanes, ShardSource source, long containerId) {
        this.lanes = lanes;
        this.source = source;
        this.address = BlockList.address(source);
        this.containerId = containerId;
    }

    /** Has the peer read and verify all its data. It marks its replica when that is damaged. */
    void verify(boolean urgent) {
        try (DataCall<ExportRequest, ExportReply> call =
                export(ExportRequest.newBuilder().setUrgent(urgent))) {
            DataCall.Reply<ExportReply> reply;
            do {
                reply = call.take();
                reply.data().release();
            } while (!reply.message().getEnd());
            call.finish();
        }
    }

    /** @return the block's row with the chunks as they are stored; empty when the peer does not have the block */
    Optional<BlockRow> fetch(long localId, ChunkStore store) throws IOException {
        try (DataCall<ExportRequest, ExportReply> call =
                export(ExportRequest.newBuilder().setFromLocalId(localId).setOneBlock(true))) {
            Optional<BlockRow> row = read(call, localId, store);
            if (row.isPresent()) {
                // The connection then serves the next block.
                call.take().data().release();
                call.finish();
            }
            return row;
        }
    }

    private DataCall<ExportRequest, ExportReply> export(ExportRequest.Builder request) {
        DataCall<ExportRequest, ExportReply> call =
                lanes.call(address, DatanodeCopiesGrpc.getExportMethod(), 0, IDLE_TIMEOUT);
        try {
            call.send(request.setContainerId(containerId)
                    .setReplicaIndex(source.getReplicaIndex())
                    .build());
            return call;
        } catch (RuntimeException e) {
            call.close();
            throw e;
        }
    }

    private Optional<BlockRow> read(DataCall<ExportRequest, ExportReply> call, long localId, ChunkStore store)
            throws IOException {
        BlockRow row = null;
        List<ChunkRow> stored = new ArrayList<>();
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
                    ChunkRow chunk = row.getChunks(stored.size());
                    int length = Math.toIntExact(chunk.getExtent().getLength());
                    ByteBuffer bytes = data.slice(data.position(), length);
                    Checksums.verify(chunk.getChecksum(), bytes, "block " + localId + " of " + this);
                    stored.add(store.add(chunk.getOffset(), chunk.getChecksum(), bytes));
                    data.position(data.position() + length);
                }
                if (stored.size() == row.getChunksCount()) {
                    return Optional.of(
                            row.toBuilder().clearChunks().addAllChunks(stored).build());
                }
            }
            if (reply.getEnd()) {
                return Optional.empty();
            }
        }
    }

    @Override
    public String toString() {
        return "container " + containerId + " at " + address;
    }
}
