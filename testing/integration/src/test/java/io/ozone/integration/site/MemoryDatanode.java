package io.ozone.integration.site;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.om.FakeScm;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.FindEndReply;
import io.ozone.wire.datanode.FindEndRequest;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The one datanode behind all pipelines of a {@link FakeScm}. It has no socket, and never fails. */
public final class MemoryDatanode extends DatanodeDataGrpc.DatanodeDataImplBase implements AutoCloseable {
    /** Tests run at the same time in one JVM, where each datanode needs a name of its own. */
    private static final AtomicInteger STARTED = new AtomicInteger();

    /** The chunks of each block, by their offsets in it. */
    private final Map<BlockId, NavigableMap<Long, WriteRequest>> blocks = new HashMap<>();

    private final String address;
    private final Server server;
    private long index;

    public MemoryDatanode(FakeScm scm) throws IOException {
        int number = STARTED.incrementAndGet();
        scm.host = "127.77." + number / 250 % 250 + "." + (1 + number % 250);
        address = scm.host + ":9859";
        server = InProcessServerBuilder.forName(address)
                .directExecutor()
                .addService(this)
                .build()
                .start();
        Channels.localServerStarted(address);
    }

    @Override
    public void write(WriteRequest request, StreamObserver<WriteReply> replies) {
        Rpc.reply(replies, store(request));
    }

    @Override
    public StreamObserver<WriteRequest> writeStream(StreamObserver<WriteReply> replies) {
        return new StreamObserver<>() {
            @Override
            public void onNext(WriteRequest request) {
                replies.onNext(store(request));
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {
                replies.onCompleted();
            }
        };
    }

    private synchronized WriteReply store(WriteRequest request) {
        // The client uses its buffer again.
        ByteString data = ByteString.copyFrom(request.getData().toByteArray());
        if (!data.isEmpty()) {
            blocks.computeIfAbsent(request.getBlock(), any -> new TreeMap<>())
                    .put(
                            request.getSegmentStart() + request.getOffset(),
                            request.toBuilder().setData(data).build());
        }
        return WriteReply.newBuilder()
                .setAcknowledged(request.getOffset() + data.size())
                .setIndex(++index)
                .build();
    }

    /** Each chunk is shorter than a checksum's window, and so is sent whole. */
    @Override
    public synchronized void read(ReadRequest request, StreamObserver<ReadReply> replies) {
        NavigableMap<Long, WriteRequest> chunks = blocks.get(request.getBlock().getId());
        chunks.subMap(chunks.floorKey(request.getOffset()), request.getOffset() + request.getLength())
                .forEach((offset, chunk) -> replies.onNext(ReadReply.newBuilder()
                        .setOffset(offset)
                        .setChecksum(chunk.getChecksum())
                        .setData(chunk.getData())
                        .build()));
        replies.onCompleted();
    }

    @Override
    public synchronized void findEnd(FindEndRequest request, StreamObserver<FindEndReply> replies) {
        Map.Entry<Long, WriteRequest> last =
                blocks.get(request.getBlock().getId()).lastEntry();
        Block.Builder grown = request.getBlock().toBuilder()
                .setLaterSegments(last.getValue().getSegment())
                .setLength(last.getKey() + last.getValue().getData().size());
        Rpc.reply(
                replies,
                FindEndReply.newBuilder().setBlock(grown).setLeads(true).build());
    }

    @Override
    public void close() {
        Channels.localServerStopped(address);
        server.shutdownNow();
    }
}
