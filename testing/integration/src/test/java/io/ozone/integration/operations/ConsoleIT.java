package io.ozone.integration.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.harness.network.Network;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The console in Chromium, checked through S3. Pictures of all pages stay in {@code target/proof/console}. */
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ResourceLock(Network.INTERFACES)
final class ConsoleIT {
    private static final String ODD_NAME = "<img src=x onerror=alert(1)> #1&a=100%?+.html";
    private static final String PAGE = "<script>window.stolen = true</script>";

    @TempDir
    static Path directory;

    private static ConsoleCluster ozone;
    private static ConsoleUser user;

    @BeforeAll
    static void start() {
        ozone = new ConsoleCluster(directory.resolve("cluster"));
        user = new ConsoleUser(ozone.url());
    }

    @AfterAll
    static void stop() {
        try {
            if (user != null) {
                user.close();
            }
        } finally {
            ozone.close();
        }
    }

    @BeforeEach
    void signIn() {
        user.signIn(ozone.administrator);
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(user.errors()).isEmpty();
    }

    @Test
    void aSignOutThatOmCanNotStoreSaysSo() {
        ozone.client.setReadOnly(true);
        try {
            user.click("Sign out");
            user.sees("Sign in", "could not record that");
        } finally {
            ozone.client.setReadOnly(false);
        }
    }

    @Test
    void threeUsersGetReadAccessAFourthGetsWriteAccessAndKeysAreRotatedAndRevoked() throws IOException {
        createBucket("reports");
        createBucket("payroll");
        put("reports", "q1.csv", "figures");

        user.click("Groups");
        user.click("Create group");
        user.type("name", "analysts");
        user.type("bucket", "reports");
        user.submit("Create group");
        user.sees("analysts", "Read: reports");

        user.click("Users");
        Map<String, AwsBasicCredentials> keys = new HashMap<>();
        for (String name : List.of("ana", "ben", "cleo", "dmitri")) {
            user.click("Create user");
            user.type("name", name);
            if (!name.equals("dmitri")) {
                user.click("analysts");
            }
            user.submit("Create user");
            keys.put(name, user.newKey());
            user.click("Done");
        }
        user.click("dmitri");
        user.click("Give bucket access");
        user.type("bucket", "reprots" + Keys.ENTER);
        user.sees("There is no bucket reprots");
        user.replace("bucket", "reports");
        user.click("Read and write");
        user.photograph("give-access");
        user.submit("Give access");
        user.sees("Read and write: reports");

        keys.forEach((name, key) -> {
            try (S3Client s3 = ozone.s3(key)) {
                assertThat(get(s3, "reports", "q1.csv")).isEqualTo("figures");
                assertRefused("AccessDenied", () -> s3.listObjectsV2(request -> request.bucket("payroll")));
                Runnable write =
                        () -> s3.putObject(request -> request.bucket("reports").key(name), RequestBody.empty());
                if (name.equals("dmitri")) {
                    write.run();
                } else {
                    assertRefused("AccessDenied", write);
                }
            }
        });

        user.click("Rotate");
        user.submit("Create key");
        AwsBasicCredentials rotated = user.newKey();
        user.photograph("new-key");
        user.submit("Deactivate the old key");
        user.sees("Inactive");
        user.photograph("user");
        user.signIn(keys.get("cleo"));
        user.click("My keys");
        user.click("Rotate");
        user.submit("Create key");
        AwsBasicCredentials stolen = user.newKey();
        user.signIn(stolen);
        user.callIam("CreateAccessKey", Map.of());
        user.signIn(ozone.administrator);
        user.click("Users");
        user.click("cleo");
        user.click("Revoke " + keys.get("cleo").accessKeyId());
        user.click("Keep them");
        user.submit("Revoke");
        user.click("Revoke " + stolen.accessKeyId());
        user.click("Revoke them too");
        user.photograph("revoke");
        user.submit("Revoke");
        user.sees("No access keys");
        try (S3Client fresh = ozone.s3(rotated);
                S3Client old = ozone.s3(keys.get("dmitri"));
                S3Client revoked = ozone.s3(keys.get("cleo"))) {
            assertThat(get(fresh, "reports", "q1.csv")).isEqualTo("figures");
            assertRefused("InvalidAccessKeyId", () -> get(old, "reports", "q1.csv"));
            assertRefused("InvalidAccessKeyId", () -> get(revoked, "reports", "q1.csv"));
        }
        look("users", "users", "Administrator", "Read and write: reports");
        look("groups", "groups", "Read: reports");
        look("group", "group?name=analysts", "Members", "cleo");

        user.signIn(keys.get("ana"));
        assertThat(user.text())
                .contains("reports")
                .doesNotContain("payroll", "Users", "Cluster", "Mirrors", "Create bucket");
        user.click("reports");
        user.sees("q1.csv");
        look("denied", "objects?bucket=payroll", "You have no permission");
        look("own-keys", "keys", "You signed in with it");
        user.click("Deactivate");
        user.submit("Deactivate");
        user.sees("Your session has ended");
        user.photograph("sign-in");
    }

