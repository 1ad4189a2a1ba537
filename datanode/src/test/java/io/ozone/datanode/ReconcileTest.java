package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.DamagedRows;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.DeletedBlockRow;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteBlocksCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.ReconcileContainerCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas on real datanodes that differ, and are made whole with each other's help. */
@Tag("slow")
class ReconcileTest {
    private static final long CONTAINER = 5;
    private static final Map<String, String> FAST = Map.of(
            "hdds.container.scrub.on.demand.volume.bytes.per.second", "0", "ozone.datanode.snapshot.interval", "100ms");
    private static final int[] SIZES = {10, 4_096, 100_000, 3_000_000, 0, 70_000, 200_000};

    @TempDir
    Path directory;

    private final List<Block> blocks = new ArrayList<>();

    /** A closed container of blocks 1, 2, … and one of two chunks, on the first two datanodes. */
    private void fill(Datanodes nodes) {
        Pipeline pipeline = nodes.pipeline(0, 1);
        for (int i = 0; i < SIZES.length; i++) {
            blocks.add(nodes.write(pipeline, CONTAINER, i + 1, data(i)));
        }
        ByteString first = Datanodes.data(2_000_000, 77);
        ByteString second = Datanodes.data(500_000, 78);
        long index = nodes.stream(
                pipeline,
                List.of(
                        Datanodes.chunk(pipeline, CONTAINER, 20, 0, first, false),
                        Datanodes.chunk(pipeline, CONTAINER, 20, first.size(), second, true)));
        blocks.add(Datanodes.block(CONTAINER, 20, first.size() + second.size(), index));
        DatanodeCommand close = close(pipeline);
        Datanodes.await().until(() -> {
            nodes.servers.forEach(server -> nodes.scm.send(server.uuid(), close));
            return isClosed(nodes, 0) && isClosed(nodes, 1);
        });
    }

    private static DatanodeCommand close(Pipeline pipeline) {
        return DatanodeCommand.newBuilder()
                .setCloseContainer(CloseContainerCommand.newBuilder()
                        .setContainerId(CONTAINER)
                        .setPipelineId(pipeline.getId()))
                .build();
    }

    private static ByteString data(int block) {
        return Datanodes.data(SIZES[block], block);
    }

    private static ContainerReport report(Datanodes nodes, int node) {
        return nodes.scm.container(nodes.server(node).uuid(), CONTAINER).orElse(ContainerReport.getDefaultInstance());
    }

    private static boolean isClosed(Datanodes nodes, int node) {
        return report(nodes, node).getState() == ContainerState.CONTAINER_CLOSED;
    }

    private static Path file(Datanodes nodes, int node) throws IOException {
        return ContainerLifeTest.find(nodes.homes.get(node), CONTAINER + ".data");
    }

