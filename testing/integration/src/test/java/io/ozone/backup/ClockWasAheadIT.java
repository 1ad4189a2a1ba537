package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.DeleteOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VersionName;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.login.DelegationToken;
import io.ozone.om.OmRestore;
import io.ozone.om.OmServer;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.GroupClock;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** OM's clock was ahead for a moment, so its stamps stand still in the future during all these tests. */
@NullUnmarked
@Tag("slow")
@Timeout(240)
final class ClockWasAheadIT {
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static Archive archive;
    private static String lockedVersion;

    @BeforeAll
    static void start() throws Exception {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .datanodes(1)
                .ephemeralPorts()
                .withoutS3()
                .set("ozone.security.enabled", "true")
                .start();
        client = cluster.client();
        archive =
                new Archive(new DirectoryDestination(directory.resolve("backup")), "5f0c9d2e7b41a8366e1d4c0b9a7f3e28");
        client.createVolume("vol", VolumeOptions.DEFAULT);
        lockForAnHour();
        backUp();

        Field field = OmServer.class.getDeclaredField("clock");
        field.setAccessible(true);
        GroupClock clock = (GroupClock) field.get(cluster.om());
        long ahead = System.currentTimeMillis() + 3 * HOUR_MILLIS;
        // OM's own updates of the clock can come in between.
        while (cluster.om().node().timeMillis() < ahead) {
            clock.update(() -> List.of(ahead, ahead), 3);
            client.setS3Secret("robot", "secret", "");
            clock.update(List::of, 1);
        }
    }

    private static void lockForAnHour() {
        OmCommand.Builder create = OmCommand.newBuilder();
        create.getCreateBucketBuilder()
                .setVolume("vol")
                .setBucket("locked")
                .setOwner("owner")
                .setMaxBuckets(10)
                .setLayout(BucketLayout.OBJECT_STORE)
                .addConfigurationsBuilder()
                .setKind(BucketConfigurationKind.OBJECT_LOCK);
        assertThat(cluster.om().node().submit(create.build()).join().getMessage())
                .isEmpty();
        KeyLock.Builder lock = KeyLock.newBuilder();
        lock.getRetentionBuilder()
                .setMode(RetentionMode.COMPLIANCE)
                .setUntilMillis(System.currentTimeMillis() + HOUR_MILLIS);
        lockedVersion = client.bucket("vol", "locked")
                .put("key", ByteString.EMPTY, PutOptions.DEFAULT.withLock(lock.build()))
                .versionId();
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aRestoredStateHasAllWritesBeforeItsTime() throws Exception {
        backUp();
        client.createVolume("before", VolumeOptions.DEFAULT);
        long written = now();
        assertThat(backUp()).isLessThan(now());
        long copied = now();
        client.createVolume("after", VolumeOptions.DEFAULT);
        backUp();

        assertThat(restore(written, false, false)).isLessThan(written);
        assertThat(restore(copied, true, false)).isLessThanOrEqualTo(copied);
        assertThat(restore(Replay.NEWEST, true, true)).isBetween(copied, now());
    }

    @Test
    void theRestoreOfASnapshotCanBeUndone() {
        client.createBucket("vol", "bucket", BucketOptions.DEFAULT);
        BucketSnapshots snapshots = client.bucket("vol", "bucket").snapshots();
        snapshots.create("first");
        String undo = snapshots.restore("first", "").name();
        assertThat(snapshots.restore(undo, "").name()).isNotEqualTo(undo);
    }

    @Test
    void aTokenLivesNoLongerThanUsual() {
        DelegationToken token = client.createToken("alice", "");
        assertThat(client.renewToken(token) - now()).isBetween(23 * HOUR_MILLIS, 25 * HOUR_MILLIS);
    }

    @Test
    void aFormerSecretLivesNoLongerThanAskedFor() {
        assertThatThrownBy(() -> client.setS3Secret("robot", "next", "", Duration.ofHours(1)))
                .hasMessageContaining("clock was ahead");
        client.setS3Secret("robot", "next", "", Duration.ofHours(5));
        long until = cluster.om()
                .node()
                .store()
                .reader()
                .get(OmTables.S3_SECRETS, "robot")
                .orElseThrow()
                .getFormer()
                .getUntilMillis();
        assertThat(until - now()).isBetween(4 * HOUR_MILLIS, 6 * HOUR_MILLIS);
    }

    @Test
    void anObjectLockHolds() {
        OzoneBucket bucket = client.bucket("vol", "locked");
        KeyLock none = KeyLock.newBuilder()
                .setRetention(Retention.getDefaultInstance())
                .build();
        assertThatThrownBy(() -> bucket.setLock("key", "", none, true)).hasMessageContaining("COMPLIANCE");
        assertThatThrownBy(() -> bucket.delete("key", DeleteOptions.DEFAULT.withVersionId(lockedVersion)))
                .hasMessageContaining("COMPLIANCE");
        assertThatThrownBy(() -> bucket.deleteAll(List.of(), List.of(new VersionName("key", lockedVersion))))
                .hasMessageContaining("COMPLIANCE");
    }

    /** Checks which volumes the state has, and returns its reported time. */
    private static long restore(long untilMillis, boolean hasBefore, boolean hasAfter) throws IOException {
        Replay.Result<OmCommand, OmReply> result = new Replay(archive, Group.OM, untilMillis, false, warning -> {})
                .into(directory.resolve("replayed"), OmRestore::open);
        try (OfflineReplica<OmCommand, OmReply> om = result.replica()) {
            assertThat(Stream.of("before", "after")
                            .map(name -> om.store().reader().contains(OmTables.VOLUMES, Rows.volume(name))))
                    .containsExactly(hasBefore, hasAfter);
        }
        return result.millis();
    }

    private static long backUp() throws InterruptedException {
        try (Backup backup = new Backup(cluster.clientSettings(), archive, warning -> {})) {
            return backup.update(false);
        }
    }

    /** A time after all earlier events, and before all later ones. */
    private static long now() {
        long millis = System.currentTimeMillis() + 1;
        await().pollInterval(Duration.ofMillis(2)).until(() -> System.currentTimeMillis() > millis);
        return millis;
    }
}
