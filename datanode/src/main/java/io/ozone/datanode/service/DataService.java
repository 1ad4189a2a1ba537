package io.ozone.datanode.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.SegmentRows;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.wire.Block;
import io.ozone.wire.datanode.DamageReport;
import io.ozone.wire.datanode.DamageReportReply;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.EchoReply;
import io.ozone.wire.datanode.EchoRequest;
import io.ozone.wire.datanode.FindEndReply;
import io.ozone.wire.datanode.FindEndRequest;
import io.ozone.wire.datanode.GetBlockReply;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * The data service. It listens before the datanode knows its cluster id; until {@link #serve} it answers
 * NOT_READY.
 */
public final class DataService extends DatanodeDataGrpc.DatanodeDataImplBase {
    private static final int MAX_ECHO_BYTES = 16 << 20;

    private final ByteBudget budget;
    private final ClientDelay delay;
    private volatile Backend backend;

    /** @param writer null while the pipelines start */
    private record Backend(Containers containers, Pipelines pipelines, ChunkWriter writer, LongConsumer suspects) {}

    /**
     * @param pendingBytes chunk bytes that may wait for replication at a time
     * @param delay is told how long clients wait
     */
    public DataService(long pendingBytes, ClientDelay delay) {
        this.budget = new ByteBudget(pendingBytes);
        this.delay = delay;
    }

    /** Serves reads of the containers that are found, while the others are loaded. */
    public void serveReads(Containers containers) {
        backend = new Backend(containers, null, null, suspect -> {});
    }

    /** @param suspects takes the containers of which clients have received bad data */
    public void serve(Containers containers, Pipelines pipelines, LongConsumer suspects) {
        backend = new Backend(containers, pipelines, new ChunkWriter(pipelines, budget, delay), suspects);
    }

    private boolean isServing() {
        Backend current = backend;
        return current != null && current.writer != null;
    }

    /** Chunk bytes that wait for replication. */
    public long pendingBytes() {
        return budget.taken();
    }

    private Backend backend() {
        Backend current = backend;
        if (current == null) {
            throw ErrorCode.NOT_READY.failure(
                    "This datanode has not learnt its cluster id from Storage Container Manager yet");
        }
        return current;
    }

    private ChunkWriter writer() {
        ChunkWriter writer = backend().writer;
        if (writer == null) {
            throw ErrorCode.NOT_READY.failure("This datanode is starting; write to another one");
        }
        return writer;
    }

    @Override
    public void write(WriteRequest request, StreamObserver<WriteReply> replies) {
        try {
            if (!request.getEndOfBlock()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "Write takes a whole block; send the chunks of a longer one with WriteStream");
            }
            answer(replies, writer().write(request, () -> {}));
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    @Override
    public StreamObserver<WriteRequest> writeStream(StreamObserver<WriteReply> replies) {
        try {
            return WriteStreamCall.open(writer(), replies);
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
            return new Ignoring();
        }
    }

    @Override
    public void read(ReadRequest request, StreamObserver<ReadReply> replies) {
        try {
            ReadCall.start(
                    container(request.getBlock(), request.getReplicaIndex()),
                    request,
                    (ServerCallStreamObserver<ReadReply>) replies,
                    delay,
                    backend().suspects);
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    @Override
    public void getBlock(GetBlockRequest request, StreamObserver<GetBlockReply> replies) {
        try {
            Block block = request.getBlock();
            Rpc.reply(
                    replies,
                    GetBlockReply.newBuilder()
                            .setBlock(new SegmentRows(container(block, request.getReplicaIndex()), block).joined())
                            .build());
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    @Override
    public void findEnd(FindEndRequest request, StreamObserver<FindEndReply> replies) {
        try {
            if (!isServing()) {
                throw ErrorCode.NOT_READY.failure("This datanode is starting");
            }
            answer(replies, FindEndCall.answer(container(request.getBlock(), 0), backend().pipelines, request));
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    private static <T> void answer(StreamObserver<T> replies, CompletableFuture<T> result) {
        // Without a handler, gRPC throws when a reply follows a cancelled call.
        ((ServerCallStreamObserver<T>) replies).setOnCancelHandler(() -> {});
        var unused = result.whenComplete((reply, failure) -> {
            if (failure != null) {
                Rpc.fail(replies, failure);
            } else {
                Rpc.reply(replies, reply);
            }
        });
    }

    @Override
    public void reportDamage(DamageReport request, StreamObserver<DamageReportReply> replies) {
        try {
            backend().suspects.accept(request.getBlock().getContainerId());
            Rpc.reply(replies, DamageReportReply.getDefaultInstance());
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    private Container container(Block block, int replicaIndex) {
        return backend().containers.get(block.getId().getContainerId(), replicaIndex);
    }

    @Override
    public void echo(EchoRequest request, StreamObserver<EchoReply> replies) {
        int size = request.getReplySize();
        if (size < 0 || size > MAX_ECHO_BYTES) {
            Rpc.fail(
                    replies,
                    ErrorCode.INVALID_ARGUMENT.failure(
                            "An echo of %d bytes is too large; ask for up to %d", size, MAX_ECHO_BYTES));
            return;
        }
        ByteString payload = size == 0 ? request.getPayload() : UnsafeByteOperations.unsafeWrap(new byte[size]);
        Rpc.reply(replies, EchoReply.newBuilder().setPayload(payload).build());
    }

    /** Ignores the requests of a call that was answered with an error. */
    private static final class Ignoring implements StreamObserver<WriteRequest> {
        @Override
        public void onNext(WriteRequest request) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
