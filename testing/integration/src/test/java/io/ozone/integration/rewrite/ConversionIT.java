package io.ozone.integration.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.BlockCheck;
import io.ozone.backup.ClusterCalls;
import io.ozone.backup.Restore;
import io.ozone.backup.Steps;
import io.ozone.client.BucketChange;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyVersion;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VersionName;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.harness.Content;
import io.ozone.harness.EventLog;
import io.ozone.harness.Invocation;
import io.ozone.harness.check.History;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Churn;
import io.ozone.harness.load.JavaBucketClient;
import io.ozone.harness.load.Surprises;
import io.ozone.integration.security.SecureS3;
import io.ozone.kv.Cursor;
import io.ozone.om.state.OmTables;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.RewritePlan;
import io.ozone.wire.om.RewriteStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** A bucket of a secure cluster, with every kind of key, goes from three replicas to an erasure code. */
@Timeout(900)
final class ConversionIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    private static final String VOLUME = "s3v";
    private static final String BUCKET = "bucket";
    private static final String KEPT = "kept/";
    private static final Replication CODE = Schemes.parse("rs-2-1");
    private static final int LENGTH = 300_001;
    private static final byte[] STREAMED = Content.of(0, (3 << 20) + 17);

    @TempDir
    Path directory;

    private final Steps steps = warning -> {};
    private EmbeddedCluster cluster;
    private Settings settings;
    private OzoneClient client;
    private OzoneBucket bucket;
    private S3Client s3;
    private Rewrites rewrites;
    private long writes;

    @BeforeEach
    void start() throws Exception {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.security.enabled", "true")
                .set("ozone.http.policy", "HTTPS_ONLY")
                .set("ozone.scm.block.size", "2MB")
                .set("ozone.scm.pipeline.destroy.timeout", "1s")
                // A batch has the bytes of two seconds, and must fit into the lease also on a busy machine.
                .set("ozone.s3g.rewrite.bandwidth", "3MB")
                .set("ozone.om.rewrite.lease", "8s")
                .set("ozone.om.block.lease.expire.threshold", "2s")
                .set("ozone.block.deleting.unused.delay", "0s")
                .set("ozone.block.deleting.service.interval", "200ms")
                .set("hdds.scm.block.deleting.service.interval", "200ms")
                .set("hdds.datanode.block.deleting.service.interval", "200ms")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        settings = cluster.clientSettings();
        client = cluster.client();
        client.setS3Secret("admin", "admin-secret", "");
        FirstAdministrator.appoint(client, "admin");
        s3 = SecureS3.client(cluster, "admin", "admin-secret");
        rewrites = new Rewrites(settings);
        s3.createBucket(request -> request.bucket(BUCKET).objectLockEnabledForBucket(true));
        bucket = client.bucket(VOLUME, BUCKET);
        fill();
        client.setBucket(VOLUME, BUCKET, BucketChange.NONE.withReplication(CODE));
    }

    @AfterEach
    void stop() {
        rewrites.close();
        s3.close();
        client.close();
        cluster.close();
    }

    private void fill() {
        put("versions", request -> {});
        String dropped = put("dropped", request -> {});
        put(
                "locked",
                request -> request.objectLockMode(ObjectLockMode.COMPLIANCE)
                        .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1)))
                        .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON));
        put("encrypted", request -> request.serverSideEncryption(ServerSideEncryption.AES256));
        put("hidden", request -> request.tagging("colour=red").metadata(Map.of("origin", "test")));
        put("original", request -> {});
        s3.copyObject(request -> request.sourceBucket(BUCKET)
                .sourceKey(KEPT + "original")
                .destinationBucket(BUCKET)
                .destinationKey(KEPT + "copy"));
        assertThat(blocksOf("copy")).isEqualTo(blocksOf("original"));
        bucket.put(KEPT + "short", ByteBuffer.wrap(Content.of(++writes, 1000)), PutOptions.DEFAULT);
        bucket.put(KEPT + "empty", ByteBuffer.allocate(0), PutOptions.DEFAULT);
        bucket.snapshots().create("first");

        put("versions", request -> {});
        s3.deleteObject(request -> request.bucket(BUCKET).key(KEPT + "hidden"));
        s3.deleteObject(request -> request.bucket(BUCKET).key(KEPT + "dropped").versionId(dropped));
        upload("parts");
        try (OzoneClient other = OzoneClient.connect(
                settings.with("ozone.client.checksum.type", "SHA256").with("ozone.client.bytes.per.checksum", "32KB"),
                ClientCredentials.ofMember(settings))) {
            other.bucket(VOLUME, BUCKET)
                    .put(KEPT + "sha", ByteBuffer.wrap(Content.of(++writes, LENGTH)), PutOptions.DEFAULT);
        }
        bucket.snapshots().create("second");

        put("versions", request -> {});
        bucket.put(KEPT + "streamed", ByteBuffer.wrap(STREAMED), PutOptions.DEFAULT);
    }

    private String put(String name, Consumer<PutObjectRequest.Builder> options) {
        return s3.putObject(request -> options.accept(request.bucket(BUCKET).key(KEPT + name)), body(LENGTH))
                .versionId();
    }

    private void upload(String name) {
        String id = s3.createMultipartUpload(request ->
                        request.bucket(BUCKET).key(KEPT + name).serverSideEncryption(ServerSideEncryption.AES256))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int length : List.of(5 << 20, 7)) {
            int number = parts.size() + 1;
            String etag = s3.uploadPart(
                            request -> request.bucket(BUCKET)
                                    .key(KEPT + name)
                                    .uploadId(id)
                                    .partNumber(number),
                            body(length))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        s3.completeMultipartUpload(request ->
                request.bucket(BUCKET).key(KEPT + name).uploadId(id).multipartUpload(upload -> upload.parts(parts)));
    }

    private RequestBody body(int length) {
        return RequestBody.fromBytes(Content.of(++writes, length));
    }

    @Test
    void clientsSeeNoChangeAndTheDisksFollowThePlan() throws IOException {
        List<Object> before = observe();
        List<Path> disks = DiskUse.dataOf(cluster);
        long usage = client.bucketInfo(VOLUME, BUCKET).usedBytes();
        RewritePlan plan = bucket.rewrites().plan(null, page -> {});
        assertThat(plan.getStoredAfter()).isPositive().isLessThan(plan.getStoredBefore());
        KeyInfo outdated = bucket.lookup(KEPT + "original");

        try (InputStream begun = bucket.get(KEPT + "streamed");
                InputStream unread = bucket.get(KEPT + "streamed")) {
            assertThat(begun.readNBytes(1000)).isEqualTo(Arrays.copyOf(STREAMED, 1000));
            RewriteStatus done = convertUnderLoad();

            // The plan rounds each row's share of a shared block.
            assertThat(3 * done.getRewrittenBytes()).isCloseTo(plan.getStoredBefore(), within(100L));
            assertThat(client.bucketInfo(VOLUME, BUCKET).usedBytes()).isEqualTo(usage + plan.getUsageChange());
            assertThat(bucket.rewrites().plan(null, page -> {}).getRows()).isZero();
            rewrites.awaitStatus("the old blocks are freed", status -> status.getUnfreedBytes() == 0);
            // Less than any old key took, so each of them is gone.
            await().atMost(LONGEST_WAIT)
                    .untilAsserted(() -> assertThat(DiskUse.ofContainers(disks))
                            .isCloseTo(plan.getStoredAfter(), within(2L * LENGTH)));

            assertThat(Arrays.mismatch(begun.readAllBytes(), Arrays.copyOfRange(STREAMED, 1000, STREAMED.length)))
                    .isEqualTo(-1);
            assertThat(Arrays.mismatch(unread.readAllBytes(), STREAMED)).isEqualTo(-1);
        }
        try (InputStream shared = bucket.get(outdated, 0, LENGTH);
                InputStream copy = bucket.get(KEPT + "copy")) {
            assertThat(shared).hasBinaryContent(copy.readAllBytes());
        }
        assertThat(blocksOf("copy")).isEqualTo(blocksOf("original"));
        assertThat(observe()).containsExactlyElementsOf(before);
        assertThat(versions())
                .allSatisfy(
                        version -> assertStoredAs(version, version.length() < LENGTH ? Schemes.THREE_COPIES : CODE));
        assertThatThrownBy(() -> s3.deleteObject(request -> request.bucket(BUCKET)
                        .key(KEPT + "locked")
                        .versionId(bucket.head(KEPT + "locked").versionId())))
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        refusal -> assertThat(refusal.statusCode()).isEqualTo(403));
        assertThat(checkBlocks(false)).isEmpty();
    }

    @Tag("soak")
    @Test
    void aBackupFromBeforeRestores() throws Exception {
        List<Object> before = observe();
        Archive archive = Archive.open(
                settings.with(
                        BackupSettings.DESTINATION, directory.resolve("backup").toString()),
                new Environment(Map.of(Archive.KEY_VARIABLE, "5f0c9d2e7b41a8366e1d4c0b9a7f3e28")));
        try (Backup backup = new Backup(settings, archive, steps)) {
            backup.update(false);
        }
        convertUnderLoad();
        // From now on only the backup's hold keeps the old blocks.
        await().atMost(LONGEST_WAIT).until(() -> {
            try (Cursor<Long, ?> leases =
                    cluster.om().node().store().reader().scan(OmTables.BLOCK_LEASES, null, null)) {
                return !leases.next();
            }
        });
        assertThat(checkBlocks(false)).isEmpty();
        assertThat(rewrites.status().getUnfreedBytes()).isPositive();

        cluster.killOm();
        Path home = cluster.directory().resolve("om");
        Files.move(home, directory.resolve("lost"));
        new Restore(settings.with("ozone.metadata.dirs", home.toString()), archive, false, steps).om(Long.MAX_VALUE);
        cluster.startOm();
        await().atMost(LONGEST_WAIT).until(() -> cluster.om().isLeader());
        Invocation.output(settings, "admin restore confirm");

        assertThat(checkBlocks(true))
                .as("the copies, which the backup does not know")
                .containsOnly("orphan");
        assertThat(observe()).containsExactlyElementsOf(before);
        assertThat(versions()).allSatisfy(version -> assertStoredAs(version, Schemes.THREE_COPIES));

        bucket.rewrites().start(null);
        rewrites.awaitCopied();
        assertThat(observe()).containsExactlyElementsOf(before);
        assertThat(checkBlocks(false)).isEmpty();
    }

    /** Leaves no key of the load behind. */
    private RewriteStatus convertUnderLoad() {
        Surprises surprises = new Surprises(new EventLog(directory.resolve("events.txt"), History.start()));
        RewriteStatus done;
        try (Churn churn = new Churn(
                List.of(new JavaBucketClient(cluster.client(), VOLUME, BUCKET, surprises)),
                1,
                Duration.ofMillis(200),
                surprises)) {
            await().atMost(LONGEST_WAIT).until(() -> churn.answers() > 0);
            bucket.rewrites().start(null);
            done = rewrites.awaitStatus("the conversion ends", status -> {
                assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET)
                                        .key(KEPT + "streamed")
                                        .range("bytes=2097000-2097999"))
                                .asByteArray())
                        .isEqualTo(Arrays.copyOfRange(STREAMED, 2_097_000, 2_098_000));
                return status.getRows() == 0 && status.getPassesCount() == 0;
            });
            churn.end();
            try (BucketClient reader = new JavaBucketClient(cluster.client(), VOLUME, BUCKET, surprises)) {
                churn.readBack(reader, surprises);
            }
            assertThat(churn.failures()).isZero();
            assertThat(surprises.seen()).isEmpty();
        }
        bucket.deleteAll(
                List.of(),
                bucket.listVersions("client", "", "", "", 0).versions().stream()
                        .map(version -> new VersionName(
                                version.key().name(), version.key().versionId()))
                        .toList());
        return done;
    }

    /** All that clients can learn of the kept keys, apart from their replication. */
    private List<Object> observe() {
        List<Object> seen = new ArrayList<>();
        for (KeyInfo key : versions()) {
            ResponseBytes<GetObjectResponse> object = s3.getObjectAsBytes(request -> request.bucket(BUCKET)
                    .key(key.name())
                    .versionId(key.versionId())
                    .checksumMode(ChecksumMode.ENABLED));
            seen.add(key.name() + " " + Hashing.sha256().hashBytes(object.asByteArrayUnsafe()) + " "
                    + object.response().toBuilder().storageClass("").build());
            seen.add(List.of(
                    key.name(),
                    key.length(),
                    key.createdMillis(),
                    key.modifiedMillis(),
                    key.etag(),
                    key.generation(),
                    key.versionId(),
                    key.metadata(),
                    key.tags(),
                    key.owner(),
                    key.parts(),
                    key.lock(),
                    key.encryption()));
            seen.add(bucket.checksums(key).stream()
                    .map(run -> key.name() + " " + run.checksum().getType() + " "
                            + run.checksum().getBytesPerChecksum())
                    .distinct()
                    .toList());
        }
        bucket.listVersions(KEPT, "", "", "", 0)
                .versions()
                .forEach(version ->
                        seen.add(List.of(version.key().versionId(), version.latest(), version.deleteMarker())));
        seen.add(bucket.snapshots().diff("first", "second"));
        seen.add(bucket.snapshots().diff("second", ""));
        seen.add(bucket.snapshots().diff("first", ""));
        return seen;
    }

    /** With their locations, and including those in snapshots. */
    private List<KeyInfo> versions() {
        return Stream.of(KEPT, ".snapshot/first/" + KEPT, ".snapshot/second/" + KEPT)
                .flatMap(prefix -> {
                    List<KeyVersion> versions =
                            bucket.listVersions(prefix, "", "", "", 0).versions();
                    assertThat(versions).isNotEmpty();
                    return versions.stream();
                })
                .filter(version -> !version.deleteMarker())
                .map(version ->
                        bucket.lookup(version.key().name(), version.key().versionId()))
                .toList();
    }

    private static void assertStoredAs(KeyInfo key, Replication replication) {
        assertThat(key.locations())
                .as(key.name())
                .allSatisfy(location ->
                        assertThat(location.getPipeline().getReplication()).isEqualTo(replication));
    }

    private List<BlockId> blocksOf(String name) {
        return bucket.lookup(KEPT + name).locations().stream()
                .map(location -> location.getBlock().getId())
                .toList();
    }

    /** The check skips containers that take writes, so they are closed first. */
    private List<String> checkBlocks(boolean free) throws IOException {
        await().atMost(LONGEST_WAIT).untilAsserted(() -> {
            Invocation.output(settings, "admin pipeline close --all");
            assertThat(Invocation.output(settings, "admin container list")).doesNotContain("OPEN", "CLOSING");
        });
        List<String> found = new ArrayList<>();
        try (ClusterCalls calls = new ClusterCalls(settings)) {
            BlockCheck.Result result = new BlockCheck(settings, calls, found::add, new BlockCheck.Findings() {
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
            assertThat(result.keys()).isPositive();
        }
        return found;
    }
}
