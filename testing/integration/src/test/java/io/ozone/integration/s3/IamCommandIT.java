package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.acl.AclText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.harness.Invocation;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.wire.om.RateLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** {@code ozone iam} against a cluster with ACLs. Its gateway caches no key, so that changes apply at once. */
class IamCommandIT {
    private static final AwsBasicCredentials OWNER = AwsBasicCredentials.create("owner", "owner-secret");
    private static final long SEED = 37;
    private static final int ROUNDS = 8;

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static RawClient s3;

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.acl.enabled", "true")
                .set("ozone.s3g.secret.cache.time", "0s")
                .set("ozone.om.server.list.max.size", "3")
                .set("hadoop.user.group.static.mapping.overrides", "owner=;ann=eng;ben=;old=eng;eve=")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.setS3Secret(OWNER.accessKeyId(), OWNER.secretAccessKey(), "");
        s3 = new RawClient(cluster.s3Endpoint());
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aGroupReadsOneUserWritesAndKeysAreRotatedAndRevoked() {
        createBucket("photos", "cat");
        iam("group create readers");
        iam("grant read photos --group readers");
        AwsBasicCredentials alice = key("user create alice --group readers");
        AwsBasicCredentials bob = key("user create bob --group readers");
        AwsBasicCredentials dave = key("user create dave");
        iam("grant write photos --user dave");

        assertThat(status(alice, "GET", "/photos/cat")).isEqualTo(200);
        assertThat(status(alice, "GET", "/photos")).isEqualTo(200);
        assertThat(status(alice, "PUT", "/photos/dog")).isEqualTo(403);
        assertThat(status(dave, "PUT", "/photos/dog")).isEqualTo(200);
        assertThat(status(dave, "PUT", "/daves")).isEqualTo(403);

        AwsBasicCredentials second = key("key rotate " + alice.accessKeyId());
        assertThat(status(alice, "GET", "/photos/cat")).isEqualTo(200);
        AwsBasicCredentials third = key("key rotate --grace 0s " + second.accessKeyId());
        assertThat(status(second, "GET", "/photos/cat")).isEqualTo(403);
        assertThat(status(third, "GET", "/photos/cat")).isEqualTo(200);
        assertThat(iam("key list alice")).containsPattern(second.accessKeyId() + " +expired");

        iam("key disable " + bob.accessKeyId());
        assertThat(status(bob, "GET", "/photos/cat")).isEqualTo(403);
        iam("key enable " + bob.accessKeyId());
        assertThat(status(bob, "GET", "/photos/cat")).isEqualTo(200);
        iam("key delete " + bob.accessKeyId());
        assertThat(status(bob, "GET", "/photos/cat")).isEqualTo(403);

        // Pages have three rows, so both listings cross their ends.
        assertThat(iam("user list"))
                .containsPattern("alice +3 +2 .* readers ")
                .containsPattern("bob +0 +0 ")
                .containsPattern("dave +1 +1 .* write@photos ");
        assertThat(failure("group delete readers", 5)).contains("--force");
        assertThat(failure("user delete alice", 5)).contains("--force");
        iam("user delete alice --force");
        assertThat(iam("group info readers")).contains("bob").doesNotContain("alice");
        assertThat(iam("key list")).doesNotContain(third.accessKeyId());
        iam("group delete readers --force");
        assertThat(iam("user info bob")).doesNotContain("readers");
    }

