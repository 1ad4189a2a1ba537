package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.lane.Lanes;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.file.FileSync;
import io.ozone.datanode.volume.Inventory;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.WriteRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pipeline of one member whose disk fails to sync and loses data. */
@Tag("slow")
class FailedSyncTest implements PipelineEvents {
    private static final String NODE = "5c1a5a0e-93a7-4ac2-9c5e-222222222222";
    private static final String CLUSTER = "CID-5c1a5a0e-93a7-4ac2-9c5e-333333333333";
    private static final int SMALL = 5_000;
    private static final int LARGE = 200_000;

    @TempDir
    Path directory;

    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger forces = new AtomicInteger();
    private final List<String> failed = new CopyOnWriteArrayList<>();
    private final Pipeline pipeline = pipeline();
    private volatile Runnable duringSync = () -> {};
    private Volumes volumes;
    private Containers containers;
    private Pipelines pipelines;

    private static Pipeline pipeline() {
        return Pipeline.newBuilder()
                .setId(UUID.randomUUID().toString())
                .addMembers(
                        Datanode.newBuilder().setUuid(NODE).setHost("127.0.0.1").setRatisPort(FreePort.on("127.0.0.1")))
                .build();
    }

    @BeforeEach
    void start() {
        volumes = Volumes.open(
                List.of(directory.resolve("data")),
                CLUSTER,
                NODE,
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
        containers = new Containers(volumes, Clock.SYSTEM, file -> {
            forces.incrementAndGet();
            duringSync.run();
            if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new IOException("Input/output error");
            }
            FileSync.Force.DISK.force(file);
        });
        containers.load(pipelineId -> false);
        volumes.raiseVersion(ClusterVersion.LATEST);
        pipelines = Pipelines.start(
                Settings.of(Map.of()),
                pipeline.getMembers(0),
                new PipelineLogs(List.of(directory.resolve("raft")), Inventory.NONE),
                volumes,
                containers,
                this,
                Clock.SYSTEM,
                new Lanes(new Channels()),
                null);
        pipelines.create(pipeline);
        Awaitility.await().until(() -> pipelines.leads(pipeline.getId()));
    }

    @AfterEach
    void stop() {
        pipelines.close();
        containers.close();
        volumes.close();
    }

    @Override
    public void pipelineChanged(String pipelineId) {}

    @Override
    public void pipelineFailed(String pipelineId, String reason) {
        failed.add(reason);
    }

    @Override
    public void blocksDeleted(long transactionId) {}

