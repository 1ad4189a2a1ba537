package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.kv.Applied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start purges damage and gaps in the part of the log that the store has, and nothing else. */
@NullMarked
@Tag("slow")
class CoveredLogTest {
    private static final int ROWS = 8;
    private static final String VALUE = "x".repeat(3_000);

    private TestGroup group;
    private RaftOptions options;
    private List<Path> files;

    @BeforeEach
    void writeSegments(@TempDir Path root) throws IOException {
        group = TestGroup.started(root, 1, given -> given.withSegmentBytes(4 << 10));
        for (int row = 0; row < ROWS; row++) {
            group.ask("put k" + row + " " + VALUE);
        }
        group.close();
        options = RaftOptions.of(
                group.groupId,
                group.peer("p1"),
                group.allPeers(),
                group.raftDirectory("p1"),
                group.storeDirectory("p1"));
        files = RaftLogFiles.of(options.logDirectory());
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void aPeerStartsWithoutItsDamagedOldSegments() throws IOException {
        damage(1);
        damage(3);

        assertStartsWithSegmentsFrom(4);
    }

    /** Ratis drops a queued deletion when it installs a snapshot. */
    @Test
    void aPeerStartsWithoutTheSegmentsThatAPurgeHasLeft() throws IOException {
        Files.delete(files.get(1));
        Files.delete(files.get(3));

        assertStartsWithSegmentsFrom(4);
    }

    @Test
    void aDamagedSegmentStaysUntilTheStoreHasItsLastEntry() throws IOException {
        damage(2);

        assertThatThrownBy(() -> LogCheck.run(options, new Applied(1, lastOf(2) - 1)))
                .hasMessageContaining(files.get(2) + " is damaged");
        assertThat(files).allMatch(Files::exists);

        LogCheck.run(options, new Applied(1, lastOf(2)));
        assertThat(RaftLogFiles.of(options.logDirectory())).isEqualTo(files.subList(3, files.size()));
    }

    @Test
    void segmentsBeforeAGapStayUntilTheStoreHasAllOfTheGap() throws IOException {
        Files.delete(files.get(2));

        LogCheck.run(options, new Applied(1, lastOf(2) - 1));
        assertThat(files.subList(0, 2)).allMatch(Files::exists);

        LogCheck.run(options, new Applied(1, lastOf(2)));
        assertThat(RaftLogFiles.of(options.logDirectory())).isEqualTo(files.subList(3, files.size()));
    }

    private void assertStartsWithSegmentsFrom(int first) {
        group.start("p1");

        assertThat(files.subList(0, first)).noneMatch(Files::exists);
        assertThat(files.get(first)).exists();
        group.ask("put later 1");
        group.kill("p1");
        group.start("p1");
        assertThat(group.read("later")).contains("1");
        for (int row = 0; row < ROWS; row++) {
            assertThat(group.read("k" + row)).contains(VALUE);
        }
    }

    private long lastOf(int segment) {
        return LogFileName.of(files.get(segment)).last().orElseThrow();
    }

    private void damage(int segment) throws IOException {
        byte[] bytes = Files.readAllBytes(files.get(segment));
        bytes[20] ^= 1;
        Files.write(files.get(segment), bytes);
    }
}
