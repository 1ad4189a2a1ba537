package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.raftlog.SyncedMark;
import io.ozone.kv.Applied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Effects of power failures and failing disks on the log of a peer. */
@Tag("slow")
class LogCheckTest {
    private static final int SECTOR = 512;
    /** Spans several sectors. */
    private static final String LONG = "put long " + "x".repeat(3_000);

    @TempDir
    Path root;

    private TestGroup group;
    private Path file;
    private RaftOptions options;

    @BeforeEach
    void begin() {
        group = TestGroup.started(root, 1, options -> options.withSegmentBytes(64 << 10));
        for (int i = 1; i <= 3; i++) {
            group.ask("put key" + i + " " + i);
        }
    }

    private void kill() throws IOException {
        group.kill("p1");
        file = logFile("log_inprogress_\\d+");
        options = RaftOptions.of(
                group.groupId,
                group.peer("p1"),
                group.allPeers(),
                group.raftDirectory("p1"),
                group.storeDirectory("p1"));
        syncedUpTo(-1);
    }

    /** These tests delete entries that were synced, so they mark them as unsynced. */
    private void syncedUpTo(long index) throws IOException {
        SyncedMark.open(options.logDirectory(), index).close();
    }

    @Test
    void aLastEntryThatWasNotWrittenToItsEndIsCutOff() throws IOException {
        byte[] before = Files.readAllBytes(logFile("log_inprogress_\\d+"));
        group.ask(LONG);
        kill();
        byte[] whole = Files.readAllBytes(file);
        int start = writtenBytes(before);
        int stop = writtenBytes(whole);
        for (int cut = start + 1; cut < stop; cut += 13) {
            Files.write(file, Arrays.copyOf(whole, cut));
            LogCheck.run(options, Applied.NONE);
            assertThat(file).as("the file ended at %d", cut).hasSize(start);
        }
        for (int sector = start / SECTOR + 1; sector <= (stop - 5) / SECTOR; sector++) {
            byte[] torn = whole.clone();
            Arrays.fill(torn, sector * SECTOR, stop, (byte) 0);
            Files.write(file, torn);
            LogCheck.run(options, Applied.NONE);
            assertThat(file).as("zeros from %d on", sector * SECTOR).hasSize(start);
        }
    }

    /**
     * Unsynced sectors reach the disk in any order: one in the middle may be missing with complete entries after it.
     */
    @Test
    void aPeerWithATornLogStartsAndGoesOn() throws IOException {
        int start = writtenBytes(Files.readAllBytes(logFile("log_inprogress_\\d+")));
        group.ask(LONG);
        group.ask("put lost 1");
        kill();
        byte[] torn = Files.readAllBytes(file);
        int sector = start / SECTOR + 2;
        Arrays.fill(torn, sector * SECTOR, (sector + 1) * SECTOR, (byte) 0);
        Files.write(file, torn);

        group.start("p1");
        assertThat(group.read("key3")).contains("3");
        assertThat(group.read("lost")).isEmpty();
        assertThat(group.ask("put key4 4")).isEqualTo("4");
        group.kill("p1");
        group.start("p1");
        assertThat(group.read("key4")).contains("4");
        group.close();
    }

    /** Ratis leaves an empty file when it can't write its vote. */
    @Test
    void aPeerWhoseVoteWasLostOnAFullDiskStartsInANewTerm() throws IOException {
        kill();
        Path vote = file.resolveSibling("raft-meta");
        for (String left : List.of("", "#Wed Dec", "term=1\n", "term=\nvotedFor=p1\n")) {
            Files.writeString(vote, left);
            LogCheck.run(options, Applied.NONE);
            assertThat(Files.readAllLines(vote)).contains("term=1000001", "votedFor=");
        }
        group.start("p1");
        assertThat(group.read("key3")).contains("3");
        assertThat(group.ask("put key4 4")).isEqualTo("4");
        group.close();
    }

    @Test
    void aRestoredVoteIsBeyondTheTermOfTheStore() throws IOException {
        kill();
        Path vote = Files.writeString(file.resolveSibling("raft-meta"), "");

        LogCheck.run(options, new Applied(2_000_000, 0));

        assertThat(Files.readAllLines(vote)).contains("term=3000000");
    }

