package io.ozone.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.Steps;
import io.ozone.cli.Connection;
import io.ozone.cli.ErrorReport;
import io.ozone.cli.Terminal;
import io.ozone.client.BucketFiles;
import io.ozone.client.BucketOptions;
import io.ozone.client.CompleteOptions;
import io.ozone.client.FileEntry;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.KeyVersion;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadedPart;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.harness.Repository;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Spawner;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ExtendedAttribute;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;

/** {@code ozone backup fetch} on a secure cluster. All tests fetch from one backup, each its own bucket. */
@Tag("slow")
@Timeout(600)
final class FetchFromBackupIT {
    private static final int PART = 5 << 20;
    private static final byte[] LARGE = Content.of(1, PART + 1000);
    private static final Instant RETAINED = Instant.parse("2999-01-01T00:00:00Z");
    private static final ExtendedAttribute COLOUR = ExtendedAttribute.newBuilder()
            .setName("user.colour")
            .setValue(ByteString.copyFromUtf8("red"))
            .build();

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static S3Client alice;
    private static Settings ofPeer;
    private static List<String> photos;

    @BeforeAll
    static void writeAndBackUp() throws Exception {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .datanodes(1)
                .ephemeralPorts()
                .set("ozone.security.enabled", "true")
                .set("ozone.s3g.access.cache.time", "0s")
                .set("ozone.cli.request.timeout", "2m")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.setS3Secret("alice", "secret-of-alice", "");
        alice = S3Client.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create("alice", "secret-of-alice")))
                .build();
        Map<String, String> values = new TreeMap<>(cluster.clientSettings().given());
        values.remove(SecuritySettings.CERTIFICATE_FILE.name());
        values.put("ozone.metadata.dirs", cluster.directory().resolve("om").toString());
        values.put("ozone.backup.destination", directory.resolve("backup").toString());
        values.put(
                "ozone.backup.key.file",
                Files.writeString(directory.resolve("key"), "5f0c9d2e7b41a8366e1d4c0b9a7f3e28")
                        .toString());
        ofPeer = Settings.of(values);

        writePhotos();
        writeOthers();
        writeFiles();
        writeHomes();
        try (Backup backup = new Backup(ofPeer, Archive.open(ofPeer, Environment.ofProcess()), Steps.QUIET)) {
            backup.update(false);
        }
    }

    @AfterAll
    static void stop() {
        alice.close();
        client.close();
        cluster.close();
    }

    private static void writePhotos() {
        alice.createBucket(r -> r.bucket("photos"));
        put("photos", "2026/history", "before versioning");
        alice.putBucketVersioning(r -> r.bucket("photos").versioningConfiguration(v -> v.status("Enabled")));
        for (int i = 0; i < 10; i++) {
            put("photos", "2026/history", "value " + i % 3);
            if (i % 4 == 0) {
                alice.deleteObject(r -> r.bucket("photos").key("2026/history"));
            }
        }
        put("photos", "2026/deleted", "gone");
        alice.deleteObject(r -> r.bucket("photos").key("2026/deleted"));
        put("photos", "2026/empty", "");
        put("photos", "2025/other", "outside of the prefix");
        alice.putObject(
                r -> r.bucket("photos")
                        .key("2026/cat.jpg")
                        .contentType("image/jpeg")
                        .cacheControl("max-age=60")
                        .metadata(Map.of("camera", "old"))
                        .tagging("pet=cat"),
                RequestBody.fromString("cat"));
        alice.putObject(
                r -> r.bucket("photos").key("2026/secret").serverSideEncryption("AES256"),
                RequestBody.fromString("secret"));
        upload("photos", "2026/film", r -> r.contentType("video/mp4"));
        var team = software.amazon.awssdk.services.s3.model.Tag.builder()
                .key("team")
                .value("art")
                .build();
        alice.putBucketTagging(r -> r.bucket("photos").tagging(t -> t.tagSet(team)));
        LifecycleRule cleanup = LifecycleRule.builder()
                .id("cleanup")
                .status("Enabled")
                .filter(f -> f.prefix(""))
                .expiration(e -> e.days(30))
                .build();
        alice.putBucketLifecycleConfiguration(r -> r.bucket("photos").lifecycleConfiguration(c -> c.rules(cleanup)));
        photos = describe("photos", "2026/");
    }

    private static void writeOthers() {
        for (String bucket : List.of("plain", "taken", "versions")) {
            alice.createBucket(r -> r.bucket(bucket));
            List.of("changed", "lost", "same").forEach(key -> put(bucket, key, "old"));
        }
        alice.putBucketVersioning(r -> r.bucket("versions").versioningConfiguration(v -> v.status("Enabled")));
        alice.createBucket(r -> r.bucket("vault").objectLockEnabledForBucket(true));
        upload("vault", "encrypted", r -> r.serverSideEncryption("AES256"));
        alice.putObject(
                r -> r.bucket("vault")
                        .key("locked")
                        .objectLockMode("GOVERNANCE")
                        .objectLockRetainUntilDate(RETAINED),
                RequestBody.fromString("locked"));
    }

    private static void writeFiles() throws IOException {
        client.createVolume("vol1", VolumeOptions.DEFAULT.withOwner("carol"));
        client.createBucket(
                "vol1", "tree", BucketOptions.DEFAULT.withOwner("bob").withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        client.linkBucket("vol1", "tree", "s3v", "link");
        BucketFiles files = client.as("bob").bucket("vol1", "tree").files();
        files.attributes("")
                .change(AttributeChange.newBuilder().setEnforced(true).build());
        try (KeyOutputStream out = files.withModes(0640, 0750).create("home/a/file", PutOptions.DEFAULT, true, false)) {
            out.write("private".getBytes(UTF_8));
        }
        files.attributes("home/a/file")
                .change(AttributeChange.newBuilder()
                        .setGroup("staff")
                        .setSetExtended(COLOUR)
                        .build());
        files.withModes(0700, 0700).createDirectory("home/a/empty");
    }

    private static void writeHomes() throws IOException {
        client.createVolume("vol2", VolumeOptions.DEFAULT.withOwner("anna"));
        client.createBucket(
                "vol2",
                "homes",
                BucketOptions.DEFAULT.withOwner("anna").withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        OzoneBucket homes = client.as("anna").bucket("vol2", "homes");
        BucketFiles files = homes.files();
        files.attributes("")
                .change(AttributeChange.newBuilder().setEnforced(true).build());
        files.withModes(0700, 0755).createDirectory("home/anna");
        files.withModes(0644, 0755)
                .create("home/anna/docs/diary", PutOptions.DEFAULT, true, false)
                .close();
        uploadFile(homes, "film");
        files.attributes("film")
                .change(AttributeChange.newBuilder()
                        .setGroup("staff")
                        .setSetExtended(COLOUR)
                        .build());
    }

    private static void uploadFile(OzoneBucket bucket, String path) throws IOException {
        String id = bucket.files()
                .withModes(0640, 0755)
                .createUpload(path, UploadOptions.DEFAULT)
                .id();
        String md5OfPart = "9dd4e461268c8034f5c8564e155c67a6";
        try (KeyOutputStream out = bucket.putPart(path, id, 1, 1)) {
            out.write('x');
            out.setEtag(md5OfPart);
        }
        bucket.completeUpload(path, id, List.of(new UploadedPart(1, md5OfPart)), CompleteOptions.DEFAULT);
    }

    @Test
    void filesDoNotLeaveTheDirectoryThatProtectsThemForAnOpenOne() {
        BucketFiles files = client.bucket("vol2", "homes").files();
        for (String words : List.of(
                "docs/ --to vol2/homes/recovered/", "docs/diary --to vol2/homes/recovered/", " --to vol2/homes/")) {
            assertThat(fetch("vol2/homes/home/anna/" + words).err())
                    .contains("vol2/homes/home/anna protects these files with the mode 700");
        }
        assertThat(files.list("", "", 0).entries()).map(FileEntry::name).doesNotContain("recovered", "docs");

        files.withModes(0700, 0755).createDirectory("recovered");
        for (String words : List.of("docs/ --to vol2/homes/recovered/", " --to vol2/homes/again/")) {
            Invocation done = fetch("vol2/homes/home/anna/" + words);
            assertThat(done.exitCode()).as(done.err()).isZero();
        }
        assertThat(files.get("recovered").attributes().getMode()).isEqualTo(0700);
        assertThat(List.of("recovered/diary", "again"))
                .map(files::get)
                .map(FetchFromBackupIT::permissions)
                .containsExactly("anna anna 644", "anna anna 700");
    }

    @Test
    void aRepeatedFetchFinishesAFileWhoseUploadWasJustCompleted() throws IOException {
        try (OzoneClient interrupted = Connection.open(ofPeer, "")) {
            uploadFile(interrupted.bucket("vol2", "homes"), "copy");
        }

        assertThat(fetch("vol2/homes/film --to vol2/homes/copy").out()).startsWith("Fetched 1 key with 0 versions");

        BucketFiles files = client.bucket("vol2", "homes").files();
        assertThat(permissions(files.get("copy"))).isEqualTo("anna staff 640");
        assertThat(files.attributes("copy").extended()).containsExactly(COLOUR);
        assertThat(fetch("vol2/homes/film --to vol2/homes/copy").out()).startsWith("Fetched 0 keys");
    }

    @Test
    void theManualsCommandBringsAPrefixOfADeletedBucketBackAndCanBeRepeated() throws Exception {
        String command = "ozone backup fetch /backup/ozone s3v/photos/2026/ --until 1h";
        assertThat(Repository.resolve("docs/operating/backups.md")).content().contains(command + "\n");
        assertThat(Repository.resolve("docs/guides/deleted-data.md")).content().contains(command + "\n");
        Invocation.output(ofPeer, "sh bucket delete -r -y s3v/photos");
        assertThat(fetch("s3v/photos/2026/ --dry-run").out()).startsWith("Would fetch 6 keys with 16 versions");
        assertThatThrownBy(() -> client.bucketInfo("s3v", "photos")).isInstanceOf(OzoneException.class);

        List<String> words = withSettings(command.replace("ozone backup", "backup")
                .replace("/backup/ozone", directory.resolve("backup").toString())
                .replace("1h", "0s"));
        Path output = directory.resolve("fetch.txt");
        List<String> flags = List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        Process process = Spawner.start(JavaCommand.of(flags, words), Map.of(), output);

        assertThat(process.waitFor()).as(Files.readString(output)).isZero();
        assertThat(output)
                .content()
                .contains("Fetched 6 keys with 16 versions and 4 delete markers")
                .contains("does not get these back: ")
                .contains("LIFECYCLE")
                .doesNotContain("ERROR");
        assertThat(describe("photos", "")).isEqualTo(photos);
        assertThat(alice.getBucketTagging(r -> r.bucket("photos")).tagSet()).hasSize(1);
        assertThatThrownBy(() -> alice.getBucketLifecycleConfiguration(r -> r.bucket("photos")))
                .hasMessageContaining("404");

        // As after an interruption.
        OzoneBucket bucket = client.bucket("s3v", "photos");
        for (KeyVersion version :
                bucket.listVersions("2026/history", "", "", "", 4).versions()) {
            alice.deleteObject(r -> r.bucket("photos")
                    .key("2026/history")
                    .versionId(version.key().versionId()));
        }
        assertThat(fetch("s3v/photos/2026/ --json").out())
                .contains("\"fetched\" : 1,", "\"unchanged\" : 5,", "<ID>cleanup</ID>");
        assertThat(describe("photos", "")).isEqualTo(photos);
    }

    @Test
    void aNewerLiveKeyIsKeptUnlessItIsToBeOverwritten() {
        for (String bucket : List.of("plain", "versions")) {
            put(bucket, "changed", "new");
            put(bucket, "added", "new");
            alice.deleteObject(r -> r.bucket(bucket).key("lost"));

            Invocation careful = fetch("s3v/" + bucket);

            assertThat(careful.exitCode()).as(careful.err()).isEqualTo(4);
            assertThat(careful.err()).contains("Kept, because the live key differs: changed");
            assertThat(get(bucket, "changed")).isEqualTo("new");
            assertThat(get(bucket, "lost")).isEqualTo("old");

            assertThat(fetch("s3v/" + bucket + " --overwrite").out()).contains("Fetched 1 key ", "Unchanged: 2.");
            assertThat(get(bucket, "changed")).isEqualTo("old");
            assertThat(get(bucket, "added")).isEqualTo("new");
        }
    }

    @Test
    void anotherUsersBucketOfTheSameNameGetsNothingUnlessItIsNamed() {
        Invocation.output(ofPeer, "sh bucket delete -r -y s3v/taken");
        client.createBucket("s3v", "taken", BucketOptions.DEFAULT.withOwner("bob"));

        assertThat(fetch("s3v/taken").err()).contains("belonged to alice", "--to");
        assertThat(client.bucket("s3v", "taken").list("", "", "", 0).keys()).isEmpty();

        assertThat(fetch("s3v/taken/lost --to s3v/taken/found/").exitCode()).isZero();
        assertThat(client.bucket("s3v", "taken").list("", "", "", 0).keys())
                .singleElement()
                .matches(key -> key.name().equals("found/lost"));
    }

    @Test
    void encryptedUploadsStayReadableAndLocksStayInForce() {
        assertThat(fetch("s3v/vault --to s3v/vault2").err()).contains("which get new ETags: 1");

        assertThat(alice.getObjectAsBytes(r -> r.bucket("vault2").key("encrypted"))
                        .asByteArray())
                .isEqualTo(LARGE);
        assertThat(alice.headObject(r -> r.bucket("vault2").key("locked")).objectLockRetainUntilDate())
                .isEqualTo(RETAINED);
        assertThat(fetch("s3v/vault --to s3v/vault2").out()).startsWith("Fetched 0 keys");
    }

    @Test
    void filesOfADeletedVolumeReturnThroughALinkWithTheirOwnersAndModes() throws IOException {
        client.deleteBucket("s3v", "link");
        Invocation.output(ofPeer, "sh volume delete -r -y vol1");
        assertThat(fetch("s3v/link/home/a").err()).contains("end the address in /");

        Invocation done = fetch("s3v/link/home/a/");

        assertThat(done.exitCode()).as(done.err()).isZero();
        assertThat(done.err()).contains("ozone sh bucket link vol1/tree s3v/link");
        assertThat(client.volume("vol1").owner()).isEqualTo("carol");
        assertThat(client.bucketInfo("vol1", "tree").attributes().getEnforced()).isTrue();
        OzoneBucket tree = client.bucket("vol1", "tree");
        assertThat(List.of("home", "home/a", "home/a/empty", "home/a/file"))
                .map(tree.files()::get)
                .map(FetchFromBackupIT::permissions)
                .containsExactly("bob bob 750", "bob bob 750", "bob bob 700", "bob staff 640");
        assertThat(tree.files().attributes("home/a/file").extended()).containsExactly(COLOUR);
        try (InputStream in = tree.get("home/a/file")) {
            assertThat(in).hasContent("private");
        }
        assertThat(fetch("vol1/tree/home/").out()).startsWith("Fetched 0 keys");
    }

    private static String permissions(FileEntry entry) {
        return entry.owner() + " " + entry.attributes().getGroup() + " "
                + Integer.toOctalString(entry.attributes().getMode());
    }

    /** All that an S3 client sees of the versions, except for their ids and times. */
    private static List<String> describe(String bucket, String prefix) {
        List<String> lines = new ArrayList<>();
        for (KeyVersion version :
                client.bucket("s3v", bucket).listVersions(prefix, "", "", "", 0).versions()) {
            String key = version.key().name();
            String id = version.key().versionId();
            if (version.deleteMarker()) {
                lines.add(key + " is deleted");
                continue;
            }
            var object = alice.getObjectAsBytes(
                    r -> r.bucket(bucket).key(key).versionId(id).checksumMode(ChecksumMode.ENABLED));
            var attributes = alice.getObjectAttributes(r -> r.bucket(bucket)
                    .key(key)
                    .versionId(id)
                    .objectAttributes(ObjectAttributes.OBJECT_PARTS, ObjectAttributes.CHECKSUM));
            lines.add(Arrays.asList(
                            key,
                            Arrays.hashCode(object.asByteArray()),
                            object.response().toBuilder()
                                    .versionId(null)
                                    .lastModified(null)
                                    .expiration(null)
                                    .build(),
                            attributes.objectParts(),
                            attributes.checksum(),
                            alice.getObjectTagging(
                                            r -> r.bucket(bucket).key(key).versionId(id))
                                    .tagSet(),
                            alice.getObjectAcl(r -> r.bucket(bucket).key(key).versionId(id))
                                    .owner())
                    .toString());
        }
        return lines;
    }

    private static void put(String bucket, String key, String value) {
        alice.putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString(value));
    }

    private static String get(String bucket, String key) {
        return alice.getObjectAsBytes(r -> r.bucket(bucket).key(key)).asUtf8String();
    }

    private static void upload(String bucket, String key, Consumer<CreateMultipartUploadRequest.Builder> more) {
        String id = alice.createMultipartUpload(
                        r -> more.accept(r.bucket(bucket).key(key).checksumAlgorithm(ChecksumAlgorithm.SHA256)))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int offset = 0; offset < LARGE.length; offset += PART) {
            int number = parts.size() + 1;
            var part = alice.uploadPart(
                    r -> r.bucket(bucket)
                            .key(key)
                            .uploadId(id)
                            .partNumber(number)
                            .checksumAlgorithm(ChecksumAlgorithm.SHA256),
                    RequestBody.fromBytes(Arrays.copyOfRange(LARGE, offset, Math.min(LARGE.length, offset + PART))));
            parts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(part.eTag())
                    .checksumSHA256(part.checksumSHA256())
                    .build());
        }
        alice.completeMultipartUpload(
                r -> r.bucket(bucket).key(key).uploadId(id).multipartUpload(upload -> upload.parts(parts)));
    }

    private static List<String> withSettings(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        ofPeer.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        return words;
    }

    /** Runs the command in this process, without the step that would reconfigure the logs of all tests. */
    private static Invocation fetch(String arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                false);
        FetchFromBackup command = CommandLine.populateCommand(
                new FetchFromBackup(), withSettings(arguments).toArray(String[]::new));
        command.attach(terminal);
        int exitCode = 0;
        try (ShownSteps steps = new ShownSteps(terminal)) {
            command.run(steps);
        } catch (OzoneException e) {
            terminal.err().println(ErrorReport.line(e));
            exitCode = e.code().exitCode();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return new Invocation(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