    /** Changes some bytes of a block. */
    private static void damage(Datanodes nodes, int node, int block) throws IOException {
        ByteString all = ByteString.copyFrom(Files.readAllBytes(file(nodes, node)));
        ByteString start = data(block).substring(0, 10);
        int position = 0;
        while (!all.substring(position, position + 10).equals(start)) {
            position++;
        }
        try (FileChannel file = FileChannel.open(file(nodes, node), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), position + 5);
        }
    }

    private static void reconcile(Datanodes nodes, int node, int peer) {
        nodes.scm.send(
                nodes.server(node).uuid(),
                DatanodeCommand.newBuilder()
                        .setReconcileContainer(ReconcileContainerCommand.newBuilder()
                                .setContainerId(CONTAINER)
                                .addPeers(nodes.server(peer).self())
                                .setBcsid(report(nodes, peer).getBcsid()))
                        .build());
    }

    private static void deleteBlock(Datanodes nodes, int node, long transaction, long localId) {
        nodes.scm.send(
                nodes.server(node).uuid(),
                DatanodeCommand.newBuilder()
                        .setDeleteBlocks(DeleteBlocksCommand.newBuilder()
                                .addTransactions(DeletedBlocksTx.newBuilder()
                                        .setId(transaction)
                                        .setContainerId(CONTAINER)
                                        .addLocalIds(localId)))
                        .build());
        Datanodes.await()
                .until(() -> nodes.scm.deleted(nodes.server(node).uuid()).contains(transaction));
    }

    private static void awaitSameChecksum(Datanodes nodes) {
        Datanodes.await()
                .until(() -> isClosed(nodes, 0)
                        && isClosed(nodes, 1)
                        && report(nodes, 0).getDataChecksum() != 0
                        && report(nodes, 0).getDataChecksum()
                                == report(nodes, 1).getDataChecksum());
    }

    private void assertWhole(Datanodes nodes, int node) {
        for (int i = 0; i < blocks.size(); i++) {
            ByteString read = nodes.read(node, blocks.get(i), 0, blocks.get(i).getLength());
            assertThat(read).hasSize((int) blocks.get(i).getLength());
            if (i < SIZES.length) {
                assertThat(read).isEqualTo(data(i));
            }
        }
    }

    /** Changes the rows of a datanode that is not running. */
    static void changeRows(Datanodes nodes, int node, BiConsumer<Volume, Batch> change) {
        try (Volumes volumes = Volumes.open(
                List.of(nodes.homes.get(node).resolve("data")),
                FakeScm.CLUSTER,
                nodes.server(node).uuid(),
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1))) {
            Volume volume = volumes.working().get(0);
            Batch batch = volume.store().batch();
            change.accept(volume, batch);
            volume.store().write(batch);
        }
    }

    @Test
    void allDataIsMendedFromAnotherReplica() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            byte[] bad = new byte[(int) Files.size(file(nodes, 0))];
            Arrays.fill(bad, (byte) 1);
            Files.write(file(nodes, 0), bad, StandardOpenOption.WRITE);
            reconcile(nodes, 0, 1);
            reconcile(nodes, 1, 0);
            Datanodes.await().ignoreExceptions().untilAsserted(() -> assertWhole(nodes, 0));
            nodes.server(0).kill();
            nodes.restart(0);
            assertWhole(nodes, 0);
        }
    }

    /** No whole replica is left, so none could be copied. */
    @Test
    void replicasThatAreDamagedInDifferentPlacesMendEachOther() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            damage(nodes, 0, 2);
            damage(nodes, 1, 5);
            // Without a peer each one only finds out.
            for (int node = 0; node < 2; node++) {
                nodes.scm.send(
                        nodes.server(node).uuid(),
                        DatanodeCommand.newBuilder()
                                .setReconcileContainer(
                                        ReconcileContainerCommand.newBuilder().setContainerId(CONTAINER))
                                .build());
                ContainerLifeTest.awaitState(nodes, node, CONTAINER, ContainerState.CONTAINER_UNHEALTHY);
            }
            // The second one may list its blocks before the first one is whole.
            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                reconcile(nodes, 1, 0);
                return isClosed(nodes, 0) && isClosed(nodes, 1);
            });
            awaitSameChecksum(nodes);
            assertWhole(nodes, 0);
            assertWhole(nodes, 1);
        }
    }

    /** Nothing shows that it has all blocks. But a damaged replica is never copied, and this one is the last. */
    @Test
    void aLastReplicaWhoseDamageIsGoneCanBeCopiedAgainButIsNotCalledComplete() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            damage(nodes, 0, 2);
            DatanodeCommand alone = DatanodeCommand.newBuilder()
                    .setReconcileContainer(
                            ReconcileContainerCommand.newBuilder().setContainerId(CONTAINER))
                    .build();
            nodes.scm.send(nodes.server(0).uuid(), alone);
            ContainerLifeTest.awaitState(nodes, 0, CONTAINER, ContainerState.CONTAINER_UNHEALTHY);

            deleteBlock(nodes, 0, 31, 3);
            Datanodes.await().until(() -> {
                nodes.scm.send(nodes.server(0).uuid(), alone);
                return report(nodes, 0).getState() == ContainerState.CONTAINER_QUASI_CLOSED;
            });
            assertThat(report(nodes, 0).getIncomplete()).isTrue();
            assertThat(report(nodes, 0).getBcsid()).isZero();

            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                return isClosed(nodes, 0);
            });
        }
    }

    @Test
    void aFileThatHasLostOnlyDeletedBlocksAtItsEndIsRepaired() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            deleteBlock(nodes, 0, 31, 20);
            deleteBlock(nodes, 1, 31, 20);
            nodes.server(0).close();
            try (FileChannel file = FileChannel.open(file(nodes, 0), StandardOpenOption.WRITE)) {
                file.truncate(file.size() - 100_000);
            }
            nodes.restart(0);
            ContainerLifeTest.awaitState(nodes, 0, CONTAINER, ContainerState.CONTAINER_UNHEALTHY);

            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                return isClosed(nodes, 0);
            });
        }
    }

    @Test
    void aMissingDataFileIsWrittenAgain() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            nodes.server(0).close();
            Files.delete(file(nodes, 0));
            nodes.restart(0);
            ContainerLifeTest.awaitState(nodes, 0, CONTAINER, ContainerState.CONTAINER_UNHEALTHY);

            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                return isClosed(nodes, 0);
            });

            nodes.server(0).kill();
            nodes.restart(0);
            assertWhole(nodes, 0);
        }
    }

    @Test
    void aLostBlockIsFetchedAndSurvivesARestart() {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            nodes.server(0).close();
            changeRows(nodes, 0, (volume, batch) -> {
                RowKey key = RowKey.of(CONTAINER, 20);
                BlockRow lost = volume.store().get(VolumeTables.BLOCKS, key).orElseThrow();
                ContainerStats stats =
                        volume.store().get(VolumeTables.STATS, CONTAINER).orElseThrow();
                batch.delete(VolumeTables.BLOCKS, key);
                batch.put(
                        VolumeTables.STATS,
                        CONTAINER,
                        stats.toBuilder()
                                .setBlockCount(stats.getBlockCount() - 1)
                                .setUsedBytes(stats.getUsedBytes() - lost.getLength())
                                .setDataChecksum(0)
                                .build());
            });
            nodes.restart(0);
            Datanodes.await().until(() -> report(nodes, 0).getKeyCount() == blocks.size() - 1);
            // Not before the other member of the pipeline has applied its log.
            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                return report(nodes, 0).getKeyCount() == blocks.size();
            });
            reconcile(nodes, 1, 0);
            awaitSameChecksum(nodes);
            assertThat(report(nodes, 0).getUsedBytes())
                    .isEqualTo(report(nodes, 1).getUsedBytes());
            nodes.server(0).kill();
            nodes.restart(0);
            assertWhole(nodes, 0);
        }
    }

    @Test
    void aDeletionReachesThePeerAndItsBlockIsNotBroughtBack() {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            deleteBlock(nodes, 0, 31, 3);
            Datanodes.await().until(() -> {
                reconcile(nodes, 0, 1);
                reconcile(nodes, 1, 0);
                return report(nodes, 1).getKeyCount() < blocks.size();
            });
            awaitSameChecksum(nodes);
            assertThat(report(nodes, 0).getKeyCount()).isEqualTo(blocks.size() - 1);
            assertThat(report(nodes, 1).getKeyCount()).isEqualTo(blocks.size() - 1);
            Datanodes.await().until(() -> report(nodes, 1).getDeletedTransaction() == 31);
        }
    }

    @Test
    void aReplicaThatAnEarlierReleaseHasScannedGetsItsChecksumFromItsRows() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 2, FAST)) {
            fill(nodes);
            reconcile(nodes, 0, 1);
            Datanodes.await().until(() -> report(nodes, 0).getDataChecksum() != 0);
            long checksum = report(nodes, 0).getDataChecksum();
            Path descriptor = file(nodes, 0).resolveSibling(CONTAINER + ".container");
            Datanodes.await().until(() -> Files.readString(descriptor).contains("scannedMillis"));
            String before = Files.readString(descriptor);
            nodes.server(0).close();
            changeRows(
                    nodes,
                    0,
                    (volume, batch) -> batch.put(
                            VolumeTables.STATS,
                            CONTAINER,
                            volume.store().get(VolumeTables.STATS, CONTAINER).orElseThrow().toBuilder()
                                    .clearDataChecksum()
                                    .build()));
            nodes.restart(0);
            Datanodes.await().until(() -> report(nodes, 0).getDataChecksum() == checksum);
            assertThat(Files.readString(descriptor)).as("no new scan").isEqualTo(before);
        }
    }

    @Test
    void aPeerThatFailsAtALaterPageOfItsListDoesNotStopTheMergeWithTheOthers() {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("hdds.container.scrub.enabled", "false"))) {
            for (int node = 0; node < 3; node++) {
                Pipeline alone = nodes.pipeline(node);
                nodes.write(alone, CONTAINER, node == 2 ? 20_000 : 1, Datanodes.data(100, 1));
                nodes.scm.send(nodes.server(node).uuid(), close(alone));
                ContainerLifeTest.awaitState(nodes, node, CONTAINER, ContainerState.CONTAINER_CLOSED);
            }
            nodes.server(0).close();
            nodes.server(1).close();
            // The first datanode has deleted the blocks of the first page, and so need not fetch them.
            changeRows(
                    nodes,
                    0,
                    (volume, batch) -> LongStream.range(2, 11_000)
                            .forEach(id -> batch.put(
                                    VolumeTables.DELETED,
                                    RowKey.of(CONTAINER, id),
                                    DeletedBlockRow.getDefaultInstance())));
            changeRows(nodes, 1, (volume, batch) -> {
                LongStream.range(2, 11_000)
                        .forEach(id -> batch.put(
                                VolumeTables.BLOCKS, RowKey.of(CONTAINER, id), BlockRow.getDefaultInstance()));
                DamagedRows.put(volume, VolumeTables.BLOCKS, CONTAINER, 11_000);
            });
            nodes.restart(0);
            nodes.restart(1);
            DatanodeCommand merge = DatanodeCommand.newBuilder()
                    .setReconcileContainer(ReconcileContainerCommand.newBuilder()
                            .setContainerId(CONTAINER)
                            .setMergeOnly(true)
                            .addPeers(nodes.server(1).self())
                            .addPeers(nodes.server(2).self()))
                    .build();

            Datanodes.await().until(() -> {
                nodes.scm.send(nodes.server(0).uuid(), merge);
                return report(nodes, 0).getKeyCount() == 2;
            });
        }
    }
}
