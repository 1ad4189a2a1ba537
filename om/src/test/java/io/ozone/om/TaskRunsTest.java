package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.LifecycleExpiry;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.TaskRuns;
import io.ozone.om.background.UploadCleanup;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks with long intervals on an OM that restarts. */
@Tag("slow")
class TaskRunsTest extends OneOmTest {
    private boolean clockIsTrusted = true;
    private final GroupTime time = new GroupTime(clock, () -> clockIsTrusted);

    private TaskRuns runs(String task) {
        await().until(om::isLeader);
        return new TaskRuns(new Proposals(om.node()), time, task, Duration.ofDays(1));
    }

    @Test
    void theIntervalCountsFromTheLastRunAndNotFromTheStart() throws Exception {
        assertThat(runs(OmTasks.UPLOAD_CLEANUP).isDue(clock.millis())).isTrue();
        om.runTask(OmTasks.DUE_TASKS);
        await().until(() -> !runs(OmTasks.UPLOAD_CLEANUP).isDue(clock.millis()));
        restartAfter(om::kill);
        later = Duration.ofHours(23);
        assertThat(runs(OmTasks.UPLOAD_CLEANUP).isDue(clock.millis())).isFalse();
        later = Duration.ofHours(25);
        assertThat(runs(OmTasks.UPLOAD_CLEANUP).isDue(clock.millis())).isTrue();
    }

    @Test
    void aRunWithoutAConfirmedTimeStaysDue() throws Exception {
        clockIsTrusted = false;
        runs("task").run(new UploadCleanup(new Proposals(om.node()), time, Duration.ZERO, runs("task")));
        assertThat(runs("task").isDue(clock.millis())).isTrue();
    }

    @Test
    void aBucketThatFailsForGoodHoldsUpNoOtherAndCausesNoEarlyRun() {
        client.submit(Commands.of(Commands.bucket(V, "later")).toBuilder());
        for (String bucket : List.of(B, "later")) {
            client.put(V, bucket, "key", 1);
            client.submit(
                    Commands.configure(
                            V,
                            bucket,
                            "",
                            Commands.lifecycle(Commands.rule("r", "").setExpirationDays(1)))
                            .toBuilder());
        }
        later = Duration.ofDays(3);
        Meddler failing = new Meddler(om.node());
        failing.before = () -> {
            throw ErrorCode.CORRUPT.failure("bad row");
        };
        assertThatThrownBy(() -> expire(failing)).hasMessageContaining("bad row");
        assertThat(failing.submitted)
                .extracting(command -> command.getExpireKeys().getBucket())
                .containsExactly(B, "later");
        assertThat(runs("lifecycles").isDue(clock.millis())).isFalse();
    }

    @Test
    void aCleanupContinuesBehindTheLastPageOfAFailedRun() throws Exception {
        IntStream.rangeClosed(100, 200).forEach(number -> beginUpload("k" + number));
        Meddler failing = new Meddler(om.node());
        failAfter(failing, 100);
        assertThatThrownBy(() -> abortUploads(failing)).hasMessageContaining("no majority");
        beginUpload("a");

        restartAfter(om::kill);

        assertThat(abortUploads(new Meddler(om.node()))).containsExactly("k200");
        assertThat(abortUploads(new Meddler(om.node()))).containsExactly("a");
    }

    @Test
    void anUploadThatCannotBeAbortedHoldsUpNoOther() throws Exception {
        List.of("a", "b").forEach(this::beginUpload);
        Meddler failing = new Meddler(om.node());
        failing.before = () -> {
            throw ErrorCode.CORRUPT.failure("bad row");
        };

        assertThatThrownBy(() -> abortUploads(failing)).hasMessageContaining("bad row");

        assertThat(abortUploads(new Meddler(om.node()))).containsExactly("a");
    }

    private static void failAfter(Meddler log, int commands) {
        log.before = () -> {
            if (commands == 0) {
                throw ErrorCode.TIMEOUT.failure("no majority");
            }
            failAfter(log, commands - 1);
        };
    }

    private void beginUpload(String key) {
        client.submit(Commands.of(Commands.upload(V, B, key)).toBuilder());
    }

    private List<String> abortUploads(Meddler log) throws Exception {
        later = later.plusDays(2);
        TaskRuns runs = runs("uploads");
        runs.run(new UploadCleanup(new Proposals(log), time, Duration.ofDays(1), runs));
        return log.submitted.stream()
                .map(command -> command.getAbortMultipartUpload().getKey())
                .toList();
    }

    private void expire(Meddler log) throws Exception {
        TaskRuns runs = runs("lifecycles");
        runs.run(new LifecycleExpiry(new Proposals(log), time, 1, runs, Commands.TO_INFREQUENT_ACCESS));
    }
}
