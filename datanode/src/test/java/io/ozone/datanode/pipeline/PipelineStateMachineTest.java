package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.heartbeat.PendingReports;
import io.ozone.datanode.volume.Inventory;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.memory.MemoryRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineStateMachineTest {
    /**
     * Ratis forgets a group first, and then applies its committed entries. An exception there makes its updater spin,
     * and the removal then blocks all later commands of SCM.
     */
    @Test
    void theFirstEntryOfAProcessCanBeAppliedWhileItsPipelineIsRemoved(@TempDir Path directory) throws IOException {
        whileRemoved(directory, stateMachine -> {
            LogEntryProto entry = LogEntryProto.newBuilder()
                    .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                    .build();

            assertThat(stateMachine
                            .startTransaction(entry, RaftPeerRole.FOLLOWER)
                            .getLogEntry())
                    .isEqualTo(entry);
        });
    }

    /** The thread of a write may stall after it has found this member to be the leader. */
    @Test
    void aLateWriteCreatesNoReplicaAfterTheLogIsFinished(@TempDir Path directory) throws IOException {
        whileRemoved(directory, stateMachine -> {
            assertThat(stateMachine.containerOf(1, 0)).isPresent();

            stateMachine.notifyGroupRemove();

            assertThat(stateMachine.containerOf(2, 0)).isEmpty();
        });
    }

    private static void whileRemoved(Path directory, Consumer<PipelineStateMachine> check) throws IOException {
        RaftPeerId self = RaftPeerId.valueOf(UUID.randomUUID().toString());
        RaftGroupId group = RaftGroupId.randomId();
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.resolve("server").toFile()));
        GrpcConfigKeys.Server.setPort(properties, FreePort.on("127.0.0.1"));
        try (Volumes volumes = Volumes.open(
                        List.of(directory.resolve("data")),
                        "CID-" + UUID.randomUUID(),
                        self.toString(),
                        new SpaceGuard(0, 0, 0, 0),
                        Clock.SYSTEM,
                        new Random(1));
                RaftServer withoutGroup = RaftServer.newBuilder()
                        .setServerId(self)
                        .setProperties(properties)
                        .setStateMachineRegistry(id -> null)
                        .build();
                RaftStorage storage = RaftStorage.newBuilder()
                        .setDirectory(directory.resolve("log").toFile())
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                        .build();
                RaftLog log = new MemoryRaftLog(RaftGroupMemberId.valueOf(self, group), () -> -1, properties)) {
            storage.initialize();
            log.open(-1, any -> {});
            PipelineStateMachine stateMachine = new PipelineStateMachine(
                    group.getUuid().toString(),
                    volumes,
                    Containers.of(volumes, Clock.SYSTEM),
                    new PendingReports(1),
                    PipelineOptions.of(Settings.of(Map.of())),
                    new PipelineLogs(List.of(directory.resolve("raft")), Inventory.NONE));
            stateMachine.initialize(withoutGroup, group, storage);
            stateMachine.ending(log);
            check.accept(stateMachine);
        }
    }
}