    @ParameterizedTest
    @CsvSource({"victim1, iam key revoke", "victim2, s3 revokesecret -y --user"})
    void aStolenKeyIsRevokedWithTheKeysThatItHasCreatedEvenWhileOmIsReadOnly(String user, String command) {
        String stolen = key("user create " + user).accessKeyId();
        String kept = key("key create " + user).accessKeyId();
        String child = key("key create " + user).accessKeyId();
        new Iam(client.identities(), Clock.SYSTEM)
                .change(rows -> AccessKeys.setParent(rows, child, AccessKeys.get(rows, user, stolen)));
        assertThat(iam("key list " + user)).containsPattern(child + ".*" + stolen);
        assertThat(Invocation.of(cluster.clientSettings(), "iam key disable " + stolen)
                        .err())
                .contains(child);

        client.setReadOnly(true);
        try {
            Invocation.output(cluster.clientSettings(), command + " " + stolen);
        } finally {
            client.setReadOnly(false);
        }

        assertThat(iam("key list " + user)).contains(kept).doesNotContain(stolen, child);
    }

    @Test
    void onlyASecretWithoutAGraceTimeDeletesTheKeysOfItsPredecessor() {
        client.setS3Secret("rita", "first-secret", "");
        String rotated = key("key create rita").accessKeyId();
        new Iam(client.identities(), Clock.SYSTEM)
                .change(rows -> AccessKeys.update(rows, "rita", rotated, key -> key.setOrigin("rita")));
        iam("key delete rita");

        Invocation.output(cluster.clientSettings(), "s3 getsecret --user rita");
        Invocation.output(cluster.clientSettings(), "s3 setsecret --user rita --keep-former 1d");
        assertThat(iam("key list rita")).contains(rotated);

        Invocation.output(cluster.clientSettings(), "s3 setsecret --user rita");
        assertThat(iam("key list rita")).doesNotContain(rotated);
    }

    @Test
    void limitsAreSetListedAndClearedByAdministratorsOnly() {
        assertThat(status(OWNER, "PUT", "/busy")).isEqualTo(200);
        AwsBasicCredentials greedy = key("user create greedy");
        iam("limit set --bucket busy --requests 1");
        iam("limit set --user greedy --bytes 10MB");
        assertThat(iam("limit set --user greedy --requests 1")).contains("1 requests and 10.0 MB a second");
        assertThat(iam("limit list"))
                .containsPattern("user +greedy +1 +10.0 MB")
                .containsPattern("bucket +busy +1 ");
        Awaitility.await().until(() -> status(OWNER, "GET", "/busy") == 503);
        Awaitility.await().until(() -> status(greedy, "GET", "/") == 503);

        assertThat(failure("limit set --user greedy --bytes 1KB", 2)).contains("64KB");
        assertThat(failure("limit clear", 2)).contains("exactly one");
        assertThatThrownBy(() -> client.as("owner").bucketLimits("s3v").set("busy", RateLimit.getDefaultInstance()))
                .hasMessageContaining("That takes an administrator");

        iam("limit clear --user greedy");
        iam("limit clear --bucket busy");
        assertThat(status(greedy, "GET", "/")).isEqualTo(403);
        assertThat(iam("limit list")).doesNotContain("greedy", "busy");
    }

    @Test
    void aPrefixIsPlainTextAndWritersCanUploadInParts() {
        createBucket("inbox", "other");
        AwsBasicCredentials user = key("user create uploader");
        iam("grant write inbox/a*?${x}\"/ --user uploader");
        String folder = "a%2A%3F%24%7Bx%7D%22/";

        assertThat(status(user, "PUT", "/inbox/abc%24%7Bx%7D%22/file")).isEqualTo(403);
        assertThat(status(user, "GET", "/inbox")).isEqualTo(403);
        assertThat(status(user, "GET", "/inbox?prefix=" + folder)).isEqualTo(200);
        String file = "/inbox/" + folder + "file";
        String upload = file + "?uploadId="
                + find(
                        "<UploadId>(.*)</UploadId>",
                        s3.sendAs(user, "POST", file + "?uploads", "").body());
        String etag = s3.sendAs(user, "PUT", upload + "&partNumber=1", "text").header("etag");
        assertThat(status(user, "GET", upload)).isEqualTo(200);
        assertThat(status(user, "GET", "/inbox?uploads&prefix=" + folder)).isEqualTo(200);
        s3.sendAs(
                user,
                "POST",
                upload,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag
                        + "</ETag></Part></CompleteMultipartUpload>");
        assertThat(s3.sendAs(user, "GET", file, "").body()).isEqualTo("text");

        assertThat(failure("revoke write inbox --user uploader", 3)).contains("write@inbox@a");
        iam("revoke write inbox/a*?${x}\"/ --user uploader");
        assertThat(status(user, "GET", file)).isEqualTo(403);
    }

