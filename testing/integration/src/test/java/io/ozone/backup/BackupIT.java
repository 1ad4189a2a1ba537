package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.backup.History.CheckpointName;
import io.ozone.backup.History.SegmentName;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.batch.Burst;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.harness.Invocation;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.OmRestore;
import io.ozone.om.OmServer;
import io.ozone.om.ReadOnlyOm;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.RaftNode;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.wire.BlockId;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.DeleteVolumeCommand;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.HoldDeletionsCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReleaseHoldCommand;
import io.ozone.wire.om.RevokeS3SecretCommand;
import io.ozone.wire.scm.RestoreStatusRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backups of an embedded cluster, through the classes that the commands use. {@code RestoreDrillsIT} runs the commands.
 */
@NullUnmarked
@Tag("slow")
@Timeout(600)
final class BackupIT {
    private static final String KEY = "5f0c9d2e7b41a8366e1d4c0b9a7f3e28";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Steps steps = warnings::add;
    private EmbeddedCluster cluster;
    private OzoneClient client;
    private OzoneBucket bucket;
    private Settings settings;
    private Archive archive;

    private void start(String... more) {
        EmbeddedCluster.Builder builder = EmbeddedCluster.at(directory.resolve("cluster"))
                .datanodes(1)
                .ephemeralPorts()
                .set("ozone.block.deleting.service.interval", "200ms")
                .set("ozone.block.deleting.unused.delay", "0s")
                .set("hdds.scm.block.deleting.service.interval", "200ms")
                .set("ozone.scm.pipeline.destroy.timeout", "1s")
                .set("hdds.scm.pipeline.missing.timeout", "2s")
                .set("hdds.scm.replication.under.replicated.interval", "1s")
                .set("ozone.backup.interval", "100ms");
        for (int i = 0; i < more.length; i += 2) {
            builder.set(more[i], more[i + 1]);
        }
        cluster = builder.start();
        cluster.awaitWritable(TIMEOUT);
        settings = cluster.clientSettings();
        archive = new Archive(new DirectoryDestination(directory.resolve("backup")), KEY);
        client = cluster.client();
        client.createVolume("s3v", VolumeOptions.DEFAULT);
        client.createBucket("s3v", "bucket", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        bucket = client.bucket("s3v", "bucket");
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private void put(String key, String value) {
        bucket.put(key, ByteString.copyFromUtf8(value), PutOptions.DEFAULT);
    }

    private static String get(OzoneBucket from, String key) throws IOException {
        try (InputStream in = from.get(key)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns a time after all earlier commands, and before all later ones. */
    private static long now() {
        long millis = System.currentTimeMillis() + 5;
        await().pollInterval(Duration.ofMillis(5)).until(() -> System.currentTimeMillis() > millis + 5);
        return millis;
    }

    private long backUp(boolean full) throws InterruptedException {
        try (Backup backup = new Backup(settings, archive, steps)) {
            backup.update(full);
        }
        return now();
    }

    private List<String> keysAt(long millis, boolean force) throws IOException {
        try (OfflineReplica<OmCommand, OmReply> om = new Replay(archive, Group.OM, millis, force, steps)
                .into(Files.createTempDirectory(directory, "replayed"), OmRestore::open)
                .replica()) {
            assertThat(io.ozone.om.check.Invariants.violations(om.store().reader()))
                    .isEmpty();
            return names(new TreeReader(om.store().reader()));
        }
    }

    private static List<String> names(Reader rows) {
        List<String> names = new ArrayList<>();
        String prefix = Rows.keysOf("s3v", "bucket");
        try (Cursor<String, ?> keys = rows.scan(OmTables.KEYS, prefix, null)) {
            while (keys.next()) {
                names.add(keys.key().substring(prefix.length()));
            }
        }
        return names;
    }

    private boolean omKeeps(String key) {
        try (Cursor<String, ?> rows = cluster.om().node().store().reader().scan(OmTables.DELETED, null, null)) {
            while (rows.next()) {
                if (FreedBlocks.withoutTime(rows.key()).startsWith(Rows.key("s3v", "bucket", key + "/"))) {
                    return true;
                }
            }
        }
        return false;
    }

    private void restoreOm(long millis) throws IOException {
        cluster.killOm();
        Path home = cluster.directory().resolve("om");
        Settings ofOm = settings.with("ozone.metadata.dirs", home.toString());
        assertThatThrownBy(() -> new Restore(ofOm, archive, false, steps).om(millis))
                .hasMessageContaining("needs empty directories");
        Files.move(home, Files.createTempDirectory(directory, "aside").resolve("om"));
        new Restore(ofOm, archive, false, steps).om(millis);
        cluster.startOm();
        await().atMost(TIMEOUT).until(() -> cluster.om().isLeader());
    }

    private List<String> check(boolean free) throws IOException {
        List<String> found = new ArrayList<>();
        try (ClusterCalls calls = new ClusterCalls(settings)) {
            new BlockCheck(settings, calls, steps, new BlockCheck.Findings() {
                        @Override
                        public void unreadable(String name, BlockId block) {
                            found.add(name);
                        }

                        @Override
                        public void orphaned(BlockId block) {
                            found.add("orphan");
                        }
                    })
                    .run(Files.createTempDirectory(directory, "check"), free);
        }
        return found;
    }

    private void closeContainers() {
        Invocation.output(settings, "admin pipeline close --all");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Invocation.output(settings, "admin container list"))
                        .doesNotContain("CLOSING"));
    }

    private void revokeWithinASharedEntry(String accessId) {
        List<OmCommand.Builder> commands = List.of(
                OmCommand.newBuilder()
                        .setDeleteVolume(DeleteVolumeCommand.newBuilder().setVolume("absent")),
                OmCommand.newBuilder()
                        .setRevokeS3Secret(RevokeS3SecretCommand.newBuilder().setAccessId(accessId)));
        RaftNode<OmCommand, OmReply> node = cluster.om().node();
        List<CompletableFuture<OmReply>> replies = new ArrayList<>();
        Burst.run(() -> commands.forEach(command ->
                replies.add(node.submit(ByteString.copyFrom(new byte[16]), replies.size(), command.build()))));
        assertThat(replies).extracting(reply -> reply.join().getError()).containsExactly("VOLUME_NOT_FOUND", "");
    }

    @Test
    void aRestoreBringsBackDeletedAndOverwrittenKeysAndReusesNoNumber() throws Exception {
        start();
        put("deleted", "first");
        put("overwritten", "second");
        client.setS3Secret("robot", "secret-of-robot", "robot");
        backUp(false);
        put("late", "third");
        put("in-snapshot", "held");
        bucket.snapshots().create("kept");
        bucket.delete("in-snapshot");
        long before = now();
        bucket.delete("deleted");
        put("overwritten", "fourth");
        put("lost", "fifth");
        revokeWithinASharedEntry("robot");
        bucket.snapshots().delete("kept");
        long lostGeneration = bucket.head("lost").generation();
        long after = backUp(false);

        try (OfflineReplica<OmCommand, OmReply> rows = new Replay(archive, Group.OM, before, false, steps)
                        .into(directory.resolve("opened"), OmRestore::open)
                        .replica();
                ReadOnlyOm om = new ReadOnlyOm(
                        settings,
                        cluster.scm().clusterId(),
                        rows.store().reader(),
                        new InetSocketAddress("127.0.0.1", 0),
                        directory);
                OzoneClient reader = OzoneClient.connect(settings.with("ozone.om.address", om.address()))) {
            assertThat(get(reader.bucket("s3v", "bucket"), "overwritten")).isEqualTo("second");
            assertThatThrownBy(() -> reader.bucket("s3v", "bucket").delete("late"))
                    .hasMessageContaining("takes no writes");
        }

        restoreOm(before);
        assertThat(warnings).containsExactly("The restore undoes the revocation of the S3 secret of 'robot'");
        assertThat(List.of(get(bucket, "deleted"), get(bucket, "overwritten"), get(bucket, "late")))
                .containsExactly("first", "second", "third");
        client.revokeS3Secret("robot");
        client.setReadOnly(false);
        assertThatThrownBy(() -> bucket.delete("late")).hasMessageContaining("ozone admin restore confirm");
        assertThatThrownBy(() -> backUp(false)).hasMessageContaining("until the restore is confirmed");
        assertThatThrownBy(() -> check(true)).hasMessageContaining("only after");

        Invocation.output(settings, "admin restore confirm");
        put("new", "sixth");
        assertThat(bucket.head("new").generation()).isGreaterThan(lostGeneration);
        backUp(false);
        assertThat(keysAt(Replay.NEWEST, false)).containsExactly("deleted", "late", "new", "overwritten");
        assertThat(keysAt(after, false)).containsExactly("late", "lost", "overwritten");

        closeContainers();
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(check(false)).containsExactly("orphan", "orphan"));
        assertThat(check(true)).hasSize(2);
        assertThat(check(false)).isEmpty();
        cluster.killOm();
        cluster.startOm();
        assertThat(get(bucket, "deleted")).isEqualTo("first");
        assertThat(get(bucket, ".snapshot/kept/in-snapshot")).isEqualTo("held");
    }

    @Test
    void deletedBlocksAreHeldUntilTheirCheckpointsExpire() throws Exception {
        start();
        put("dir/old", "value");
        put("key", "value");
        settings = settings.with(BackupSettings.KEEP, "20d");
        long first = backUp(false);
        bucket.delete("key");

        // A run without the setting must not shorten the retention.
        settings = cluster.clientSettings();
        backUp(true);
        assertThat(archive.info(archive.histories(Group.OM)).getKeepMillis())
                .isEqualTo(Duration.ofDays(20).toMillis());
        assertThat(keysAt(first, false)).contains("key");
        bucket.delete("dir/old");
        settings = settings.with(BackupSettings.KEEP, "0s");
        Archive copy = copyOfBackup();
        backUp(false);

        await().atMost(TIMEOUT).until(() -> !omKeeps("key"));
        assertThat(omKeeps("dir/old"))
                .as("it was deleted after the remaining checkpoint")
                .isTrue();
        assertThatThrownBy(() -> keysAt(first, true)).hasMessageContaining("The backup begins at");
        assertThat(Verification.of(archive, steps).problems()).isEmpty();
        assertThat(archive.list(Group.OM).pieces())
                .hasSizeLessThan(copy.list(Group.OM).pieces().size());

        try (ClusterCalls calls = new ClusterCalls(settings)) {
            String id = calls.status().getHolds(0).getId();
            calls.om(stub ->
                    stub.releaseHold(ReleaseHoldCommand.newBuilder().setId(id).build()));
        }
        await().atMost(TIMEOUT).until(() -> !omKeeps("dir/old"));
        backUp(false);
        assertThatThrownBy(() -> keysAt(
                        archive.histories(Group.OM).get(0).checkpoints().get(0).millis(), false))
                .hasMessageContaining("OM may have freed");

        closeContainers();
        archive = copy;
        restoreOm(first);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(check(false)).containsExactly("/s3v/bucket/dir/old", "/s3v/bucket/key"));
    }

