package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.fuzz.Fuzz;
import io.ozone.common.raftlog.LogFile;
import io.ozone.common.raftlog.LogFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A datanode applies what is intact of a damaged log that Ratis has written. */
class DamagedSegmentTest {
    @TempDir
    Path directory;

    @Test
    void anyFileGivesOnlyEntriesThatWereWrittenAndNoGap() throws IOException {
        List<LogEntryProto> entries = entries(0, 1, 2, 3);
        byte[] valid = Files.readAllBytes(write("whole", entries));
        Fuzz.run(50, 64 << 20, mutator -> {
            Path file = directory.resolve(mutator.oneOf(List.of("log_inprogress_0", "log_0-3")));
            Files.write(file, mutator.mutate(valid));
            assertThat(Collections.indexOfSubList(entries, read(file))).isNotNegative();
        });
    }

    @Test
    void aCompleteEntryInTheWrongPlaceEndsTheEntries() throws IOException {
        assertThat(read(write("log_inprogress_0", entries(0, 1, 3)))).isEqualTo(entries(0, 1));
    }

    @Test
    void entriesBeyondTheNameOfAClosedFileAreLeftOut() throws IOException {
        assertThat(read(write("log_0-1", entries(0, 1, 2, 3)))).isEqualTo(entries(0, 1));
    }

    @Test
    void anErrorOfTheDiskIsDamageOnlyWhenItLasts() throws IOException {
        // A directory can be opened, and its read fails like that of a bad sector.
        Path unreadable = Files.createDirectory(directory.resolve("log_0-3"));
        assertThatThrownBy(() -> read(unreadable)).isExactlyInstanceOf(IOException.class);
        assertThat(LogFile.salvage(unreadable, error -> true).entries(OptionalLong.empty()))
                .isEmpty();
    }

    @Test
    void aFileThatCannotBeOpenedIsNeverDamage() {
        assertThatThrownBy(() -> LogFile.salvage(directory.resolve("log_0-3"), error -> true))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void aFileOfManyReadsIsReadCompletely() throws IOException {
        List<LogEntryProto> entries = entries(LongStream.range(0, 20_000).toArray());

        assertThat(read(write("log_0-19999", entries))).isEqualTo(entries);
    }

    private static List<LogEntryProto> read(Path file) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        for (LogFile.Entry entry : LogFile.salvage(file, error -> false)
                .entries(LogFileName.of(file).last())) {
            entries.add(LogEntryProto.parseFrom(entry.bytes().asReadOnlyByteBuffer()));
        }
        return entries;
    }

    private static List<LogEntryProto> entries(long... indexes) {
        return LongStream.of(indexes)
                .mapToObj(index -> LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(index))
                        .build())
                .toList();
    }

    private Path write(String name, List<LogEntryProto> entries) throws IOException {
        Path file = directory.resolve(name);
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                file.toFile(), false, 1 << 20, 0, ByteBuffer.allocateDirect(1 << 16))) {
            for (LogEntryProto entry : entries) {
                out.write(entry);
            }
        }
        return file;
    }
}