    @Test
    void policiesRolesAndProvidersAreManagedByName() throws IOException {
        createBucket("reports", "q1");
        key("user create auditor");
        iam("role create job --trust-user auditor");
        Path fenced = policy("""
                {"Effect": "Allow", "Action": "s3:Get*", "Resource": "*"},
                {"Sid": "Office", "Effect": "Deny", "Action": "s3:*", "Resource": "*",
                 "Condition": {"NotIpAddress": {"aws:SourceIp": "10.0.0.0/8"}}}""");
        iam("policy create fenced " + fenced);
        for (int version = 2; version <= 7; version++) {
            assertThat(iam("policy update fenced " + fenced)).contains("version " + version);
        }
        iam("policy attach fenced --role job");

        assertThat(iam("explain role/job read reports/q1"))
                .contains("is denied. Statement 'Office' of the policy arn:aws:iam:::policy/fenced of the role job")
                .contains("Policies ask for aws:SourceIp");
        assertThat(iam("explain role/job read reports/q1 --context aws:sourceip=10.1.2.3"))
                .contains("is allowed. Statement 1 of")
                .doesNotContain("Policies ask");
        assertThat(iam("explain auditor read reports/q1"))
                .contains("ozone iam grant read reports --user auditor", "addacl /s3v/reports/q1 -a user:auditor:r");
        assertThat(iam("explain owner read reports/q1"))
                .contains(
                        "s3:GetObject is allowed. The user owns the bucket, and", "a token: The user owns the bucket");
        assertThat(iam("explain auditor CreateAccessKey arn:aws:iam:::user/auditor"))
                .contains("is allowed");
        assertThat(iam("explain auditor CreateAccessKey arn:aws:iam:::user/owner"))
                .contains("is denied");
        client.bucketAcl("s3v", "reports").add(AclText.parseAll("group:eng:l"));
        assertThat(iam("explain ann list reports")).contains("by the ACL entry group:eng:l");

        iam("policy attach AmazonS3ReadOnlyAccess --user auditor");
        failure("policy delete AmazonS3ReadOnlyAccess --force", 2);
        assertThat(iam("user info auditor")).contains("AmazonS3ReadOnlyAccess");
        failure("policy delete fenced", 5);
        iam("policy delete fenced --force");
        assertThat(iam("policy list")).contains("AdministratorAccess").doesNotContain("fenced");
        assertThat(iam("role list")).contains("arn:aws:iam:::role/job");
        iam("role update job --max-session 2h");
        assertThat(iam("role list --json")).contains("user/auditor", "7200");
        iam("role update job --trust-user owner");
        assertThat(iam("role list --json")).contains("user/owner", "7200").doesNotContain("user/auditor");
        failure("role update job", 2);
        iam("policy put own --user auditor " + fenced);
        assertThat(iam("explain auditor read reports/q1")).contains("is denied. Statement 'Office'");
        iam("role delete job");
        iam("provider create https://login.example.com/realm --client-id ozone");
        assertThat(iam("provider list")).contains("oidc-provider/login.example.com/realm");
        iam("provider update https://login.example.com/realm --client-id console");
        assertThat(iam("provider list")).contains("console").doesNotContain("ozone");
        iam("provider delete https://login.example.com/realm");
    }

