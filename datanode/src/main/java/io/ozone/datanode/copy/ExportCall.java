package io.ozone.datanode.copy;

import io.ozone.server.lane.CallData;
import io.ozone.common.lane.SharedBuffer;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ExportedBlock;
import io.ozone.wire.datanode.ExportedReplica;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the blocks of a closed replica in the order of their local ids, in replies of about {@link #REPLY_BYTES}, as
 * fast as the receiver takes them.
 */
final class ExportCall {
    private static final int REPLY_BYTES = 1 << 20;

    private final Container container;
    private final ExportedReplica replica;
    private final DiskPace pace;
    private final ServerCallStreamObserver<ExportReply> receiver;
    private final ChunkReader reader;
    private final CommittedBlocks blocks;
    private final ExportRequest request;
    /** Chunks of the next block that have been sent. */
    private int sentChunks;

    private boolean begun;
    private boolean closed;

    private ExportCall(
            Container container,
            ExportedReplica replica,
            ExportRequest request,
            DiskPace pace,
            ServerCallStreamObserver<ExportReply> receiver,
            ChunkReader reader) {
        this.container = container;
        this.replica = replica;
        this.request = request;
        this.blocks = new CommittedBlocks(container, request.getFromLocalId());
        this.pace = pace;
        this.receiver = receiver;
        this.reader = reader;
    }

    /** @throws OzoneException CONTAINER_NOT_FOUND, CONTAINER_UNHEALTHY, INVALID_STATE */
    static void start(
            Containers containers,
            ExportRequest request,
            String selfUuid,
            DiskPace pace,
            ServerCallStreamObserver<ExportReply> receiver) {
        Container container = containers.get(request.getContainerId());
        container.beginExport();
        ExportCall call;
        try {
            call = new ExportCall(
                    container,
                    describe(container, request, selfUuid),
                    request,
                    pace,
                    receiver,
                    new ChunkReader(containers, container));
        } catch (RuntimeException e) {
            container.endExport();
            throw e;
        }
        receiver.setOnReadyHandler(call::send);
        receiver.setOnCancelHandler(call::close);
        call.send();
    }

    private static ExportedReplica describe(Container container, ExportRequest request, String selfUuid) {
        if (container.isDamaged() && !request.getOneBlock()) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged here", container.id());
        }
        if (container.state() != ContainerState.CONTAINER_CLOSED
                && container.state() != ContainerState.CONTAINER_QUASI_CLOSED
                && !container.isDamaged()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d is %s; only a closed one can be copied", container.id(), container.state());
        }
        if (container.stats().getBcsid() < request.getBcsid()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d lacks blocks here: it is at commit %d, not %d",
                    container.id(), container.stats().getBcsid(), request.getBcsid());
        }
        Provenance from = container.provenance();
        return ExportedReplica.newBuilder()
                .setState(container.state())
                .setPipelineId(container.pipelineId())
                .setCreatedMillis(container.createdMillis())
                .setOrigin(from.origin().isEmpty() ? selfUuid : from.origin())
                .setIncomplete(from.incomplete())
                .setLogTerm(from.logTerm())
                .setLogIndex(from.logIndex())
                .setStats(container.stats())
                .build();
    }

    private synchronized void send() {
        try {
            while (!closed && receiver.isReady()) {
                if (!sendNext()) {
                    close();
                    receiver.onCompleted();
                }
            }
        } catch (OzoneException e) {
            close();
            Rpc.fail(receiver, e);
        }
    }

    private synchronized void close() {
        if (!closed) {
            closed = true;
            container.endExport();
        }
    }

    private boolean hasNext() {
        return blocks.hasNext() && (!request.getOneBlock() || blocks.peek().localId() == request.getFromLocalId());
    }

    /** Returns whether more replies follow. */
private boolean sendNext() {
        ExportReply.Builder reply = ExportReply.newBuilder();
        if (!begun) {
            begun = true;
            receiver.onNext(reply.setReplica(replica).build());
return true;
        }
        List<ChunkRow> chunks = new ArrayList<>();
        long bytes = 0;
        while (bytes < REPLY_BYTES && hasNext()) {
            CommittedBlocks.Row row = blocks.peek();
            int first = sentChunks;
            while (sentChunks < row.block().getChunksCount() && bytes < REPLY_BYTES) {
                ChunkRow chunk = row.block().getChunks(sentChunks++);
                chunks.add(chunk);
                bytes += chunk.getExtent().getLength();
            }
            ExportedBlock.Builder block =
                    ExportedBlock.newBuilder().setLocalId(row.localId()).setChunks(sentChunks - first);
            if (first == 0) {
                block.setRow(row.block());
            }
            reply.addBlocks(block);
            if (sentChunks == row.block().getChunksCount()) {
                blocks.next();
                sentChunks = 0;
            }
        }
        pace.await(bytes, !request.getUrgent() && container.volume().servesClients());
        SharedBuffer data = CallData.allocate(Math.toIntExact(bytes));
reader.read(chunks, data.bytes());
CallData.send(receiver, reply.setEnd(reply.getBlocksCount() == 0).build(), data);
return !reply.getEnd();
}

}
