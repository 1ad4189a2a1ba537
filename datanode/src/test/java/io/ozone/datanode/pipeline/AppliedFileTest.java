package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.fuzz.Mutator;
import io.ozone.datanode.ChecksummedText;
import io.ozone.wire.datanode.CloseContainerEntry;
import io.ozone.wire.datanode.LogEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppliedFileTest {
    @TempDir
    Path directory;

    @Test
    void readsWhatWasWritten() throws Exception {
        Path file = directory.resolve("applied");
        assertThat(AppliedFile.read(file)).isEqualTo(AppliedFile.NONE);
        AppliedFile applied = AppliedFile.NONE
                .withEverywhere(60)
                .with(3)
                .with(1)
                .with(5)
                .without(5)
                .at(2, 77, Map.of(1L, 4096L, 3L, 0L));
        assertThat(applied.containers()).containsExactlyInAnyOrder(1L, 3L);
        assertThat(applied.dropped()).containsExactly(5L);
        applied.write(file);
        assertThat(AppliedFile.read(file)).isEqualTo(applied);
        Files.writeString(file, Files.readString(file).replace("77", "78"));
        assertThatThrownBy(() -> AppliedFile.read(file)).hasMessageContaining("checksum");
    }

    @Test
    void anyFileIsCorruptOrGivesWhatWasWritten() {
        ChecksummedText.fuzz(directory.resolve("applied"), AppliedFileTest::any, AppliedFile::write, AppliedFile::read);
    }

    private static AppliedFile any(Mutator mutator) {
        Random random = mutator.random();
        AppliedFile applied = AppliedFile.NONE;
        Map<Long, Long> ends = new HashMap<>();
        for (long container = random.nextInt(6) - 1L; container >= 0; container--) {
            if (random.nextInt(3) == 0) {
                applied = applied.without(container);
            } else {
                applied = applied.with(container);
                ends.put(container, random.nextLong());
            }
        }
        return applied.at(random.nextInt(9), random.nextLong(), ends);
    }

    @Test
    void aContainerWithTwoEndsIsCorrupt() throws Exception {
        Path file = directory.resolve("applied");
        Files.writeString(file, ChecksummedText.seal("term: 1\nindex: 2\ncontainers: 3\nends: 3=4,3=5\n"));
        assertThatThrownBy(() -> AppliedFile.read(file))
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT));
    }

    @Test
    void bytesPassBetweenTheTwoProtobufsWithoutChange() {
        LogEntry entry = LogEntry.newBuilder()
                .setTimeMillis(5)
                .setCloseContainer(CloseContainerEntry.newBuilder().setContainerId(9))
                .build();
        LogEntryProto logged = LogEntryProto.newBuilder()
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(RaftBytes.of(entry)))
                .build();
        assertThat(RaftBytes.bodyOf(logged)).isEqualTo(entry);
    }
}
