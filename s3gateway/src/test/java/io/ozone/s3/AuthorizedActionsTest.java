package io.ozone.s3;

import static io.ozone.s3.GatewayTest.assertError;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.PutOptions;
import io.ozone.s3.RawClient.Answer;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;

/** Operations do what was authorized, and nothing else. Alice owns the bucket. Policies have single quotes here. */
@Tag("slow")
class AuthorizedActionsTest {
    private static final String BOB_ID = "AKIDBOB";
    private static final String BOB_SECRET = "bobs-secret";
    private static final String EVERYBODY = "http://acs.amazonaws.com/groups/global/AllUsers";
    private static final String LIFECYCLE = "<LifecycleConfiguration><Rule><Filter/><Status>Enabled</Status>"
            + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>";

    private static int buckets;
    private static TestGateway gateway;
    private static S3Client alice;
    private static S3Client bob;

    private String bucket;

    @BeforeAll
    static void start() {
        gateway = new TestGateway(Map.of("ozone.acl.enabled", "true", "ozone.s3g.access.cache.time", "1h"));
        gateway.store.addSecret(BOB_ID, BOB_SECRET, "bob");
        alice = gateway.s3;
        bob = gateway.client(BOB_ID, BOB_SECRET, true);
    }

    @AfterAll
    static void stop() {
        bob.close();
        gateway.close();
    }

    @BeforeEach
    void createBucket() {
        bucket = "bucket-" + ++buckets;
        alice.createBucket(request -> request.bucket(bucket));
    }

    private static String statement(String effect, String actions, String condition) {
        return "{'Effect':'" + effect + "','Principal':{'AWS':'bob'},'Action':[" + actions + "],"
                + "'Resource':['arn:aws:s3:::BUCKET','arn:aws:s3:::BUCKET/*'],'Condition':{" + condition + "}}";
    }

    private static String allow(String actions) {
        return statement("Allow", actions, "");
    }

    private String policyText(String... statements) {
        return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
                .replace("BUCKET", bucket)
                .replace('\'', '"');
    }

    private void policy(String... statements) {
        alice.putBucketPolicy(request -> request.bucket(bucket).policy(policyText(statements)));
    }

    private void put(S3Client user, String key, String tags) {
        user.putObject(request -> request.bucket(bucket).key(key).tagging(tags), RequestBody.fromString("hello"));
    }

    private static void assertDenied(ThrowingCallable call) {
        assertError(403, "AccessDenied", call);
    }

    private RawClient begin(String method, String path, Map<String, String> headers, String body) throws IOException {
        Map<String, String> all = new TreeMap<>(headers);
        all.put("content-length", Integer.toString(body.length()));
        String hash = RawClient.sha256(body.getBytes(StandardCharsets.UTF_8));
        return new RawClient(gateway.port())
                .signing(BOB_ID, "s3")
                .head(method, "/" + bucket + path, hash, all, BOB_SECRET);
    }

    private Answer send(String method, String path, Map<String, String> headers) throws IOException {
        try (RawClient client = begin(method, path, headers, "")) {
            return client.answer(method);
        }
    }

    /** Bob's PUT, which has been authorized and whose last byte arrives after the action. */
    private Answer held(String path, Map<String, String> headers, String body, Runnable meanwhile) throws IOException {
        Map<String, String> all = new TreeMap<>(headers);
        all.put("expect", "100-continue");
        try (RawClient client = begin("PUT", path, all, body)) {
            return finish(client, body.getBytes(StandardCharsets.UTF_8), meanwhile);
        }
    }

    private static Answer finish(RawClient client, byte[] body, Runnable meanwhile) throws IOException {
        assertThat(client.answer("PUT").status()).isEqualTo(100);
        client.send(Arrays.copyOf(body, body.length - 1));
        meanwhile.run();
        return client.send(new byte[] {body[body.length - 1]}).answer("PUT");
    }

    /** Replaces the bucket as another gateway would, so this gateway's cache does not notice. */
    private void replaceElsewhere(String owner) {
        gateway.store.deleteBucket(bucket);
        gateway.store.as(owner).createBucket(bucket, List.of());
    }