    @Test
    void aCheckWarnsThatDatanodesHaveNotReportedYet() throws IOException {
        start();
        put("key", "value");
        closeContainers();
        assertThat(check(false)).isEmpty();
        assertThat(warnings).noneMatch(warning -> warning.contains("not healthy"));
        cluster.killDatanode(0);
        cluster.killScm();
        cluster.startScm();
        // SCM leaves safe mode before the last containers are reported.
        Invocation.output(settings, "admin safemode exit");

        assertThat(check(false)).containsExactly("/s3v/bucket/key");
        assertThat(warnings).anyMatch(warning -> warning.contains("not healthy (1)"));
    }

    private List<String> pieces(CheckpointName checkpoint) {
        return archive.read(checkpoint).getFilesList().stream()
                .flatMap(file -> file.getPiecesList().stream())
                .toList();
    }

    @Test
    void aRestoreRevivesNoCancelledTokenAndTrustsNoTokenOrRoleUntilItIsConfirmed() throws Exception {
        start("ozone.security.enabled", "true", "ozone.administrators", "bob," + System.getProperty("user.name"));
        DelegationToken stolen = tokenForSecrets("ann");
        DelegationToken other = tokenForSecrets("bob");
        Invocation.output(settings, "iam user create carl");
        Invocation.output(settings, "iam role create job --trust-user carl");
        long before = backUp(false);
        Invocation.output(settings, "sh token cancel --user ann");
        backUp(false);

        restoreOm(before);

        assertThatThrownBy(() -> setSecret(stolen, "ann")).hasMessageContaining("was cancelled");
        assertThatThrownBy(() -> setSecret(other, "bob")).hasMessageContaining("holders of tokens");
        try (ClusterCalls calls = new ClusterCalls(settings.with(
                "ozone.security.token.file", directory.resolve("bob.token").toString()))) {
            assertThatThrownBy(() -> calls.om(om -> om.confirmRestore(BackupStatusRequest.getDefaultInstance())))
                    .hasMessageContaining("holders of tokens");
            assertThatThrownBy(() -> calls.scm(scm -> scm.confirmRestore(RestoreStatusRequest.getDefaultInstance())))
                    .hasMessageContaining("holders of tokens");
        }
        assertThatThrownBy(() -> client.identities().principal("role/job")).hasMessageContaining("no role works");
        Invocation.output(settings, "iam role update job --max-session 2h");
        client.setS3Secret("ann", "set-by-the-operator", "ann");
        Invocation.output(settings, "admin restore confirm");
        setSecret(other, "bob");
        assertThat(client.identities().principal("role/job").hasPrincipal()).isTrue();
    }

