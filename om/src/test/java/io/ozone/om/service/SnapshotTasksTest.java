package io.ozone.om.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.om.Commands;
import io.ozone.om.HeldLog;
import io.ozone.om.Replica;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.ScheduledSnapshots;
import io.ozone.om.background.SnapshotRestores;
import io.ozone.om.command.snapshot.ContinueRestore;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.write.StaleWrites;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RenameSnapshotCommand;
import io.ozone.wire.om.SnapshotSchedule;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's part in schedules and restores. Each run is a new task, as after a change of the leader. */
class SnapshotTasksTest {
    private static final String V = "vol1";
    private static final String B = "bucket1";

    private Replica replica;
    private HeldLog log;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.volumeAndBucket(V, B);
        log = new HeldLog(replica, Runnable::run);
    }

    @AfterEach
    void stop() {
        List<String> violations = replica.violations();
        replica.close();
        assertThat(violations).isEmpty();
    }

    @Test
    void aScheduleKeepsTheNewestOfEachPeriod() throws InterruptedException {
        replica.must(Commands.snapshot(V, B, "hourly-mine"));
        schedule(SnapshotSchedule.newBuilder()
                .setHourly(2)
                .setDaily(2)
                .setWeekly(1)
                .setMonthly(1));
        runAt("2020-12-31T22:10:00Z");
        runAt("2020-12-31T22:50:00Z");
        assertThat(names())
                .containsExactly(
                        "daily-2020-12-31",
                        "hourly-2020-12-31-22",
                        "hourly-mine",
                        "monthly-2020-12",
                        "weekly-2020-12-28");

        replica.must(OmCommand.newBuilder()
                .setRenameSnapshot(RenameSnapshotCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setFromSnapshot("monthly-2020-12")
                        .setToSnapshot("monthly-kept"))
                .build());
        runAt("2021-01-01T00:00:00Z");
        runAt("2021-01-03T23:59:00Z");

        assertThat(names())
                .containsExactly(
                        "daily-2021-01-01",
                        "daily-2021-01-03",
                        "hourly-2021-01-01-00",
                        "hourly-2021-01-03-23",
                        "hourly-mine",
                        "monthly-2021-01",
                        "monthly-kept",
                        "weekly-2020-12-28");
    }

    @Test
    void withoutItsScheduleABucketKeepsItsSnapshotsAndGetsNoMore() throws InterruptedException {
        schedule(SnapshotSchedule.newBuilder().setDaily(1));
        runAt("2020-12-30T12:00:00Z");
        schedule(SnapshotSchedule.newBuilder());
        runAt("2020-12-31T12:00:00Z");

        assertThat(names()).containsExactly("daily-2020-12-30");
    }

    @Test
    void aBucketWhoseDatanodesAreAwayHoldsUpNoOther() {
        replica.must(Commands.of(Commands.bucket(V, "away")));
        List.of("away", B).forEach(bucket -> replica.must(Commands.schedule(V, bucket, 1)));
        var task = new ScheduledSnapshots(
                new Proposals(log),
                command -> command.getCreateSnapshot().getBucket().equals("away")
                        ? CompletableFuture.failedFuture(ErrorCode.UNREACHABLE.failure("no datanode answers"))
                        : CompletableFuture.completedFuture(command),
                () -> 0);

        assertThatThrownBy(task::run).hasMessageContaining("1 scheduled snapshots were not taken");
        assertThat(names()).containsExactly("hourly-1970-01-01-00");
    }

    @Test
    void writersWaitUntilARestoreHasFinished() throws InterruptedException {
        replica.must(Commands.snapshot(V, B, "empty"));
        IntStream.range(0, ContinueRestore.BATCH).forEach(i -> replica.put(V, B, "key" + i, 1));
        replica.must(Commands.restore(V, B, "empty", ""));
        var writes = new StaleWrites(log, null, Runnable::run);
        OmCommand put = Commands.of(Commands.open(V, B, "later").setCommit(Commands.commit(V, B, "later", 0)));

        replica.must(Commands.readOnly(true));
        new SnapshotRestores(new Proposals(log)).run();
        replica.must(Commands.readOnly(false));
        assertThatThrownBy(() -> writes.submit(put, () -> {}).join())
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BUSY));
        assertThat(replica.refused(put)).isEqualTo(ErrorCode.READ_ONLY);
        OmCommand.Builder revocation = OmCommand.newBuilder();
        revocation
                .getChangeAclBuilder()
                .setVolume(V)
                .setBucket(B)
                .setObject(AclObject.BUCKET_ACL)
                .setChange(AclChange.SET_ACL);
        assertThat(writes.submit(revocation.build(), () -> {}).join().getError())
                .isEmpty();

        new SnapshotRestores(new Proposals(log)).run();
        assertThat(writes.submit(put, () -> {}).join().getError()).isEmpty();
        assertThat(replica.rows(OmTables.KEYS)).containsExactly(Rows.key(V, B, "later"));
    }

    private void schedule(SnapshotSchedule.Builder schedule) {
        OmCommand.Builder command = Commands.schedule(V, B, 0).toBuilder();
        command.getSetSnapshotScheduleBuilder().setSchedule(schedule);
        replica.must(command.build());
    }

    private void runAt(String time) throws InterruptedException {
        new ScheduledSnapshots(
                        new Proposals(log), CompletableFuture::completedFuture, Instant.parse(time)::toEpochMilli)
                .run();
    }

    private List<String> names() {
        return replica.rows(OmTables.SNAPSHOT_NAMES).stream()
                .map(Directories::nameOf)
                .toList();
    }
}