    @Test
    void aHeldRequestDoesNotReachALaterBucketOfTheSameName() throws IOException {
        for (String path : List.of("?policy", "?lifecycle", "/key")) {
            for (boolean elsewhere : List.of(false, true)) {
                bucket = "bucket-" + ++buckets;
                bob.createBucket(request -> request.bucket(bucket));
                String body = path.equals("?policy") ? policyText(allow("'s3:*'")) : LIFECYCLE;
                Answer answer = held(path, Map.of(), body, () -> {
                    if (elsewhere) {
                        replaceElsewhere("alice");
                    } else {
                        bob.deleteBucket(request -> request.bucket(bucket));
                        alice.createBucket(request -> request.bucket(bucket));
                    }
                });
                assertThat(answer.status()).as(path).isEqualTo(elsewhere ? 503 : 409);
                assertThat(gateway.store.access(bucket).getConfigurationsList()).isEmpty();
                assertThat(gateway.store.has(bucket, "key")).isFalse();
            }
        }
    }

    @Test
    void cachedRulesOfAnEarlierBucketDoNotOpenItsSuccessor() {
        String target = bucket;
        policy(allow("'s3:*'"));
        bucket = "bucket-" + ++buckets;
        replaceBobsBucketWithAlicesSecret();
        assertDenied(
                () -> bob.getObjectAsBytes(request -> request.bucket(bucket).key("secret")));
        bucket = "bucket-" + ++buckets;
        replaceBobsBucketWithAlicesSecret();
        assertError(
                503,
                "ServiceUnavailable",
                () -> bob.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey("secret")
                        .destinationBucket(target)
                        .destinationKey("copy")));
        assertThat(gateway.store.has(target, "copy")).isFalse();
    }

    private void replaceBobsBucketWithAlicesSecret() {
        bob.createBucket(request -> request.bucket(bucket));
        bob.headBucket(request -> request.bucket(bucket));
        replaceElsewhere("alice");
        gateway.store.as("alice").put(bucket, "secret", ByteBuffer.allocate(1), PutOptions.DEFAULT);
    }

    @Test
    void anOwnerReadsABucketThatWasJustCreatedAgainElsewhere() {
        alice.headBucket(request -> request.bucket(bucket));
        replaceElsewhere("alice");
        assertThat(alice.listObjectsV2(request -> request.bucket(bucket)).contents())
                .isEmpty();
    }

    @Test
    void theExpectedOwnerIsComparedWithThatOfTheBucketThatIsServed() throws IOException {
        String header = "x-amz-expected-bucket-owner";
        policy(allow("'s3:*'"));
        Answer answer = held("/key", Map.of(header, "alice"), "hello", () -> replaceElsewhere("bob"));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(gateway.store.has(bucket, "key")).isFalse();
        // The cached rules are those of a bucket that is gone, and so the first comparison finds no owner.
        replaceElsewhere("bob");
        assertThat(send("GET", "", Map.of(header, "alice")).status()).isEqualTo(403);
        replaceElsewhere("bob");
        assertThat(send("GET", "", Map.of(header, "bob")).status()).isEqualTo(200);
    }

    @Test
    void aHeldRequestDoesNotOutliveItsPermission() throws IOException {
        Runnable revoke = () -> alice.deleteBucketPolicy(request -> request.bucket(bucket));
        for (String path : List.of("?lifecycle", "/key")) {
            policy(allow("'s3:*'"));
            assertThat(held(path, Map.of(), LIFECYCLE, revoke).status())
                    .as(path)
                    .isEqualTo(403);
        }
        assertThat(gateway.store.access(bucket).getConfigurationsList()).isEmpty();
        assertThat(gateway.store.has(bucket, "key")).isFalse();
    }

    @Test
    void aHeldPartIsNotStoredAfterItsPermissionIsRevoked() throws IOException {
        policy(allow("'s3:*'"));
        String id = bob.createMultipartUpload(request -> request.bucket(bucket).key("key"))
                .uploadId();
        Answer answer =
                held("/key?partNumber=1&uploadId=" + id, Map.of(), "part", () -> policy(allow("'s3:GetObject'")));
        assertThat(answer.status()).isEqualTo(403);
        assertThat(gateway.store.listParts(bucket, "key", id, 0, 1).parts()).isEmpty();
    }

    @Test
    void aHeldRequestDoesNotOutliveItsSecret() throws IOException {
        policy(allow("'s3:*'"));
        try {
            Answer answer = held("/key", Map.of(), "hello", () -> {
                gateway.store.addSecret(BOB_ID, "replaced", "bob");
                gateway.clock.move(Duration.ofSeconds(31));
            });
            assertThat(answer.status()).isEqualTo(403);
            assertThat(gateway.store.has(bucket, "key")).isFalse();
        } finally {
            gateway.store.addSecret(BOB_ID, BOB_SECRET, "bob");
            gateway.clock.move(Duration.ofSeconds(31));
        }
    }

    @Test
    void aHeldPublicObjectIsRefusedOncePublicAclsAreBlocked() throws IOException {
        policy(allow("'s3:*'"));
        Answer answer = held(
                "/key",
                Map.of("x-amz-acl", "public-read"),
                "hello",
                () -> alice.putPublicAccessBlock(request ->
                        request.bucket(bucket).publicAccessBlockConfiguration(block -> block.blockPublicAcls(true))));
        assertThat(answer.status()).isEqualTo(403);
    }

    @Test
    void aDocumentHasADeadline() throws IOException {
        policy(allow("'s3:*'"));
        try (RawClient client = begin("PUT", "?lifecycle", Map.of("expect", "100-continue"), LIFECYCLE)) {
            assertThat(client.answer("PUT").status()).isEqualTo(100);
            gateway.clock.move(Duration.ofSeconds(61));
            assertThat(client.send(LIFECYCLE).answer("PUT").text()).contains("<Code>RequestTimeout</Code>");
        }
    }

    @Test
    void anObjectMayTakeLongerThanItsSignatureMayBeOld() throws IOException {
        long most = gateway.clock.millis()
                - System.currentTimeMillis()
                + Duration.ofMinutes(2).toMillis();
        policy(statement("Allow", "'s3:PutObject'", "'NumericLessThan':{'s3:signatureAge':" + most + "}"));
        assertThat(held("/key", Map.of(), "hello", () -> gateway.clock.move(Duration.ofMinutes(3)))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aHeldAclDoesNotLandOnAnotherUsersLaterObject() throws IOException {
        alice.putBucketAcl(request -> request.bucket(bucket).grantWrite("id=bob"));
        put(bob, "key", null);
        String acl =
                "<AccessControlPolicy><Owner><ID>bob</ID></Owner><AccessControlList><Grant><Grantee><URI>" + EVERYBODY
                        + "</URI></Grantee><Permission>READ</Permission></Grant></AccessControlList></AccessControlPolicy>";
        assertThat(held("/key?acl", Map.of(), acl, () -> put(alice, "key", null))
                        .status())
                .isIn(403, 409);
        assertThat(gateway.store.head(bucket, "key").metadata()).doesNotContainKey(ObjectStore.ACL_METADATA);
    }

    /** Both objects have the same ETag, but only the first has the tag that lets Bob compare it. */
    @Test
    void aConditionalWriteReplacesOnlyTheObjectThatItsWriterMayRead() {
        policy(
                allow("'s3:PutObject'"),
                statement("Allow", "'s3:GetObject'", "'StringEquals':{'s3:ExistingObjectTag/open':'yes'}"));
        put(alice, "source", "open=yes");
        put(alice, "key", "open=yes");
        String etag = gateway.store.head(bucket, "key").etag();
        gateway.store.afterNextLookup(
                () -> gateway.store.put(bucket, "key", ByteBuffer.allocate(1), PutOptions.DEFAULT.withEtag(etag)));
        assertError(
                409,
                null,
                () -> bob.copyObject(
                        copy("key").taggingDirective("REPLACE").ifMatch(etag).build()));
        assertThat(gateway.store.head(bucket, "key").length()).isEqualTo(1);
    }

    @Test
    void decisionsAboutTwoVersionsOfAnObjectAreKeptApart() {
        alice.putBucketVersioning(
                request -> request.bucket(bucket).versioningConfiguration(versions -> versions.status("Enabled")));
        policy(
                allow("'s3:PutObject'"),
                statement("Allow", "'s3:GetObject*'", "'StringEquals':{'s3:ExistingObjectTag/open':'yes'}"));
        put(alice, "source", "open=yes");
        String old = gateway.store.head(bucket, "source").versionId();
        put(alice, "source", "open=yes");
        String etag = gateway.store.head(bucket, "source").etag();
        bob.copyObject(copy("source")
                .sourceVersionId(old)
                .taggingDirective("REPLACE")
                .ifMatch(etag)
                .build());
        assertThat(gateway.store.head(bucket, "source").owner()).isEqualTo("bob");
    }

    @Test
    void onlyAStarPassesAWriteOncePolicy() throws IOException {
        policy(allow("'s3:*'"), statement("Deny", "'s3:PutObject'", "'Null':{'s3:if-none-match':'true'}"));
        assertThat(send("PUT", "/key", Map.of("if-none-match", "*")).status()).isEqualTo(200);
        assertThat(send("PUT", "/key", Map.of("if-none-match", "*")).status()).isEqualTo(412);
        assertThat(send("PUT", "/key", Map.of("if-none-match", "\"x\"")).status())
                .isEqualTo(403);
    }

    @Test
    void aStarIsAStarInEachSpelling() throws IOException {
        put(alice, "key", null);
        policy(allow("'s3:*'"), statement("Deny", "'s3:PutObject'", "'StringEquals':{'s3:if-match':'*'}"));
        for (String star : List.of("*", "\"*\"", "W/*")) {
            assertThat(send("PUT", "/key", Map.of("if-match", star)).status())
                    .as(star)
                    .isEqualTo(403);
        }
    }

    @Test
    void aFormCannotClaimASignedPayload() throws IOException {
        policy(
                allow("'s3:*'"),
                statement("Deny", "'s3:PutObject'", "'StringEquals':{'s3:x-amz-content-sha256':'UNSIGNED-PAYLOAD'}"));
        assertThat(post(form().allowed("bucket", bucket).allowed("x-amz-content-sha256", "0".repeat(64)))
                        .status())
                .isEqualTo(403);
        assertThat(send("PUT", "/key", Map.of()).status()).isEqualTo(200);
    }

    private CopyObjectRequest.Builder copy(String key) {
        return CopyObjectRequest.builder()
                .sourceBucket(bucket)
                .sourceKey("source")
                .destinationBucket(bucket)
                .destinationKey(key);
    }

    @Test
    void aCopyOfTagsNeedsThePermissionsToReadAndToSetThem() {
        put(alice, "source", "class=secret");
        for (String one : List.of("'s3:GetObjectTagging'", "'s3:PutObjectTagging'")) {
            policy(allow("'s3:GetObject','s3:PutObject'," + one));
            assertDenied(() -> bob.copyObject(copy("copy").build()));
        }
        policy(allow("'s3:GetObject','s3:PutObject'"));
        bob.copyObject(copy("copy").taggingDirective("REPLACE").build());
        assertThat(gateway.store.head(bucket, "copy").tags()).isEmpty();
        policy(allow("'s3:GetObject','s3:PutObject','s3:GetObjectTagging','s3:PutObjectTagging'"));
        bob.copyObject(copy("copy").build());
        assertThat(gateway.store.head(bucket, "copy").tags()).containsEntry("class", "secret");
    }

    @Test
    void conditionsSeeTheTagsThatACopyStores() {
        policy(
                allow("'s3:*'"),
                statement("Deny", "'s3:PutObject'", "'StringNotEquals':{'s3:RequestObjectTag/class':'open'}"));
        put(alice, "source", "class=secret");
        assertDenied(() -> bob.copyObject(copy("copy").tagging("class=open").build()));
        bob.copyObject(
                copy("copy").tagging("class=open").taggingDirective("REPLACE").build());
        put(alice, "source", "class=open");
        bob.copyObject(copy("copy").build());
    }

    private void enableLocks() {
        bucket = "bucket-" + ++buckets;
        alice.createBucket(request -> request.bucket(bucket).objectLockEnabledForBucket(true));
    }

    @Test
    void anAclPermitsNoLock() throws IOException {
        enableLocks();
        alice.putBucketAcl(request -> request.bucket(bucket).grantWrite("id=bob"));
        Map<String, String> retention = Map.of(
                "x-amz-object-lock-mode", "COMPLIANCE", "x-amz-object-lock-retain-until-date", "9999-01-01T00:00:00Z");
        for (Map<String, String> lock : List.of(retention, Map.of("x-amz-object-lock-legal-hold", "ON"))) {
            assertThat(send("PUT", "/key", lock).status()).isEqualTo(403);
            assertThat(send("POST", "/key?uploads", lock).status()).isEqualTo(403);
        }
        assertThat(send("PUT", "/key", Map.of("x-amz-acl", "private", "x-amz-tagging", "a=b"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aLockIsShownOnlyOfTheObjectWhoseTagsPermitIt() throws IOException {
        enableLocks();
        policy(statement("Allow", "'s3:GetObject*'", "'StringEquals':{'s3:ExistingObjectTag/open':'yes'}"));
        for (String path : List.of("/key?retention", "/key?legal-hold")) {
            putLocked("open=yes");
            assertThat(send("GET", path, Map.of()).status()).as(path).isEqualTo(200);
            gateway.store.beforeNextBucketInfo(() -> putLocked("open=no"));
            assertThat(send("GET", path, Map.of()).status()).as(path).isEqualTo(409);
        }
    }

    private void putLocked(String tags) {
        alice.putObject(
                request -> request.bucket(bucket)
                        .key("key")
                        .tagging(tags)
                        .objectLockLegalHoldStatus("ON")
                        .objectLockMode("GOVERNANCE")
                        .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1))),
                RequestBody.fromString("hello"));
    }

    @Test
    void aReaderSeesLockAndTagCountOnlyWithThePermissionsForThem() throws IOException {
        enableLocks();
        putLocked("a=b");
        String[] headers = {"x-amz-tagging-count", "x-amz-object-lock-mode", "x-amz-object-lock-legal-hold"};
        policy(allow("'s3:GetObject'"));
        assertThat(send("GET", "/key", Map.of()).headers()).containsKey("etag").doesNotContainKeys(headers);
        policy(allow("'s3:GetObject*'"));
        assertThat(send("HEAD", "/key", Map.of()).headers()).containsKeys(headers);
    }

    @Test
    void aDeniedGranteeIsDeniedInEachSpellingAndOnEachLine() throws IOException {
        policy(
                allow("'s3:*'"),
                statement("Deny", "'s3:PutObject'", "'StringEquals':{'s3:x-amz-grant-read':'uri=" + EVERYBODY + "'}"));
        String both = "id=bob,uri=" + EVERYBODY;
        try (RawClient client = new RawClient(gateway.port()).signing(BOB_ID, "s3")) {
            client.splitting(both, "id=bob\r\nx-amz-grant-read: uri=" + EVERYBODY);
            client.head(
                    "PUT",
                    "/" + bucket + "/key",
                    "UNSIGNED-PAYLOAD",
                    Map.of("x-amz-grant-read", both, "content-length", "0"),
                    BOB_SECRET);
            assertThat(client.answer("PUT").text()).contains("<Code>AccessDenied</Code>");
        }
        for (String list : List.of(both, "uri = \"" + EVERYBODY + "\"", "uri=" + EVERYBODY + ",")) {
            assertThat(send("PUT", "/key", Map.of("x-amz-grant-read", list)).status())
                    .as(list)
                    .isEqualTo(403);
        }
        assertThat(send("PUT", "/key", Map.of("x-amz-grant-read", "id=bob")).status())
                .isEqualTo(200);
    }

    @Test
    void aPermittedGranteeAdmitsNoSecondOne() throws IOException {
        policy(statement("Allow", "'s3:*'", "'StringEquals':{'s3:x-amz-grant-read':'id=alice'}"));
        String both = "id=alice,uri=" + EVERYBODY;
        try (RawClient client = new RawClient(gateway.port()).signing(BOB_ID, "s3")) {
            client.splitting(both, "id=alice\r\nx-amz-grant-read: uri=" + EVERYBODY);
            client.head(
                    "PUT",
                    "/" + bucket + "/key",
                    "UNSIGNED-PAYLOAD",
                    Map.of("x-amz-grant-read", both, "content-length", "0"),
                    BOB_SECRET);
            assertThat(client.answer("PUT").text()).contains("<Code>AccessDenied</Code>");
        }
        assertThat(send("PUT", "/key", Map.of("x-amz-grant-read", "id=alice")).status())
                .isEqualTo(200);
    }

    private UploadFormBuilder form() {
        return new UploadFormBuilder()
                .signer(BOB_ID, BOB_SECRET)
                .expiration("2100-01-01T00:00:00Z")
                .allowed("key", "key");
    }

    private Answer post(UploadFormBuilder form) throws IOException {
        byte[] body = form.build();
        try (RawClient client = new RawClient(gateway.port())) {
            return client.unsignedHead("POST", "/" + bucket, UploadFormBuilder.headers(body.length))
                    .send(body)
                    .answer("POST");
        }
    }

    @Test
    void blanksInAFormOrAUrlDoNotPassADeny() throws IOException {
        String header = "x-amz-server-side-encryption";
        policy(
                statement("Deny", "'s3:PutObject'", "'StringEquals':{'s3:" + header + "':'AES256'}")
                        .replace("{'AWS':'bob'}", "'*'"),
                allow("'s3:*'"));
        assertThat(post(form().allowed("bucket", bucket).allowed(header, "AES256 "))
                        .status())
                .isEqualTo(403);
        try (RawClient client = new RawClient(gateway.port())) {
            String path = client.presign(
                    "PUT",
                    "/" + bucket + "/key",
                    new TreeMap<>(Map.of(header, "AES256%20", "X-Amz-Expires", "3600")),
                    Instant.now());
            assertThat(client.unsignedHead("PUT", path, Map.of("content-length", "0"))
                            .answer("PUT")
                            .text())
                    .contains("is not allowed s3:PutObject");
        }
    }

    @Test
    void anEmptyHeaderDoesNotPassForOneThatAPolicyDemands() throws IOException {
        String header = "x-amz-server-side-encryption-aws-kms-key-id";
        policy(allow("'s3:*'"), statement("Deny", "'s3:PutObject'", "'Null':{'s3:" + header + "':'true'}"));
        assertThat(send("PUT", "/key", Map.of("x-amz-server-side-encryption", "aws:kms", header, ""))
                        .status())
                .isEqualTo(403);
    }

    @Test
    void anIgnoredParameterMeetsNoCondition() throws IOException {
        put(alice, "key", null);
        policy(statement("Allow", "'s3:*'", "'StringEquals':{'s3:prefix':'home'}"));
        assertThat(send("GET", "?prefix=home", Map.of()).status()).isEqualTo(200);
        assertThat(send("GET", "/key?prefix=home", Map.of()).status()).isEqualTo(403);
    }

    @Test
    void aFormsPolicyMustNameItsBucket() throws IOException {
        policy(allow("'s3:*'"));
        assertThat(post(form()).text()).contains("<Code>AccessDenied</Code>", "bucket");
        assertThat(post(form().condition("{\"bucket\": \"" + bucket + "\"}")).status())
                .isEqualTo(204);
    }

    @Test
    void aHeldFormDoesNotOutliveItsPermission() throws IOException {
        policy(allow("'s3:*'"));
        byte[] body = form().allowed("bucket", bucket).file(new byte[2 << 20]).build();
        int writers = gateway.store.openWriters();
        try (RawClient client = new RawClient(gateway.port())) {
            client.unsignedHead("POST", "/" + bucket, UploadFormBuilder.headers(body.length));
            client.send(Arrays.copyOf(body, body.length - 1));
            await().until(() -> gateway.store.openWriters() > writers);
            // The file has no deadline, unlike the fields before it.
            gateway.clock.move(Duration.ofSeconds(61));
            alice.deleteBucketPolicy(request -> request.bucket(bucket));
            assertThat(client.send(new byte[] {body[body.length - 1]})
                            .answer("POST")
                            .status())
                    .isEqualTo(403);
        }
        assertThat(gateway.store.has(bucket, "key")).isFalse();
    }

    @Test
    void aPolicyHoldsUnderEachNameOfItsBucket() {
        put(alice, "open", null);
        put(alice, "secret", null);
        String[] statements = {
            allow("'s3:GetObject'"), statement("Deny", "'s3:GetObject'", "").replace("BUCKET/*", "BUCKET/secret")
        };
        policy(statements);
        assertPolicyHoldsThrough("link-" + buckets);
        // A release before 0.3 stored no name with the policy.
        gateway.store.putConfiguration(
                bucket,
                BucketConfiguration.newBuilder()
                        .setKind(BucketConfigurationKind.POLICY)
                        .setDocument(ByteString.copyFromUtf8(policyText(statements)))
                        .build());
        assertPolicyHoldsThrough("other-link-" + buckets);
    }

    private void assertPolicyHoldsThrough(String link) {
        gateway.store.link(bucket, link);
        alice.headObject(request -> request.bucket(link).key("secret"));
        bob.headObject(request -> request.bucket(link).key("open"));
        assertError(
                403, null, () -> bob.headObject(request -> request.bucket(link).key("secret")));
    }
}
