package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.lane.Lanes;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.Inventory;
import io.ozone.datanode.volume.KnownDisks;
import io.ozone.datanode.volume.MountPoints;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A pipeline of one member, whose log is the only record of a small and a large acknowledged block. */
abstract class OneMemberPipeline implements PipelineEvents {
    static final String NODE = "5c1a5a0e-93a7-4ac2-9c5e-222222222222";
    static final int SMALL = 5_000;
    static final int LARGE = 200_000;

    @TempDir
    Path directory;

    final String id = UUID.randomUUID().toString();
    final Pipeline pipeline = Pipeline.newBuilder()
            .setId(id)
            .addMembers(Datanode.newBuilder().setUuid(NODE).setHost("127.0.0.1").setRatisPort(FreePort.on("127.0.0.1")))
            .build();
    final Channels channels = new Channels();
    final Lanes lanes = new Lanes(channels);
    final List<String> failed = new CopyOnWriteArrayList<>();
    Volumes volumes;
    Containers containers;
    PipelineLogs logs;
    Pipelines pipelines;
    Path dataFile;

    @BeforeEach
    void write() {
        start("a");
        pipelines.create(pipeline);
        await().until(() -> pipelines.leads(id));
        write(LARGE);
        write(SMALL);
        dataFile = container().data().path();
    }

    static org.awaitility.core.ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10));
    }

    void start(String... disks) {
        load(disks);
        startRaft();
    }

    PipelineLogs logs() {
        return new PipelineLogs(List.of(directory.resolve("raft")), Inventory.read(directory.resolve("pipelines")));
    }

    void load(String... disks) {
        volumes = Volumes.open(
                Stream.of(disks).map(directory::resolve).toList(),
                new KnownDisks(Inventory.read(directory.resolve("disks")), MountPoints.UNKNOWN),
                "CID-" + NODE,
                NODE,
                new SpaceGuard(0, 0, 0, 0),
                StoreOptions.defaults(),
                Clock.SYSTEM,
                new Random(1));
        containers = Containers.of(volumes, Clock.SYSTEM);
        logs = logs();
        containers.load(logs::lacks);
    }

    void startRaft() {
        volumes.raiseVersion(ClusterVersion.LATEST);
        pipelines = Pipelines.start(
                // A leader steps down after a pause of the JVM that is longer. The first election has its own timeout.
                Settings.of(Map.of("hdds.ratis.leader.election.minimum.timeout.duration", "20s")),
                pipeline.getMembers(0),
                logs,
                volumes,
                containers,
                this,
                Clock.SYSTEM,
                lanes,
                null);
    }

    void kill() {
        pipelines.abandon();
        pipelines.close();
        containers.close();
        volumes.abandon();
    }

    @AfterEach
    void stop() {
        kill();
        lanes.close();
        channels.close();
    }

    @Override
    public void pipelineChanged(String pipelineId) {}

    @Override
    public void pipelineFailed(String pipelineId, String reason) {
        failed.add(reason);
    }

    @Override
    public void blocksDeleted(long transactionId) {}

    /** A block's length is also its local id. */
    static BlockId block(int length) {
        return BlockId.newBuilder().setContainerId(1).setLocalId(length).build();
    }

    static ByteString data(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    void write(int length) {
        write(block(length), length);
    }

    void write(BlockId block, int length) {
        write(block, 0, length, true);
    }

    void write(BlockId block, long offset, int length, boolean last) {
        startWrite(block, offset, length, last).join();
    }

    CompletableFuture<Long> startWrite(BlockId block, long offset, int length, boolean last) {
        WriteRequest request = WriteRequest.newBuilder()
                .setPipelineId(id)
                .setBlock(block)
                .setChecksum(Checksums.compute(
                        ChecksumType.CHECKSUM_CRC32C, 16 << 10, data(length).asReadOnlyByteBuffer()))
                .setOffset(offset)
                .setEndOfBlock(last)
                .build();
        return pipelines.writes().write(request, SharedBuffer.wrap(data(length)));
    }

    Container container() {
        return containers.get(1);
    }

    List<String> logNames() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("raft"))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    Path segment() throws IOException {
        return RaftLogFiles.of(directory.resolve("raft").resolve(id)).get(0);
    }

    void assertFinishedWithAllBlocks() throws IOException {
        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(container().provenance().incomplete()).isFalse();
        for (int length : List.of(LARGE, SMALL)) {
            Extent extent = container().block(block(length), 0).getChunks(0).getExtent();
            assertThat(ByteString.copyFrom(container().data().read(extent.getPosition(), length)))
                    .isEqualTo(data(length));
        }
        assertThat(logNames()).isEmpty();
        assertThat(logs().missing()).isEmpty();
    }

    /** Restarts while the data file can't be opened, so that Raft applies no chunk. */
    void restartWithoutApplying() throws IOException {
        kill();
        load("a");
        Path away = Files.move(dataFile, directory.resolve("data file"));
        startRaft();
        await().until(() -> !failed.isEmpty());
        await().until(() -> pipelines.leads(id));
        assertThat(container().state()).isEqualTo(ReplicaState.OPEN);
        assertThatThrownBy(() -> pipelines.remove(id)).hasMessageContaining(dataFile.toString());
        assertThat(logNames()).containsExactly(id);
        Files.move(away, dataFile);
    }
}
