package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.integration.security.SecureS3;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.Tag;

/** What an import into a secure cluster must do, whichever store is its source. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
abstract class ImportContract {
    static final String USER = "admin";
    static final String SECRET = "secret-of-the-administrator";
    static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    static final int PART_BYTES = 5 << 20;

    static final List<String> ODD_NAMES = List.of(
            "100%",
            "a b+c",
            "a%2Fb",
            "dir-1",
            "dir.2/file",
            "dir/file",
            "dir/sub-1",
            "dir/sub/file",
            "dir0",
            "q?x=1&y",
            "<&>\"'",
            "\uFF5E",
            "\uD83D\uDE00");

    EmbeddedCluster cluster;
    OzoneClient client;
    S3Client target;
    S3Client source;

    /** Sets {@link #source}, and returns the remote's URL and options. */
    abstract String startSource(Path directory) throws Exception;

    AwsBasicCredentials sourceKey() {
        return AwsBasicCredentials.create(USER, SECRET);
    }

    /** Whether the source has versions, object lock and tags. */
    boolean hasVersions() {
        return true;
    }

    /** Whether a change of a version's lock also changes the version's time. The copy keeps the earlier time. */
    boolean changesTimeWithLock() {
        return false;
    }

    /** Returns when the source would give a write a later time than it has given to all earlier writes. */
    void awaitLaterTime() {}

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.security.enabled", "true")
                .set("ozone.http.policy", "HTTPS_ONLY")
                .set("ozone.s3g.remote.networks", "127.0.0.0/8")
                .set("ozone.s3g.mirror.interval", "2s")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        client = cluster.client();
        client.setS3Secret(USER, SECRET, "");
        FirstAdministrator.appoint(client, USER);
        target = SecureS3.client(cluster, USER, SECRET);
        Path secret = Files.writeString(directory.resolve("secret"), sourceKey().secretAccessKey() + "\n");
        mirror("remote add old %s --access-key %s --secret-file %s"
                .formatted(startSource(directory), sourceKey().accessKeyId(), secret));
    }

    @AfterAll
    void stop() {
        source.close();
        target.close();
        client.close();
        cluster.close();
    }

    final String mirror(String line) {
        Invocation done = tryMirror(line);
        assertThat(done.exitCode()).as("%s: %s%s", line, done.out(), done.err()).isZero();
        return done.out();
    }

    final Invocation tryMirror(String line) {
        return Invocation.of(cluster.clientSettings(), "mirror " + line);
    }

    /** Returns the mirror's name. */
    final String follow(String bucket) {
        mirror("create old/%s --name %1$s-new --owner %s --wait".formatted(bucket, USER));
        return bucket + "-new";
    }

    final String put(String bucket, String key, int length) {
        return source.putObject(
                        request -> request.bucket(bucket).key(key),
                        RequestBody.fromBytes(Content.of(key.hashCode() + length, length)))
                .versionId();
    }

    final void putInParts(String bucket, String key, int... lengths) {
        String upload = source.createMultipartUpload(request ->
                        request.bucket(bucket).key(key).tagging("size=large").metadata(Map.of("parts", "several")))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int length : lengths) {
            int number = parts.size() + 1;
            String etag = source.uploadPart(
                            request -> request.bucket(bucket)
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(number),
                            RequestBody.fromBytes(Content.of(number, length)))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        source.completeMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
    }

    void assertEqual(String bucket, String copy) {
        assertThat(BucketContent.of(target, copy)).isNotEmpty().isEqualTo(BucketContent.of(source, bucket));
    }

    /** @param id of a version whose lock was changed after it was copied */
    void assertEqualAfterLocking(String bucket, String copy, String id) {
        assertEqual(bucket, copy);
    }

    final void setVersioning(String bucket, BucketVersioningStatus status) {
        source.putBucketVersioning(request -> request.bucket(bucket).versioningConfiguration(to -> to.status(status)));
    }

    final void tag(String bucket, String key, String id, String value) {
        source.putObjectTagging(request -> request.bucket(bucket)
                .key(key)
                .versionId(id)
                .tagging(tags ->
                        tags.tagSet(Tag.builder().key("state").value(value).build())));
    }

    @Test
    void objectsOfEveryKindArriveAndFollowTheSourceUntilThePromotion() {
        source.createBucket(request -> request.bucket("plain"));
        ODD_NAMES.forEach(name -> put("plain", name, 100));
        put("plain", "empty", 0);
        put("plain", "folder/", 0);
        put("plain", "large", 3 << 20);
        putInParts("plain", "parts", PART_BYTES + 1, PART_BYTES, 7);
        source.putObject(
                request -> request.bucket("plain")
                        .key("described")
                        .contentType("text/plain")
                        .cacheControl("max-age=60")
                        .metadata(Map.of("color", "dark green"))
                        .tagging("a=1&b=2"),
                RequestBody.fromString("text"));

        String copy = follow("plain");
        assertEqual("plain", copy);
        assertThatThrownBy(() ->
                        target.deleteObject(request -> request.bucket(copy).key("empty")))
                .hasMessageContaining("is a mirror");

        put("plain", "large", 5);
        put("plain", "added", 6);
        source.deleteObject(request -> request.bucket("plain").key("dir/file"));
        await().atMost(LONGEST_WAIT).ignoreExceptions().untilAsserted(() -> assertEqual("plain", copy));
        assertThat(mirror("verify --bytes " + copy)).contains("no difference");

        mirror("promote " + copy);
        assertEqual("plain", copy);
        target.deleteObject(request -> request.bucket(copy).key("empty"));
    }

    @Test
    void versionsKeepTheirIdsAndTheirOrder() {
        assumeTrue(hasVersions(), "the store has no versions");
        source.createBucket(request -> request.bucket("versions"));
        put("versions", "key", 1);
        setVersioning("versions", BucketVersioningStatus.ENABLED);
        String gone = put("versions", "key", 2);
        source.deleteObject(request -> request.bucket("versions").key("key"));
        String kept = put("versions", "key", 3);
        putInParts("versions", "key", PART_BYTES, 1);
        put("versions", "deleted", 4);
        source.deleteObject(request -> request.bucket("versions").key("deleted"));
        String copy = follow("versions");
        assertEqual("versions", copy);

        source.deleteObject(request -> request.bucket("versions").key("key").versionId(gone));
        setVersioning("versions", BucketVersioningStatus.SUSPENDED);
        awaitLaterTime();
        put("versions", "key", 5);
        setVersioning("versions", BucketVersioningStatus.ENABLED);
        put("versions", "key", 6);
        tag("versions", "key", kept, "changed");
        mirror("promote " + copy);
        assertEqual("versions", copy);

        String own = target.putObject(request -> request.bucket(copy).key("key"), RequestBody.fromString("own"))
                .versionId();
        assertThat(target.getObjectAsBytes(
                                request -> request.bucket(copy).key("key").versionId(own))
                        .asUtf8String())
                .isEqualTo("own");
        empty(copy);
        target.deleteBucket(request -> request.bucket(copy));
    }

    /** As tools do it: each page is deleted before the next one is listed. */
    private void empty(String bucket) {
        for (ListObjectVersionsResponse page : target.listObjectVersionsPaginator(
                request -> request.bucket(bucket).maxKeys(2))) {
            List<ObjectIdentifier> names = new ArrayList<>();
            page.versions().forEach(one -> names.add(name(one.key(), one.versionId())));
            page.deleteMarkers().forEach(one -> names.add(name(one.key(), one.versionId())));
            assertThat(target.deleteObjects(request -> request.bucket(bucket).delete(all -> all.objects(names)))
                            .errors())
                    .isEmpty();
        }
    }

    private static ObjectIdentifier name(String key, String id) {
        return ObjectIdentifier.builder().key(key).versionId(id).build();
    }

    @Test
    void locksAndSettingsArriveAndNoDefaultRetentionIsAdded() {
        assumeTrue(hasVersions(), "the store has no object lock");
        source.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
        String free = put("locked", "key", 1);
        String held = put("locked", "held", 1);
        hold("held", held, ObjectLockLegalHoldStatus.ON);
        String retained = source.putObject(
                        request -> request.bucket("locked")
                                .key("key")
                                .objectLockMode(ObjectLockMode.COMPLIANCE)
                                .objectLockRetainUntilDate(
                                        Instant.now().plus(2, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS)),
                        RequestBody.fromString("retained"))
                .versionId();
        source.putObjectLockConfiguration(request -> request.bucket("locked")
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                retention -> retention.mode("GOVERNANCE").days(1)))));
        LifecycleRule rule = LifecycleRule.builder()
                .id("old")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix("tmp/"))
                .expiration(expiration -> expiration.days(30))
                .build();
        source.putBucketLifecycleConfiguration(
                request -> request.bucket("locked").lifecycleConfiguration(rules -> rules.rules(rule)));
        String copy = follow("locked");
        assertEqual("locked", copy);

        hold("held", held, ObjectLockLegalHoldStatus.OFF);
        source.deleteObject(request -> request.bucket("locked").key("held").versionId(held));
        await().atMost(LONGEST_WAIT).ignoreExceptions().untilAsserted(() -> assertEqual("locked", copy));
        awaitLaterTime();
        hold("key", free, ObjectLockLegalHoldStatus.ON);
        tag("locked", "key", retained, "changed");
        Invocation verified = tryMirror("verify " + copy);
        assertThat(verified.exitCode()).isOne();
        assertThat(verified.out())
                .contains(free + "): Its retention", retained + "): Its set of tags")
                .contains(changesTimeWithLock() ? "3 differences" : "2 differences");

        mirror("promote " + copy);
        assertEqualAfterLocking("locked", copy, free);
        assertThat(target.getBucketLifecycleConfiguration(request -> request.bucket(copy))
                        .rules())
                .containsExactly(rule);
        assertThatThrownBy(() -> target.deleteObject(
                        request -> request.bucket(copy).key("key").versionId(retained)))
                .hasMessageContaining("object lock");
    }

    private void hold(String key, String id, ObjectLockLegalHoldStatus status) {
        source.putObjectLegalHold(
                request -> request.bucket("locked").key(key).versionId(id).legalHold(hold -> hold.status(status)));
    }

    @Test
    void aSourceThatIsCreatedAnewDeletesNothingUntilItIsAccepted() {
        source.createBucket(request -> request.bucket("again"));
        put("again", "old", 1);
        String copy = follow("again");
        List<String> before = BucketContent.of(target, copy);
        mirror("pause " + copy);
        awaitLaterTime();
        source.deleteObject(request -> request.bucket("again").key("old"));
        source.deleteBucket(request -> request.bucket("again"));
        source.createBucket(request -> request.bucket("again"));
        put("again", "new", 2);

        mirror("resume " + copy);
        assertThat(tryMirror("promote " + copy).out()).contains("--accept-source");
        assertThat(BucketContent.of(target, copy)).isEqualTo(before);

        mirror("resume --accept-source " + copy);
        await().atMost(LONGEST_WAIT).ignoreExceptions().untilAsserted(() -> assertEqual("again", copy));
        assertThat(mirror("verify " + copy)).as("still a mirror").contains("no difference");
    }
}
