package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteBlocksCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies and deletions of whole replicas between real datanodes. */
@Tag("slow")
class CopyTest {
    private static final long CONTAINER = 5;

    @TempDir
    Path directory;

    private static DatanodeCommand copy(Datanodes nodes, int... sources) {
        CopyContainerCommand.Builder copy =
                CopyContainerCommand.newBuilder().setContainerId(CONTAINER).setUsedBytes(1_000_000);
        for (int source : sources) {
            copy.addSources(nodes.server(source).self());
        }
        return DatanodeCommand.newBuilder().setCopyContainer(copy).build();
    }

    private static DatanodeCommand remove(Datanodes nodes, int... survivors) {
        DeleteReplicaCommand.Builder command = DeleteReplicaCommand.newBuilder().setContainerId(CONTAINER);
        for (int survivor : survivors) {
            command.addSurvivorsBuilder().setDatanode(nodes.server(survivor).self());
        }
        return DatanodeCommand.newBuilder().setDeleteReplica(command).build();
    }

    private static DatanodeCommand deleteBlock(long transaction, long previous, long local) {
        return DatanodeCommand.newBuilder()
                .setDeleteBlocks(DeleteBlocksCommand.newBuilder()
                        .addTransactions(DeletedBlocksTx.newBuilder()
                                .setId(transaction)
                                .setPrevious(previous)
                                .setContainerId(CONTAINER)
                                .addLocalIds(local)))
                .build();
    }

    private static Optional<ContainerReport> report(Datanodes nodes, int node) {
        return nodes.scm.container(nodes.server(node).uuid(), CONTAINER);
    }

    /** Small and large blocks, one of several chunks and an empty one. */
    private static List<Block> fill(Datanodes nodes, Pipeline pipeline) {
        List<Block> blocks = new ArrayList<>();
        int[] sizes = {1, 4_096, 100_000, 3_000_000, 0, 70_000};
        for (int i = 0; i < sizes.length; i++) {
            blocks.add(nodes.write(pipeline, CONTAINER, i + 1, Datanodes.data(sizes[i], i)));
        }
        ByteString first = Datanodes.data(2_000_000, 77);
        ByteString second = Datanodes.data(500_000, 78);
        long index = nodes.stream(
                pipeline,
                List.of(
                        Datanodes.chunk(pipeline, CONTAINER, 9, 0, first, false),
                        Datanodes.chunk(pipeline, CONTAINER, 9, first.size(), second, true)));
        blocks.add(Datanodes.block(CONTAINER, 9, first.size() + second.size(), index));
        return blocks;
    }

    private static void close(Datanodes nodes, Pipeline pipeline, int... members) {
        DatanodeCommand close = DatanodeCommand.newBuilder()
                .setCloseContainer(CloseContainerCommand.newBuilder()
                        .setContainerId(CONTAINER)
                        .setPipelineId(pipeline.getId()))
                .build();
        for (int member : members) {
            Datanodes.await().until(() -> {
                nodes.servers.forEach(server -> nodes.scm.send(server.uuid(), close));
                return report(nodes, member).map(ContainerReport::getState).orElse(null)
                        == ContainerState.CONTAINER_CLOSED;
            });
        }
    }

    private static void assertSame(Datanodes nodes, int from, int to, List<Block> blocks) {
        for (Block block : blocks) {
            assertThat(nodes.read(to, block, 0, block.getLength()))
                    .isEqualTo(nodes.read(from, block, 0, block.getLength()));
        }
    }

