package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketFiles;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.FileEntry;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.identity.FollowedNames;
import io.ozone.harness.Invocation;
import io.ozone.integration.security.SecureS3;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.s3.mirror.site.SiteWire;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.SiteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.Tag;

/** The drill of the guide, step by step, between two secure clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
final class SecondSiteIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);
    private static final String READER_SECRET = "secret-of-the-other-site";
    private static final String ALICE_SECRET = "secret-of-alice-at-both-sites";
    private static final String CUSTOMER_KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String CUSTOMER_MD5 = "cLyPS3KoaSFGi/joRB3OUQ==";
    private static final List<String> BUCKETS = List.of("plain", "versions", "locked");

    private Site main;
    private Site standby;
    private String firstVersion;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Map<String, String> settings = Map.of("ozone.s3g.mirror.interval", "4s", "ozone.s3g.secret.cache.time", "1s");
        main = new Site(directory.resolve("main"), settings);
        standby = new Site(directory.resolve("standby"), settings);
    }

    @AfterAll
    void stop() {
        main.close();
        standby.close();
    }

    private static void eventually(Runnable check) {
        await().atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(check::run);
    }

    private void awaitObstacle(String text) {
        eventually(() -> assertThat(standby.run("mirror status main:*")).contains(text));
    }

    private static BucketFiles files(Site site) {
        return site.client.bucket("data", "files").files();
    }

    private static void write(Site site, String path, String content) throws IOException {
        try (OutputStream out = files(site).create(path, PutOptions.DEFAULT, true, true)) {
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** As a file system shows it, and so without the copier's own listing. */
    private static List<String> tree(Site site, String directory) {
        List<String> lines = new ArrayList<>();
        for (FileEntry entry : files(site).list(directory, "", 0).entries()) {
            String path = directory.isEmpty() ? entry.name() : directory + "/" + entry.name();
            String content = "";
            if (entry.isDirectory()) {
                lines.addAll(tree(site, path));
            } else {
                try (InputStream in = site.client.bucket("data", "files").get(path)) {
                    content = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            lines.add(String.join(
                    " ",
                    path,
                    content,
                    entry.owner(),
                    Long.toString(entry.modifiedMillis()),
                    entry.attributes().toString()));
        }
        return lines;
    }

    private void assertEqualSites() {
        for (String bucket : BUCKETS) {
            assertThat(BucketContent.of(standby.s3, bucket)).isNotEmpty().isEqualTo(BucketContent.of(main.s3, bucket));
        }
        assertThat(tree(standby, "")).isNotEmpty().isEqualTo(tree(main, ""));
    }

    private static String getAsAlice(Site site, String secret) {
        try (S3Client alice = SecureS3.client(site.cluster, "alice", secret)) {
            return alice.getObjectAsBytes(request -> request.bucket("plain").key("a b+c"))
                    .asUtf8String();
        } catch (Exception e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void fillBuckets() {
        main.s3.createBucket(request -> request.bucket("plain"));
        List.of("a b+c", "dir-1", "dir/file", "dir/", "\uFF5E", "\uD83D\uDE00")
                .forEach(name -> main.put("plain", name, name));
        main.put("plain", "empty", "");
        main.put("plain", "large", "x".repeat(5 << 20));
        String upload = main.s3
                .createMultipartUpload(
                        request -> request.bucket("plain").key("parts").serverSideEncryption("AES256"))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int length : new int[] {5 << 20, 7}) {
            int number = parts.size() + 1;
            String etag = main.s3
                    .uploadPart(
                            request -> request.bucket("plain")
                                    .key("parts")
                                    .uploadId(upload)
                                    .partNumber(number),
                            RequestBody.fromString("y".repeat(length)))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        main.s3.completeMultipartUpload(request ->
                request.bucket("plain").key("parts").uploadId(upload).multipartUpload(all -> all.parts(parts)));
        main.s3.putObject(
                request -> request.bucket("plain")
                        .key("kms")
                        .serverSideEncryption("aws:kms")
                        .tagging("a=1"),
                RequestBody.fromString("with a KMS key"));
        main.s3.putBucketPolicy(request -> request.bucket("plain").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject",
                  "Principal": {"AWS": "alice"}, "Resource": "arn:aws:s3:::plain/*"}]}"""));

        main.s3.createBucket(request -> request.bucket("versions"));
        main.put("versions", "key", "null version");
        main.s3.putBucketVersioning(
                request -> request.bucket("versions").versioningConfiguration(to -> to.status("Enabled")));
        firstVersion = main.put("versions", "key", "first");
        main.s3.deleteObject(request -> request.bucket("versions").key("key"));
        main.put("versions", "key", "second");

        main.s3.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
        main.s3.putObject(
                request -> request.bucket("locked").key("held").objectLockLegalHoldStatus("ON"),
                RequestBody.fromString("held"));

        main.s3.createBucket(request -> request.bucket("customer"));
        main.s3.putObject(
                request -> request.bucket("customer")
                        .key("key")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(CUSTOMER_KEY)
                        .sseCustomerKeyMD5(CUSTOMER_MD5),
                RequestBody.fromString("only the customer reads this"));
    }

    @Test
    @Order(1)
    void theSecondSiteGetsAllBucketsWithTheirSettingsAndTheIdentities() throws Exception {
        fillBuckets();
        main.run("sh volume create /data");
        main.run("sh bucket create /data/files --layout FILE_SYSTEM_OPTIMIZED");
        main.run("sh bucket link /data/files /s3v/inner");
        main.run("sh bucket link /s3v/inner /s3v/files");
        write(main, "a/b/one", "1");
        write(main, "a/two", "2");
        write(main, "becomes-directory", "3");
        write(main, "becomes-file/four", "4");
        files(main).withModes(0750, 0755).createDirectory("empty");
        main.client.setS3Secret("alice", ALICE_SECRET, "");
        main.client.setS3Secret("site", READER_SECRET, "");
        standby.addRemote("main", main, "site", READER_SECRET);

        main.run("iam policy attach AdministratorAccess --user site");
        standby.run("mirror create --all main --identities");
        awaitObstacle("attach MirrorSource");
        main.run("iam policy detach AdministratorAccess --user site");
        main.run("iam policy attach MirrorSource --user site");
        awaitObstacle("serves no site");
        main.addRemote("standby", standby, "site", READER_SECRET);
        awaitObstacle("attach MirrorIdentities");
        main.run("iam policy attach MirrorIdentities --user site");
        eventually(this::assertEqualSites);

        standby.run("mirror verify --all main --bytes");
        assertThat(standby.get("files", "a/two")).isEqualTo("2");
        assertThat(getAsAlice(standby, ALICE_SECRET)).isEqualTo("a b+c");
        assertThat(standby.s3
                        .getObjectAsBytes(GetObjectRequest.builder()
                                .bucket("customer")
                                .key("key")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(CUSTOMER_KEY)
                                .sseCustomerKeyMD5(CUSTOMER_MD5)
                                .build())
                        .asUtf8String())
                .isEqualTo("only the customer reads this");
        assertThat(main.run("sh snapshot list /s3v/plain --json")).doesNotContain("name");
        assertThatThrownBy(() -> standby.put("plain", "key", "")).hasMessageContaining("is a mirror");
        assertThatThrownBy(() -> standby.s3.deleteBucketPolicy(request -> request.bucket("plain")))
                .hasMessageContaining("is a mirror");
        assertThatThrownBy(() -> standby.client.revokeS3Secret("alice")).hasMessageContaining("follows the site main");
        try (OzoneClient gateway = Planting.gatewayOf(standby.cluster)) {
            BucketSnapshots ofOwner =
                    gateway.asGateway().as(Site.ADMIN).bucket("s3v", "plain").snapshots();
            assertThatThrownBy(() -> ofOwner.delete("any")).hasMessageContaining("Only administrators");
            assertThatThrownBy(() -> gateway.asGateway()
                            .as(Site.ADMIN)
                            .bucket("s3v", "plain")
                            .rewrites()
                            .start(null))
                    .hasMessageContaining("Only administrators");
        }
        try (S3Client thief = SecureS3.client(standby.cluster, "site", READER_SECRET)) {
            assertThatThrownBy(() -> SiteWire.over(thief)
                            .apply(SiteRequest.newBuilder().setSecretOf("alice").build()))
                    .hasMessageContaining("follows a site itself");
        }
    }

    @Test
    @Order(2)
    void changesArriveAndOnlyNewContentIsCopied() throws Exception {
        long largeId = objectId(standby, "large");
        main.s3.putObjectTagging(request -> request.bucket("plain")
                .key("large")
                .tagging(tags -> tags.tagSet(Tag.builder().key("a").value("b").build())));
        main.put("plain", "dir-1", "changed");
        main.s3.deleteObject(request -> request.bucket("plain").key("dir/file"));
        main.put("versions", "key", "third");
        files(main).rename("a/b", "moved", false);
        files(main).delete("becomes-directory", false);
        write(main, "becomes-directory/five", "5");
        files(main).delete("becomes-file", true);
        write(main, "becomes-file", "6");
        files(main).setModified("a/two", 1_000_000);
        main.client.setS3Secret("alice", "new-" + ALICE_SECRET, "", Duration.ofDays(1));

        main.run("sh bucket delete /s3v/files");

        eventually(this::assertEqualSites);

        eventually(() -> assertThat(standby.attempt("sh bucket info /s3v/files").exitCode())
                .isNotZero());
        assertThat(objectId(standby, "large")).isEqualTo(largeId);
        eventually(() -> assertThat(getAsAlice(standby, "new-" + ALICE_SECRET)).isEqualTo("a b+c"));
        assertThat(getAsAlice(standby, ALICE_SECRET)).isEqualTo("a b+c");
    }

    private static long objectId(Site site, String key) {
        return row(site, OmTables.KEYS, Rows.key("s3v", "plain", key)).getObjectId();
    }

    private static <V> V row(Site site, Table<String, V> table, String name) {
        return site.cluster.om().node().store().reader().get(table, name).orElseThrow();
    }

    @Test
    @Order(3)
    void aVerificationNamesPlantedDifferencesAndTheyAreRepaired() throws Exception {
        Key same = standby.client
                .portable("s3v", "plain")
                .rows(ListRowsQuery.newBuilder().setName("a b+c").build())
                .getRows(0)
                .getRow();
        Planting.inMirror(standby.cluster, "plain", (keys, copyOf) -> {
            keys.delete("empty");
            keys.put("extra", ByteString.copyFromUtf8("extra"), PutOptions.DEFAULT);
            keys.setTags("large", Map.of("a", "other"));
            copyOf.apply(same).put("a b+c", ByteString.copyFromUtf8("A B+C"), PutOptions.DEFAULT);
        });

        Invocation verified = standby.attempt("mirror verify plain --bytes");

        assertThat(verified.exitCode()).isOne();
        assertThat(verified.out())
                .contains(
                        "4 differences",
                        "a b+c: Its bytes differ. It was copied again",
                        "empty: Only the source has it",
                        "extra: Only the mirror has it",
                        "large: These differ: tags");
        eventually(this::assertEqualSites);
    }

    @Test
    @Order(4)
    void aPlannedSwitchLosesNothingAndCanBeSwitchedBack() throws Exception {
        assertThat(standby.attempt("mirror promote plain").out()).contains("the source still takes them");
        main.put("plain", "last", "written just before the switch");
        long largeId = objectId(main, "large");

        main.run("mirror create --all standby --identities --reverse");
        assertThatThrownBy(() -> main.put("plain", "late", "")).hasMessageContaining("is a mirror");
        main.s3.createBucket(request -> request.bucket("too-new"));
        assertThat(standby.attempt("mirror promote --all main").err())
                .contains("Nothing was promoted, because too-new", "the source still takes them");
        main.run("mirror create standby/too-new --reverse");
        standby.run("mirror promote --all main");

        assertThat(standby.get("plain", "last")).isEqualTo("written just before the switch");
        standby.put("versions", "key", "written at the second site");
        write(standby, "a/seven", "7");
        standby.client.revokeS3Secret("alice");
        eventually(this::assertEqualSites);
        eventually(() -> assertThat(getAsAlice(main, "new-" + ALICE_SECRET)).contains("403"));
        assertThat(objectId(main, "large")).isEqualTo(largeId);

        standby.run("mirror create --all main --identities --reverse");
        main.run("mirror promote --all standby");
        main.s3.deleteObject(request -> request.bucket("versions").key("key").versionId(firstVersion));
        eventually(this::assertEqualSites);
        assertThat(BucketContent.of(standby.s3, "versions")).noneMatch(line -> line.contains(firstVersion));
    }

    @Test
    @Order(5)
    void aForcedPromotionUndoesHalfARoundAndTheFailbackKeepsWhatNeverTravelled() {
        standby.run("mirror verify --all main");
        standby.run("mirror pause plain");
        main.put("plain", "half-1", "arrives");
        main.put("plain", "half-2", "z".repeat(5 << 20));
        main.s3.deleteBucketPolicy(request -> request.bucket("plain"));
        standby.run("mirror resume plain --bandwidth 1KB");
        eventually(() -> objectId(standby, "half-1"));
        main.cluster.killOm();

        assertThat(standby.run("mirror promote --all main --force"))
                .contains("Bucket plain is promoted", "may lack the source's changes since", "before-restore-");
        standby.put("plain", "after", "written after the failover");
        assertThatThrownBy(() -> standby.get("plain", "half-1")).hasMessageContaining("404");
        assertThat(standby.s3
                        .getBucketPolicy(request -> request.bucket("plain"))
                        .policy())
                .contains("alice");

        main.cluster.startOm();
        main.cluster.awaitWritable(LONGEST_WAIT);
        long largeId = objectId(main, "large");
        main.run("mirror create --all standby --identities --reverse");
        eventually(this::assertEqualSites);
        assertThat(objectId(main, "large")).isEqualTo(largeId);
        String kept = main.client
                .bucket("s3v", "plain")
                .snapshots()
                .list("before-mirror-", "", 0)
                .items()
                .getLast()
                .prefix();
        assertThat(main.client.bucket("s3v", "plain").head(kept + "half-1").length())
                .isEqualTo("arrives".length());
        assertThatThrownBy(() -> main.get("plain", kept + "half-1")).hasMessageContaining("403");
        standby.run("mirror create --all main --identities --reverse");
        main.run("mirror promote --all standby");
        assertThat(main.get("plain", "after")).isEqualTo("written after the failover");
    }

    @Test
    @Order(6)
    void aFollowedBucketCanBeDeletedAndItsSuccessorDeletesNothingInTheMirror() {
        main.s3.createBucket(request -> request.bucket("short-lived"));
        main.put("short-lived", "key", "kept");
        eventually(() -> standby.get("short-lived", "key"));
        standby.run("mirror pause short-lived");

        main.s3.deleteObject(request -> request.bucket("short-lived").key("key"));
        main.s3.deleteBucket(request -> request.bucket("short-lived"));
        main.s3.createBucket(request -> request.bucket("short-lived"));
        standby.run("mirror resume short-lived");

        eventually(() -> assertThat(standby.run("mirror status short-lived")).contains("was created anew"));
        assertThat(row(standby, OmTables.BUCKETS, Rows.bucket("s3v", "short-lived")))
                .satisfies(bucket -> assertThat(bucket.getUsedNamespace()).isOne())
                .satisfies(bucket -> assertThat(bucket.getBetweenRounds()).isTrue());
        standby.run("mirror resume short-lived --accept-source");
        eventually(() -> assertThat(BucketContent.of(standby.s3, "short-lived")).isEmpty());
    }

    @Test
    @Order(7)
    void whatTheSecondSiteHasItselfIsReportedAndGivesNoRights() {
        standby.run("mirror promote short-lived --force");
        standby.run("iam group create staff");
        main.run("iam group create staff");
        main.run("iam user create bob");
        main.run("iam group add staff bob");

        eventually(() -> assertThat(standby.run("mirror status")).contains("both sites have their own group/staff"));
        assertThat(standby.attempt("iam user info bob").exitCode()).isNotZero();

        // Each command of an administrator clears the obstacle, until the next pass finds it again.
        standby.run("mirror resume main:*");
        assertThat(standby.attempt("mirror promote --all main").err()).contains("Nothing was promoted");

        standby.run("iam group delete staff");
        eventually(() -> standby.run("iam user info bob"));
        eventually(() -> assertThat(standby.run("mirror status main:*"))
                .contains("short-lived: This cluster has its own bucket"));
        assertThat(standby.attempt("mirror promote --all main").err())
                .contains("Nothing was promoted", "short-lived: This cluster", "--accept-losses");
    }

    @Test
    @Order(8)
    void aSourceWithAnotherHistoryRollsNoIdentityBack() throws Exception {
        Planting.inState(standby.cluster, "main:*", state -> state.setKnown(state.getKnown() + 2));
        main.run("iam user delete bob --force");

        awaitObstacle("restored from a backup");
        standby.run("iam user info bob");
        standby.run("mirror resume main:* --accept-source");
        eventually(() ->
                assertThat(standby.attempt("iam user info bob").exitCode()).isNotZero());
        row(standby, OmTables.IDENTITIES, FollowedNames.mark("user/bob"));
    }

    @Test
    @Order(9)
    void aPrivateKeyBesideTheRootCertificateIsNotStored(@TempDir Path directory) throws IOException {
        standby.run("mirror remote add keyed %s --access-key site --secret-file %s --ca-file %s"
                .formatted(
                        main.cluster.s3Endpoint(),
                        Files.writeString(directory.resolve("secret"), READER_SECRET),
                        main.cluster.directory().resolve("scm/ca/root.pem")));

        assertThat(row(standby, OmTables.REMOTES, "keyed").getTrustedRoots())
                .contains("BEGIN CERTIFICATE")
                .doesNotContain("PRIVATE KEY");
    }
}
