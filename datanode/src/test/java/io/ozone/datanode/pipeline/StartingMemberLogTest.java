package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ozone.server.LibraryLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link LibraryLogs} knows these errors by their text, which a new release of Ratis may change. */
class StartingMemberLogTest {
    @Test
    void aCallToAMemberThatHasNotStartedIsNoErrorButOtherFailuresAre(@TempDir Path directory) throws IOException {
        RaftPeerId id = RaftPeerId.valueOf(UUID.randomUUID().toString());
        RaftGroupId group = RaftGroupId.randomId();
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        RaftRpcRequestProto call = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf("leader").toByteString())
                .setReplyId(id.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
                .build();
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getLevel() + " " + event.getFormattedMessage());
            }
        };
        appender.start();
        Logger logger = (Logger) RaftServer.Division.LOG;
        Logger ratis = logger.getLoggerContext().getLogger("org.apache.ratis");
        ratis.addAppender(appender);
        LibraryLogs.restrict();
        try (RaftServer server = RaftServer.newBuilder()
                .setServerId(id)
                .setGroup(RaftGroup.valueOf(group))
                .setProperties(properties)
                .setStateMachine(new BaseStateMachine())
                .build()) {
            assertThatThrownBy(() -> server.appendEntries(AppendEntriesRequestProto.newBuilder()
                            .setServerRequest(call)
                            .build()))
                    .isInstanceOf(ServerNotReadyException.class);
            assertThatThrownBy(() -> server.installSnapshot(InstallSnapshotRequestProto.newBuilder()
                            .setServerRequest(call)
                            .setNotification(InstallSnapshotRequestProto.NotificationProto.getDefaultInstance())
                            .build()))
                    .isInstanceOf(ServerNotReadyException.class);
            logger.error("{}: installSnapshot failed", id, new IOException("disk"));

            assertThat(lines).filteredOn(line -> line.startsWith("ERROR " + id)).hasSize(1);
        } finally {
            ratis.detachAppender(appender);
        }
    }
}