    private void write(long local, int length) {
        pipelines
                .writes()
                .write(
                        WriteRequest.newBuilder()
                                .setPipelineId(pipeline.getId())
                                .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(local))
                                .setChecksum(Checksums.compute(
                                        ChecksumType.CHECKSUM_CRC32C,
                                        16 << 10,
                                        data(local, length).asReadOnlyByteBuffer()))
                                .setEndOfBlock(true)
                                .build(),
                        SharedBuffer.wrap(data(local, length)))
                .join();
    }

    private static ByteString data(long local, int length) {
        byte[] bytes = new byte[length];
        new Random(local).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private ChunkRow chunk(long local) {
        return container()
                .block(BlockId.newBuilder().setContainerId(1).setLocalId(local).build(), 0)
                .getChunks(0);
    }

    private ByteString read(long local) throws IOException {
        return ByteString.copyFrom(
                container().data().read(chunk(local).getExtent().getPosition(), (int)
                        chunk(local).getExtent().getLength()));
    }

    private Container container() {
        return containers.get(1);
    }

    /** Overwrites part of a chunk with zeros, as if the kernel had lost a page that it could not write. */
    private void lose(long local) throws IOException {
        try (FileChannel file = FileChannel.open(container().data().path(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(100), chunk(local).getExtent().getPosition());
        }
    }

    private List<Path> logs() throws IOException {
        List<Path> found = new ArrayList<>();
        try (var files = java.nio.file.Files.list(directory.resolve("raft"))) {
            files.filter(file -> file.getFileName().toString().contains(pipeline.getId()))
                    .forEach(found::add);
        }
        return found;
    }

    @Test
    void aDamagedReplicaThatIsDeletedDuringASnapshotDoesNotStopThePipeline() throws IOException {
        write(1, SMALL);
        container().change(ReplicaState.Event.DAMAGE);
        container().change(ReplicaState.Event.RECORD);
        duringSync = () -> {
            pipelines.stateMachine(pipeline.getId()).snapshot().cut(1);
            containers.delete(containers.get(1));
        };

        pipelines.snapshot(pipeline.getId());

        assertThat(containers.find(1)).isEmpty();
        assertThat(failed).isEmpty();
    }

    private void failSnapshot(int times) throws IOException {
        failures.set(times);
        pipelines.snapshot(pipeline.getId());
        assertThat(failed).singleElement().asString().contains("Input/output error");
    }

    /** A leader that skips entries does not know their extents, so its chunks could overwrite them. */
    @Test
    void aStoppedLeaderWritesNoChunk() throws IOException {
        write(1, SMALL);
        failSnapshot(1);
        long size = container().data().size();

        assertThatThrownBy(() -> write(2, LARGE)).hasMessageContaining("has stopped");
        pipelines.remove(pipeline.getId());

        assertThat(container().data().size()).isEqualTo(size);
    }

    @Test
    void whatAFailedSyncLostIsWrittenAgainFromTheLog() throws IOException {
        write(2, LARGE);
        write(1, SMALL);
        failSnapshot(1);
        lose(1);

        assertThatThrownBy(() -> write(3, SMALL)).hasMessageContaining("has stopped");
        pipelines.remove(pipeline.getId());

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(read(1)).isEqualTo(data(1, SMALL));
        assertThat(read(2)).isEqualTo(data(2, LARGE));
        assertThat(logs()).isEmpty();
    }

    @Test
    void aLargeChunkThatCannotBeSyncedIsNotAcknowledged() throws Exception {
        write(1, SMALL);
        failures.set(1);

        CompletableFuture<Void> write = CompletableFuture.runAsync(() -> write(2, LARGE));
        Awaitility.await().until(() -> !failed.isEmpty());
        assertThat(write).isNotCompleted();
        pipelines.remove(pipeline.getId());

        assertThat(write).failsWithin(Duration.ofSeconds(60));
        assertThat(read(1)).isEqualTo(data(1, SMALL));
    }

    @Test
    void aReplicaThatLacksAChunkAfterAFailedSyncIsUnhealthy() throws IOException {
        write(2, LARGE);
        write(1, SMALL);
        failSnapshot(1);
        lose(2);

        pipelines.remove(pipeline.getId());

        assertThat(container().state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
        assertThat(logs()).singleElement().asString().contains("damaged-");
    }

    @Test
    void aDiskThatStoresNothingMoreCostsTheReplicaAndNotTheLog() throws IOException {
        write(1, SMALL);
        failSnapshot(Integer.MAX_VALUE);

        pipelines.remove(pipeline.getId());

        assertThat(container().state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
        assertThat(logs()).singleElement().asString().contains("damaged-");
        assertThat(failed.get(1)).contains(logs().get(0).toString());
        assertThat(pipelines.keptLogs()).containsExactly(pipeline.getId());
    }

    /** SCM would otherwise delete the empty replicas that know which of the log's blocks are deleted. */
    @Test
    void aPipelineIsReportedUntilItsLogIsFinished() {
        write(1, SMALL);
        List<Integer> reported = new CopyOnWriteArrayList<>();
        duringSync = () -> reported.add(pipelines.unfinished().size());

        pipelines.remove(pipeline.getId());

        assertThat(reported).containsOnly(1);
        assertThat(pipelines.unfinished()).isEmpty();
        assertThat(pipelines.keptLogs()).isEmpty();
    }

    @Test
    void whatAKilledProcessLeftInThePageCacheIsSyncedBeforeItCounts() {
        write(1, LARGE);
        pipelines.abandon();
        stop();
        forces.set(0);

        start();

        assertThat(forces).hasPositiveValue();
        assertThat(pipelines.appliedIndex(pipeline.getId())).isPositive();
    }

    @Test
    void aSnapshotIsNotRecordedWhenItsDiskFailsMeanwhile() throws IOException {
        write(1, SMALL);
        duringSync = () -> container().volume().fail("its store refuses writes");

        pipelines.snapshot(pipeline.getId());

        assertThat(pipelines.unsaved()).containsKey(pipeline.getId());
        assertThat(failed).singleElement().asString().contains("can't be made durable");
    }

    @Test
    void aReplicaIsSyncedBeforeItIsMarkedAsDamaged() {
        write(1, SMALL);
        List<Boolean> openAtSync = new CopyOnWriteArrayList<>();
        duringSync = () -> openAtSync.add(container().isOpen());

        container().damage("a test has damaged it");

        assertThat(openAtSync).containsExactly(true);
    }
}