    @Test
    void aUserWithOneFolderFindsItAndIsLaterDeletedWithItsKey() {
        createBucket("archive");
        List.of("2030/q*/mine.txt", "2030/q1/other.txt").forEach(key -> put("archive", key, "text"));
        user.click("Users");
        user.click("Create user");
        user.type("name", "guest");
        user.submit("Create user");
        AwsBasicCredentials key = user.newKey();
        user.open("access?bucket=archive");
        user.click("Give access");
        user.type("holder", "guest");
        user.type("folder", "2030/q*");
        user.submit("Give access");

        user.signIn(key);
        user.click("archive");
        user.click("2030/q*/");
        user.sees("mine.txt");
        try (S3Client guest = ozone.s3(key)) {
            assertRefused("AccessDenied", () -> get(guest, "archive", "2030/q1/other.txt"));

            user.signIn(ozone.administrator);
            user.open("user?name=guest");
            user.sees("Read: archive/2030/q*/");
            user.type("bucket", "archive");
            user.type("key", "2030/q*/mine.txt" + Keys.ENTER);
            user.sees("S3 and the console", "Allowed", "of the user guest allows it", "with an access key", "Allowed");
            user.replace("key", "2030/q1/other.txt" + Keys.ENTER);
            user.sees("S3 and the console", "Denied", "with an access key", "Denied");
            user.click("Delete user");
            user.type("confirmation", "guest");
            user.submit("Delete user");
            assertRefused("InvalidAccessKeyId", () -> get(guest, "archive", "2030/q*/mine.txt"));
        }
    }

    @Test
    void filesAndFoldersWithOddNamesAreUploadedDownloadedSharedAndDeleted() throws IOException {
        user.click("Create bucket");
        user.type("name", "inbox");
        user.submit("Create bucket");
        user.sees("This bucket is empty");
        user.photograph("empty-bucket");

        Path folder =
                Files.createDirectories(directory.resolve("trip 2030/day 1")).getParent();
        Files.createDirectory(folder.resolve("empty"));
        Files.writeString(folder.resolve("day 1/a+b.txt"), "nested");
        Path page = Files.writeString(directory.resolve(ODD_NAME), PAGE);
        user.drop(folder, page);
        user.sees("trip 2030", "Uploaded 3 files");
        assertThat(keys("inbox")).containsExactly(ODD_NAME, "trip 2030/day 1/a+b.txt", "trip 2030/empty/");

        Files.writeString(page, PAGE + "new");
        user.choose(page);
        user.sees("An object with this name exists");
        assertThat(get(ozone.s3, "inbox", ODD_NAME)).isEqualTo(PAGE);
        user.click("Replace");
        user.sees("Uploaded 1 file");

        user.click(ODD_NAME);
        user.sees(PAGE + "new");
        assertThat(user.download("Download", directory.resolve("downloads"))).hasContent(PAGE + "new");
        assertThat(user.run("return window.stolen ?? false")).isEqualTo(false);
        user.click("Share");
        user.click("Create link");
        user.sees("The link works until");
        user.photograph("share");
        try (InputStream shared = URI.create(user.valueOf("Link")).toURL().openStream()) {
            assertThat(shared).hasContent(PAGE + "new");
        }

        // A browser would resolve each of the odd keys to one of the plain ones.
        List<String> plain = List.of("b", "数据/b", "数据/x");
        List<String> odd = List.of("数据/../b", "数据/.", "数据//x", "数据/ b", "数据/x\r", "数据/x\u0001");
        plain.forEach(key -> put("inbox", key, "plain"));
        odd.forEach(key -> put("inbox", key, "odd"));
        user.open("objects?bucket=inbox&prefix=数据/../");
        assertThat(user.download("Download b", directory.resolve("dots"))).hasContent("odd");
        user.click("数据");
        user.click("Select all");
        user.click("Select 数据/b");
        user.click("Select 数据/x");
        user.click("Delete");
        user.submit("Delete");
        assertThat(keys("inbox")).containsAll(plain).doesNotContainAnyElementsOf(odd);
    }