    private DelegationToken tokenForSecrets(String user) {
        Path file = directory.resolve(user + ".token");
        Invocation.output(settings, "sh token get --allow-s3-secrets --user " + user + " -t " + file);
        return DelegationToken.read(file);
    }

    private static void setSecret(DelegationToken token, String user) {
        try (OzoneClient holder = OzoneClient.connect(Settings.defaults(), token)) {
            holder.setS3Secret(user, "outlives-the-token", user);
        }
    }

    @Test
    void aSecondRestoreKeepsTheBlocksOfTheHistoryThatItLeaves() throws Exception {
        start();
        put("key", "value");
        long alive = backUp(false);
        bucket.delete("key");
        long deleted = backUp(false);
        restoreOm(alive);
        Invocation.output(settings, "admin restore confirm");
        long aliveAgain = backUp(false);
        restoreOm(deleted);
        Invocation.output(settings, "admin restore confirm");

        // Only the first history expires.
        settings = settings.with(BackupSettings.KEEP, (System.currentTimeMillis() - aliveAgain) + "ms");
        backUp(false);

        assertThat(archive.histories(Group.OM)).hasSize(2);
        assertThat(DeletionHolds.all(cluster.om().node().store().reader())
                        .get(0)
                        .getFromMillis())
                .isGreaterThan(deleted);
        assertThat(DeletionHolds.heldFromMillis(cluster.om().node().store().reader()))
                .isZero();
    }

