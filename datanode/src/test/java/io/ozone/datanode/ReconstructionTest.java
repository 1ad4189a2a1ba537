package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.PipelineReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last of six datanodes computes the second index of a container. */
class ReconstructionTest {
    private static final Replication CODE = Schemes.parse("rs-3-2-512k");
    private static final int TARGET = 5;
    private static final int INDEX = 2;

    /** The second index has nothing of the first block. */
    private static final List<Integer> LENGTHS = List.of(100, 5_000, 300_000);

    private static final AtomicInteger CONTAINERS = new AtomicInteger();
    private static Datanodes nodes;
    private static Pipeline pipeline;

    private final long container = CONTAINERS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) {
        nodes = new Datanodes(directory, TARGET + 1, Map.of("hdds.container.scrub.enabled", "false"));
        Pipeline.Builder striped =
                Pipeline.newBuilder().setId(UUID.randomUUID().toString()).setReplication(CODE);
        IntStream.range(0, TARGET)
                .forEach(i -> striped.addMembers(nodes.server(i).self()).addReplicaIndexes(i + 1));
        pipeline = striped.build();
        pipeline.getMembersList()
                .forEach(member -> nodes.scm.send(
                        member.getUuid(),
                        DatanodeCommand.newBuilder().setCreatePipeline(pipeline).build()));
        pipeline.getMembersList()
                .forEach(member -> Datanodes.await()
                        .until(() -> nodes.scm
                                .pipeline(member.getUuid(), pipeline.getId())
                                .filter(PipelineReport::getLeader)
                                .isPresent()));
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    /** The requests for a block of one stripe. */
    private List<WriteRequest> shards(int localId, int length, boolean wrongParity) {
        StripeLayout layout = new StripeLayout(CODE.getCode(), length);
        List<ByteBuffer> cells = IntStream.rangeClosed(1, 5)
                .mapToObj(index -> ByteBuffer.allocate(layout.width(0))
                        .put(
                                0,
                                Datanodes.data(layout.cellLength(0, index), 10L * localId + index)
                                        .toByteArray()))
                .toList();
        if (!wrongParity) {
            Coder.of(CODE.getCode(), List.of(1, 2, 3), List.of(4, 5)).compute(cells.subList(0, 3), cells.subList(3, 5));
        }
        Stripes.Builder stripes = Stripes.newBuilder().setLength(length);
        List<WriteRequest.Builder> requests = new ArrayList<>();
        for (int index = 1; index <= 5; index++) {
            WriteRequest request = Datanodes.chunk(
                    pipeline,
                    container,
                    localId,
                    0,
                    ByteString.copyFrom(cells.get(index - 1), layout.cellLength(0, index)),
                    true);
            CRC32C checksum = new CRC32C();
            checksum.update(request.getChecksum().getValues().toByteArray());
            stripes.addShardChecksums((int) checksum.getValue());
            requests.add(request.toBuilder().setReplicaIndex(index));
        }
        return requests.stream()
                .map(request -> request.setStripes(stripes).build())
                .toList();
    }

    private static DatanodeDataGrpc.DatanodeDataBlockingStub data(int node) {
        return DatanodeDataGrpc.newBlockingStub(
                nodes.channels().to(nodes.server(node).address()));
    }

    private static void write(List<WriteRequest> shards) {
        shards.forEach(shard -> data(shard.getReplicaIndex() - 1).write(shard));
    }

    private void fillAndClose() {
        IntStream.range(0, LENGTHS.size()).forEach(i -> write(shards(i + 1, LENGTHS.get(i), false)));
        for (int i = 0; i < TARGET; i++) {
            nodes.scm.send(
                    nodes.server(i).uuid(),
                    DatanodeCommand.newBuilder()
                            .setCloseContainer(CloseContainerCommand.newBuilder()
                                    .setContainerId(container)
                                    .setPipelineId(pipeline.getId()))
                            .build());
            ContainerLifeTest.awaitState(nodes, i, container, ContainerState.CONTAINER_CLOSED);
        }
    }

    private BlockRow row(int node, int index, int localId) {
        return data(node)
                .getBlock(GetBlockRequest.newBuilder()
                        .setBlock(Datanodes.block(container, localId, 0, 1))
                        .setReplicaIndex(index)
                        .build())
                .getBlock();
    }

    private void damage(int index, int localId) throws IOException {
        try (FileChannel file = FileChannel.open(
                ContainerLifeTest.find(nodes.homes.get(index - 1), container + ".data"), StandardOpenOption.WRITE)) {
            file.write(
                    ByteBuffer.allocate(50),
                    row(index - 1, index, localId).getChunks(0).getExtent().getPosition());
        }
    }

    /** Returns why it has failed. */
    private Optional<String> compute() {
        CopyContainerCommand.Builder copy = CopyContainerCommand.newBuilder()
                .setContainerId(container)
                .setReplicaIndex(INDEX)
                .setCode(CODE.getCode())
                .setUrgent(true);
        List.of(1, 3, 4, 5)
                .forEach(index -> copy.addShardsBuilder()
                        .setDatanode(nodes.server(index - 1).self())
                        .setReplicaIndex(index)
                        .setWhole(true));
        nodes.scm.send(
                nodes.server(TARGET).uuid(),
                DatanodeCommand.newBuilder().setCopyContainer(copy).build());
        Datanodes.await().until(() -> report().isPresent() || nodes.scm.failedCopies.containsKey(container));
        return Optional.ofNullable(nodes.scm.failedCopies.get(container));
    }

    private Optional<ContainerReport> report() {
        return nodes.scm.container(nodes.server(TARGET).uuid(), container);
    }

    @Test
    void sourcesThatAreDamagedInDifferentBlocksGiveEveryShardAlsoAnEmptyOne() throws IOException {
        write(shards(9, 50_000, false).subList(0, 3));
        fillAndClose();
        damage(1, 1);
        damage(4, 2);
        damage(5, 3);

        assertThat(compute()).isEmpty();

        assertThat(report().orElseThrow().getKeyCount())
                .as("without the block that was never acknowledged")
                .isEqualTo(LENGTHS.size());
        nodes.server(TARGET).kill();
        nodes.restart(TARGET);
        for (int i = 0; i < LENGTHS.size(); i++) {
            ByteString written =
                    shards(i + 1, LENGTHS.get(i), false).get(INDEX - 1).getData();
            List<ByteString> read = new ArrayList<>();
            data(TARGET)
                    .read(ReadRequest.newBuilder()
                            .setBlock(Datanodes.block(container, i + 1, 0, 1))
                            .setReplicaIndex(INDEX)
                            .setLength(row(TARGET, INDEX, i + 1).getLength())
                            .build())
                    .forEachRemaining(reply -> read.add(reply.getData()));
            assertThat(ByteString.copyFrom(read)).isEqualTo(written);
        }
    }

    @Test
    void aRepairThatStallsLeavesNoHalfFilledReplicaAndNoWriteMakesOne() throws IOException {
        fillAndClose();
        damage(1, 3);
        damage(4, 3);

        assertThat(compute()).get().asString().contains("fewer than 3 shards of block 3");

        assertThatThrownBy(() -> data(TARGET).write(shards(3, 100, false).get(INDEX - 1)))
                .hasMessageContaining("not in pipeline");
        assertThatThrownBy(() -> row(TARGET, INDEX, 2)).hasMessageContaining("no replica");
        assertThat(ContainerLifeTest.find(nodes.homes.get(TARGET), "incoming-containers"))
                .isEmptyDirectory();
    }

    @Test
    void aShardThatComesOutDifferentFromTheWrittenOneIsNotKept() {
        write(shards(9, 50_000, true));
        fillAndClose();

        assertThat(compute()).get().asString().contains("block 9 is not the one that was written");
    }
}