    @Test
    void anInterruptedUploadOfPartsIsRetriedOrCancelled() throws IOException {
        createBucket("videos");
        byte[] content = new byte[17 << 20];
        new Random(1).nextBytes(content);
        Path kept = Files.write(directory.resolve("kept.mp4"), content);
        Path dropped = Files.write(directory.resolve("dropped.mp4"), content);
        user.open("objects?bucket=videos");
        user.sees("This bucket is empty");

        user.cutOff("partNumber=2");
        user.choose(dropped, kept);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> openUploads("videos").contains("dropped.mp4"));
        user.photograph("uploading");
        user.click("Cancel dropped.mp4");
        user.sees("kept.mp4", "The gateway does not answer");
        user.cutOff("partNumber=1");
        user.run("""
                const send = window.fetch;
                window.fetch = (url, options) => options.method === 'POST' && url.includes('uploadId')
                    ? new Promise(resolve => window.complete = () => resolve(send(url, options)))
                    : send(url, options);
                """);
        user.click("Retry");
        user.sees("kept.mp4", "Finishing");
        assertThat(user.run("return document.querySelector('.uploads li button')"))
                .isNull();
        user.click("Cancel the unfinished uploads and close");
        user.run("window.complete()");
        user.sees("Uploaded 1 file");
        user.cutOff("");