    @Test
    void wrongCommandsChangeNothing() {
        failure("user create owner", 4);
        failure("user create half --group absent", 3);
        failure("user create half --expires 90", 2);
        failure("user info half", 3);
        failure("key delete AKIAABSENT", 3);
        failure("grant read * --user owner", 2);
        failure("grant read photos --user owner --group readers", 2);
        failure("explain owner s3:Fly photos", 2);
        failure("explain owner read absent/key", 3);
        for (String line : List.of("user list", "user create half", "explain anonymous list photos")) {
            assertThat(failure(line + " -D ozone.client.user=eve", 7)).startsWith("PERMISSION_DENIED");
        }
    }

    @Test
    void aRestartDoesNotReturnThePolicyOfTheFirstAdministrator() {
        client.setS3Secret("first", "first-secret", "");
        FirstAdministrator.appoint(client, "first");
        assertThat(iam("user info first")).containsPattern("administrator +: true\\s+defaultRights +: true");

        iam("policy detach AdministratorAccess --user first");
        FirstAdministrator.appoint(client, "first");
        assertThat(iam("user info first")).containsPattern("administrator +: false");

        String other = key("key create first").accessKeyId();
        assertThat(Invocation.of(cluster.clientSettings(), "s3 setsecret --user first")
                        .err())
                .contains(other);
    }