    @Test
    void aNewBackupInThePlaceOfAMovedOneHasItsOwnHoldAndAFullOneStillExpires() throws Exception {
        start("ozone.backup.checkpoint.interval", "0s");
        backUp(false);
        Files.move(directory.resolve("backup"), directory.resolve("moved"));
        archive = Archive.open(
                settings.with(
                        BackupSettings.DESTINATION, directory.resolve("backup").toString()),
                new Environment(Map.of(Archive.KEY_VARIABLE, KEY)));
        backUp(false);
        backUp(false);
        assertThat(DeletionHolds.all(cluster.om().node().store().reader())).hasSize(2);

        settings = settings.with(BackupSettings.KEEP, "0s");
        archive = new Archive(
                new Failing(new DirectoryDestination(directory.resolve("backup")), new AtomicInteger(), true), KEY);
        assertThatThrownBy(() -> backUp(false)).hasMessageContaining("cut off");
        assertThat(archive.histories(Group.OM).get(0).checkpoints()).hasSize(1);
    }

    @Test
    void aRestoreOfScmTakesTheNewestKeysAndMakesNoNewRootUnasked() throws Exception {
        start();
        backUp(false);
        put("key", "value");
        backUp(true);
        cluster.killScm();
        Settings secure = settings.with("ozone.security.enabled", "true")
                .with("ozone.metadata.dirs", directory.resolve("new-scm").toString());
        assertThatThrownBy(() -> new Restore(secure, archive, false, steps).scm())
                .hasMessageContaining("the backup has no key of SCM");

        // Only the newest checkpoint has a root, and a piece of it is missing.
        Map.Entry<CheckpointName, Manifest> newest =
                archive.findLastManifest(archive.histories(Group.SCM).get(0)).orElseThrow();
        Manifest.Builder changed = newest.getValue().toBuilder();
        changed.addKeyFilesBuilder().setPath(AuthorityFiles.ROOT_FILE).setContent(ByteString.copyFromUtf8("new"));
        changed.getFilesBuilder(0).addPieces("missing");
        archive.write(newest.getKey(), changed.build().toByteString());
        new Restore(secure, archive, false, steps).scm();

        assertThat(warnings).anyMatch(warning -> warning.contains("can't be used"));
        assertThat(directory.resolve("new-scm").resolve(AuthorityFiles.ROOT_FILE))
                .hasContent("new");
    }

