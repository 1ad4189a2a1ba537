package io.ozone.integration.mirror;

import static io.ozone.integration.mirror.PlainClients.LONGEST_WAIT;
import static io.ozone.integration.mirror.PlainClients.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.kv.Cursor;
import io.ozone.om.state.OmTables;
import io.ozone.s3.S3Gateway;
import io.ozone.s3.S3Settings;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import io.ozone.wire.om.SettledKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketLifecycleConfiguration;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** Clients of two gateways use mirrors that read through to other buckets of the same cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class ReadThroughIT {
    private static final String USER = "admin";
    private static final String SECRET = "secret-of-the-administrator";
    private static final int PART_BYTES = 5 << 20;

    private EmbeddedCluster cluster;
    private OzoneClient client;
    private S3Gateway secondGateway;
    private S3Client first;
    private S3Client second;
    private Path secret;

    private final KeyHistories.Endpoints anyGateway = new KeyHistories.Endpoints() {
        @Override
        public <T> T call(Function<S3Client, T> request) {
            return patiently(() -> request.apply(ThreadLocalRandom.current().nextBoolean() ? first : second));
        }
    };

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.s3g.remote.networks", "127.0.0.0/8")
                .set("ozone.s3g.mirror.interval", "2s")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        client = cluster.client();
        client.setS3Secret(USER, SECRET, "");
        secondGateway = startGateway();
        first = PlainClients.of(cluster.s3Endpoint().getAuthority(), USER, SECRET);
        second = PlainClients.of(secondGateway.address(), USER, SECRET);
        secret = Files.writeString(directory.resolve("secret"), SECRET);
        addRemote("old", cluster.s3Endpoint().getAuthority());
    }

    /** It runs no passes. */
    private S3Gateway startGateway() {
        return startGateway(cluster.clientSettings());
    }

    private static S3Gateway startGateway(Settings settings) {
        return S3Gateway.start(settings.with(S3Settings.HTTP_ADDRESS, "127.0.0.1:0")
                .with(S3Settings.ADMIN_ADDRESS, "127.0.0.1:0")
                .with(S3Settings.REMOTE_NETWORKS, "127.0.0.0/8")
                .with(S3Settings.MIRROR_THREADS, "0"));
    }

    @AfterAll
    void stop() {
        first.close();
        second.close();
        secondGateway.close();
        client.close();
        cluster.close();
    }

    private void addRemote(String name, String address) {
        mirror("remote add %s http://%s --access-key %s --secret-file %s".formatted(name, address, USER, secret));
    }

    private String mirror(String line) {
        Invocation done = Invocation.of(cluster.clientSettings(), "mirror " + line);
        assertThat(done.exitCode()).as("%s: %s%s", line, done.out(), done.err()).isZero();
        return done.out();
    }

    private void createSource(String bucket, boolean keepsVersions) {
        first.createBucket(request -> request.bucket(bucket));
        if (keepsVersions) {
            first.putBucketVersioning(
                    request -> request.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
        }
    }

    /** The source's later changes then reach the mirror only by reading through. */
    private void followAndPause(String remote, String source, String bucket) {
        mirror("create %s/%s --name %s --owner %s --wait".formatted(remote, source, bucket, USER));
        mirror("pause " + bucket);
    }

    /** Switches a paused mirror, so that only requests copy keys. */
    private void switchPaused(String bucket) {
        client.mirrors("s3v")
                .change(
                        bucket,
                        ChangeMirrorCommand.newBuilder()
                                .setRequest(MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST))
                                .setReadThrough(true));
    }

    private void awaitEnd(String bucket) {
        await().atMost(LONGEST_WAIT)
                .untilAsserted(
                        () -> assertThat(client.mirrors("s3v").find(bucket)).isEmpty());
    }

    private void put(String bucket, String... keys) {
        for (String key : keys) {
            patiently(() -> first.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(key)));
        }
    }

    private static String get(S3Client s3, String bucket, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key)).asUtf8String();
    }

    private static void assertRefused(int status, String code, ThrowingCallable request) {
        assertThatThrownBy(request).isInstanceOfSatisfying(S3Exception.class, refusal -> {
            assertThat(refusal.statusCode()).isEqualTo(status);
            assertThat(refusal.awsErrorDetails().errorCode()).isEqualTo(code);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachKeyIsLinearizableFromTheSwitchUntilAfterTheEnd(boolean keepsVersions) {
        String bucket = "busy-" + keepsVersions;
        String source = bucket + "-old";
        createSource(source, keepsVersions);
        KeyHistories histories = new KeyHistories(source, 48);
        histories.change(anyGateway, 40);
        followAndPause("old", source, bucket);
        histories.change(anyGateway, 70);
        switchPaused(bucket);
        histories.moveTo(bucket);

        histories.start(anyGateway);
        try {
            await().atMost(LONGEST_WAIT).until(() -> histories.requests() > 60);
            mirror("resume " + bucket);
            awaitEnd(bucket);
            long atEnd = histories.requests();
            await().atMost(LONGEST_WAIT).until(() -> histories.requests() > atEnd + 20);
        } finally {
            histories.stop();
        }

        histories.checkAll(anyGateway, keepsVersions);
    }

    @Test
    void listingsAndConditionsSeeBothSidesAndTheRowsAreDeletedAfterTheEnd() {
        createSource("both-old", false);
        put("both-old", "copied", "gone/a", "removed/a");
        followAndPause("old", "both-old", "both");
        first.deleteObject(request -> request.bucket("both-old").key("gone/a"));
        put("both-old", "half/a", "half/b", "late", "removed/b", "taken");
        switchPaused("both");

        assertThat(get(first, "both", "late")).isEqualTo("late");
        assertRefused(404, "NoSuchKey", () -> get(first, "both", "invented"));
        assertThat(settledRows("both")).as("only that of the settings").isOne();
        put("both", "new/a");
        second.deleteObject(request -> request.bucket("both").key("half/a"));
        second.deleteObjects(request -> request.bucket("both")
                .delete(all -> all.objects(
                        ObjectIdentifier.builder().key("removed/a").build(),
                        ObjectIdentifier.builder().key("removed/b").build())));
        assertRefused(
                412,
                "PreconditionFailed",
                () -> patiently(() -> second.putObject(
                        request -> request.bucket("both").key("taken").ifNoneMatch("*"), RequestBody.fromString("x"))));
        String upload = patiently(() -> second.createMultipartUpload(
                        request -> request.bucket("both").key("open")))
                .uploadId();

        List<String> expected = List.of("copied", "half/", "late", "new/", "taken");
        assertThat(namesIn("both")).isEqualTo(expected);
        assertRefused(404, "NoSuchKey", () -> get(first, "both", "gone/a"));
        assertThatThrownBy(() -> client.bucket("s3v", "both").head("copied")).hasMessageContaining("only through S3");

        mirror("resume both");
        awaitEnd("both");
        assertThat(namesIn("both")).isEqualTo(expected);
        assertThat(client.bucket("s3v", "both").upload("open", upload)).isNotNull();
        await().atMost(LONGEST_WAIT).until(() -> settledRows("both") == 0);
    }

    @Test
    void streamsCopiesAndRenamesFindTheSourcesKeys() {
        createSource("large-old", false);
        followAndPause("old", "large-old", "large");
        put("large-old", "replaced", "taken", "versioned", "original", "renamed");
        switchPaused("large");
        RequestBody body = RequestBody.fromBytes(Content.of(1, PART_BYTES));

        second.putObject(request -> request.bucket("large").key("replaced"), body);
        assertRefused(
                412,
                "PreconditionFailed",
                () -> patiently(() -> second.putObject(
                        request -> request.bucket("large").key("taken").ifNoneMatch("*"), body)));
        patiently(() -> second.copyObject(request -> request.sourceBucket("large")
                .sourceKey("original")
                .destinationBucket("large")
                .destinationKey("copy")));
        patiently(() -> second.renameObject(
                request -> request.bucket("large").renameSource("renamed").key("moved")));
        second.putBucketVersioning(
                request -> request.bucket("large").versioningConfiguration(to -> to.status("Enabled")));
        patiently(() -> second.putObject(request -> request.bucket("large").key("versioned"), body));

        assertThat(first.listObjectVersions(request -> request.bucket("large")).versions())
                .map(version -> version.key() + " " + version.size())
                .containsExactly(
                        "copy 8",
                        "moved 7",
                        "original 8",
                        "replaced " + PART_BYTES,
                        "taken 5",
                        "versioned " + PART_BYTES,
                        "versioned 9");
    }

    @Test
    void theSwitchCopiesTheSettingsAndADownloadOutlastsTheMirror() throws IOException {
        createSource("late-old", false);
        followAndPause("old", "late-old", "late");
        first.putBucketVersioning(
                request -> request.bucket("late-old").versioningConfiguration(to -> to.status("Enabled")));
        put("late-old", "key", "key");
        // More than the sockets' buffers take.
        byte[] content = Content.of(2, 4 * PART_BYTES);
        first.putObject(
                request -> request.bucket("late-old").key("large").serverSideEncryption("AES256"),
                RequestBody.fromBytes(content));
        switchPaused("late");

        put("late", "key");
        assertThat(second.listObjectVersionsPaginator(
                                request -> request.bucket("late").maxKeys(2))
                        .versions())
                .map(version -> version.key())
                .containsExactly("key", "key", "key", "large");
        try (InputStream download =
                second.getObject(request -> request.bucket("late").key("large"))) {
            mirror("resume late");
            awaitEnd("late");
            assertThat(Arrays.mismatch(download.readAllBytes(), content)).isNegative();
        }
    }

    @Test
    void whatTheSourcesObjectHasDecidedIsRepeatedWithItsCopy() {
        createSource("decided-old", false);
        followAndPause("old", "decided-old", "decided");
        put("decided-old", "tagged", "a", "b");
        String upload = first.createMultipartUpload(
                        request -> request.bucket("decided-old").key("open"))
                .uploadId();
        second.putBucketPolicy(request -> request.bucket("decided").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*",
                  "Action": ["s3:PutObjectTagging", "s3:DeleteObject"], "Resource": "arn:aws:s3:::decided/*",
                  "Condition": {"StringEquals": {"s3:ExistingObjectTag/state": "secret"}}}]}"""));
        switchPaused("decided");

        patiently(() -> second.putObjectTagging(request -> request.bucket("decided")
                .key("tagged")
                .tagging(tags -> tags.tagSet(Tag.builder().key("a").value("b").build()))));
        assertThat(patiently(() -> second.deleteObjects(request -> request.bucket("decided")
                                .delete(all -> all.objects(
                                        ObjectIdentifier.builder().key("a").build(),
                                        ObjectIdentifier.builder().key("b").build()))))
                        .errors())
                .isEmpty();
        assertThat(namesIn("decided")).containsExactly("tagged");
        assertRefused(
                404,
                "NoSuchUpload",
                () -> patiently(() -> second.completeMultipartUpload(request -> request.bucket("decided")
                        .key("open")
                        .uploadId(upload)
                        .multipartUpload(all -> all.parts(CompletedPart.builder()
                                .partNumber(1)
                                .eTag("0".repeat(32))
                                .build())))));
    }

    @Test
    void theLifecycleCanBeDeletedAndNotReplaced() {
        BucketLifecycleConfiguration expiry = BucketLifecycleConfiguration.builder()
                .rules(rule -> rule.status("Enabled")
                        .filter(filter -> filter.prefix(""))
                        .expiration(after -> after.days(1)))
                .build();
        createSource("aging-old", false);
        first.putBucketLifecycleConfiguration(
                request -> request.bucket("aging-old").lifecycleConfiguration(expiry));
        followAndPause("old", "aging-old", "aging");
        switchPaused("aging");

        assertRefused(
                409,
                "InvalidBucketState",
                () -> second.putBucketLifecycleConfiguration(
                        request -> request.bucket("aging").lifecycleConfiguration(expiry)));
        second.deleteBucketLifecycle(request -> request.bucket("aging"));
        assertRefused(
                404,
                "NoSuchLifecycleConfiguration",
                () -> second.getBucketLifecycleConfiguration(request -> request.bucket("aging")));
    }

    private void encryptByDefault(String bucket) {
        first.putBucketEncryption(request -> request.bucket(bucket)
                .serverSideEncryptionConfiguration(all ->
                        all.rules(rule -> rule.applyServerSideEncryptionByDefault(to -> to.sseAlgorithm("AES256")))));
    }

    @Test
    void aWriteThatHasBegunBeforeTheSwitchIsRefused() throws Exception {
        createSource("astride-old", false);
        followAndPause("old", "astride-old", "astride");
        encryptByDefault("astride-old");
        first.putBucketPolicy(request -> request.bucket("astride").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                  "Action": "s3:PutObject", "Resource": "arn:aws:s3:::astride/*"}]}"""));
        // The client sends its body only when the gateway has prepared the write.
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofInputStream(() -> {
            switchPaused("astride");
            return new ByteArrayInputStream(new byte[1]);
        });
        HttpRequest put = HttpRequest.newBuilder(cluster.s3Endpoint().resolve("/astride/key"))
                .version(HttpClient.Version.HTTP_1_1)
                .expectContinue(true)
                .PUT(HttpRequest.BodyPublishers.fromPublisher(body, 1))
                .build();

        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(put, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(409);
        }
    }

    @Test
    void theFirstWriteOfEachGatewayGetsTheSourcesDefaultEncryption() {
        createSource("sealed-old", false);
        followAndPause("old", "sealed-old", "sealed");
        encryptByDefault("sealed-old");
        try (S3Gateway gateway = startGateway(cluster.clientSettings().with(S3Settings.ACCESS_CACHE_TIME, "10m"));
                S3Client early = PlainClients.of(gateway.address(), USER, SECRET)) {
            early.listObjectsV2(request -> request.bucket("sealed"));
            switchPaused("sealed");

            for (S3Client s3 : List.of(first, early)) {
                assertThat(s3.putObject(request -> request.bucket("sealed").key("key"), RequestBody.fromString("x"))
                                .serverSideEncryptionAsString())
                        .isEqualTo("AES256");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyCopiesSpeakAgainstASourceWithAnotherDate(boolean isRewritten) {
        String bucket = "dated-" + isRewritten;
        String source = bucket + "-old";
        createSource(source, false);
        put(source, "copied");
        followAndPause("old", source, bucket);
        switchPaused(bucket);
        put(bucket, isRewritten ? "copied" : "added");
        first.deleteObject(request -> request.bucket(source).key("copied"));
        first.deleteBucket(request -> request.bucket(source));
        createSource(source, false);
        put(source, "late");

        if (isRewritten) {
            assertThat(get(second, bucket, "late")).isEqualTo("late");
        } else {
            assertRefused(503, "ServiceUnavailable", () -> get(second, bucket, "late"));
        }
    }

    @Test
    void settledCopiesSpeakAgainstAnotherSource() {
        createSource("proven-old", false);
        put("proven-old", "copied");
        followAndPause("old", "proven-old", "proven");
        switchPaused("proven");
        assertRefused(
                412,
                "PreconditionFailed",
                () -> patiently(() -> second.putObject(
                        request -> request.bucket("proven").key("copied").ifNoneMatch("*"), RequestBody.empty())));
        first.deleteObject(request -> request.bucket("proven-old").key("copied"));
        first.deleteBucket(request -> request.bucket("proven-old"));
        createSource("proven-old", false);

        mirror("resume proven");

        await().atMost(LONGEST_WAIT)
                .untilAsserted(() -> assertThat(mirror("status proven")).contains("it may be another one"));
    }

    @Test
    void aMirrorWithoutAFirstPassIsRefusedAtOnce() {
        mirror("create old/absent --name early --owner admin");

        assertThat(mirror("status early")).contains("Read-through:  not possible");
        assertThat(Invocation.of(cluster.clientSettings(), "mirror promote early --read-through")
                        .err())
                .contains("No bucket was switched");
        mirror("promote early --force");
    }

    private boolean isCopying(String bucket) {
        Mirror mirror = client.mirrors("s3v").find(bucket).orElseThrow();
        return mirror.getState().getRunning().getRequest()
                == mirror.getRequest().getNumber();
    }

    private int settledRows(String bucket) {
        try (Cursor<String, SettledKey> rows =
                cluster.om().node().store().reader().scan(OmTables.SETTLED_KEYS, "/s3v/" + bucket + "/", null)) {
            int count = 0;
            while (rows.next()) {
                count++;
            }
            return count;
        }
    }

    /** With the first version of ListObjects, and one name on each page. */
    private List<String> namesIn(String bucket) {
        List<String> names = new ArrayList<>();
        for (String marker = ""; marker != null; ) {
            String after = marker;
            var page = second.listObjects(request ->
                    request.bucket(bucket).delimiter("/").marker(after).maxKeys(1));
            page.contents().forEach(object -> names.add(object.key()));
            page.commonPrefixes().forEach(prefix -> names.add(prefix.prefix()));
            marker = page.isTruncated() ? page.nextMarker() : null;
        }
        return names;
    }

    @Test
    void duringALongCopyReadsComeFromTheSourceAndWritesAreDelayed() {
        createSource("long-old", true);
        mirror("create old/long-old --name long --owner admin --wait --bandwidth 100KB");
        mirror("pause long");
        byte[] content = putInTwoParts("long-old", "large");
        first.putBucketPolicy(request -> request.bucket("long").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Action": "s3:GetObjectTagging",
                  "Principal": "*", "Resource": "arn:aws:s3:::long/*",
                  "Condition": {"StringEquals": {"s3:ExistingObjectTag/state": "secret"}}}]}"""));
        switchPaused("long");
        mirror("resume long");
        assertThat(mirror("promote long --read-through")).contains("takes writes");
        await().atMost(LONGEST_WAIT).until(() -> isCopying("long") && settledRows("long") > 1);

        Supplier<Object> write =
                () -> second.putObject(request -> request.bucket("long").key("large"), RequestBody.fromString("new"));
        CompletableFuture<Void> refused = CompletableFuture.runAsync(() -> assertRefused(503, "SlowDown", write::get));
        assertThat(second.getObjectAsBytes(request -> request.bucket("long").key("large"))
                        .asByteArray())
                .isEqualTo(content);
        assertThat(second.getObjectAsBytes(
                                request -> request.bucket("long").key("large").partNumber(2))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(content, PART_BYTES, content.length));
        assertThat(second.headObject(request -> request.bucket("long").key("large"))
                        .metadata())
                .isEqualTo(Map.of("a", "b"));
        assertRefused(
                403,
                "AccessDenied",
                () -> second.getObjectTagging(request -> request.bucket("long").key("large")));
        assertThat(mirror("status long")).contains("reading through");
        refused.join();

        mirror("resume long --bandwidth 0");
        patiently(write);
        awaitEnd("long");
        assertThat(first.listObjectVersions(request -> request.bucket("long")).versions())
                .map(version -> version.size().intValue())
                .containsExactly(3, content.length);
    }

    private byte[] putInTwoParts(String bucket, String key) {
        byte[] content = Content.of(1, PART_BYTES + 1000);
        String upload = first.createMultipartUpload(request ->
                        request.bucket(bucket).key(key).tagging("state=secret").metadata(Map.of("a", "b")))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int offset : new int[] {0, PART_BYTES}) {
            int number = parts.size() + 1;
            byte[] part = Arrays.copyOfRange(content, offset, Math.min(offset + PART_BYTES, content.length));
            String etag = first.uploadPart(
                            request -> request.bucket(bucket)
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(number),
                            RequestBody.fromBytes(part))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        first.completeMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
        return content;
    }

    @Test
    void anOutageOfTheSourceIsNoAbsenceAndALateWriteThereBlocksTheEnd() {
        createSource("away-old", false);
        put("away-old", "read", "unread");
        try (S3Gateway source = startGateway()) {
            addRemote("away", source.address());
            followAndPause("away", "away-old", "away");
            switchPaused("away");
            patiently(() -> first.putObjectTagging(request -> request.bucket("away")
                    .key("read")
                    .tagging(tags ->
                            tags.tagSet(Tag.builder().key("a").value("b").build()))));
        }

        assertThat(get(second, "away", "read")).isEqualTo("read");
        assertRefused(503, "ServiceUnavailable", () -> get(first, "away", "unread"));
        assertRefused(503, "ServiceUnavailable", () -> get(second, "away", "missing"));
        assertRefused(503, "ServiceUnavailable", () -> namesIn("away"));
        put("away", "own");
        first.putObject(request -> request.bucket("away-old").key("own"), RequestBody.fromString("too late"));
        mirror("resume away");
        await().atMost(LONGEST_WAIT).until(() -> mirror("status away").contains("Stopped by"));

        addRemote("away", cluster.s3Endpoint().getAuthority());
        String status = await().atMost(LONGEST_WAIT)
                .until(() -> mirror("status away"), text -> text.contains("own: It was written at the source after"));
        mirror(status.substring(status.indexOf("promote away")).strip());
        assertThat(get(second, "away", "own")).isEqualTo("own");
        assertThat(get(second, "away", "unread")).isEqualTo("unread");
    }
}