    @Test
    void explainAgreesWithTheGatewayAndWithOm() throws IOException {
        Random random = new Random(SEED);
        client.setS3Secret("old", "old-secret", "");
        List<String> names = List.of("ann", "ben", "old", "owner", "anonymous");
        List<AwsBasicCredentials> keys = List.of(
                key("user create ann"), key("user create ben"), AwsBasicCredentials.create("old", "old-secret"), OWNER);
        Set<String> seen = new TreeSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            String bucket = "round-" + round;
            // The two answers differ only in split buckets. The last round restores the default.
            client.access().setNewBucketsUnified(round >= ROUNDS - 2);
            arrange(bucket, random);

            for (int user = 0; user < names.size(); user++) {
                for (String action : List.of("read", "list", "write", "delete")) {
                    String name = pick(random, "in/", "out/") + (action.equals("list") ? "" : "key");
                    String line = "explain %s %s %s/%s".formatted(names.get(user), action, bucket, name);
                    String said = iam(line);
                    boolean inS3 = tryS3(user < keys.size() ? keys.get(user) : null, action, bucket, name);
                    assertThat(said).as(line).contains(inS3 ? " is allowed. " : " is denied. ");
                    if (inS3 && !action.equals("read") && !action.equals("list")) {
                        put(bucket, name, random);
                        said = iam(line);
                    }
                    boolean natively = tryNative(names.get(user), action, bucket, name);
                    assertThat(said).as(line).contains(natively ? "Native: allowed" : "Native: denied");
                    if (natively && action.equals("delete")) {
                        put(bucket, name, random);
                    }
                    seen.add(inS3 + " " + natively);
                    Pattern.compile("bucket's policy (allows|denies)|inline policy|policy/no-|S3 ACL|ACL entry")
                            .matcher(said)
                            .results()
                            .forEach(ground -> seen.add(ground.group()));
                }
            }
        }
        assertThat(seen).as("all four pairs of answers, and all six reasons").hasSize(10);
    }

    private static void arrange(String bucket, Random random) throws IOException {
        assertThat(s3.sendAs(
                                OWNER,
                                "PUT",
                                "/" + bucket,
                                "",
                                "x-amz-acl",
                                pick(random, "private", "private", "public-read", "authenticated-read"))
                        .status())
                .isEqualTo(200);
        put(bucket, "in/key", random);
        put(bucket, "out/key", random);
        iam("grant %s %s%s --user %s"
                .formatted(
                        pick(random, "read", "write"), bucket, pick(random, "", "/in/"), pick(random, "ann", "ben")));
        iam("policy create no-%s %s"
                .formatted(bucket, policy("{\"Effect\": \"Deny\", %s}".formatted(scope(bucket, random)))));
        iam("policy attach no-%s --user %s".formatted(bucket, pick(random, "ann", "ben", "old")));
        String statement = "{\"Effect\": \"%s\", \"Principal\": {\"AWS\": \"%s\"}, %s}";
        String policy = "{\"Statement\": [%s, %s]}"
                .formatted(
                        statement.formatted("Allow", pick(random, "*", "ann", "old"), scope(bucket, random)),
                        statement.formatted("Deny", pick(random, "ann", "ben", "old"), scope(bucket, random)));
        assertThat(s3.sendAs(OWNER, "PUT", "/" + bucket + "?policy", policy).status())
                .isEqualTo(204);
        String entry =
                pick(random, "user:ben:", "group:eng:", "world::", "anonymous::") + pick(random, "r", "rl", "cw", "a");
        client.bucketAcl("s3v", bucket).add(AclText.parseAll(entry + "," + entry + "[DEFAULT]"));
        client.keyAcl("s3v", bucket, "in/key").add(AclText.parseAll("user:ann:" + pick(random, "r", "w", "d")));
    }

    private static String scope(String bucket, Random random) {
        return "\"Action\": \"%s\", \"Resource\": [\"arn:aws:s3:::%s\", \"arn:aws:s3:::%s/%s\"]"
                .formatted(
                        pick(random, "s3:*", "s3:GetObject", "s3:PutObject", "s3:ListBucket"),
                        bucket,
                        bucket,
                        pick(random, "*", "in/*"));
    }

    private static void put(String bucket, String key, Random random) {
        assertThat(s3.sendAs(
                                OWNER,
                                "PUT",
                                "/" + bucket + "/" + key,
                                "",
                                "x-amz-acl",
                                pick(random, "private", "private", "public-read"))
                        .status())
                .isEqualTo(200);
    }

    /** @param user null = anonymous */
    private static boolean tryS3(AwsBasicCredentials user, String action, String bucket, String name) {
        String method = action.equals("write") ? "PUT" : action.equals("delete") ? "DELETE" : "GET";
        String target = "/" + bucket + (action.equals("list") ? "?prefix=" : "/") + name;
        int status = user == null ? s3.anonymous(method, target, "").status() : status(user, method, target);
        assertThat(status).isIn(200, 204, 403);
        return status != 403;
    }

    private static boolean tryNative(String user, String action, String bucket, String name) {
        OzoneBucket keys = client.as(user).bucket("s3v", bucket);
        try {
            switch (action) {
                case "read" -> keys.lookup(name);
                case "list" -> keys.list(name, "", "", 1);
                case "write" -> keys.put(name, ByteString.EMPTY, PutOptions.DEFAULT);
                default -> keys.delete(name);
            }
            return true;
        } catch (OzoneException e) {
            assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED);
            return false;
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static Path policy(String statements) throws IOException {
        return Files.writeString(directory.resolve("policy.json"), "{\"Statement\": [" + statements + "]}");
    }

    private static void createBucket(String bucket, String key) {
        assertThat(status(OWNER, "PUT", "/" + bucket)).isEqualTo(200);
        assertThat(status(OWNER, "PUT", "/" + bucket + "/" + key)).isEqualTo(200);
    }

    private static int status(AwsBasicCredentials user, String method, String target) {
        return s3.sendAs(user, method, target, "").status();
    }

    private static AwsBasicCredentials key(String line) {
        String exports = iam(line + " --export");
        return AwsBasicCredentials.create(find("KEY_ID='(.*)'", exports), find("ACCESS_KEY='(.*)'", exports));
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group(1);
    }

    private static String iam(String line) {
        return Invocation.output(cluster.clientSettings(), "iam " + line);
    }

    private static String failure(String line, int exitCode) {
        Invocation done = Invocation.of(cluster.clientSettings(), "iam " + line);
        assertThat(done.exitCode()).as("%s: %s", line, done.err()).isEqualTo(exitCode);
        return done.err();
    }
}
