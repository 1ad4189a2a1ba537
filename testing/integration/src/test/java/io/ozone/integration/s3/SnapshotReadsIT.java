package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.VersionPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketLayout;
import java.util.Base64;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Snapshots of buckets through S3, and listings that stay in their snapshot. */
@Backend.Only(Backend.CLUSTER)
final class SnapshotReadsIT extends Conformance {
    private static final String VOLUME = "s3v";
    private static final String OLD = ".snapshot/old/";

    private SharedCluster cluster;
    private OzoneClient ozone;

    @BeforeEach
    void open(SharedCluster shared) {
        cluster = shared;
        ozone = shared.ozone();
    }

    @AfterEach
    void close() {
        ozone.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"OBJECT_STORE", "FILE_SYSTEM_OPTIMIZED"})
    void deletedObjectsAreReadListedAndCopiedButNotChanged(BucketLayout layout) {
        useLayout(layout);
        putAll("dir/a", "dir/b");
        tag("dir/a", "red");
        List.of("old", "old-2", "other").forEach(this::snapshot);
        s3.deleteObject(r -> r.bucket(bucket).key("dir/a"));
        putAll("dir/c");
        String key = OLD + "dir/a";

        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key(key).range("bytes=1-2"))
                        .asUtf8String())
                .isEqualTo("ir");
        refuses(304, () -> s3.headObject(r -> r.bucket(bucket).key(key).ifNoneMatch(etag("dir/a"))));
        assertThat(s3.getObjectTagging(r -> r.bucket(bucket).key(key)).tagSet()).hasSize(1);
        assertThat(s3.getObjectAttributes(r -> r.bucket(bucket).key(key).objectAttributes(ObjectAttributes.OBJECT_SIZE))
                        .objectSize())
                .isEqualTo(5);
        for (String missing : List.of(OLD + "dir/c", OLD, ".snapshot/none/dir/a", ".snapshot")) {
            refuses(404, "NoSuchKey", () -> get(missing));
        }
        assertThat(s3.listObjectsV2Paginator(
                                r -> r.bucket(bucket).prefix(OLD + "dir/").maxKeys(1))
                        .contents())
                .extracting(S3Object::key)
                .contains(key, OLD + "dir/b")
                .doesNotContain(OLD + "dir/c");
        assertThat(s3.listObjects(r -> r.bucket(bucket)
                                .prefix(OLD + "dir/")
                                .delimiter("/")
                                .maxKeys(1))
                        .nextMarker())
                .startsWith(OLD + "dir/")
                .doesNotContain("\0");
        assertThat(s3.listObjectsV2Paginator(r -> r.bucket(bucket)
                                .prefix(".snapshot/")
                                .delimiter("/")
                                .maxKeys(1))
                        .commonPrefixes())
                .extracting(CommonPrefix::prefix)
                .containsExactly(".snapshot/old-2/", OLD, ".snapshot/other/");
        assertThat(s3.listObjectVersions(
                                r -> r.bucket(bucket).prefix(".snapshot/ot").delimiter("/"))
                        .commonPrefixes())
                .extracting(CommonPrefix::prefix)
                .containsExactly(".snapshot/other/");

        copy(key, "back");
        assertThat(get("back")).isEqualTo("dir/a");
        String upload = begin("parts");
        String etag = s3.uploadPartCopy(r -> r.sourceBucket(bucket)
                        .sourceKey(key)
                        .destinationBucket(bucket)
                        .destinationKey("parts")
                        .uploadId(upload)
                        .partNumber(1))
                .copyPartResult()
                .eTag();
        complete(
                "parts",
                upload,
                CompletedPart.builder().partNumber(1).eTag(etag).build());
        assertThat(get("parts")).isEqualTo("dir/a");

        assertThat(denied(() -> put(key, "new"))).contains("read-only");
        denied(() -> tag(key, "blue"));
        denied(() -> begin(key));
        denied(() -> s3.deleteObject(r -> r.bucket(bucket).key(key)));
    }

    @Test
    void versionsAndTheLongestNamesAreRead() {
        bucket = newVersionedBucket();
        String name = "x".repeat(1024);
        String first = put(name, "first").versionId();
        String second = put(name, "second").versionId();
        refuses(400, "KeyTooLongError", () -> get(OLD + name));
        snapshot("old");
        s3.deleteObject(r -> r.bucket(bucket).key(name).versionId(first));

        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key(OLD + name).versionId(first))
                        .asUtf8String())
                .isEqualTo("first");
        assertThat(s3.listObjectVersionsPaginator(
                                r -> r.bucket(bucket).prefix(OLD).maxKeys(1))
                        .versions())
                .extracting(ObjectVersion::versionId)
                .containsExactly(second, first);
    }

    @Test
    void encryptedObjectsAreDecrypted() {
        s3.putObject(r -> r.bucket(bucket).key("kms").serverSideEncryption("aws:kms"), text("kms"));
        String upload = s3.createMultipartUpload(
                        r -> r.bucket(bucket).key("parts").serverSideEncryption("AES256"))
                .uploadId();
        complete("parts", upload, part("parts", upload, 1, bytes(1, MIN_PART)), part("parts", upload, 2, "tail"));
        String secret = Base64.getEncoder().encodeToString(bytes(2, 32));
        String digest = Base64.getEncoder().encodeToString(md5(bytes(2, 32)));
        s3.putObject(
                r -> r.bucket(bucket)
                        .key("own")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(secret)
                        .sseCustomerKeyMD5(digest),
                text("own"));
        snapshot("old");
        List.of("kms", "parts", "own").forEach(key -> put(key, "new"));

        copy(OLD + "kms", "back");
        assertThat(get("back")).isEqualTo("kms");
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key(OLD + "parts").partNumber(2))
                        .asUtf8String())
                .isEqualTo("tail");
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket)
                                .key(OLD + "own")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(secret)
                                .sseCustomerKeyMD5(digest))
                        .asUtf8String())
                .isEqualTo("own");
        refuses(400, () -> get(OLD + "own"));
    }

    @Test
    void onlyAGrantForTheOriginalNameOpensASnapshot() {
        putAll("public/a", "open/a");
        snapshot("old");
        policy(
                statement("Allow", "GetObject", "/.snap*", ""),
                statement("Allow", "GetObject", "/*/public/*", ""),
                statement("Allow", "GetObject", "/open/*", ""),
                statement("Allow", "ListBucket", "", "'StringLike':{'s3:prefix':['open/*','.snap*']}"));

        assertThat(anonymous("/" + OLD + "open/a")).isEqualTo(200);
        assertThat(anonymous("/" + OLD + "open/missing")).isEqualTo(404);
        assertThat(anonymous("?prefix=" + OLD + "open/")).isEqualTo(200);
        assertThat(anonymous("/" + OLD + "public/a")).isEqualTo(403);
        assertThat(anonymous("/" + OLD + "public/missing")).isEqualTo(403);
        assertThat(anonymous("?prefix=" + OLD)).isEqualTo(403);
        assertThat(anonymous("?prefix=.snapshot/&delimiter=/")).isEqualTo(403);
    }

    @Test
    void aDenyHoldsForEitherName() {
        putAll("secret/a", "long/a", "uncopied/a", "open/a");
        snapshot("old");
        policy(
                statement("Deny", "GetObject", "/secret/*", ""),
                statement("Deny", "GetObject", "/.snapshot/*/long/*", ""),
                statement("Deny", "ListBucket", "", "'StringLike':{'s3:prefix':['secret/*','.snapshot/*/long/*']}"),
                statement("Deny", "PutObject", "/*", "'StringLike':{'s3:x-amz-copy-source':'BUCKET/uncopied/*'}"));

        copy(OLD + "open/a", "back");
        for (String prefix : List.of(OLD + "secret/", OLD + "long/")) {
            denied(() -> get(prefix + "a"));
            denied(() -> copy(prefix + "a", "back"));
            denied(() -> s3.listObjectsV2(r -> r.bucket(bucket).prefix(prefix)));
        }
        denied(() -> copy(OLD + "uncopied/a", "back"));
    }

    @Test
    void aSessionPolicyAppliesToBothNames() {
        putAll("open/a", "open/long", "secret/a");
        snapshot("old");
        String policy = document(
                        statement("Allow", "GetObject", "/open/*", ""),
                        statement("Allow", "GetObject", "/.snap*", ""),
                        statement("Deny", "GetObject", "/.snapshot/*/long", ""))
                .replace("\"Principal\":\"*\",", "");
        try (StsClient sts = cluster.sts(SharedGateway.OWNER)) {
            Credentials issued = sts.assumeRole(r -> r.roleArn("arn:aws:iam::123456789012:role/demo")
                            .roleSessionName("job")
                            .policy(policy))
                    .credentials();
            try (S3Client session = cluster.client(AwsSessionCredentials.create(
                    issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken()))) {
                session.headObject(r -> r.bucket(bucket).key(OLD + "open/a"));
                refuses(403, () -> session.headObject(r -> r.bucket(bucket).key(OLD + "open/long")));
                refuses(403, () -> session.headObject(r -> r.bucket(bucket).key(OLD + "secret/a")));
            }
        }
    }

    @Test
    void tagsOfThenAndOfTodayApply() {
        putAll("then", "today", "never");
        tag("then", "red");
        snapshot("old");
        tag("then", "blue");
        tag("today", "red");
        s3.deleteObject(r -> r.bucket(bucket).key("never"));
        policy(statement("Deny", "GetObject", "/*", "'StringEquals':{'s3:ExistingObjectTag/colour':'red'}"));

        assertThat(get(OLD + "never")).isEqualTo("never");
        denied(() -> get(OLD + "then"));
        denied(() -> get(OLD + "today"));
    }

    @ParameterizedTest
    @EnumSource(names = {"OBJECT_STORE", "FILE_SYSTEM_OPTIMIZED"})
    void anObjectsAclGrantsOnlyWhileTheSameObjectStillHasIt(BucketLayout layout) {
        useLayout(layout);
        s3.putBucketAcl(r -> r.bucket(bucket).acl("authenticated-read"));
        List<String> keys = List.of("kept", "revoked", "deleted", "replaced");
        keys.forEach(key -> s3.putObject(r -> r.bucket(bucket).key(key).acl("public-read"), text(key)));
        putAll("granted");
        snapshot("old");
        s3.putObjectAcl(r -> r.bucket(bucket).key("revoked").acl("private"));
        s3.putObjectAcl(r -> r.bucket(bucket).key("granted").acl("public-read"));
        s3.deleteObject(r -> r.bucket(bucket).key("deleted"));
        s3.putObject(r -> r.bucket(bucket).key("replaced").acl("public-read"), text("new"));

        assertThat(anonymous("/" + OLD + "kept")).isEqualTo(200);
        for (String key : List.of("revoked", "deleted", "replaced", "granted")) {
            assertThat(anonymous("/" + OLD + key)).as(key).isEqualTo(403);
        }
    }

    @Test
    void withoutSnapshotsTheNamesAreOrdinary() {
        putAll(OLD + "public/a", OLD + "open/a");
        policy(statement("Allow", "GetObject", "/*/public/*", ""), statement("Allow", "GetObject", "/open/*", ""));

        assertThat(anonymous("/" + OLD + "public/a")).isEqualTo(200);
        assertThat(anonymous("/" + OLD + "open/a")).isEqualTo(403);
        assertThat(s3.listObjectsV2Paginator(r -> r.bucket(bucket).prefix(OLD).maxKeys(1))
                        .contents())
                .hasSize(2);
    }

    /** The first snapshot can appear, and the last one can be deleted, after the gateway has authorized a request. */
    @Test
    void aReadFailsWhenTheGatewayExpectedTheOtherKindOfName() {
        putAll("a", "b");
        snapshot("old");
        String next = keysOfBucket().list(OLD, "", "", 1).next();
        try (ObjectStore store = cluster.store(VOLUME)) {
            fails(ErrorCode.NOT_IMPLEMENTED, () -> store.head(bucket, OLD + "a"));
            fails(ErrorCode.SNAPSHOT_NOT_FOUND, () -> store.list(bucket, OLD, next, "", 1));
            keysOfBucket().snapshots().delete("old");
            putAll(OLD + "a");
            fails(
                    ErrorCode.KEY_NOT_FOUND,
                    () -> store.expectingSnapshots(any -> true).head(bucket, OLD + "a"));
        }
    }

    @Test
    void listingsFailWhenTheirSnapshotIsDeletedOrReplaced() {
        useLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED);
        putAll("a", "b");
        snapshot("old");
        OzoneBucket keys = keysOfBucket();
        String key = keys.list(OLD, "", "", 1).next();
        VersionPage versions = keys.listVersions(OLD, "", "", "", 1);
        String file = keys.files().listWithLocations(".snapshot/old", "", 1).next();
        String token =
                s3.listObjectsV2(r -> r.bucket(bucket).prefix(OLD).maxKeys(1)).nextContinuationToken();
        assertThat(keys.files().list(".snapshot/old", file, 1).entries()).hasSize(1);
        Runnable allFail = () -> {
            fails(ErrorCode.SNAPSHOT_NOT_FOUND, () -> keys.list(OLD, key, "", 1));
            fails(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    () -> keys.listVersions(OLD, versions.nextKey(), versions.nextVersionId(), "", 1));
            fails(ErrorCode.SNAPSHOT_NOT_FOUND, () -> keys.files().list(".snapshot/old", file, 1));
            refuses(
                    404,
                    "NoSuchKey",
                    () -> s3.listObjectsV2(r -> r.bucket(bucket).prefix(OLD).continuationToken(token)));
        };

        keys.snapshots().delete("old");
        allFail.run();
        snapshot("old");
        allFail.run();
    }

    private void useLayout(BucketLayout layout) {
        bucket = newName();
        ozone.as(SharedGateway.OWNER.accessKeyId())
                .asGateway()
                .createBucket(VOLUME, bucket, BucketOptions.DEFAULT.withLayout(layout));
    }

    private OzoneBucket keysOfBucket() {
        return ozone.as(SharedGateway.OWNER.accessKeyId()).bucket(VOLUME, bucket);
    }

    private void snapshot(String name) {
        keysOfBucket().snapshots().create(name);
    }

    private void copy(String from, String to) {
        s3.copyObject(r ->
                r.sourceBucket(bucket).sourceKey(from).destinationBucket(bucket).destinationKey(to));
    }

    private void tag(String key, String colour) {
        s3.putObjectTagging(r -> r.bucket(bucket)
                .key(key)
                .tagging(t -> t.tagSet(tag -> tag.key("colour").value(colour))));
    }

    private int anonymous(String target) {
        return raw.anonymous("GET", "/" + bucket + target, "").status();
    }

    private void policy(String... statements) {
        s3.putBucketPolicy(r -> r.bucket(bucket).policy(document(statements)));
    }

    private String document(String... statements) {
        return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
                .replace("BUCKET", bucket)
                .replace('\'', '"');
    }

    private static String statement(String effect, String action, String resource, String condition) {
        return "{'Effect':'%s','Principal':'*','Action':'s3:%s','Resource':'arn:aws:s3:::BUCKET%s'%s}"
                .formatted(effect, action, resource, condition.isEmpty() ? "" : ",'Condition':{" + condition + "}");
    }

    private static String denied(ThrowingCallable call) {
        return refuses(403, "AccessDenied", call).awsErrorDetails().errorMessage();
    }

    private static void fails(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