        assertThat(keys("videos")).containsExactly("kept.mp4");
        assertThat(ozone.s3
                        .getObjectAsBytes(request -> request.bucket("videos").key("kept.mp4"))
                        .asByteArray())
                .isEqualTo(content);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> openUploads("videos").isEmpty());
    }

    @Test
    void versionsAndSnapshotsAreRestored() throws IOException {
        createBucket("contracts");
        user.open("settings?bucket=contracts");
        user.click("Turn on");
        user.sees("Suspend");
        put("contracts", "lease.txt", "first");
        put("contracts", "lease.txt", "the second");
        ozone.s3.deleteObject(request -> request.bucket("contracts").key("lease.txt"));

        user.click("Objects");
        user.click("Show deleted");
        user.click("lease.txt");
        user.clickIn("5 B", "Restore");
        user.sees("becomes the current version");
        user.submit("Restore");
        user.sees("first", "Versions");
        user.photograph("versions");
        assertThat(get(ozone.s3, "contracts", "lease.txt")).isEqualTo("first");

        user.open("snapshots?bucket=contracts");
        user.click("Take snapshot");
        user.replace("name", "signed");
        user.submit("Take snapshot");
        put("contracts", "lease.txt", "spoiled");
        user.click("signed");
        user.sees("read-only", "lease.txt");
        user.photograph("in-snapshot");
        user.click("Restore lease.txt");
        user.sees("gets the content");
        user.submit("Restore");
        assertThat(get(ozone.s3, "contracts", "lease.txt")).isEqualTo("first");

        put("contracts", "lease.txt", "spoiled again");
        put("contracts", "stray", "later");
        user.click("Snapshots");
        user.clickIn("signed", "Restore");
        user.type("confirmation", "contracts");
        user.submit("Restore bucket");
        assertThat(keys("contracts")).containsExactly("lease.txt");
        assertThat(get(ozone.s3, "contracts", "lease.txt")).isEqualTo("first");

        user.sees("2 snapshots");
        user.replace("Daily", "7");
        user.click("Save schedule");
        user.sees("Saved the schedule");
        assertThat(ozone.client
                        .bucket("s3v", "contracts")
                        .snapshots()
                        .schedule()
                        .getDaily())
                .isEqualTo(7);
        user.photograph("snapshots");
    }

    @Test
    void aRestoreNamesWhatItDeletesAndKeepsEncryptionAndStorageClass() {
        String context = Base64.getEncoder().encodeToString("{\"team\":\"legal\"}".getBytes(UTF_8));
        createBucket("deeds");
        setVersioning("deeds", BucketVersioningStatus.ENABLED);
        ozone.s3.putObject(
                request -> request.bucket("deeds")
                        .key("deed")
                        .serverSideEncryption("aws:kms")
                        .ssekmsEncryptionContext(context),
                RequestBody.fromString("first"));
        setVersioning("deeds", BucketVersioningStatus.SUSPENDED);
        put("deeds", "deed", "the second");

        user.open("objects?bucket=deeds");
        user.click("deed");
        user.clickIn("5 B", "Restore");
        user.sees("Versioning is suspended", "(10 B) is deleted for good");
        put("deeds", "deed", "the third");
        user.click("Delete and restore");
        user.sees("Somebody has changed the object");
        assertThat(get(ozone.s3, "deeds", "deed")).isEqualTo("the third");

        ozone.client.setBucket("s3v", "deeds", BucketChange.NONE.withReplication(Schemes.THREE_COPIES));
        user.click("Cancel");
        user.clickIn("5 B", "Restore");
        user.sees("(9 B) is deleted for good");
        user.submit("Delete and restore");
        assertThat(get(ozone.s3, "deeds", "deed")).isEqualTo("first");
        assertThat(user.run("""
                        return fetch('s3?/deeds/deed', {method: 'HEAD'}).then(({headers}) =>
                            ['server-side-encryption', 'server-side-encryption-context', 'storage-class']
                                .map(name => headers.get('x-amz-' + name)));
                        """)).isEqualTo(List.of("aws:kms", context, "REDUCED_REDUNDANCY"));
    }

    @Test
    void anEditorDoesNotUndoTheChangeOfAnotherAdministrator() {
        String deny = """
                {"Version": "2012-10-17", "Statement": [{%s"Effect": "Deny", "Action": "s3:DeleteObject",
                "Resource": "arn:aws:s3:::ledger/*"}]}""";
        String ofBucket = deny.formatted("\"Principal\": \"*\", ");
        createBucket("ledger");
        user.open("access?bucket=ledger");
        user.type("template", "Anyone");
        ozone.s3.putBucketPolicy(request -> request.bucket("ledger").policy(ofBucket));
        user.click("Save policy");
        user.sees("Somebody has changed the policy");
        assertThat(ozone.s3.getBucketPolicy(request -> request.bucket("ledger")).policy())
                .contains("Deny");

        Map<String, String> inline =
                Map.of("GroupName", "clerks", "PolicyName", "keep", "PolicyDocument", deny.formatted(""));
        user.callIam("CreateGroup", Map.of("GroupName", "clerks"));
        user.open("group?name=clerks");
        user.click("Inline policy");
        user.type("name", "keep");
        user.type("template", "See the state");
        user.callIam("PutGroupPolicy", inline);
        user.click("Save");
        user.sees("has an inline policy with this name");

        user.click("Cancel");
        user.run("dispatchEvent(new Event('refresh'))");
        user.click("Edit");
        user.callIam("DeleteGroupPolicy", Map.of("GroupName", "clerks", "PolicyName", "keep"));
        user.click("Save");
        user.sees("Somebody has changed the policy");

        String arn = "arn:aws:iam:::policy/keep";
        user.callIam("CreatePolicy", Map.of("PolicyName", "keep", "PolicyDocument", deny.formatted("")));
        user.open("policy?arn=" + arn);
        user.sees("version v1");
        user.callIam(
                "CreatePolicyVersion",
                Map.of("PolicyArn", arn, "PolicyDocument", deny.formatted(""), "SetAsDefault", "true"));
        user.click("Save policy");
        user.sees("Somebody has changed the policy");
    }

    @Test
    void settingsAndPoliciesAreSaved() throws IOException {
        createBucket("website");
        put("website", "index.html", "welcome");
        user.open("settings?bucket=website");
        user.type("space", "2");
        user.click("Save quota");
        user.sees("Saved the quota");
        user.sees("These fit the cluster, which has 1 datanode.");
        user.type("replication", "One copy");
        user.click("Save replication");
        user.sees("Saved the replication");
        for (String prefix : List.of("logs & <tmp>/", "drafts/")) {
            user.click("Add rule");
            user.type("id", "Clean " + prefix);
            user.type("prefix", prefix);
            user.type("Transition", "30");
            user.type("Expiration", "60");
            user.submit("Add rule");
        }
        user.sees("drafts/", "Erasure-code objects after 30 days", "Delete objects after 60 days");
        user.photograph("settings");
        BucketInfo bucket = ozone.client.bucketInfo("s3v", "website");
        assertThat(bucket.spaceQuota()).isEqualTo(2L << 30);
        assertThat(bucket.replication().getFactor()).isEqualTo(1);
        assertThat(ozone.s3
                        .getBucketLifecycleConfiguration(request -> request.bucket("website"))
                        .rules())
                .extracting(rule -> rule.filter().prefix())
                .containsExactly("logs & <tmp>/", "drafts/");

        user.click("Access");
        user.type("document", "{\"Statment\": []}");
        user.sees("Unknown field Statment");
        user.type("template", "Anyone");
        user.sees("makes the bucket public");
        user.click("Save policy");
        user.sees("Remove policy");
        user.photograph("access");
        try (InputStream open = ozone.cluster
                .s3Endpoint()
                .resolve("/website/index.html")
                .toURL()
                .openStream()) {
            assertThat(open).hasContent("welcome");
        }

        user.click("Policies");
        user.click("Create policy");
        user.type("name", "operators");
        user.type("template", "See the state");
        user.sees("The policy is valid");
        user.photograph("new-policy");
        user.submit("Create policy");
        user.sees("operators");
        user.photograph("policies");
        user.click("operators");
        user.click("Save policy");
        user.sees("version v2");
        user.photograph("policy");
    }

    /** Runs last, because it stops Recon. */
    @Test
    @Order(Integer.MAX_VALUE)
    void listingsPageAndTheClusterPageShowsReconsProblemsAndTheTraffic() throws IOException {
        createBucket("research");
        setVersioning("research", BucketVersioningStatus.ENABLED);
        IntStream.range(0, 105)
                .parallel()
                .forEach(i -> put("research", "climate/stations/%03d.csv".formatted(i), "" + i));
        List.of("models/v1.bin", "notebooks/a.ipynb").forEach(key -> put("research", "climate/" + key, "x"));
        Map.of("README.md", 2_900, "forecast-2030.parquet", 5_400_000, "report.pdf", 840_000, "summary.csv", 61_000)
                .forEach((name, bytes) -> put("research", "climate/" + name, "x".repeat(bytes)));
        ozone.s3.putObject(
                request -> request.bucket("research").key("climate/heat-map.png"), RequestBody.fromBytes(image()));

        user.open("objects?bucket=research&prefix=climate/stations/");
        user.sees("099.csv", "Page 1");
        user.click("Next");
        user.sees("100.csv", "104.csv", "Page 2");
        user.type("filter", "05");
        user.sees("050.csv", "059.csv", "10 items");
        look("objects", "objects?bucket=research&prefix=climate/", "summary.csv");
        user.click("heat-map.png");
        user.awaitTrue("document.querySelector('.preview img')?.naturalWidth === 480");
        user.photograph("object");

        long used = ozone.client.bucketInfo("s3v", "research").usedBytes();
        ozone.client.setBucket("s3v", "research", BucketChange.NONE.withSpaceQuota(used + used / 20));
        look("buckets", "buckets", "A bucket holds", "research");
        user.click("Cluster");
        user.sees("Bucket /s3v/research has used 95 %", "Survives", "1 up");
        user.awaitTrue("document.querySelectorAll('.scale')[1].textContent.includes('MB/s')");
        user.photograph("cluster");
        user.click("Open Recon");
        user.sees("Overview", "has used 95 %");
        user.awaitTrue("location.pathname === '/console/recon/'");
        user.photograph("recon");
        user.click("Usage");
        user.awaitTrue("document.querySelector('.treemap a') !== null");
        user.click("Console");
        user.sees("A bucket holds objects");

        ozone.cluster.stopRecon();
        user.click("Recon");
        user.sees("can't be reached");
        user.awaitTrue("document.querySelector('[role=alert]').textContent.startsWith('Recon ')");
        user.click("Console");
        user.sees("A bucket holds objects");
        user.click("Cluster");
        user.sees("Survives", "1 up", "Recon does not answer", "Traffic of this gateway");
        user.click("Sign out");
        user.sees("Sign in", "Secret key");
    }

    @Test
    void theConsoleReconAndTheMetricsShowTheLagAndTheFailuresOfEachMirror() throws IOException {
        long begun = System.currentTimeMillis() - Duration.ofHours(3).toMillis();
        MirrorPass.Builder pass = MirrorPass.newBuilder()
                .setBegunMillis(begun)
                .setReportedMillis(begun + 10_000)
                .setFindingCount(7)
                .addFindings(MirrorFinding.newBuilder().setKey(ODD_NAME).setReason("It is archived"));
        try (ReportedMirror _ = new ReportedMirror(ozone.cluster, "invoices");
                ReportedMirror failing = new ReportedMirror(ozone.cluster, "scans")) {
            failing.report(MirrorState.newBuilder()
                    .setObstacle(PAGE)
                    .addLostSettings("policy: it names users of the source")
                    .setCopied(pass)
                    .setAnswered(pass.clone().setKind(MirrorPass.Kind.VERIFY).setFindingCount(1)));
            String[] shown = {
                "old/invoices",
                "first copy",
                "–",
                "None",
                "old/scans",
                "stopped",
                "3 h",
                PAGE,
                "Not copied (7)",
                ODD_NAME,
                "policy: it names",
                "verification (1)"
            };

            user.click("Mirrors");
            user.sees(shown);
            user.photograph("mirrors");
            user.click("Recon");
            user.sees("Overview", "The mirror of old/scans has stopped", "Its lag is 3 h", "7 objects");
            user.click("The mirror of old/scans has stopped");
            user.sees(shown);
            user.photograph("recon-mirrors");
            user.click("Console");
            user.sees("Create bucket");
            user.click("Cluster");
            user.sees("The mirror of old/scans has stopped");

            assertThat(new ReconClient(ozone.cluster.address("om.http"))
                            .send("/prom")
                            .body()
                            .replace("{bucket=\"scans\",volume=\"s3v\"}", ""))
                    .containsPattern("mirror_lag_seconds 1[01]\\d{3}\\.")
                    .contains("mirror_lag_limit_seconds 320.0", "mirror_stopped 1.0", "mirror_findings 7.0")
                    .contains("mirror_differences 1.0", "mirror_lost_settings 1.0");
        }
    }

    private static void look(String name, String page, String... texts) throws IOException {
        user.open(page);
        user.sees(texts);
        user.photograph(name);
    }

    private static byte[] image() throws IOException {
        BufferedImage image = new BufferedImage(480, 240, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < image.getWidth(); x++) {
            for (int y = 0; y < image.getHeight(); y++) {
                image.setRGB(x, y, (x / 2) << 16 | (60 + y / 2) << 8 | (255 - x / 3));
            }
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }

    private static void createBucket(String name) {
        ozone.s3.createBucket(request -> request.bucket(name));
    }

    private static void setVersioning(String bucket, BucketVersioningStatus status) {
        ozone.s3.putBucketVersioning(
                request -> request.bucket(bucket).versioningConfiguration(versioning -> versioning.status(status)));
    }

    private static void put(String bucket, String key, String text) {
        ozone.s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    private static String get(S3Client s3, String bucket, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key)).asString(UTF_8);
    }

    private static List<String> keys(String bucket) {
        return ozone
                .s3
                .listObjectsV2(request -> request.bucket(bucket).encodingType(EncodingType.URL))
                .contents()
                .stream()
                .map(S3Object::key)
                .toList();
    }

    private static List<String> openUploads(String bucket) {
        return ozone.s3.listMultipartUploads(request -> request.bucket(bucket)).uploads().stream()
                .map(MultipartUpload::key)
                .toList();
    }

    private static void assertRefused(String code, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
    }
}