    @Test
    void aRunningBackupNoticesThatItsDestinationWasEmptied() throws Exception {
        start();
        put("key", "value");
        try (Backup running = new Backup(settings, archive, steps)) {
            running.update(false);
            Files.move(directory.resolve("backup"), directory.resolve("unmounted"));
            put("later", "value");
            running.update(false);
        }
        assertThat(keysAt(Replay.NEWEST, false)).containsExactly("key", "later");
    }

    private Archive copyOfBackup() {
        Destination from = new DirectoryDestination(directory.resolve("backup"));
        Destination to = new DirectoryDestination(directory.resolve("copy"));
        Stream.of(Group.values())
                .flatMap(group -> from.list(group.directory()).stream())
                .forEach(name -> to.put(name, from.get(name).orElseThrow()));
        return new Archive(to, KEY);
    }

    /** The lease of an hour stands for one that does not expire, because OM's time stands still. */
    @Test
    void aLeaseEndsForWhoeverNamesItsLastRenewal() {
        start();
        HoldDeletionsCommand.Builder first = HoldDeletionsCommand.newBuilder().setWriterMillis(3_600_000);
        first.getHoldBuilder().setId("id").setWriter(1);
        HoldDeletionsCommand.Builder second = first.clone();
        second.getHoldBuilder().setWriter(2);
        try (ClusterCalls calls = new ClusterCalls(settings)) {
            Function<HoldDeletionsCommand.Builder, DeletionHold> send =
                    command -> calls.om(om -> om.holdDeletions(command.build())).getHolds(0);
            second.setLastRenewal(send.apply(first).getRenewals());
            long renewed = send.apply(first).getRenewals();

            assertThatThrownBy(() -> send.apply(second)).hasMessageContaining("Another process");
            assertThat(send.apply(second.setLastRenewal(renewed)).getWriter()).isEqualTo(2);
            assertThatThrownBy(() -> send.apply(first)).hasMessageContaining("Another process");
        }
    }

    @Test
    void aProcessNoticesThatAnotherHadItsHoldMeanwhile() throws Exception {
        start();
        backUp(false);
        BackupInfo info = archive.info(archive.histories(Group.OM));
        try (ClusterCalls calls = new ClusterCalls(settings)) {
            Hold paused = new Hold(calls, info, "here", TIMEOUT, Duration.ZERO);
            BackupStatus before = paused.requireCurrent();
            paused.requireUnbrokenSince(before);

            backUp(true);

            assertThatThrownBy(() -> paused.requireUnbrokenSince(before)).hasMessageContaining("meanwhile");
        }
    }

