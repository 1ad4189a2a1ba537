package io.ozone.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static software.amazon.awssdk.services.s3.model.ObjectCannedACL.PUBLIC_READ;

import com.google.protobuf.ByteString;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.client.BucketFiles;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.acl.AclText;
import io.ozone.wire.om.AttributeChange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** A cluster with ACLs, by the command line and by S3. */
@Timeout(300)
final class AuthorizationIT {
    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient administrator;
    private static S3Client alice;
    private static S3Client bob;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.acl.enabled", "true")
                .set("ozone.s3g.access.cache.time", "0s")
                .set("hadoop.user.group.static.mapping.overrides", "bob=eng")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        administrator = cluster.client();
        administrator.setS3Secret("alice", "alice-secret", "");
        administrator.setS3Secret("bob", "bob-secret", "");
        alice = s3("alice");
        bob = s3("bob");
        alice.createBucket(r -> r.bucket("alices"));
    }

    @AfterAll
    static void stop() {
        alice.close();
        bob.close();
        administrator.close();
        cluster.close();
    }

    @Test
    void theCommandLineGivesAndTakesRights() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "text");
        assertThat(ozone("", "sh volume create vol1")).isZero();
        assertThat(ozone("bob", "sh volume create vol2")).isEqualTo(7);
        assertThat(err()).startsWith("PERMISSION_DENIED: User bob (groups: eng) may not call CreateVolume");
        assertThat(ozone("", "sh bucket create vol1/bucket1")).isZero();
        assertThat(ozone("", "sh key put vol1/bucket1/dir/key1 " + file)).isZero();

        assertThat(ozone("bob", "sh key cat vol1/bucket1/dir/key1")).isEqualTo(7);
        assertThat(err()).contains("ozone sh key addacl /vol1/bucket1/dir/key1 -a user:bob:r");
        assertThat(ozone("", "sh key addacl /vol1/bucket1/dir/key1 -a user:bob:r"))
                .isZero();
        assertThat(ozone("bob", "sh key cat vol1/bucket1/dir/key1")).isZero();
        assertThat(out()).isEqualTo("text");
        assertThat(ozone("", "sh key removeacl vol1/bucket1/dir/key1 --acls user:bob:a"))
                .isZero();
        assertThat(out()).contains("no entries");
        assertThat(ozone("bob", "sh key cat vol1/bucket1/dir/key1")).isEqualTo(7);

        assertThat(ozone("", "sh prefix setacl vol1/bucket1/dir/ -a group:eng:r[DEFAULT]"))
                .isZero();
        assertThat(ozone("bob", "sh key cat vol1/bucket1/dir/key1")).isZero();
        assertThat(ozone("", "sh key getacl vol1/bucket1/dir/key1")).isZero();
        assertThat(out()).containsPattern("group:eng:r\\[DEFAULT] +yes");
        assertThat(ozone("", "sh volume addacl vol1 -a world::rl --json")).isZero();
        assertThat(out()).contains("\"type\" : \"WORLD\"").containsPattern("\\[ \"READ\", \"LIST\" ]");
        assertThat(ozone("bob", "sh bucket list vol1")).isZero();
        assertThat(ozone("", "sh bucket addacl vol1/bucket1 -a bob:r")).isEqualTo(2);
        assertThat(err()).contains("user|group|world|anonymous:name:rights[ACCESS|DEFAULT]");
        assertThat(ozone("", "sh bucket getacl --help")).isZero();
        assertThat(out()).contains("ozone sh bucket getacl vol1/bucket1 --json");
    }

    @Test
    void aPrefixIsNotCopiedIntoItselfByAUserWhoCannotSeeThroughALink() throws IOException {
        Path file = Files.writeString(directory.resolve("copied"), "text");
        for (String line : List.of(
                "volume create copying",
                "bucket create copying/one",
                "bucket link copying/one copying/link",
                "key put copying/one/a/k " + file,
                "prefix setacl copying/one/a/ -a user:bob:a[DEFAULT],user:bob:a",
                "prefix setacl copying/one/b/ -a user:bob:a[DEFAULT],user:bob:a")) {
            assertThat(ozone("", "sh " + line)).as(this::err).isZero();
        }

        assertThat(ozone("bob", "sh key cp --recursive -f copying/one/a/ copying/link/a/x/"))
                .isEqualTo(2);
        assertThat(err()).contains("may be inside copying/one/a/");
        assertThat(ozone("bob", "sh key cp --recursive copying/one/a/ copying/link/b/"))
                .as(this::err)
                .isZero();
    }

    @Test
    void theGatewayDecidesAboutItsUsers() {
        try (OzoneClient client = cluster.client();
                S3Client carol = s3("carol");
                S3Client dave = s3("dave")) {
            client.setS3Secret("carol", "carol-secret", "");
            client.setS3Secret("dave", "dave-secret", "");
            carol.createBucket(r -> r.bucket("carols"));
            carol.putObject(r -> r.bucket("carols").key("key"), RequestBody.fromString("text"));
            assertThatThrownBy(
                            () -> dave.getObjectAsBytes(r -> r.bucket("carols").key("key")))
                    .isInstanceOfSatisfying(
                            S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(403));
            // OM's own entries say nothing about Dave.
            carol.putBucketPolicy(r -> r.bucket("carols")
                    .policy("{\"Version\": \"2012-10-17\", \"Statement\": {\"Effect\": \"Allow\", \"Principal\": \"*\","
                            + " \"Action\": \"s3:GetObject\", \"Resource\": \"arn:aws:s3:::carols/*\"}}"));
            assertThat(dave.getObjectAsBytes(r -> r.bucket("carols").key("key")).asUtf8String())
                    .isEqualTo("text");
            assertThat(ozone("dave", "sh key cat s3v/carols/key")).isZero();
            client.access().setUnified("s3v", "carols", false);
            assertThat(ozone("dave", "sh key cat s3v/carols/key")).isEqualTo(7);
            assertThat(ozone("carol", "sh key cat s3v/carols/key")).isZero();
        }
    }

    @Test
    void aLinkedNameReachesNoForeignBucket() {
        put(alice, "alices", "key", null);
        assertThat(ozone("", "sh volume create bobs --user bob")).isZero();
        assertThat(ozone("bob", "sh bucket create bobs/team")).isZero();
        administrator.linkBucket("bobs", "team", "s3v", "team");
        // Only the link keeps Bob from reading the object under this name.
        alice.putObjectAcl(r -> r.bucket("alices").key("key").acl(PUBLIC_READ));
        bob.headBucket(r -> r.bucket("team"));
        bob.createBucket(r -> r.bucket("copies"));

        administrator.as("bob").deleteBucket("bobs", "team");
        administrator.as("bob").linkBucket("s3v", "alices", "bobs", "team");
        assertThatThrownBy(() -> read(bob, "team", "key")).hasMessageContaining("ozone sh bucket link");
        assertStatus(404, () -> bob.deleteObject(r -> r.bucket("team").key("key")));
        assertStatus(
                404,
                () -> bob.copyObject(r -> r.sourceBucket("team")
                        .sourceKey("key")
                        .destinationBucket("copies")
                        .destinationKey("key")));
        assertThat(ozone("alice", "sh key cat bobs/team/key")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"chown", "append", "truncate", "concat", "rewrite"})
    void aWriterLosesItsObjectWhenContentOrOwnerChange(String change) throws IOException {
        BucketFiles files = sharedFiles(change);
        put(bob, change, "file", PUBLIC_READ);
        read(bob, change, "file");
        switch (change) {
            case "chown" ->
                files.attributes("file")
                        .change(AttributeChange.newBuilder().setOwner("carol").build());
            case "append" -> {
                try (OutputStream appended = files.append("file")) {
                    appended.write('x');
                }
            }
            case "truncate" -> files.truncate("file", 0);
            default -> {
                put(alice, change, "more", null);
                files.concat("file", List.of("more"));
            }
        }
        if (change.equals("rewrite")) {
            assertThat(ozone("alice", "sh key rewrite --replication 1 s3v/rewrite/file"))
                    .isZero();
        }
        assertBobHasNoRight(change, "file");
        assertThat(alice.listObjects(r -> r.bucket(change))
                        .contents()
                        .get(0)
                        .owner()
                        .id())
                .isEqualTo("alice");

        alice.putObjectAcl(r -> r.bucket(change).key("file").acl(PUBLIC_READ));
        read(bob, change, "file");
        assertStatus(403, () -> bob.getObjectAcl(r -> r.bucket(change).key("file")));

        files.attributes("file")
                .change(AttributeChange.newBuilder().setOwner("dave").build());
        assertBobHasNoRight(change, "file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allowed", "not-denied"})
    void aWritersTagsGrantNothingForLaterContent(String bucket) throws IOException {
        BucketFiles files = sharedFiles(bucket);
        String about = "'Principal':'*','Resource':'arn:aws:s3:::" + bucket + "/*','Action':'s3:GetObject'";
        String tag = "{'s3:ExistingObjectTag/open':'yes'}}}";
        String statements = bucket.equals("allowed")
                ? "{'Effect':'Allow'," + about + ",'Condition':{'StringEquals':" + tag
                : "{'Effect':'Allow'," + about + "},{'Effect':'Deny'," + about
                        + ",'Condition':{'StringEquals':{'aws:username':'bob'},'StringNotEquals':" + tag;
        alice.putBucketPolicy(r -> r.bucket(bucket).policy(("{'Statement':[" + statements + "]}").replace('\'', '"')));
        Map<String, String> open = Map.of("open", "yes");
        var asGuest = administrator.bucket("s3v", bucket);
        put(bob, bucket, "file", null);
        asGuest.setTags("file", open);
        read(bob, bucket, "file");
        append(files);
        assertStatus(403, () -> read(bob, bucket, "file"));

        alice.copyObject(r -> r.sourceBucket(bucket)
                .sourceKey("file")
                .destinationBucket(bucket)
                .destinationKey("copy"));
        assertStatus(403, () -> read(bob, bucket, "copy"));
        assertThat(ozone("alice", "sh key rewrite --replication 1 s3v/" + bucket + "/file"))
                .isZero();
        assertStatus(403, () -> read(bob, bucket, "file"));
        assertThat(asGuest.head("file").tags()).isEqualTo(open);

        asGuest.setTags("file", open);
        read(bob, bucket, "file");
        append(files);
        assertStatus(403, () -> read(bob, bucket, "file"));

        alice.putObjectTagging(r -> r.bucket(bucket)
                .key("file")
                .tagging(t -> t.tagSet(Tag.builder().key("open").value("yes").build())));
        append(files);
        read(bob, bucket, "file");
    }

    @Test
    void theOwnerThatAnOverwrittenFileKeepsHasNoRightInS3() {
        sharedFiles("modes")
                .attributes("")
                .change(AttributeChange.newBuilder().setEnforced(true).build());
        put(bob, "modes", "file", null);
        read(bob, "modes", "file");
        put(alice, "modes", "file", null);
        assertBobHasNoRight("modes", "file");
    }

    @Test
    void aNativeRightToCreateIsNoRightToPublish() {
        assertThat(ozone("alice", "sh bucket addacl s3v/alices -a user:bob:c")).isZero();
        assertThat(ozone("bob", "sh key put s3v/alices/native -")).isZero();
        assertBobHasNoRight("alices", "native");
    }

    @Test
    void aFormerOwnerLosesItsGrantInTheAclOfTheBucket() {
        bob.createBucket(r -> r.bucket("handed").grantFullControl("id=bob").grantRead("id=dave"));
        assertThat(ozone("", "sh bucket update s3v/handed --user alice")).isZero();
        assertStatus(403, () -> bob.listObjects(r -> r.bucket("handed")));
        assertThat(alice.getBucketAcl(r -> r.bucket("handed")).grants())
                .extracting(grant -> grant.grantee().id())
                .containsExactly("dave");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chown-append", "append-chown"})
    void aGuestsAclOnAnAppendedFileEndsWithTheNextChange(String bucket) throws IOException {
        BucketFiles files = sharedFiles(bucket);
        put(alice, bucket, "file", null);
        append(files);
        alice.putObjectAcl(r -> r.bucket(bucket).key("file").grantWriteACP("id=bob"));
        bob.putObjectAcl(r -> r.bucket(bucket).key("file").grantFullControl("id=bob"));
        read(bob, bucket, "file");
        for (String step : List.of(bucket.split("-", -1))) {
            if (step.equals("chown")) {
                files.attributes("file")
                        .change(AttributeChange.newBuilder().setOwner("alice").build());
            } else {
                append(files);
            }
            assertBobHasNoRight(bucket, "file");
        }
    }

    @Test
    void aFormerOwnerLosesItsGrantsOnTheObjectsOfOthers() {
        bob.createBucket(r -> r.bucket("hosted").grantWrite("id=alice"));
        put(alice, "hosted", "first", ObjectCannedACL.BUCKET_OWNER_FULL_CONTROL);
        put(alice, "hosted", "later", null);
        alice.putObjectAcl(r -> r.bucket("hosted").key("later").acl(ObjectCannedACL.BUCKET_OWNER_READ));
        read(bob, "hosted", "first");
        assertThat(ozone("", "sh bucket update s3v/hosted --user dave")).isZero();
        assertBobHasNoRight("hosted", "first");
        assertBobHasNoRight("hosted", "later");
        alice.putObjectAcl(r -> r.bucket("hosted").key("first").grantRead("id=bob"));
        read(bob, "hosted", "first");
    }

    @Test
    void aGrantThatLooksLikeACannedAclOutlastsChangesOfTheBucket() {
        alice.createBucket(r -> r.bucket("granted"));
        String everybody = "http://acs.amazonaws.com/groups/global/AllUsers";
        alice.putBucketAcl(r -> r.bucket("granted")
                .accessControlPolicy(p -> p.owner(o -> o.id("alice"))
                        .grants(List.of(
                                Grant.builder()
                                        .permission("FULL_CONTROL")
                                        .grantee(e -> e.type("CanonicalUser").id("bob"))
                                        .build(),
                                Grant.builder()
                                        .permission("READ")
                                        .grantee(e -> e.type("Group").uri(everybody))
                                        .build()))));
        alice.putBucketVersioning(r -> r.bucket("granted").versioningConfiguration(v -> v.status("Enabled")));
        put(bob, "granted", "key", null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", "bob"})
    void theCreatorOfALaterSourceCountsAndNotItsOwner(String creator) {
        String name = "later-" + creator;
        assertThat(ozone("", "sh volume create " + name + " --user alice")).isZero();
        assertThat(ozone("alice", "sh volume addacl " + name + " -a user:bob:c"))
                .isZero();
        administrator.linkBucket(name, "source", "s3v", name);
        assertThat(ozone(creator, "sh bucket create " + name + "/source")).isZero();
        if (creator.equals("bob")) {
            assertThat(ozone("bob", "sh bucket addacl " + name + "/source -a user:bob:a"))
                    .isZero();
            assertThat(ozone("bob", "sh bucket update " + name + "/source --user alice"))
                    .isZero();
            assertStatus(404, () -> put(alice, name, "key", null));
        } else {
            assertThat(ozone("", "sh bucket update " + name + "/source --user bob"))
                    .isZero();
            assertThat(ozone("", "sh volume update " + name + " --user dave")).isZero();
            put(bob, name, "key", null);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", "bob"})
    void aNativeWriteWithAnEtagBelongsToTheBucketsOwner(String writer) throws IOException {
        String name = "etag-" + writer;
        var root = sharedFiles(name).attributes("");
        assertThat(ozone("alice", "sh bucket addacl s3v/" + name + " -a user:bob:c"))
                .isZero();
        if (writer.equals("alice")) {
            root.change(AttributeChange.newBuilder().setEnforced(true).build());
            put(bob, name, "file", null);
        }
        administrator
                .as(writer)
                .bucket("s3v", name)
                .put(
                        "file",
                        ByteString.copyFromUtf8("s"),
                        PutOptions.DEFAULT.withEtag("03c7c0ace395d80182db07ae2c30f034"));
        root.change(AttributeChange.newBuilder().setEnforced(false).build());
        assertBobHasNoRight(name, "file");
        assertThat(administrator.bucket("s3v", name).head("file").metadata()).isEmpty();
    }

    @Test
    void anOverwriteWithTheOldMetadataKeepsOnlyTheOwnersAcl() throws IOException {
        sharedFiles("copied");
        put(bob, "copied", "guest", PUBLIC_READ);
        put(alice, "copied", "own", PUBLIC_READ);
        var bucket = administrator.as("alice").bucket("s3v", "copied");
        for (String key : List.of("guest", "own")) {
            bucket.put(
                    key,
                    ByteString.copyFromUtf8("secret"),
                    PutOptions.DEFAULT.withMetadata(bucket.head(key).metadata()));
        }
        read(bob, "copied", "own");
        assertBobHasNoRight("copied", "guest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"public-log", "untouched"})
    void enforcingModesRevokesNothing(String bucket) throws IOException {
        BucketFiles files = sharedFiles(bucket);
        if (bucket.equals("untouched")) {
            put(bob, bucket, "file", null);
        } else {
            put(alice, bucket, "file", PUBLIC_READ);
            append(files);
        }
        files.attributes("file")
                .change(AttributeChange.newBuilder().setMode(0644).build());
        files.attributes("")
                .change(AttributeChange.newBuilder().setEnforced(true).build());
        read(bob, bucket, "file");
    }

    @Test
    void anUploadThatAnotherUserCompletesBelongsToTheBucketsOwner() {
        bob.createBucket(r -> r.bucket("started"));
        String id = bob.createMultipartUpload(
                        r -> r.bucket("started").key("file").grantFullControl("id=bob"))
                .uploadId();
        assertThat(ozone("", "sh bucket update s3v/started --user alice")).isZero();
        String etag = alice.uploadPart(
                        r -> r.bucket("started").key("file").uploadId(id).partNumber(1),
                        RequestBody.fromString("secret"))
                .eTag();
        alice.completeMultipartUpload(r -> r.bucket("started")
                .key("file")
                .uploadId(id)
                .multipartUpload(m -> m.parts(p -> p.partNumber(1).eTag(etag))));
        assertBobHasNoRight("started", "file");
        read(alice, "started", "file");
    }

    @Test
    void anOpenSessionDoesNotBringBackARevokedAcl() throws IOException {
        sharedFiles("revoked");
        put(alice, "revoked", "file", PUBLIC_READ);
        assertThat(ozone("", "sh bucket addacl s3v/revoked -a user:bob:a,user:bob:a[DEFAULT]"))
                .isZero();
        var bucket = administrator.as("bob").bucket("s3v", "revoked");
        OutputStream rewrite = bucket.put(
                "file", PutOptions.DEFAULT.withMetadata(bucket.head("file").metadata()));
        // Too long to be stored with a single command.
        rewrite.write(new byte[9 << 20]);

        alice.putObjectAcl(r -> r.bucket("revoked").key("file").acl(ObjectCannedACL.PRIVATE));

        assertThatThrownBy(rewrite::close).hasMessageContaining("has changed since this write began");
        administrator.bucketAcl("s3v", "revoked").remove(AclText.parseAll("user:bob:a,user:bob:a[DEFAULT]"));
        assertBobHasNoRight("revoked", "file");
    }

    private static void append(BucketFiles files) throws IOException {
        try (OutputStream appended = files.append("file")) {
            appended.write('x');
        }
    }

    /** A bucket of Alice, to which Bob may write through S3. */
    private BucketFiles sharedFiles(String bucket) {
        assertThat(ozone("", "sh bucket create --layout FILE_SYSTEM_OPTIMIZED --user alice s3v/" + bucket))
                .isZero();
        alice.putBucketAcl(r -> r.bucket(bucket).grantWrite("id=bob"));
        return administrator.as("alice").bucket("s3v", bucket).files();
    }

    private static void put(S3Client user, String bucket, String key, ObjectCannedACL acl) {
        user.putObject(r -> r.bucket(bucket).key(key).acl(acl), RequestBody.fromString("text"));
    }

    private static void read(S3Client user, String bucket, String key) {
        user.getObjectAsBytes(r -> r.bucket(bucket).key(key));
    }

    private static void assertBobHasNoRight(String bucket, String key) {
        assertStatus(403, () -> read(bob, bucket, key));
        assertStatus(403, () -> bob.putObjectAcl(r -> r.bucket(bucket).key(key).acl(PUBLIC_READ)));
    }

    private static void assertStatus(int status, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(status));
    }

    private static S3Client s3(String user) {
        return S3Client.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(user, user + "-secret")))
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .build();
    }

    /** @param user empty = the one that started the cluster */
    private int ozone(String user, String line) {
        out.reset();
        err.reset();
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        cluster.clientSettings().given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        words.addAll(List.of("-D", "ozone.client.user=" + user));
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        return OzoneCommand.run(terminal, words.toArray(String[]::new));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