    @Test
    void aCopyHasAllBlocksAndSurvivesARestart() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 2, Map.of())) {
            Pipeline pipeline = nodes.pipeline(0);
            List<Block> blocks = fill(nodes, pipeline);
            close(nodes, pipeline, 0);
            nodes.scm.send(nodes.server(0).uuid(), deleteBlock(31, 0, 3));
            Datanodes.await()
                    .until(() -> nodes.scm.deleted(nodes.server(0).uuid()).contains(31L));
            blocks.remove(2);

            nodes.scm.send(nodes.server(1).uuid(), copy(nodes, 0));
            ContainerLifeTest.awaitState(nodes, 1, CONTAINER, ContainerState.CONTAINER_CLOSED);
            ContainerReport original = report(nodes, 0).orElseThrow();
            ContainerReport copied = report(nodes, 1).orElseThrow();
            assertThat(copied.getKeyCount()).isEqualTo(blocks.size());
            assertThat(copied.getUsedBytes()).isEqualTo(original.getUsedBytes());
            assertThat(copied.getBcsid()).isEqualTo(original.getBcsid());
            assertThat(copied.getDeletedTransaction()).isEqualTo(31);
            assertThat(copied.getOrigin()).isEqualTo(nodes.server(0).uuid());
            assertSame(nodes, 0, 1, blocks);

            nodes.server(1).kill();
            nodes.restart(1);
            assertSame(nodes, 0, 1, blocks);
            assertThat(ContainerLifeTest.find(nodes.homes.get(1), "incoming-containers"))
                    .isEmptyDirectory();
        }
    }

    /** SCM asks a target only for the room that the source reports, although the source's file may be much larger. */
    @Test
    void aCopyTakesOnlyTheBytesThatItsSourceReports() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 2, Map.of())) {
            Pipeline pipeline = nodes.pipeline(0);
            fill(nodes, pipeline);
            close(nodes, pipeline, 0);
            long written = report(nodes, 0).orElseThrow().getUsedBytes();
            nodes.scm.send(nodes.server(0).uuid(), deleteBlock(31, 0, 4));
            long left = written - 3_000_000;
            Datanodes.await().until(() -> report(nodes, 0).orElseThrow().getUsedBytes() == left);

            nodes.scm.send(nodes.server(1).uuid(), copy(nodes, 0));
            ContainerLifeTest.awaitState(nodes, 1, CONTAINER, ContainerState.CONTAINER_CLOSED);

            assertThat(Files.size(ContainerLifeTest.find(nodes.homes.get(0), CONTAINER + ".data")))
                    .isGreaterThanOrEqualTo(written);
            assertThat(Files.size(ContainerLifeTest.find(nodes.homes.get(1), CONTAINER + ".data")))
                    .isBetween(left, left + left / 100);
        }
    }

    @Test
    void aSlowCopyAndOneThatWaitsForItBothReportProgress() {
        Map<String, String> slow = Map.of(
                "ozone.datanode.replication.bandwidth",
                "1MB",
                "hdds.datanode.replication.streams.limit",
                "1",
                "hdds.heartbeat.interval",
                "200ms");
        try (Datanodes nodes = new Datanodes(directory, 2, slow)) {
            Pipeline pipeline = nodes.pipeline(0);
            for (int block = 1; block <= 30; block++) {
                nodes.write(pipeline, CONTAINER, block, Datanodes.data(1 << 20, block));
            }
            close(nodes, pipeline, 0);
            DatanodeCommand.Builder waiting = copy(nodes, 0).toBuilder();
            waiting.getCopyContainerBuilder().setContainerId(CONTAINER + 1);

            nodes.scm.send(nodes.server(1).uuid(), copy(nodes, 0));
            Datanodes.await().until(() -> nodes.scm.copySteps.containsKey(CONTAINER));
            nodes.scm.send(nodes.server(1).uuid(), waiting.build());
            Datanodes.await().until(() -> nodes.scm.copySteps.size() == 2);

            Map.copyOf(nodes.scm.copySteps)
                    .forEach((id, step) -> Datanodes.await().until(() -> nodes.scm.copySteps.get(id) > step));
        }
    }

    @Test
    void aDamagedSourceIsReportedAndTheNextOneUsed() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of())) {
            Pipeline pipeline = nodes.pipeline(0, 1);
            List<Block> blocks = fill(nodes, pipeline);
            close(nodes, pipeline, 0, 1);
            Path data = ContainerLifeTest.find(nodes.homes.get(0), CONTAINER + ".data");
            try (FileChannel file = FileChannel.open(data, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), Files.size(data) / 2);
            }
            nodes.scm.send(nodes.server(2).uuid(), copy(nodes, 0, 1));
            ContainerLifeTest.awaitState(nodes, 2, CONTAINER, ContainerState.CONTAINER_CLOSED);
            ContainerLifeTest.awaitState(nodes, 0, CONTAINER, ContainerState.CONTAINER_UNHEALTHY);
            assertSame(nodes, 1, 2, blocks);
        }
    }

    @Test
    void aDeletedReplicaStaysDeletedAlsoWhenThePipelineGoesOn() throws IOException {
        // A short interval, because a replica goes only after its pipeline's snapshot.
        try (Datanodes nodes = new Datanodes(directory, 2, Map.of("ozone.datanode.snapshot.interval", "100ms"))) {
            Pipeline pipeline = nodes.pipeline();
            List<Block> blocks = fill(nodes, pipeline);
            close(nodes, pipeline, 0, 1);
            Datanodes.await().until(() -> {
                nodes.scm.send(nodes.server(1).uuid(), remove(nodes, 0));
                return report(nodes, 1).isEmpty();
            });
            nodes.write(pipeline, CONTAINER + 1, 1, Datanodes.data(1_000, 1));
            nodes.server(1).kill();
            nodes.restart(1);
            Datanodes.await()
                    .until(() -> nodes.scm
                            .container(nodes.server(1).uuid(), CONTAINER + 1)
                            .isPresent());
            assertThat(report(nodes, 1)).isEmpty();
            // It can come back as a copy, beside the pipeline's log.
            nodes.scm.send(nodes.server(1).uuid(), copy(nodes, 0));
            ContainerLifeTest.awaitState(nodes, 1, CONTAINER, ContainerState.CONTAINER_CLOSED);
            nodes.server(1).kill();
            nodes.restart(1);
            assertSame(nodes, 0, 1, blocks);
        }
    }

    @Test
    void onlyAnEmptyReplicaGoesWithItsContainer() {
        try (Datanodes nodes = new Datanodes(directory, 1, Map.of("ozone.datanode.snapshot.interval", "100ms"))) {
            Pipeline pipeline = nodes.pipeline(0);
            Block block = nodes.write(pipeline, CONTAINER, 1, Datanodes.data(1_000, 1));
            close(nodes, pipeline, 0);
            nodes.scm.send(nodes.server(0).uuid(), remove(nodes));
            nodes.scm.send(nodes.server(0).uuid(), deleteBlock(8, 7, 1));
            nodes.scm.send(nodes.server(0).uuid(), deleteBlock(7, 0, 99));
            Datanodes.await()
                    .until(() -> nodes.scm.deleted(nodes.server(0).uuid()).contains(7L));
            assertThat(nodes.scm.deleted(nodes.server(0).uuid())).doesNotContain(8L);
            assertThat(nodes.read(0, block, 0, 1_000)).hasSize(1_000);
            nodes.scm.send(nodes.server(0).uuid(), deleteBlock(8, 7, 1));
            Datanodes.await().until(() -> {
                nodes.scm.send(nodes.server(0).uuid(), remove(nodes));
                return report(nodes, 0).isEmpty();
            });
        }
    }
}
