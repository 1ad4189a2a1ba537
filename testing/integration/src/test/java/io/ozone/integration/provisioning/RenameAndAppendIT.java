package io.ozone.integration.provisioning;

import static io.ozone.integration.provisioning.SmallCluster.assertFails;
import static io.ozone.integration.provisioning.SmallCluster.get;
import static io.ozone.integration.provisioning.SmallCluster.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.s3.S3Settings;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.RenameObjectRequest;

/** RenameObject, and PutObject with a write offset, in both layouts. */
@ParameterizedClass
@ValueSource(strings = {"OBJECT_STORE", "FILE_SYSTEM_OPTIMIZED"})
class RenameAndAppendIT {
    private static final String CUSTOMER_KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String CUSTOMER_MD5 = "cLyPS3KoaSFGi/joRB3OUQ==";

    @TempDir
    static Path directory;

    private static SmallCluster cluster;
    private static S3Client s3;
    private static int buckets;

    @Parameter
    BucketLayout layout;

    private final String bucket = "bucket-" + ++buckets;

    @BeforeAll
    static void start() {
        cluster = new SmallCluster(directory, S3Settings.CUSTOMER_KEYS_OVER_HTTP.name(), "true");
        s3 = cluster.s3;
        s3.createBucket(request -> request.bucket("first"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createBucket() {
        cluster.ozone.createBucket(
                "s3v", bucket, BucketOptions.DEFAULT.withOwner("admin").withLayout(layout));
    }

    @Test
    void aRenameReplacesTheTargetAndKeepsWhatTheObjectHas() {
        String etag = s3.putObject(
                        request -> request.bucket(bucket)
                                .key("a/old +")
                                .metadata(Map.of("m", "1"))
                                .tagging("t=1")
                                .serverSideEncryption("AES256"),
                        RequestBody.fromString("kept"))
                .eTag();
        put(s3, bucket, "b/new", "replaced");

        rename(s3, "a/old%20%2B", "b/new", request -> request.sourceIfMatch(etag));

        assertThat(get(s3, bucket, "b/new")).isEqualTo("kept");
        var head = s3.headObject(request -> request.bucket(bucket).key("b/new"));
        assertThat(List.of(head.eTag(), head.metadata(), head.tagCount())).containsExactly(etag, Map.of("m", "1"), 1);
        assertFails("NoSuchKey", () -> get(s3, bucket, "a/old +"));
        assertUsage(4, 1);
        rename(s3, "/" + bucket + "/b/new", "b/new", request -> {});
        assertThat(get(s3, bucket, "b/new")).isEqualTo("kept");
    }

    @Test
    void aFailedConditionRenamesNothing() {
        put(s3, bucket, "from", "from");
        put(s3, bucket, "to", "to");

        assertFails(
                "PreconditionFailed", () -> rename(s3, "from", "to", request -> request.destinationIfNoneMatch("*")));
        assertFails(
                "PreconditionFailed", () -> rename(s3, "from", "to", request -> request.destinationIfMatch("other")));
        assertFails("PreconditionFailed", () -> rename(s3, "from", "free", request -> request.destinationIfMatch("*")));
        assertFails("PreconditionFailed", () -> rename(s3, "from", "to", request -> request.sourceIfMatch("other")));
        assertFails("NoSuchKey", () -> rename(s3, "missing", "to", request -> {}));
        assertThat(get(s3, bucket, "from") + get(s3, bucket, "to")).isEqualTo("fromto");
    }

    @Test
    void omRenamesOnlyWhatWasRead() {
        OzoneBucket keys = cluster.ozone.bucket("s3v", bucket);
        put(s3, bucket, "from", "from");
        put(s3, bucket, "to", "to");
        KeyInfo from = keys.head("from");
        KeyInfo to = keys.head("to");

        put(s3, bucket, "to", "newer");
        assertThatThrownBy(() -> keys.rename(from, "to", to.generation(), "", ""))
                .hasMessageContaining("written in between");
        put(s3, bucket, "from", "newer");
        assertThatThrownBy(() -> keys.rename(from, "free", 0, "", "")).hasMessageContaining("written in between");
        assertThatThrownBy(() -> keys.put("to", ByteString.copyFromUtf8("!"), PutOptions.DEFAULT.appendingTo(to)))
                .hasMessageContaining("written in between");
        assertUsage(10, 2);
    }

    @Test
    void aRepeatedRenameLeavesALaterObjectOfTheOldName() {
        put(s3, bucket, "from", "first");
        rename(s3, "from", "to", request -> request.clientToken("token"));
        put(s3, bucket, "from", "second");

        rename(s3, "from", "to", request -> request.clientToken("token"));

        assertThat(get(s3, bucket, "to") + get(s3, bucket, "from")).isEqualTo("firstsecond");
    }

    @Test
    void aRenameNeedsTheRightsOfACopyAndOfADeletion() throws IOException {
        List<String> needed = List.of("s3:GetObject", "s3:DeleteObject", "s3:PutObject");
        Files.writeString(directory.resolve("secret"), "some-secret");
        put(s3, bucket, "from", "text");
        for (String lacking : List.of("s3:GetObject", "s3:DeleteObject", "s3:PutObject", "nothing")) {
            Path file = Files.writeString(directory.resolve("user.yaml"), """
                    users: {ben: {keys: {ben: {secretFile: secret}},
                      inlinePolicies: {own: {Statement: {Effect: Allow, Action: %s, Resource: "*"}}}}}""".formatted(
                    needed.stream().filter(action -> !action.equals(lacking)).toList()));
            cluster.output("apply " + file);
            if (needed.contains(lacking)) {
                assertFails(
                        "AccessDenied", () -> rename(cluster.s3("ben", "some-secret"), "from", "to", request -> {}));
            }
        }
        rename(cluster.s3("ben", "some-secret"), "from", "to", request -> {});
    }

    @Test
    void appendsGrowAnObjectOnlyAtItsEnd() {
        assertFails("InvalidWriteOffset", () -> append("d/log", 1, "x", request -> {}));
        String first = append("d/log", 0, "one ", request -> request.metadata(Map.of("m", "1")))
                .eTag();
        String large = "x".repeat(9 << 20);
        append("d/log", 4, large, request -> {});
        PutObjectResponse last = append("d/log", 4 + large.length(), " three", request -> {});

        assertThat(last.size()).isEqualTo(large.length() + 10L);
        assertThat(last.eTag())
                .isNotEqualTo(first)
                .isEqualTo(s3.headObject(request -> request.bucket(bucket).key("d/log"))
                        .eTag());
        assertFails("InvalidWriteOffset", () -> append("d/log", 4, "x", request -> {}));
        assertFails("InvalidWriteOffset", () -> append("d/log", 0, "x", request -> {}));
        assertFails("NotImplemented", () -> append("d/log", last.size(), "x", request -> request.tagging("t=1")));
        var read = s3.getObjectAsBytes(
                request -> request.bucket(bucket).key("d/log").checksumMode("ENABLED"));
        assertThat(read.asUtf8String()).isEqualTo("one " + large + " three");
        assertThat(read.response().metadata()).containsEntry("m", "1");
        assertUsage(last.size(), 1);
    }

    @Test
    void anEncryptedObjectStaysReadableInEachRange() {
        Consumer<PutObjectRequest.Builder> withKey = request -> request.sseCustomerAlgorithm("AES256")
                .sseCustomerKey(CUSTOMER_KEY)
                .sseCustomerKeyMD5(CUSTOMER_MD5);
        append("managed", 0, "", request -> request.serverSideEncryption("AES256"));
        append("managed", 0, "abc", request -> {});
        append("managed", 3, "defg", request -> {});
        append("customer", 0, "abc", withKey);
        append("customer", 3, "defg", withKey);
        append("plain", 0, "abc", request -> {});

        assertThat(get(s3, bucket, "managed")).isEqualTo("abcdefg");
        assertThat(s3.getObjectAsBytes(request -> request.bucket(bucket)
                                .key("customer")
                                .range("bytes=2-4")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(CUSTOMER_KEY)
                                .sseCustomerKeyMD5(CUSTOMER_MD5))
                        .asUtf8String())
                .isEqualTo("cde");
        assertFails("EncryptionTypeMismatch", () -> append("customer", 7, "x", request -> {}));
        assertFails(
                "EncryptionTypeMismatch",
                () -> append("plain", 3, "x", request -> request.serverSideEncryption("AES256")));
    }

    @Test
    void aSnapshotAndACopyKeepTheBytesFromBefore() {
        put(s3, bucket, "log", "one");
        put(s3, bucket, "other", "other");
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey("log")
                .destinationBucket(bucket)
                .destinationKey("copy"));
        cluster.ozone.bucket("s3v", bucket).snapshots().create("before");

        append("log", 3, " two", request -> {});
        rename(s3, "log", "other", request -> {});

        assertThat(Stream.of("other", "copy", ".snapshot/before/log", ".snapshot/before/other")
                        .map(key -> get(s3, bucket, key)))
                .containsExactly("one two", "one", "one", "other");
    }

    @Test
    void aBucketThatKeepsVersionsRefusesBoth() {
        cluster.ozone.deleteBucket("s3v", bucket);
        s3.createBucket(request -> request.bucket(bucket));
        put(s3, bucket, "key", "one");
        s3.putBucketVersioning(request -> request.bucket(bucket).versioningConfiguration(it -> it.status("Enabled")));

        assertFails("NotImplemented", () -> append("key", 3, "x", request -> {}));
        assertFails("NotImplemented", () -> rename(s3, "key", "other", request -> {}));
    }

    @Test
    void policiesSeeThePropertiesThatARenameCarriesOver() {
        s3.putBucketPolicy(request -> request.bucket(bucket).policy("""
                {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::%s/site/*",
                  "Condition": {"Null": {"s3:x-amz-website-redirect-location": false}}}}""".formatted(bucket)));
        s3.putObject(request -> request.bucket(bucket).key("moved").websiteRedirectLocation("/x"), RequestBody.empty());
        put(s3, bucket, "plain", "text");

        assertFails("AccessDenied", () -> rename(s3, "moved", "site/moved", request -> {}));
        rename(s3, "plain", "site/plain", request -> {});
    }

    /** A fetch from a backup compares encrypted objects by their encryption and length. */
    @Test
    void eachAppendGivesAnEncryptedObjectAnotherIdentity() {
        append("key", 0, "a", request -> request.serverSideEncryption("AES256"));
        append("key", 1, "b", request -> {});
        Encryption before = cluster.ozone.bucket("s3v", bucket).head("key").encryption();

        append("key", 2, "c", request -> {});

        assertThat(cluster.ozone.bucket("s3v", bucket).head("key").encryption()).isNotEqualTo(before);
    }

    @Test
    void theTagsThatTheOwnerHasSetGrantNothingAfterAnAppend() throws IOException {
        Files.writeString(directory.resolve("secret"), "some-secret");
        cluster.output("apply " + Files.writeString(directory.resolve("reader.yaml"), """
                users: {ann: {keys: {ann: {secretFile: secret}}, inlinePolicies: {own: {Statement: {Effect: Allow,
                  Action: s3:GetObject, Resource: "*", Condition: {StringEquals: {s3:ExistingObjectTag/scan: clean}}}}}}}"""));
        S3Client reader = cluster.s3("ann", "some-secret");
        put(s3, bucket, "key", "one");
        s3.putObjectTagging(request -> request.bucket(bucket)
                .key("key")
                .tagging(tags -> tags.tagSet(tag -> tag.key("scan").value("clean"))));
        assertThat(get(reader, bucket, "key")).isEqualTo("one");

        append("key", 3, "two", request -> {});

        assertFails("AccessDenied", () -> get(reader, bucket, "key"));
    }

    @Test
    void anAclPublishesNoAppendedBytes() {
        s3.putObject(request -> request.bucket(bucket).key("key").acl("public-read"), RequestBody.fromString("one"));

        assertFails("NotImplemented", () -> append("key", 3, "two", request -> {}));
    }

    @Test
    void aRenameRefusesWhatHasTwoMeanings() {
        put(s3, bucket, "key", "short");
        put(s3, bucket, bucket + "/key", "long");

        assertFails("InvalidArgument", () -> rename(s3, bucket + "/key", "new", request -> {}));
        assertFails("InvalidArgument", () -> rename(s3, "key", "new", request -> request.destinationIfMatch("x, *")));
        rename(s3, bucket + "/" + bucket + "/key", "first", request -> {});
        rename(s3, bucket + "/key", "second", request -> {});

        assertThat(get(s3, bucket, "first") + get(s3, bucket, "second")).isEqualTo("longshort");
    }

    @Test
    void aRenamedObjectGetsTheRightsOfACopy() {
        cluster.ozone.setS3Secret("cy", "some-secret", "");
        S3Client guest = cluster.s3("cy", "some-secret");
        s3.putBucketPolicy(request -> request.bucket(bucket).policy("""
                {"Statement": {"Effect": "Allow", "Principal": {"AWS": "cy"}, "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::%s/in/*"}}""".formatted(bucket)));
        put(guest, bucket, "in/key", "text");
        cluster.output("sh key addacl -a user:cy:a s3v/" + bucket + "/in/key");
        assertThat(get(guest, bucket, "in/key")).isEqualTo("text");
        OzoneBucket keys = cluster.ozone.bucket("s3v", bucket);
        assertThatThrownBy(() -> keys.rename(keys.head("in/key"), "taken", 0, "", "cy"))
                .hasMessageContaining("Only an S3 gateway");

        rename(s3, "in/key", "closed/key", request -> {});

        assertFails("AccessDenied", () -> get(guest, bucket, "closed/key"));
        assertThat(cluster.output("sh key getacl s3v/" + bucket + "/closed/key"))
                .doesNotContain("cy");
    }

    @Test
    void aRenameCarriesNoAclOfTheFormerOwnerOfTheBucketToAnotherName() {
        List.of("cy", "di").forEach(user -> cluster.ozone.setS3Secret(user, "some-secret", ""));
        S3Client guest = cluster.s3("cy", "some-secret");
        S3Client next = cluster.s3("di", "some-secret");
        s3.putBucketOwnershipControls(request -> request.bucket(bucket)
                .ownershipControls(all -> all.rules(rule -> rule.objectOwnership("BucketOwnerPreferred"))));
        s3.putBucketPolicy(request -> request.bucket(bucket).policy("""
                {"Statement": {"Effect": "Allow", "Principal": {"AWS": "cy"},
                  "Action": ["s3:PutObject", "s3:PutObjectAcl"], "Resource": "arn:aws:s3:::%s/*"}}""".formatted(bucket)));
        guest.putObject(
                request -> request.bucket(bucket).key("key").acl("bucket-owner-full-control"),
                RequestBody.fromString("text"));
        s3.putObjectAcl(request -> request.bucket(bucket).key("key").acl("public-read"));
        assertThat(get(guest, bucket, "key")).isEqualTo("text");
        cluster.ozone.setBucket("s3v", bucket, BucketChange.NONE.withOwner("di"));
        assertThat(get(guest, bucket, "key")).isEqualTo("text");

        assertFails("NotImplemented", () -> rename(next, "key", "new", request -> {}));

        assertFails("AccessDenied", () -> get(guest, bucket, "new"));
    }

    private void rename(S3Client client, String from, String to, Consumer<RenameObjectRequest.Builder> more) {
        client.renameObject(
                request -> more.accept(request.bucket(bucket).renameSource(from).key(to)));
    }

    private PutObjectResponse append(String key, long offset, String text, Consumer<PutObjectRequest.Builder> more) {
        return s3.putObject(
                request -> more.accept(request.bucket(bucket).key(key).writeOffsetBytes(offset)),
                RequestBody.fromString(text));
    }

    private void assertUsage(long bytes, long keys) {
        BucketInfo info = cluster.ozone.bucketInfo("s3v", bucket);
        assertThat(List.of(info.usedBytes(), info.usedNamespace())).containsExactly(bytes, keys);
    }
}
