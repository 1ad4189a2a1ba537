package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.block.Segments;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteBlocksCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.ReconcileContainerCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas of one container with different blocks, on real datanodes. */
@Tag("slow")
class MergeAndRemovalTest {
    private static final AtomicInteger CONTAINERS = new AtomicInteger();
    private static final int LENGTH = 3_000;

    private static Datanodes nodes;
    private static List<Pipeline> pipelines;

    private final long container = CONTAINERS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path directory) {
        nodes = new Datanodes(directory, 3, Map.of("hdds.container.scrub.enabled", "false"));
        // With a pipeline for each, the replicas can have any blocks.
        pipelines = List.of(nodes.pipeline(0), nodes.pipeline(1));
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private void fill(int node, int... localIds) {
        for (int localId : localIds) {
            nodes.write(pipelines.get(node), container, localId, Datanodes.data(LENGTH, localId));
        }
        close(node);
    }

    private void close(int node) {
        send(
                node,
                DatanodeCommand.newBuilder()
                        .setCloseContainer(CloseContainerCommand.newBuilder()
                                .setContainerId(container)
                                .setPipelineId(pipelines.get(node).getId())));
        ContainerLifeTest.awaitState(nodes, node, container, ContainerState.CONTAINER_CLOSED);
    }

    private static void send(int node, DatanodeCommand.Builder command) {
        nodes.scm.send(nodes.server(node).uuid(), command.build());
    }

    private Optional<ContainerReport> report(int node) {
        return nodes.scm.container(nodes.server(node).uuid(), container);
    }

    private void merge(int node, int peer) {
        send(
                node,
                DatanodeCommand.newBuilder()
                        .setReconcileContainer(ReconcileContainerCommand.newBuilder()
                                .setContainerId(container)
                                .setMergeOnly(true)
                                .addPeers(nodes.server(peer).self())));
    }

    /** As SCM does, this gives each deletion its own id, and repeats one that needs the pipeline's leader. */
    private void deleteBlock(int node, long localId) {
        DatanodeCommand.Builder deletion = DatanodeCommand.newBuilder()
                .setDeleteBlocks(DeleteBlocksCommand.newBuilder()
                        .addTransactions(DeletedBlocksTx.newBuilder()
                                .setId(container)
                                .setContainerId(container)
                                .addLocalIds(localId)));
        send(node, deletion);
        Datanodes.await().until(() -> {
            ContainerReport replica = report(node).orElseThrow();
            boolean applied = replica.getDeletedTransaction() == container;
            if (!applied && replica.getState() == ContainerState.CONTAINER_OPEN) {
                send(node, deletion);
            }
            return applied;
        });
    }

    private DatanodeCommand.Builder removal(int survivor, boolean readSurvivor) {
        DeleteReplicaCommand.Builder command =
                DeleteReplicaCommand.newBuilder().setContainerId(container).setReadSurvivors(readSurvivor);
        command.addSurvivorsBuilder().setDatanode(nodes.server(survivor).self());
        return DatanodeCommand.newBuilder().setDeleteReplica(command);
    }

    /** The datanode reports the replica again when it has decided. */
    private boolean isRemoved(int node, int survivor, boolean readSurvivor) {
        return isRemoved(node, removal(survivor, readSurvivor));
    }

    private boolean isRemoved(int node, DatanodeCommand.Builder removal) {
        long before = nodes.scm.reports(nodes.server(node).uuid(), container);
        send(node, removal);
        Datanodes.await()
                .until(() -> report(node).isEmpty()
                        || (nodes.scm.reports(nodes.server(node).uuid(), container) > before
                                && report(node)
                                        .filter(ContainerReport::getLeaving)
                                        .isEmpty()));
        return report(node).isEmpty();
    }

    private void awaitRemoved(int node, int survivor) {
        Datanodes.await().until(() -> isRemoved(node, survivor, false));
    }

    private void assertReads(int node, int... localIds) {
        for (int localId : localIds) {
            assertThat(nodes.read(node, Datanodes.block(container, localId, LENGTH, 1), 0, LENGTH))
                    .isEqualTo(Datanodes.data(LENGTH, localId));
        }
    }

    @Test
    void aReplicaIsDeletedOnlyAfterItsBlocksAreMergedIntoTheSurvivor() {
        fill(0, 1, 2);
        fill(1, 1, 3, 4, 5);
        assertThat(isRemoved(0, 1, false)).isFalse();
        assertReads(0, 2);

        Datanodes.await().until(() -> {
            merge(1, 0);
            return report(1).orElseThrow().getKeyCount() == 5;
        });
        awaitRemoved(0, 1);
        assertReads(1, 1, 2, 3, 4, 5);
    }

    @Test
    void aFetchThatFailsHalfwayKeepsNoSpace() throws Exception {
        fill(0, 1);
        int half = 1 << 20;
        nodes.stream(
                pipelines.get(1),
                List.of(
                        Datanodes.chunk(pipelines.get(1), container, 2, 0, Datanodes.data(half, 1), false),
                        Datanodes.chunk(pipelines.get(1), container, 2, half, Datanodes.data(half, 2), true)));
        fill(1, 3);
        Path source = ContainerLifeTest.find(nodes.homes.get(1), container + ".data");
        byte[] bytes = Files.readAllBytes(source);
        bytes[half] ^= 1;
        Files.write(source, bytes);
        Path file = ContainerLifeTest.find(nodes.homes.get(0), container + ".data");

        Datanodes.await().until(() -> {
            merge(0, 1);
            return report(0).orElseThrow().getKeyCount() == 2 && Files.size(file) > half;
        });

        Datanodes.await().untilAsserted(() -> {
            nodes.server(0).runNow("reclaim");
            assertThat(ContainerLifeTest.allocated(file) * 512).isLessThan(half);
        });
        assertReads(0, 1, 3);
    }

    @Test
    void aLateCommandForADamagedReplicaLeavesAnIntactOneAlone() {
        fill(0, 1, 2);
        fill(1, 1, 2);
        DatanodeCommand.Builder late = removal(1, false);
        late.getDeleteReplicaBuilder().setOnlyIfDamaged(true);

        assertThat(isRemoved(0, late)).isFalse();
        assertReads(0, 1, 2);
        awaitRemoved(0, 1);
    }

    @Test
    void aReplicaThatIsMendedDuringTheProofStays() throws Exception {
        fill(0, 1, 2);
        fill(1, 1, 2);
        Files.write(
                ContainerLifeTest.find(nodes.homes.get(0), container + ".data"),
                new byte[10],
                StandardOpenOption.WRITE);
        ReconcileContainerCommand.Builder repair =
                ReconcileContainerCommand.newBuilder().setContainerId(container);
        send(0, DatanodeCommand.newBuilder().setReconcileContainer(repair));
        ContainerLifeTest.awaitState(nodes, 0, container, ContainerState.CONTAINER_UNHEALTHY);

        Datanode survivor = nodes.server(1).self();
        ExecutorService relay = Executors.newCachedThreadPool();
        try (ServerSocket gate = new ServerSocket(0, 1, InetAddress.getByName(survivor.getHost()))) {
            DatanodeCommand.Builder removal = removal(1, false);
            removal.getDeleteReplicaBuilder()
                    .setOnlyIfDamaged(true)
                    .getSurvivorsBuilder(0)
                    .getDatanodeBuilder()
                    .setReplicationPort(gate.getLocalPort());
            Future<Socket> accepted = relay.submit(gate::accept);
            Datanodes.await().until(() -> {
                send(0, removal);
                return accepted.isDone();
            });
            try (Socket proof = accepted.get();
                    Socket real = new Socket(survivor.getHost(), survivor.getReplicationPort())) {
                Datanodes.await().until(() -> report(0).orElseThrow().getLeaving());

                repair.addPeers(survivor);
                Datanodes.await().until(() -> {
                    send(0, DatanodeCommand.newBuilder().setReconcileContainer(repair));
                    return report(0).orElseThrow().getState() == ContainerState.CONTAINER_CLOSED;
                });
                var unused = relay.submit(() -> proof.getInputStream().transferTo(real.getOutputStream()));
                unused = relay.submit(() -> real.getInputStream().transferTo(proof.getOutputStream()));
                // A replica is refused as a survivor while its own proof runs, and for good once it is deleted.
                awaitRemoved(1, 0);
            }
        } finally {
            relay.shutdownNow();
        }
        assertReads(0, 1, 2);
    }

    @Test
    void theLastReplicaThatKnowsOfADeletionStaysUntilTheSurvivorHasLearnedOfIt() {
        fill(0, 1, 2);
        fill(1, 1, 2);
        deleteBlock(0, 2);
        assertThat(isRemoved(0, 1, false)).isFalse();

        Datanodes.await().until(() -> {
            merge(1, 0);
            return report(1).orElseThrow().getKeyCount() == 1;
        });
        awaitRemoved(0, 1);
    }

    @Test
    void aReplicaThatMissedADeletionIsDeletedOnTheWordOfACopyOfOneThatHasIt() {
        fill(0, 1, 2);
        fill(1, 1, 2);
        deleteBlock(1, 2);
        send(
                2,
                DatanodeCommand.newBuilder()
                        .setCopyContainer(CopyContainerCommand.newBuilder()
                                .setContainerId(container)
                                .addSources(nodes.server(1).self())));
        ContainerLifeTest.awaitState(nodes, 2, container, ContainerState.CONTAINER_CLOSED);
        assertThat(report(2).orElseThrow().getDataChecksum())
                .isEqualTo(report(1).orElseThrow().getDataChecksum());
        awaitRemoved(0, 2);
        assertReads(2, 1);
    }

    @Test
    void aDamagedPeerGivesItsBlocksButNotItsBcsid() throws IOException {
        // The lower BCSID comes first, since other tests advance both logs meanwhile.
        fill(1, 1);
        fill(0, IntStream.rangeClosed(1, 30).toArray());
        Files.write(
                ContainerLifeTest.find(nodes.homes.get(0), container + ".data"),
                new byte[10],
                StandardOpenOption.WRITE);
        send(
                0,
                DatanodeCommand.newBuilder()
                        .setReconcileContainer(
                                ReconcileContainerCommand.newBuilder().setContainerId(container)));
        ContainerLifeTest.awaitState(nodes, 0, container, ContainerState.CONTAINER_UNHEALTHY);
        long own = report(1).orElseThrow().getBcsid();
        assertThat(own).isLessThan(report(0).orElseThrow().getBcsid());
        Datanodes.await().until(() -> {
            merge(1, 0);
            return report(1).orElseThrow().getKeyCount() == 30;
        });
        assertThat(report(1).orElseThrow().getBcsid()).isEqualTo(own);
    }

    @Test
    void aBlockOfTwoWritersReturnsToAReplicaThatDidNotKnowAndHasDeletedIt() {
        nodes.write(pipelines.get(0), container, 1, Datanodes.data(LENGTH, 1));
        assertThatThrownBy(() -> nodes.write(pipelines.get(0), container, 1, Datanodes.data(LENGTH, 99)))
                .hasMessageContaining("other bytes");
        fill(0, 2);
        fill(1, 1, 2);
        deleteBlock(0, 1);
        deleteBlock(1, 1);
        assertThat(isRemoved(0, 1, false)).isFalse();

        Datanodes.await().until(() -> {
            merge(1, 0);
            return report(1).orElseThrow().getKeyCount() == 2;
        });
        awaitRemoved(0, 1);
        assertReads(1, 1, 2);
    }

    @Test
    void otherBytesUnderTheSameIdAreNoProof() {
        fill(0, 1);
        nodes.write(pipelines.get(1), container, 1, Datanodes.data(LENGTH, 99));
        close(1);
        assertThat(isRemoved(0, 1, false)).isFalse();
        assertReads(0, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSurvivorThatHasRottedIsFoundOutAndIsNoProofAfterwards(boolean makesRoom) throws IOException {
        fill(0, 1);
        fill(1, 1);
        Files.write(
                ContainerLifeTest.find(nodes.homes.get(1), container + ".data"),
                new byte[LENGTH],
                StandardOpenOption.WRITE);
        Datanodes.await().until(() -> {
            assertThat(isRemoved(0, 1, makesRoom)).isFalse();
            return report(1).orElseThrow().getState() == ContainerState.CONTAINER_UNHEALTHY;
        });
        assertThat(isRemoved(0, 1, false)).isFalse();
        assertReads(0, 1);
    }

    @Test
    void aReplicaThatIsBeingDeletedIsNoSurvivor() {
        fill(0, 1);
        // It is leaving while it asks itself, as each of two is that are told to rely on each other.
        assertThat(isRemoved(0, 0, false)).isFalse();
        assertReads(0, 1);
    }

    private void grow(int node, int... segments) {
        for (int segment : segments) {
            writeSegment(node, segment, (long) segment * LENGTH);
        }
    }

    private void writeSegment(int node, int segment, long start) {
        Pipeline pipeline = pipelines.get(node);
        WriteRequest.Builder chunk =
                Datanodes.chunk(pipeline, container, 1, 0, Datanodes.data(LENGTH, segment), true).toBuilder();
        nodes.stream(
                pipeline,
                List.of(chunk.setSegment(segment).setSegmentStart(start).build()));
    }

    @Test
    void aSegmentCannotGiveCommittedBytesASecondValue() {
        grow(0, 0, 6);
        for (long start : new long[] {1, LENGTH - 1, 5L * LENGTH + 1, Long.MAX_VALUE}) {
            assertThatThrownBy(() -> writeSegment(0, 3, start)).hasMessageContaining("overlap");
        }
        assertReadsSegments(0, 0, 1);

        writeSegment(1, 1, 1);
        assertThatThrownBy(() -> grow(1, 0)).hasMessageContaining("overlap");
    }

    private void assertReadsSegments(int node, int first, int end) {
        Block block = Datanodes.block(container, 1, 8 * LENGTH, 1).toBuilder()
                .setLaterSegments(7)
                .build();
        ByteString all = ByteString.copyFrom(IntStream.range(first, end)
                .mapToObj(segment -> Datanodes.data(LENGTH, segment))
                .toList());
        assertThat(nodes.read(node, block, (long) first * LENGTH + 1, all.size() - 1))
                .isEqualTo(all.substring(1));
    }

    @Test
    void replicasWithDifferentSegmentsServeTheirOwnAndAreMerged() {
        grow(0, 1, 2, 5, 6);
        grow(1, 0, 3, 4, 7, 8);
        close(0);
        close(1);
        assertReadsSegments(0, 1, 3);
        assertReadsSegments(0, 5, 7);
        assertThatThrownBy(() -> assertReadsSegments(0, 2, 4)).hasMessageContaining("has no block");
        assertThat(isRemoved(0, 1, false)).isFalse();

        merge(1, 0);
        awaitRemoved(0, 1);
        assertReadsSegments(1, 0, 8);
        assertThatThrownBy(() -> assertReadsSegments(1, 7, 9)).hasMessageContaining("are not in it");
    }

    @Test
    void theDeletionOfATailLeavesTheEarlierSegmentsAndStopsTheWriter() {
        grow(0, 0, 1, 3, 4);
        Datanodes.await().until(() -> report(0).isPresent());
        deleteBlock(0, Segments.id(1, 2));
        assertThatThrownBy(() -> grow(0, 5)).hasMessageContaining("can't grow");
        close(0);
        assertThat(report(0).orElseThrow().getUsedBytes()).isEqualTo(2 * LENGTH);
        assertReadsSegments(0, 0, 2);
    }

    @Test
    void aDeletionCoversSegmentsThatTheReplicaNeverHad() {
        grow(0, 0, 1, 2);
        grow(1, 0, 1);
        fill(0, 2);
        close(1);
        deleteBlock(1, 1);
        merge(1, 0);
        awaitRemoved(0, 1);
        Datanodes.await().until(() -> report(1).orElseThrow().getUsedBytes() == LENGTH);
        assertReads(1, 2);
    }

    @Test
    void aSecondWritersDeletionTakesNoSegment() {
        grow(0, 0, 1);
        assertThatThrownBy(() -> nodes.write(pipelines.get(0), container, 1, Datanodes.data(5, 99)))
                .hasMessageContaining("other bytes");
        grow(0, 2);
        close(0);
        deleteBlock(0, 1);
        assertReadsSegments(0, 0, 3);
    }
}
