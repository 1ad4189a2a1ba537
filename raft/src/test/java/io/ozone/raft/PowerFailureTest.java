package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.raftlog.SyncedMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log written by Ratis, after simulated power failures. Synced data is complete. Of the data written since, any
 * sectors may be missing, and the file may have its old length.
 */
@Tag("slow")
class PowerFailureTest {
    private static final int SECTOR = 512;
    private static final int PAGE = 4096;
    private static final int PREALLOCATED = 16 << 10;

    @TempDir
    Path group;

    private Path file;
    private List<LogEntryProto> entries;

    @BeforeEach
    void begin() throws IOException {
        file = group.resolve("current").resolve("log_inprogress_0");
        Files.createDirectories(file.getParent());
    }

    @Test
    void everySyncedEntrySurvivesEveryPowerFailure() throws IOException {
        int holes = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            entries = new ArrayList<>();
            int synced;
            byte[] before;
            byte[] after;
            try (SegmentedRaftLogOutputStream log = newLog()) {
                write(log, random.nextInt(12), random);
                synced = entries.size();
                before = Files.readAllBytes(file);
                write(log, 1 + random.nextInt(12), random);
                after = Files.readAllBytes(file);
            }
            byte[] left = afterPowerFailure(before, after, random);
            Files.write(file, left);
            // The mark may be behind the log.
            SyncedMark.open(group, random.nextInt(synced + 1) - 1).close();

            RaftLogFiles.Found found = RaftLogFiles.check(group);

            assertThat(found.damage()).as("seed %d", seed).isEmpty();
            int last = (int) found.last().orElseThrow();
            assertThat(last).as("seed %d", seed).isGreaterThanOrEqualTo(synced - 1);
            byte[] now = Files.readAllBytes(file);
            assertThat(now).as("seed %d", seed).isEqualTo(Arrays.copyOf(whole(last), now.length));
            holes += last < entries.size() - 2 ? 1 : 0;
        }
        assertThat(holes).as("failures that tore more than the last entry").isGreaterThan(30);
    }

    @Test
    void aHoleInWhatWasSyncedIsRefused() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            entries = new ArrayList<>();
            byte[] content;
            try (SegmentedRaftLogOutputStream log = newLog()) {
                write(log, 2 + random.nextInt(12), random);
                content = Files.readAllBytes(file);
            }
            int lost = random.nextInt(whole(entries.size() - 1).length / SECTOR + 1) * SECTOR;
            Arrays.fill(content, lost, lost + SECTOR, (byte) 0);
            Files.write(file, content);
            SyncedMark.open(group, entries.size() - 1).close();

            RaftLogFiles.Found found = RaftLogFiles.check(group);

            assertThat(found.damage()).as("seed %d", seed).isPresent();
            assertThat(Files.readAllBytes(file)).as("seed %d", seed).isEqualTo(content);
        }
    }

    /** More entries follow than Ratis ever leaves unsynced, so the mark is old and the gap is damage. */
    @Test
    void aHoleFarBeforeTheEndIsRefusedWhateverTheMarkSays() throws IOException {
        Random random = new Random(1);
        entries = new ArrayList<>();
        try (SegmentedRaftLogOutputStream log = newLog()) {
            write(log, 2 * RaftLogFiles.MOST_UNSYNCED_ENTRIES, random);
        }
        byte[] content = Files.readAllBytes(file);
        Arrays.fill(content, SECTOR, 2 * SECTOR, (byte) 0);
        Files.write(file, content);
        SyncedMark.open(group, -1).close();
        assertThat(RaftLogFiles.check(group).damage()).isPresent();
    }

    /** Release 0.1 wrote the log without a mark. Entries that may have been synced are not cut off. */
    @Test
    void withoutAMarkOnlyTheLastEntryIsTakenForTorn() throws IOException {
        Random random = new Random(1);
        entries = new ArrayList<>();
        byte[] content;
        try (SegmentedRaftLogOutputStream log = newLog()) {
            write(log, 9, random);
            content = Files.readAllBytes(file);
        }
        int end = whole(8).length;
        byte[] torn = Arrays.copyOf(content, end - 3);
        Files.write(file, torn);
        assertThat(RaftLogFiles.check(group).damage()).isEmpty();
        assertThat(Files.readAllBytes(file)).isEqualTo(whole(7));

        byte[] holed = content.clone();
        Arrays.fill(holed, SECTOR, 2 * SECTOR, (byte) 0);
        Files.write(file, holed);
        assertThat(RaftLogFiles.check(group).damage()).isPresent();
    }

    private SegmentedRaftLogOutputStream newLog() throws IOException {
        return new SegmentedRaftLogOutputStream(
                file.toFile(), false, 64 << 20, PREALLOCATED, ByteBuffer.allocateDirect(1 << 20));
    }

    /** Writes entries and syncs them. */
    private void write(SegmentedRaftLogOutputStream log, int count, Random random) throws IOException {
        for (int i = 0; i < count; i++) {
            byte[] data = new byte[random.nextInt(4) == 0 ? random.nextInt(9_000) : random.nextInt(200)];
            random.nextBytes(data);
            LogEntryProto entry = LogEntryProto.newBuilder()
                    .setTerm(1)
                    .setIndex(entries.size())
                    .setStateMachineLogEntry(
                            StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                    .build();
            log.write(entry);
            entries.add(entry);
        }
        log.flush();
    }

    private static byte[] afterPowerFailure(byte[] before, byte[] after, Random random) {
        int unit = random.nextBoolean() ? SECTOR : PAGE;
        double kept = random.nextDouble();
        byte[] left = Arrays.copyOf(before, after.length);
        for (int at = 0; at < after.length; at += unit) {
            if (random.nextDouble() < kept) {
                System.arraycopy(after, at, left, at, Math.min(unit, after.length - at));
            }
        }
        return random.nextInt(3) > 0
                ? left
                : Arrays.copyOf(left, before.length + random.nextInt(after.length - before.length + 1));
    }

    /** The expected content of a file with the entries up to this one. */
    private byte[] whole(int last) throws IOException {
        Path other = group.resolve("expected");
        try (SegmentedRaftLogOutputStream log = new SegmentedRaftLogOutputStream(
                other.toFile(), false, 64 << 20, PREALLOCATED, ByteBuffer.allocateDirect(1 << 20))) {
            for (LogEntryProto entry : entries.subList(0, last + 1)) {
                log.write(entry);
            }
        }
        return Files.readAllBytes(other);
    }
}