    @Test
    void aHoldThatNobodyMovesExpiresAndIsReportedBefore() throws Exception {
        start(
                "ozone.om.backup.hold.max.age",
                "8s",
                "ozone.backup.keep",
                "1s",
                "ozone.backup.checkpoint.interval",
                "1s",
                "ozone.backup.overdue.after",
                "1s");
        put("key", "value");
        backUp(false);
        bucket.delete("key");
        URI metrics = URI.create("http://" + cluster.address("om.http") + "/prom");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            try (InputStream in = metrics.toURL().openStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("ozone_om_backup_overdue 1");
            }
        });
        await().atMost(TIMEOUT).until(() -> !omKeeps("key"));
        assertThatThrownBy(() -> keysAt(Replay.NEWEST, false)).hasMessageContaining("OM may have freed");
        assertThat(keysAt(Replay.NEWEST, true)).containsExactly("key");
        settings = settings.with(BackupSettings.KEEP, "9s");
        assertThatThrownBy(() -> backUp(false)).hasMessageContaining("Keep less");
    }

    /** Each write and each deletion of a run fails in turn, and so do all after it, as after a kill. */
    @Test
    void aBackupThatIsCutOffAnywhereKeepsItsLastStateAndContinues() throws Exception {
        start("ozone.backup.keep", "0s", "ozone.backup.checkpoint.interval", "0s");
        Archive intact = archive;
        backUp(false);
        List<String> written = new ArrayList<>();
        for (int limit = 0; ; limit++) {
            List<String> before = List.copyOf(written);
            written.add("key" + (100 + limit));
            bucket.put(written.get(limit), ByteString.EMPTY, PutOptions.DEFAULT);
            archive = new Archive(
                    new Failing(new DirectoryDestination(directory.resolve("backup")), new AtomicInteger(limit), false),
                    KEY);
            Throwable failure = org.assertj.core.api.Assertions.catchThrowable(() -> backUp(false));
            archive = intact;
            assertThat(Verification.of(archive, steps).problems()).isEmpty();
            assertThat(keysAt(Replay.NEWEST, false)).isIn(before, written);
            if (failure == null) {
                assertThat(limit).isGreaterThan(10);
                break;
            }
            assertThat(failure).hasMessageContaining("cut off");
            backUp(false);
        }
        assertThat(keysAt(Replay.NEWEST, false)).isEqualTo(written);
    }

    private record Failing(Destination real, AtomicInteger changesLeft, boolean isOnlyFull) implements Destination {
        private void change() {
            if (changesLeft.getAndDecrement() <= 0) {
                throw ErrorCode.IO_ERROR.failure("cut off");
            }
        }

        @Override
        public void put(String name, byte[] content) {
            change();
            real.put(name, content);
        }

        @Override
        public Optional<byte[]> get(String name) {
            return real.get(name);
        }

        @Override
        public List<String> list(String folder) {
            return real.list(folder);
        }

        @Override
        public void delete(String name) {
            if (!isOnlyFull) {
                change();
            }
            real.delete(name);
        }
    }

    @Test
    void everyDamagedOrMissingFileIsFoundAndNeverGivesAWrongState() throws Exception {
        start();
        put("a", "value");
        backUp(false);
        put("b", "value");
        backUp(true);
        put("c", "value");
        backUp(false);
        backUp(false);
        History history = archive.histories(Group.OM).get(0);
        List<String> files = new ArrayList<>(archive.list(Group.OM).pieces());
        history.checkpoints().forEach(name -> files.add(name.toString()));
        history.segments().stream()
                .filter(name -> name.last() > history.checkpoints().get(0).index())
                .forEach(name -> files.add(name.toString()));
        int refused = 0;
        for (String name : files) {
            Path file = directory.resolve("backup").resolve(name);
            byte[] content = Files.readAllBytes(file);
            byte[] flipped = content.clone();
            flipped[flipped.length / 2] ^= 1;
            Files.write(file, flipped);
            assertThat(Verification.of(archive, steps).problems())
                    .singleElement()
                    .asString()
                    .contains(name);
            try {
                assertThat(keysAt(Replay.NEWEST, false)).containsExactly("a", "b", "c");
            } catch (OzoneException e) {
                assertThat(name).contains("/log-");
                assertThat(e).hasMessageContaining(name).hasMessageContaining("--force");
                assertThat(keysAt(Replay.NEWEST, true)).startsWith("a", "b");
                refused++;
            }
            Files.write(file, content);
        }
        assertThat(refused).isPositive();

        SegmentName needed = history.segments().stream()
                .filter(name -> name.last() > history.checkpoints().get(1).index())
                .findFirst()
                .orElseThrow();
        archive.delete(needed);
        assertThat(Verification.of(archive, steps).problems())
                .singleElement()
                .asString()
                .contains("is missing");
        assertThatThrownBy(() -> keysAt(Replay.NEWEST, false)).hasMessageContaining("is missing");

        archive = new Archive(new DirectoryDestination(directory.resolve("backup")), KEY + "0");
        assertThatThrownBy(() -> backUp(false)).hasMessageContaining("The key opens no file");
    }

    @Test
    void aBackupInS3IsEncryptedIncrementalAndHasOneWriter() throws Exception {
        start("ozone.backup.checkpoint.interval", "0s");
        client.setS3Secret("backup", "secret-of-backup", "backup");
        client.createBucket("s3v", "backups", BucketOptions.DEFAULT.withOwner("backup"));
        Destination s3 = Destination.of(
                cluster.s3Endpoint() + "/backups/a/b",
                "us-east-1",
                new Environment(Map.of("AWS_ACCESS_KEY_ID", "backup", "AWS_SECRET_ACCESS_KEY", "secret-of-backup")));
        archive = new Archive(s3, KEY);
        put("a-telling-name", "value");
        backUp(false);
        try (Backup running = new Backup(settings, archive, steps)) {
            assertThatThrownBy(() -> new Backup(settings, archive, steps))
                    .hasMessageContaining("Another process writes");
            running.update(false);
        }
        assertThat(keysAt(Replay.NEWEST, false)).containsExactly("a-telling-name");
        List<CheckpointName> checkpoints = archive.histories(Group.OM).get(0).checkpoints();
        assertThat(pieces(checkpoints.get(1))).containsAnyElementsOf(pieces(checkpoints.get(0)));
        assertThat(s3.list("om/"))
                .noneMatch(name ->
                        new String(s3.get(name).orElseThrow(), StandardCharsets.ISO_8859_1).contains("telling"));

        // More than a page, and a name that this code would never write.
        OzoneBucket raw = client.bucket("s3v", "backups");
        IntStream.range(0, 1001)
                .parallel()
                .forEach(i -> raw.put("a/b/other/" + i + " +&", ByteString.EMPTY, PutOptions.DEFAULT));
        assertThat(s3.list("other/")).hasSize(1001).contains("other/7 +&");
        s3.put("one", new byte[1]);
        s3.delete("one");
        assertThat(s3.get("one")).isEmpty();
    }

    @Test
    void aRestoredOmDoesNotReplaceOneThatStillRuns() throws Exception {
        start();
        backUp(false);
        Settings copy = settings.with(
                        "ozone.metadata.dirs", directory.resolve("other").toString())
                .with("ozone.om.address", "127.0.0.1:0");
        new Restore(copy, archive, false, steps).om(Replay.NEWEST);
        assertThatThrownBy(() -> OmServer.start(copy).close()).hasMessageContaining("still runs");
        put("key", "value");

        assertThatThrownBy(() -> new Restore(
                                copy.with("ozone.om.service.ids", "second")
                                        .with("ozone.om.nodes.second", "om1")
                                        .with("ozone.om.node.id", "om1")
                                        .with("ozone.om.address.second.om1", "127.0.0.1:1"),
                                archive,
                                false,
                                steps)
                        .om(Replay.NEWEST))
                .hasMessageContaining("its own service id");
    }

    @Test
    void aTimeOfTheClusterThatIsAheadDoesNotMakeTheBackupLookNewer() throws InterruptedException {
        start();
        backUp(false);
        long trueMillis = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        Clock own = new Clock() {
            @Override
            public long millis() {
                return trueMillis;
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }
        };

        try (Backup backup = new Backup(settings, archive, steps, own)) {
            backup.update(false);
        }

        try (ClusterCalls calls = new ClusterCalls(settings)) {
            assertThat(calls.status().getHolds(0).getBackedUpMillis()).isEqualTo(trueMillis);
        }
    }
}
