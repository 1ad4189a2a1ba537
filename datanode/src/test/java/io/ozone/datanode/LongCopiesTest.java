package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ExportedBlock;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.scm.DatanodeCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies from a source that counts what it is asked for. */
@Tag("slow")
class LongCopiesTest {
    private static final int BLOCKS = 24;
    private static final ByteString DATA = Datanodes.data(1 << 20, 1);

    @TempDir
    Path directory;

    private final List<Long> firstBlocks = new CopyOnWriteArrayList<>();
    /** So many calls fail before the last block. */
    private final AtomicInteger failures = new AtomicInteger();

    private Server source;
    private boolean urgent;

    @BeforeEach
    void start() throws IOException {
        source = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new DatanodeCopiesGrpc.DatanodeCopiesImplBase() {
                    @Override
                    public void export(ExportRequest request, StreamObserver<ExportReply> replies) {
                        send(request, replies);
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        source.shutdownNow();
    }

    private void send(ExportRequest request, StreamObserver<ExportReply> replies) {
        firstBlocks.add(request.getFromLocalId());
        replies.onNext(ExportReply.newBuilder()
                .setReplica(ExportedReplica.newBuilder().setState(ContainerState.CONTAINER_CLOSED))
                .build());
        BlockRow.Builder row = BlockRow.newBuilder().setLength(DATA.size());
        row.addChunksBuilder().getExtentBuilder().setLength(DATA.size());
        for (long id = Math.max(1, request.getFromLocalId()); id <= BLOCKS; id++) {
            if (id == BLOCKS && failures.getAndDecrement() > 0) {
                Rpc.fail(replies, ErrorCode.NOT_READY.failure("restarting"));
                return;
            }
            replies.onNext(ExportReply.newBuilder()
                    .addBlocks(ExportedBlock.newBuilder()
                            .setLocalId(id)
                            .setRow(row)
                            .setChunks(1))
                    .setData(DATA)
                    .build());
        }
        Rpc.reply(replies, ExportReply.newBuilder().setEnd(true).build());
    }

    private void copy(Datanodes nodes, long container) {
        DatanodeCommand.Builder command = DatanodeCommand.newBuilder();
        command.getCopyContainerBuilder()
                .setContainerId(container)
                .setUrgent(urgent)
                .setUsedBytes(BLOCKS << 20)
                .addSourcesBuilder()
                .setHost("127.0.0.1")
                .setReplicationPort(source.getPort());
        nodes.scm.send(nodes.server(0).uuid(), command.build());
    }

    private static boolean has(Datanodes nodes, long container) {
        return nodes.scm.container(nodes.server(0).uuid(), container).isPresent();
    }

    @Test
    void aCopyKeepsWhatItHasWhileItsSourceRestarts() {
        failures.set(4);
        try (Datanodes nodes = new Datanodes(directory, 1, Map.of())) {
            copy(nodes, 1);
            Datanodes.await().until(() -> has(nodes, 1) || !nodes.scm.failedCopies.isEmpty());
            assertThat(firstBlocks).containsExactly(0L, 24L, 24L, 24L, 24L);
            assertThat(nodes.scm
                            .container(nodes.server(0).uuid(), 1)
                            .orElseThrow()
                            .getKeyCount())
                    .isEqualTo(BLOCKS);
        }
    }

    @Test
    void anUrgentCopyIsNotDiscardedForOneThatWaitsForTheSameSource() {
        failures.set(5);
        urgent = true;
        try (Datanodes nodes = new Datanodes(directory, 1, Map.of("hdds.datanode.replication.streams.limit", "1"))) {
            copy(nodes, 1);
            copy(nodes, 2);
            Datanodes.await().until(() -> has(nodes, 2));

            assertThat(firstBlocks).containsExactly(0L, 24L, 24L, 24L, 24L, 24L, 0L);
        }
    }

    @Test
    void theOldestCopyGetsTheBandwidth() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 1, Map.of("ozone.datanode.replication.bandwidth", "4MB"))) {
            LongStream.rangeClosed(1, 3).forEach(container -> copy(nodes, container));
            Datanodes.await().until(() -> has(nodes, 1));
            assertThat(Files.size(ContainerLifeTest.find(directory, "3.data"))).isLessThan((BLOCKS << 20) / 2);
        }
    }
}
