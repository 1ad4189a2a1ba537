package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.Clock;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.TaskRuns;
import io.ozone.om.background.UploadCleanup;
import io.ozone.om.state.OmTables;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedRowCleanupTest {
    @Test
    void aDamagedRowHoldsUpNoOther(@TempDir Path directory) throws InterruptedException {
        try (Replica om = new Replica(directory)) {
            om.volumeAndBucket("vol1", "bucket");
            om.upload("vol1", "bucket", "key");
        }
        try (Store store = Store.open(directory, OmTables.SCHEMA, StoreOptions.defaults())) {
            Batch batch = store.batch();
            batch.put(
                    Store.raw(OmTables.UPLOADS.name()), OmTables.UPLOADS.keys().encode("/a"), new byte[] {-1});
            store.write(batch);
        }
        try (Replica om = new Replica(directory)) {
            Proposals proposals = new Proposals(new HeldLog(om, Runnable::run));
            GroupTime time = new GroupTime(Clock.SYSTEM, () -> true);
            TaskRuns runs = new TaskRuns(proposals, time, "uploads", Duration.ofDays(1));

            new UploadCleanup(proposals, time, Duration.ZERO, runs).run();

            assertThat(om.rows(OmTables.UPLOADS)).containsExactly("/a");
        }
    }
}
