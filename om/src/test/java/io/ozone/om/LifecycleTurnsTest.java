package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.LifecycleExpiry;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.TaskRuns;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a lifecycle run shares its time among buckets. Each page has one expired key, and takes a second. */
@NullMarked
class LifecycleTurnsTest implements Clock {
    private static final String V = "vol1";
    private static final String TASK = "lifecycles";

    @AutoClose
    private final Replica om;

    private final CountingLog log;
    private long seconds;
    private long failingSecond = -1;

    LifecycleTurnsTest(@TempDir Path directory) {
        om = new Replica(directory.resolve("om.db"));
        om.must(Commands.of(Commands.volume(V)));
        log = new CountingLog(om);
        log.beforeCommit = command -> {
            if (!command.hasRecordTask() && ++seconds == failingSecond) {
                throw ErrorCode.TIMEOUT.failure("no majority");
            }
        };
    }

    @Override
    public long millis() {
        return Duration.ofDays(9).plusSeconds(seconds).toMillis();
    }

    @Override
    public long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 1_200})
    void aLargeBucketDelaysALaterBucketByOnePage(int pages) throws Exception {
        bucket("large", pages);
        bucket("small", 2);

        run();

        assertThat(expired()).hasSize(pages + 2).startsWith("large", "small", "large", "small", "large");
        assertThat(log.read.count(OmTables.KEYS)).isEqualTo(pages + 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 1_200})
    void theCursorIsStoredOnceAMinute(int pages) throws Exception {
        bucket("large", pages);

        run();

        assertThat(cursors().size()).isEqualTo(pages / 60);
    }

    @Test
    void keysVersionsAndUploadsAreReadPastTheCache() throws Exception {
        bucket("bucket", 1);
        om.must(Commands.versioning(V, "bucket", Versioning.ENABLED));
        om.put(V, "bucket", "k1000", 1);
        om.upload(V, "bucket", "upload");

        run();

        assertThat(log.read).contains(OmTables.KEYS, OmTables.VERSIONS, OmTables.UPLOADS);
        assertThat(log.readIntoCache).doesNotContain(OmTables.KEYS, OmTables.VERSIONS, OmTables.UPLOADS);
    }

    @Test
    void theNextRunContinuesEachUnfinishedBucketAndRepeatsNoFinishedBucket() throws Exception {
        bucket("aaa", 50);
        bucket("bbb", 50);
        bucket("ccc", 1);
        failingSecond = 70;
        assertThatThrownBy(this::run).hasMessageContaining("no majority");
        assertThat(cursors().getLast().getFirst())
                .as("the lifecycle at which release 0.3 continues")
                .isEqualTo(lifecycle("aaa"));
        List.of("aaa", "bbb", "ccc").forEach(bucket -> om.put(V, bucket, "early", 1));

        run();
        assertThat(om.rows(OmTables.KEYS)).containsExactly("/vol1/aaa/early", "/vol1/bbb/early", "/vol1/ccc/early");

        run();
        assertThat(om.rows(OmTables.KEYS)).isEmpty();
    }

    @Test
    void aCursorOfTheLastReleaseIsContinued() throws Exception {
        List.of("aaa", "bbb", "ccc").forEach(bucket -> bucket(bucket, 2));
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getRecordTaskBuilder()
                .getProgressBuilder()
                .setTask(TASK)
                .addAllCursor(List.of(lifecycle("bbb"), "keyTable", "/vol1/bbb/k1000"));
        om.must(command.build());

        run();

        assertThat(om.rows(OmTables.KEYS)).containsExactly("/vol1/aaa/k1000", "/vol1/aaa/k1001", "/vol1/bbb/k1000");
    }

    @Test
    void theCursorNamesAtMostAHundredUnfinishedBuckets() throws Exception {
        for (int i = 0; i < 150; i++) {
            bucket("bucket" + i, 2);
        }

        run();

        assertThat(om.rows(OmTables.KEYS)).isEmpty();
        assertThat(cursors().stream().mapToInt(List::size).max()).hasValue(3 * 100 + 1);
    }

    @Test
    void aDamagedConfigurationStopsNoEarlierBucket() {
        bucket("aaa", 3);
        bucket("bbb", 0);
        log.damagedRow = lifecycle("bbb");

        assertThatThrownBy(this::run).hasMessageContaining("damaged row");

        assertThat(om.rows(OmTables.KEYS)).isEmpty();
    }

    @Test
    void aBucketThatTheDiskCannotReadStopsNoOtherBucket() {
        List.of("aaa", "bbb", "ccc").forEach(bucket -> bucket(bucket, 2));
        log.damagedRow = "/vol1/bbb/k1000";
        log.damage = ErrorCode.IO_ERROR;

        assertThatThrownBy(this::run).hasMessageContaining("damaged row");

        assertThat(om.rows(OmTables.KEYS)).containsExactly("/vol1/bbb/k1000", "/vol1/bbb/k1001");
    }

    private void bucket(String name, int keys) {
        om.must(Commands.of(Commands.bucket(V, name)));
        om.must(Commands.configure(
                V, name, "alice", Commands.lifecycle(Commands.rule("r", "").setExpirationDays(1))));
        for (int i = 0; i < keys; i++) {
            om.put(V, name, "k" + (1_000 + i), 1);
        }
    }

    private static String lifecycle(String bucket) {
        return Rows.bucketConfiguration(V, bucket, BucketConfigurationKind.LIFECYCLE);
    }

    private void run() throws Exception {
        Proposals proposals = new Proposals(log);
        GroupTime time = new GroupTime(this, () -> true);
        TaskRuns runs = new TaskRuns(proposals, time, TASK, Duration.ofDays(1));
        runs.run(new LifecycleExpiry(proposals, time, 1, runs, Commands.TO_INFREQUENT_ACCESS));
    }

    /** The bucket of each command that has expired keys. */
    private List<String> expired() {
        return log.committed.stream()
                .filter(OmCommand::hasExpireKeys)
                .map(command -> command.getExpireKeys().getBucket())
                .toList();
    }

    private List<List<String>> cursors() {
        return log.committed.stream()
                .<List<String>>map(
                        command -> command.getRecordTask().getProgress().getCursorList())
                .filter(cursor -> !cursor.isEmpty())
                .toList();
    }
}
