package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteBlocksCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.ReconcileContainerCommand;
import io.ozone.wire.scm.ShardSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last of six datanodes computes the second index of a container. Tests restart it, so they run in turn. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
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
    /** The index whose datanode does not answer; 0 = none. */
    private int silent;

    private int portOfSilent = FreePort.on("127.0.0.1");
    /** The indexes that SCM does not call whole. */
    private List<Integer> notWhole = List.of();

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
        return compute(CODE);
    }

    private Optional<String> compute(Replication code) {
        return compute(code, List.of(1, 3, 4, 5));
    }

    private Optional<String> compute(Replication code, List<Integer> sources) {

        CopyContainerCommand.Builder copy = CopyContainerCommand.newBuilder()
                .setContainerId(container)
                .setReplicaIndex(INDEX)
                .setCode(code.getCode())
                .setUrgent(true);
        sources.forEach(index -> copy.addShardsBuilder()
                .setDatanode(
                        index == silent
                                ? nodes.server(index - 1).self().toBuilder()
                                        .setReplicationPort(portOfSilent)
                                        .build()
                                : nodes.server(index - 1).self())
                .setReplicaIndex(index)
                .setWhole(!notWhole.contains(index)));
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
            assertThat(read(TARGET, i + 1)).isEqualTo(written);
        }
    }

    @Test
    void aBlockOfTwoWritersIsComputedAlthoughOneIndexHasDeletedIt() {
        List<WriteRequest> first = shards(8, 900_000, false);
        write(first);
        assertThatThrownBy(() -> write(shards(8, 50_000, false).subList(4, 5))).hasMessageContaining("other bytes");
        fillAndClose();
        DeletedBlocksTx.Builder deletion = DeletedBlocksTx.newBuilder()
                .setId(container)
                .setContainerId(container)
                .addLocalIds(8);
        nodes.scm.send(
                nodes.server(0).uuid(),
                DatanodeCommand.newBuilder()
                        .setDeleteBlocks(DeleteBlocksCommand.newBuilder().addTransactions(deletion))
                        .build());
        Datanodes.await().until(() -> report(1).getDeletedTransaction() == container);

        assertThat(compute()).isEmpty();

        assertThat(read(TARGET, 8)).isEqualTo(first.get(INDEX - 1).getData());
        assertThat(row(TARGET, INDEX, 8).getContested()).isTrue();
    }

    @Test
    void aContainerThatWasAdoptedWithAnotherCodeLosesNoBlocks() {
        fillAndClose();

        assertThat(compute(Schemes.parse("xor-2-1-512k"))).get().asString().contains("container adopt");
        assertThat(report()).isEmpty();
    }

    @Test
    void aSourceThatHasLostARowDoesNotProveThatTheBlockWasNeverAcknowledged() {
        fillAndClose();
        nodes.server(0).close();
        ReconcileTest.changeRows(
                nodes, 0, (volume, batch) -> batch.delete(VolumeTables.BLOCKS, RowKey.of(container, 2)));
        nodes.restart(0);
        // The next test writes to this pipeline.
        WriteRequest.Builder probe = shards(1, 100, false).get(0).toBuilder();
        probe.getBlockBuilder().setContainerId(CONTAINERS.incrementAndGet());
        Datanodes.await().ignoreExceptions().untilAsserted(() -> write(List.of(probe.build())));

        assertThat(compute(CODE, List.of(1, 3, 4))).isEmpty();

        assertThat(report().orElseThrow().getLostBlocksList()).containsExactly(2L);
        assertThat(report().orElseThrow().getKeyCount()).isEqualTo(2);
        ContainerLifeTest.awaitState(nodes, 0, container, ContainerState.CONTAINER_UNHEALTHY);
    }

    @Test
    void aSourceThatIsDamagedAtALaterPageProvesNoAbsence() throws IOException {
        fillAndClose();
        damage(4, 2);
        notWhole = List.of(4);

        assertThat(computeWithPages(firstPage(1), lastPage(ContainerState.CONTAINER_UNHEALTHY, 3)))
                .isEmpty();

        assertThat(report().orElseThrow().getLostBlocksList()).containsExactly(2L);
    }

    @Test
    void noReplicaIsMadeWhenTheOnlyListTurnsOutDamaged() throws IOException {
        fillAndClose();
        notWhole = List.of(3, 4, 5);

        assertThat(computeWithPages(firstPage(1), lastPage(ContainerState.CONTAINER_UNHEALTHY, 3)))
                .get()
                .asString()
                .contains("intact any more");
    }

    @Test
    void aListedBlockThatIsGoneIsNotTakenForDeleted() throws IOException {
        fillAndClose();
        damage(4, 2);

        assertThat(computeWithPages(firstPage(2), lastPage(ContainerState.CONTAINER_CLOSED, 3)))
                .get()
                .asString()
                .contains("has lost block 2");
    }

    @Test
    void aBlockThatIsDeletedAfterItWasListedIsNotLost() throws IOException {
        fillAndClose();
        damage(4, 2);
        ListBlocksReply.Builder later = lastPage(ContainerState.CONTAINER_CLOSED, 2);
        later.getBlocksBuilder(0).setDeleted(true);

        assertThat(computeWithPages(firstPage(2), later)).isEmpty();

        assertThat(report().orElseThrow().getLostBlocksList()).isEmpty();
    }

    private static ListBlocksReply.Builder firstPage(long localId) {
        return lastPage(ContainerState.CONTAINER_CLOSED, localId).setTruncated(true);
    }

    private static ListBlocksReply.Builder lastPage(ContainerState state, long localId) {
        ListBlocksReply.Builder page = ListBlocksReply.newBuilder().setState(state);
        page.addBlocksBuilder().setLocalId(localId);
        return page;
    }

    /** The first index lists these pages, and then finds no block. */
    private Optional<String> computeWithPages(ListBlocksReply.Builder first, ListBlocksReply.Builder later)
            throws IOException {
        Server source = NettyServerBuilder.forAddress(
                        new InetSocketAddress(nodes.server(0).self().getHost(), 0))
                .addService(new DatanodeCopiesGrpc.DatanodeCopiesImplBase() {
                    @Override
                    public void listBlocks(ListBlocksRequest request, StreamObserver<ListBlocksReply> replies) {
                        Rpc.reply(replies, (request.getFromLocalId() == 0 ? first : later).build());
                    }

                    @Override
                    public void export(ExportRequest request, StreamObserver<ExportReply> replies) {
                        Rpc.fail(replies, ErrorCode.BLOCK_NOT_FOUND.failure("There is no such block"));
                    }
                })
                .build()
                .start();
        try {
            silent = 1;
            portOfSilent = source.getPort();
            return compute();
        } finally {
            source.shutdownNow();
        }
    }

    @Test
    void tooFewSourcesGiveNoReplicaWhoseBlocksAreAllLost() {
        fillAndClose();

        assertThat(compute(CODE, List.of(1, 3))).get().asString().contains("only 2 of the 3");
        assertThat(report()).isEmpty();
    }

    @Test
    void aBlockThatCantBeComputedIsReportedAndTheOthersAreRepaired() throws IOException {
        fillAndClose();
        damage(1, 2);
        damage(4, 2);
        assertThat(compute()).isEmpty();
        assertThat(report().orElseThrow().getLostBlocksList()).containsExactly(2L);
        assertThat(report().orElseThrow().getKeyCount()).isEqualTo(2);
        assertThat(row(TARGET, INDEX, 3).getLength()).isPositive();

        // A later repair must not take the new replica for a witness that the block was never acknowledged.
        nodes.scm.send(
                nodes.server(2).uuid(),
                DatanodeCommand.newBuilder()
                        .setDeleteReplica(DeleteReplicaCommand.newBuilder()
                                .setContainerId(container)
                                .addSurvivors(ShardSource.newBuilder()
                                        .setDatanode(nodes.server(4).self())
                                        .setReplicaIndex(5)))
                        .build());
        Datanodes.await()
                .until(() ->
                        nodes.scm.container(nodes.server(2).uuid(), container).isEmpty());
        CopyContainerCommand.Builder third = CopyContainerCommand.newBuilder()
                .setContainerId(container)
                .setReplicaIndex(3)
                .setCode(CODE.getCode());
        third.addShardsBuilder()
                .setDatanode(nodes.server(TARGET).self())
                .setReplicaIndex(INDEX)
                .setWhole(true);
        third.addShardsBuilder()
                .setDatanode(nodes.server(4).self())
                .setReplicaIndex(5)
                .setWhole(true);
        third.addShardsBuilder().setDatanode(nodes.server(0).self()).setReplicaIndex(1);
        nodes.scm.send(
                nodes.server(2).uuid(),
                DatanodeCommand.newBuilder().setCopyContainer(third).build());
        ContainerLifeTest.awaitState(nodes, 2, container, ContainerState.CONTAINER_CLOSED);
        assertThat(report(3).getLostBlocksList()).containsExactly(2L);

        nodes.scm.send(
                nodes.server(TARGET).uuid(),
                DatanodeCommand.newBuilder()
                        .setDeleteBlocks(DeleteBlocksCommand.newBuilder()
                                .addTransactions(DeletedBlocksTx.newBuilder()
                                        .setId(container)
                                        .setContainerId(container)
                                        .addLocalIds(2)))
                        .build());
        Datanodes.await().until(() -> report().orElseThrow().getLostBlocksCount() == 0);
    }

    @Test
    void aMergeComputesTheShardsThatAnIndexLacksAndLeavesTheRestOfAFailedWrite() {
        List<WriteRequest> onFour = new ArrayList<>(shards(8, 900_000, false));
        WriteRequest missing = onFour.remove(INDEX - 1);
        write(onFour);
        write(shards(9, 50_000, false).subList(3, 5));
        fillAndClose();
        assertThat(report(INDEX).getDataChecksum()).isNotEqualTo(report(1).getDataChecksum());

        reconcile(INDEX - 1, true);
        Datanodes.await()
                .until(() -> report(INDEX).getDataChecksum() == report(1).getDataChecksum());
        assertThat(read(INDEX - 1, 8)).isEqualTo(missing.getData());
        assertThat(report(INDEX).getKeyCount()).isEqualTo(LENGTHS.size() + 1);
    }

    @Test
    void twoSourcesOfOneIndexDontMakeTheRestOfAFailedWriteALoss() {
        List<WriteRequest> shards = shards(8, 1_500_000, false);
        write(List.of(shards.get(0), shards.get(2)));
        fillAndClose();

        assertThat(compute(CODE, List.of(1, 1, 3, 4, 5))).isEmpty();

        assertThat(report().orElseThrow().getLostBlocksList()).isEmpty();
    }

    /** Otherwise it would later be taken for a witness that the block was never acknowledged. */
    @Test
    void anIndexThatLacksALostBlockLearnsOfTheLossInAMerge() {
        List<WriteRequest> shards = shards(8, 900_000, false);
        write(List.of(shards.get(0), shards.get(2)));
        fillAndClose();
        notWhole = List.of(4);
        assertThat(compute(CODE, List.of(1, 3, 4))).isEmpty();
        assertThat(report().orElseThrow().getLostBlocksList()).containsExactly(8L);

        ReconcileContainerCommand.Builder merge = ReconcileContainerCommand.newBuilder()
                .setContainerId(container)
                .setCode(CODE.getCode())
                .setMergeOnly(true)
                .addAllPeerIndexes(List.of(1, INDEX, 3));
        List.of(0, TARGET, 2).forEach(node -> merge.addPeers(nodes.server(node).self()));
        nodes.scm.send(
                nodes.server(3).uuid(),
                DatanodeCommand.newBuilder().setReconcileContainer(merge).build());

        Datanodes.await().until(() -> report(4).getLostBlocksList().equals(List.of(8L)));
    }

    @Test
    void aDamagedShardIsRepairedInPlace() throws IOException {
        fillAndClose();
        damage(INDEX, 3);
        damage(4, 2);
        reconcile(INDEX - 1, false);
        Datanodes.await()
                .ignoreExceptions()
                .until(() -> read(INDEX - 1, 3)
                        .equals(shards(3, LENGTHS.get(2), false).get(INDEX - 1).getData()));
    }

    /** Without the mark, it would be taken for a witness that the block was never acknowledged. */
    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void aMendedIndexReportsABlockAsLostUnlessAnIntactIndexLacksItToo(int damaged, boolean lost) throws IOException {
        List<WriteRequest> shards = shards(8, 900_000, false);
        write(List.of(shards.get(0), shards.get(2)));
        fillAndClose();
        for (int i = 0; i < damaged; i++) {
            int index = List.of(INDEX, 4, 5).get(i);
            damage(index, 3 - i);
            nodes.scm.send(
                    nodes.server(index - 1).uuid(),
                    DatanodeCommand.newBuilder()
                            .setReconcileContainer(ReconcileContainerCommand.newBuilder()
                                    .setContainerId(container)
                                    .setCode(CODE.getCode()))
                            .build());
            ContainerLifeTest.awaitState(nodes, index - 1, container, ContainerState.CONTAINER_UNHEALTHY);
        }

        // A command is dropped while the one before it still runs.
        Datanodes.await().until(() -> {
            reconcile(INDEX - 1, false);
            return report(INDEX).getState() == ContainerState.CONTAINER_CLOSED;
        });

        assertThat(report(INDEX).getLostBlocksList()).isEqualTo(lost ? List.of(8L) : List.of());
    }

    @Test
    void aRepairInPlaceLeavesAShardAloneWhoseIndexIsUnknown() throws IOException {
        fillAndClose();
        assertThat(compute()).isEmpty();
        Path descriptor = ContainerLifeTest.find(nodes.homes.get(TARGET), container + ".container");
        nodes.server(TARGET).kill();
        Files.writeString(descriptor, "unreadable");
        nodes.restart(TARGET);
        ContainerLifeTest.awaitState(nodes, TARGET, container, ContainerState.CONTAINER_UNHEALTHY);
        String uuid = nodes.server(TARGET).uuid();
        long reports = nodes.scm.reports(uuid, container);

        reconcile(TARGET, false);

        Datanodes.await().until(() -> nodes.scm.reports(uuid, container) > reports);
        assertThat(descriptor).hasContent("unreadable");
    }

    private ContainerReport report(int index) {
        return nodes.scm.container(nodes.server(index - 1).uuid(), container).orElseThrow();
    }

    private ByteString read(int node, int localId) {
        List<ByteString> read = new ArrayList<>();
        data(node)
                .read(ReadRequest.newBuilder()
                        .setBlock(Datanodes.block(container, localId, 0, 1))
                        .setReplicaIndex(INDEX)
                        .setLength(row(node, INDEX, localId).getLength())
                        .build())
                .forEachRemaining(reply -> read.add(reply.getData()));
        return ByteString.copyFrom(read);
    }

    private void reconcile(int node, boolean mergeOnly) {
        ReconcileContainerCommand.Builder command = ReconcileContainerCommand.newBuilder()
                .setContainerId(container)
                .setCode(CODE.getCode())
                .setMergeOnly(mergeOnly);
        List.of(1, 3, 4, 5)
                .forEach(index ->
                        command.addPeers(nodes.server(index - 1).self()).addPeerIndexes(index));
        nodes.scm.send(
                nodes.server(node).uuid(),
                DatanodeCommand.newBuilder().setReconcileContainer(command).build());
    }

    /** The fifth index lacks block 4, as if it had lost its rows. That must not make the block optional. */
    @Test
    void aRepairThatStallsLeavesNoHalfFilledReplicaAndNoWriteMakesOne() throws IOException {
        write(shards(4, 5_000, false).subList(0, 4));
        fillAndClose();
        // A source that fails without saying that it is damaged may work at the next attempt.
        silent = 4;
        assertThat(compute()).get().asString().contains("fewer than 3 shards of block 4");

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

        assertThat(compute()).isEmpty();
        assertThat(report().orElseThrow().getLostBlocksList()).containsExactly(9L);
        assertThat(report().orElseThrow().getKeyCount()).isEqualTo(LENGTHS.size());
    }

    @Test
    void aSegmentWhoseShardsNameDifferentStartsIsNotComputed() {
        write(shards(9, 50_000, false).stream()
                .map(shard -> shard.toBuilder()
                        .setSegment(1)
                        .setSegmentStart(shard.getReplicaIndex())
                        .build())
                .toList());
        fillAndClose();

        assertThat(compute()).isEmpty();
        assertThat(report().orElseThrow().getKeyCount()).isEqualTo(LENGTHS.size());
    }
}
