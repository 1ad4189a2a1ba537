package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.snapshot.SchedulePeriod;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SnapshotSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots that schedules ask for. It keeps no state: a snapshot is due while its name is free. */
@NullMarked
public final class ScheduledSnapshots implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledSnapshots.class);

    private final Proposals proposals;
    private final Function<OmCommand, CompletableFuture<OmCommand>> withSyncedEnds;
    private final LongSupplier millis;

    public ScheduledSnapshots(
            Proposals proposals,
            Function<OmCommand, CompletableFuture<OmCommand>> withSyncedEnds,
            LongSupplier millis) {
        this.proposals = proposals;
        this.withSyncedEnds = withSyncedEnds;
        this.millis = millis;
    }

    @Override
    public void run() throws InterruptedException {
        int failed = 0;
        for (CreateSnapshotCommand create : proposals.isLeader() ? due() : List.<CreateSnapshotCommand>of()) {
            OmCommand command = OmCommand.newBuilder().setCreateSnapshot(create).build();
            try {
                proposals.propose(
                        Proposals.await(command, withSyncedEnds.apply(command)),
                        ErrorCode.SNAPSHOT_ALREADY_EXISTS,
                        ErrorCode.BUCKET_NOT_FOUND);
            } catch (OzoneException e) {
                if (!proposals.isLeader()) {
                    return;
                }
                failed++;
                LOG.warn(
                        "Snapshot {} of {}/{} was not taken: {}",
                        create.getSnapshot(),
                        create.getVolume(),
                        create.getBucket(),
                        e.getMessage());
            }
        }
        if (failed > 0) {
            throw ErrorCode.INVALID_STATE.failure("%d scheduled snapshots were not taken", failed);
        }
    }

    private List<CreateSnapshotCommand> due() {
        long now = millis.getAsLong();
        List<CreateSnapshotCommand> due = new ArrayList<>();
        try (Snapshot rows = proposals.rows();
                Cursor<String, SnapshotSchedule> schedules = rows.scan(OmTables.SNAPSHOT_SCHEDULES, null, null)) {
            while (schedules.next()) {
                for (SchedulePeriod period : SchedulePeriod.values()) {
                    String name = period.snapshotAt(now);
                    if (period.kept(schedules.value()) > 0
                            && Snapshots.find(rows, schedules.key(), name).isEmpty()) {
                        Bucket bucket =
                                rows.get(OmTables.BUCKETS, schedules.key()).orElseThrow();
                        if (bucket.getReadThrough() != 0) {
                            break;
                        }
                        due.add(CreateSnapshotCommand.newBuilder()
                                .setVolume(bucket.getVolume())
                                .setBucket(bucket.getName())
                                .setSnapshot(name)
                                .setPeriod(period.name())
                                .build());
                    }
                }
            }
        }
        return due;
    }
}
