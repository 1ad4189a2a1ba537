package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When Ratis closes a segment, it counts all its entries as stored and does not ask the state machine. Their large
 * chunks are synced only because Ratis flushes before each task that is no write, which its API does not promise.
 */
class SegmentRollTest {
    @TempDir
    Path directory;

    private final Set<Long> flushed = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> allQueued = new CompletableFuture<>();

    private final BaseStateMachine chunks = new BaseStateMachine() {
        @Override
        public CompletableFuture<Void> flush(long index) {
            flushed.add(index);
            return allQueued;
        }
    };

    @Test
    void ratisSyncsTheChunksOfASegmentBeforeItBeginsTheNext() throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                .build()) {
            storage.initialize();
            try (SegmentedRaftLog log = logOf(storage)) {
                log.open(-1, null);
                // With a full queue, Ratis has no other reason to flush.
                List<CompletableFuture<Long>> appends = LongStream.range(0, 40)
                        .mapToObj(index -> log.appendEntry(entry(index)))
                        .toList();
                allQueued.complete(null);
                appends.forEach(CompletableFuture::join);
            }
        }

        assertThat(RaftLogFiles.of(directory).stream().flatMapToLong(file -> LogFileName.of(file).last().stream()))
                .hasSizeGreaterThan(3)
                .isSubsetOf(flushed);
    }

    private SegmentedRaftLog logOf(RaftStorage storage) {
        RaftProperties properties = RaftTuning.properties(Settings.of(Map.of()), "127.0.0.1", 1, List.of(directory));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(8 << 10));
        return SegmentedRaftLog.newBuilder()
                .setMemberId(RaftGroupMemberId.valueOf(RaftPeerId.valueOf("member"), RaftGroupId.randomId()))
                .setStateMachine(chunks)
                .setStorage(storage)
                .setProperties(properties)
                .build();
    }

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[1 << 10])))
                .build();
    }
}