    @Test
    void everyFlippedBitIsRefusedAndTheFileIsLeftAlone() throws IOException {
        kill();
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < writtenBytes(whole); at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % 8);
            Files.write(file, flipped);
            assertThatThrownBy(() -> LogCheck.run(options, Applied.NONE))
                    .as("byte %d", at)
                    .isInstanceOfSatisfying(
                            OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT))
                    .hasMessageContainingAll(file.toString(), "peer p1", "Delete " + group.raftDirectory("p1"));
            assertThat(Files.readAllBytes(file)).isEqualTo(flipped);
        }
        Files.write(file, whole);
        LogCheck.run(options, Applied.NONE);
        assertThat(Files.readAllBytes(file)).startsWith(Arrays.copyOf(whole, writtenBytes(whole)));
    }

    @Test
    void aClosedFileThatATruncationHasCutAndNotYetRenamedIsAcceptedAfterTheMark() throws IOException {
        kill();
        long last = LogCheck.run(options, Applied.NONE).orElseThrow();
        String first = file.getFileName().toString().replace("log_inprogress_", "log_");
        Files.move(file, file.resolveSibling(first + "-" + (last + 2)));
        syncedUpTo(last + 1);
        assertThatThrownBy(() -> LogCheck.run(options, Applied.NONE)).hasMessageContaining("entry " + (last + 1));

        syncedUpTo(last);
        assertThat(LogCheck.run(options, Applied.NONE)).hasValue(last);
        assertThat(file.resolveSibling(first + "-" + last)).exists();
    }

    /** The disk had reported a sync as complete that was not. */
    @Test
    void aPeerWhoseLogLacksWhatWasSyncedDoesNotStartUnlessItsStoreHasIt() throws IOException {
        group.ask("put key4 4");
        kill();
        long last = LogCheck.run(options, Applied.NONE).orElseThrow();
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, writtenBytes(whole) - 3));
        syncedUpTo(last);
        assertThatThrownBy(() -> group.start("p1"))
                .hasMessageContaining(file + " lacks entry " + last + ", which had been on stable storage");
        LogCheck.run(options, new Applied(1, last));
    }

    @Test
    void aCleanStopMarksTheWholeLogAsSynced() throws IOException {
        group.close();
        file = logFile("log_inprogress_\\d+");
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 3));
        assertThat(RaftLogFiles.check(file.getParent().getParent()).damage())
                .hasValueSatisfying(damage -> assertThat(damage.lost()).isTrue());
    }

    /** Ratis would take a length beyond the end of the file for a torn write, and drop all later entries. */
    @Test
    void aPeerThatLostAnEntryInTheMiddleDoesNotStart() throws IOException {
        kill();
        byte[] whole = Files.readAllBytes(file);
        byte[] flipped = whole.clone();
        flipped[8] |= (byte) 0x80;
        flipped[9] |= (byte) 0x80;
        flipped[10] |= (byte) 0x80;
        Files.write(file, flipped);
        assertThatThrownBy(() -> group.start("p1")).hasMessageContainingAll(file.toString(), "byte 8", "entry 0");

        Files.write(file, whole);
        group.start("p1");
        assertThat(List.of(1, 2, 3))
                .allSatisfy(i -> assertThat(group.read("key" + i)).contains("" + i));
        group.close();
    }

    @Test
    void aClosedFileMustHaveAllEntriesOfItsName() throws IOException {
        group.close();
        group = new TestGroup(root.resolve("small"), 1, options -> options.withSegmentBytes(4 << 10));
        group.startAll();
        for (int i = 0; i < 4; i++) {
            group.ask(LONG);
        }
        kill();
        Path closed = logFile("log_\\d+-\\d+");
        byte[] whole = Files.readAllBytes(closed);
        Files.write(closed, Arrays.copyOf(whole, whole.length - 1));
        assertThatThrownBy(() -> LogCheck.run(options, Applied.NONE)).hasMessageContaining(closed.toString());
    }

    /**
     * Its store has entries that its log lost, by a disk that reports syncs too early or a crash during the
     * installation of a snapshot.
     */
    @Test
    void aPeerWhoseLogEndsBeforeItsStoreCatchesUp() throws IOException {
        group.close();
        group = TestGroup.started(root.resolve("three"), 3);
        group.ask("put key1 1");
        group.ask("put key2 2");
        String follower = group.follower();
        group.awaitSameRows();
        group.node(follower).store().flush();
        group.kill(follower);
        Path log = logFile(follower, "log_\\d+-\\d+|log_inprogress_\\d+");
        byte[] whole = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(whole, writtenBytes(whole) - 3));
        group.ask("put key3 3");
        group.start(follower);
        group.ask("put key4 4");
        group.awaitSameRows();
        group.close();
    }

    private Path logFile(String name) throws IOException {
        return logFile("p1", name);
    }

    private Path logFile(String peer, String name) throws IOException {
        try (Stream<Path> files = Files.walk(group.raftDirectory(peer))) {
            return files.filter(path -> path.getFileName().toString().matches(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static int writtenBytes(byte[] content) {
        int last = content.length;
        while (content[last - 1] == 0) {
            last--;
        }
        return last;
    }
}
