package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Channels;
import io.ozone.kv.Snapshot;
import io.ozone.om.check.Invariants;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.Awaitility;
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
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Data directories that earlier releases wrote. They lie in {@code src/test/resources/released}; {@code make.py}
 * beside them says what is in them, and makes them with any build.
 */
@Timeout(400)
final class StoredDataIT {
    private static final String VERSIONS = "versions";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "killed"})
    void dataOfFormatOneIsReadWholeAndWrittenOn(String archive) throws IOException {
        unpack("/released/" + archive + ".zip", directory);
        // Other programs may have the ports that it had: always others, so that every run is alike.
        Files.delete(directory.resolve("ports.properties"));
        try (EmbeddedCluster cluster =
                EmbeddedCluster.at(directory).datanodes(1).ephemeralPorts().start()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            awaitRegistered(cluster);
            try (OzoneClient client = cluster.client();
                    S3Client s3 = s3(cluster)) {
                OzoneBucket bucket = client.bucket("volume1", "bucket1");
                checkKeys(bucket);
                checkVersions(s3);
                checkParts(s3);
                writeKeys(bucket);
                writeVersions(s3);
                completeUpload(s3);
                checkKeys(bucket);
                checkParts(s3);
            }
            try (Snapshot rows = cluster.om().node().store().snapshot()) {
                assertThat(Invariants.violations(rows)).isEmpty();
            }
        }
    }

    @Test
    void dataOfFormatOneMovesToOtherDatanodesLikeNewData() throws IOException {
        unpack("/released/killed.zip", directory);
        Files.delete(directory.resolve("ports.properties"));
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .datanodes(2)
                        .ephemeralPorts()
                        .withoutS3()
                        .set("hdds.heartbeat.interval", "1s")
                        .set("ozone.scm.pipeline.destroy.timeout", "5s")
                        .start();
                OzoneClient client = cluster.client();
                Channels channels = new Channels()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            OzoneBucket bucket = client.bucket("volume1", "bucket1");
            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            String old = cluster.datanode(0).uuid();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(
                            () -> scm.setOperationalState(SetOperationalStateRequest.newBuilder()
                                            .addDatanodes(old)
                                            .setState(OperationalState.DECOMMISSIONING)
                                            .build())
                                    .getDatanodesCount(),
                            count -> count == 1);
            Awaitility.await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
                Departure departure = scm.getDepartures(
                                DepartureRequest.newBuilder().addDatanodes(old).build())
                        .getDepartures(0);
                assertThat(departure.getDatanode().getOperationalState())
                        .as("%s", departure)
                        .isEqualTo(OperationalState.DECOMMISSIONED);
            });
            cluster.killDatanode(0);
            checkKeys(bucket);
        }
    }

    /** Its closed replicas were scanned, and some deletions were under way when it was killed. */
    @Test
    void closedAndOpenContainersOfFormatTwoAreReadWholeAndHealthyAndWrittenOn() throws IOException {
        unpack("/released/containers.zip", directory);
        Files.delete(directory.resolve("ports.properties"));
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .withoutS3()
                        .set("ozone.om.ec.min.key.size", "0")
                        .set("hdds.heartbeat.interval", "1s")
                        .set("hdds.container.report.interval", "1s")
                        .start();
                OzoneClient client = cluster.client();
                Channels channels = new Channels()) {
            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            // The stored pipelines count as open before SCM has accepted the datanodes at their new ports.
            awaitHealthy(scm);
            List<OzoneBucket> buckets = List.of(client.bucket("s3v", "copies"), client.bucket("s3v", "stripes"));
            for (OzoneBucket bucket : buckets) {
                assertThat(bucket.list("", "", "", 0).keys())
                        .extracting(KeyInfo::name)
                        .containsExactly("closed/large", "closed/small", "open/large", "open/small");
                checkContainerKeys(bucket);
                writeKeys(bucket);
            }
            awaitHealthy(scm);
            for (OzoneBucket bucket : buckets) {
                checkContainerKeys(bucket);
            }
            try (Snapshot rows = cluster.om().node().store().snapshot()) {
                assertThat(Invariants.violations(rows)).isEmpty();
            }
        }
    }

    @Test
    void snapshotsUsersLinksAndAppendedFilesOfFormatThreeAreReadWholeAndWrittenOn() throws IOException {
        unpack("/released/features.zip", directory);
        Files.delete(directory.resolve("ports.properties"));
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .datanodes(1)
                        .ephemeralPorts()
                        .set("hdds.heartbeat.interval", "1s")
                        .start();
                OzoneClient client = cluster.client();
                S3Client s3 = s3(cluster)) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            OzoneBucket files = client.bucket("volume1", "files");
            // SCM names the stored address until it has accepted the datanode at its new ports.
            Awaitility.await()
                    .atMost(Duration.ofMinutes(3))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> checkKeys(client.bucket("volume1", "bucket1")));
            checkVersions(s3);
            checkParts(s3);
            checkFiles(files, s3, 5000);
            checkReader(cluster, files);

            writeVersions(s3);
            completeUpload(s3);
            try (OutputStream out = files.files().append("dir/log")) {
                out.write(content("log", 6000), 5000, 1000);
            }
            checkFiles(files, s3, 6000);
            try (Snapshot rows = cluster.om().node().store().snapshot()) {
                assertThat(Invariants.violations(rows)).isEmpty();
            }
        }
    }

    private static void checkFiles(OzoneBucket files, S3Client s3, int logLength) throws IOException {
        assertThat(files.list("dir/", "", "", 0).keys())
                .extracting(KeyInfo::name)
                .contains("dir/log")
                .doesNotContain("dir/deleted");
        var linked = s3.getObjectAsBytes(request -> request.bucket("linked").key("dir/log"));
        assertThat(linked.asByteArray()).isEqualTo(content("log", logLength));
        assertThat(read(files, ".snapshot/monday/dir/log")).isEqualTo(content("log", 3000));
        assertThat(read(files, ".snapshot/monday/dir/deleted")).isEqualTo(content("deleted", 4000));
    }

    /** The policy of the user's group allows one key. */
    private static void checkReader(EmbeddedCluster cluster, OzoneBucket files) throws IOException {
        String[] pair = new String(read(files, "key-pair"), StandardCharsets.US_ASCII).split(" ", 2);
        try (S3Client reader = s3(cluster, pair[0], pair[1])) {
            assertThat(get(reader, "key")).isEqualTo(content("version3", 3000));
            assertThatThrownBy(() -> get(reader, "parts")).hasMessageContaining("Status Code: 403");
        }
    }

    private static void checkContainerKeys(OzoneBucket bucket) throws IOException {
        for (String key : List.of("closed/large", "closed/small", "open/large", "open/small")) {
            int length = key.endsWith("small") ? 4096 : (2 << 20) + 5000;
            assertThat(read(bucket, key)).as(key).isEqualTo(content(bucket.name() + "/" + key, length));
        }
    }

    /** A stored pipeline counts as open before SCM has accepted the only datanode at its new ports. */
    private static void awaitRegistered(EmbeddedCluster cluster) {
        try (Channels channels = new Channels()) {
            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(3))
                    .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                    .untilAsserted(() -> assertThat(scm.listDatanodes(ListDatanodesRequest.getDefaultInstance())
                                    .getDatanodesList())
                            .anyMatch(datanode -> datanode.getHealth() == NodeHealth.HEALTHY));
        }
    }

    private static void awaitHealthy(ScmAdminGrpc.ScmAdminBlockingStub scm) {
        // SCM refuses calls until it leads.
        Awaitility.await()
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    ContainerReportReply report = scm.getContainerReport(ContainerReportRequest.getDefaultInstance());
                    assertThat(report.getCheckedMillis()).isPositive();
                    assertThat(report.getContainers()).isGreaterThanOrEqualTo(4);
                    assertThat(report.getClassesList())
                            .filteredOn(found -> found.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                            .flatExtracting(ContainerHealthCount::getSampleList)
                            .isEmpty();
                });
    }

    private static void checkKeys(OzoneBucket bucket) throws IOException {
        assertThat(bucket.list("", "", "", 0).keys()).extracting(KeyInfo::name).contains("empty", "large", "small");
        assertThat(bucket.list("", "", "", 0).keys()).extracting(KeyInfo::etag).doesNotContain("");
        assertThat(read(bucket, "empty")).isEmpty();
        assertThat(read(bucket, "small")).isEqualTo(content("small", 4096));
        assertThat(read(bucket, "large")).isEqualTo(content("large", 1 << 20));
    }

    private static void writeKeys(OzoneBucket bucket) throws IOException {
        for (int length : new int[] {100, 1 << 20}) {
            byte[] data = content("new", length);
            bucket.put("new", ByteBuffer.wrap(data), PutOptions.DEFAULT);
            assertThat(read(bucket, "new")).isEqualTo(data);
        }
    }

    private static byte[] read(OzoneBucket bucket, String key) throws IOException {
        try (InputStream in = bucket.get(key)) {
            return in.readAllBytes();
        }
    }

    private static void checkVersions(S3Client s3) {
        var listed = s3.listObjectVersions(request -> request.bucket(VERSIONS));
        assertThat(listed.deleteMarkers()).singleElement().satisfies(marker -> {
            assertThat(marker.key()).isEqualTo("deleted");
            assertThat(marker.isLatest()).isTrue();
        });
        List<String> ids = listed.versions().stream()
                .filter(version -> version.key().equals("key"))
                .map(ObjectVersion::versionId)
                .toList();
        assertThat(ids).hasSize(3);
        for (int number = 3; number > 0; number--) {
            String id = ids.get(3 - number);
            var found = s3.getObjectAsBytes(
                    request -> request.bucket(VERSIONS).key("key").versionId(id));
            assertThat(found.asByteArray()).isEqualTo(content("version" + number, 1000 * number));
            assertThat(found.response().metadata()).containsEntry("number", Integer.toString(number));
            assertThat(s3.getObjectTagging(request ->
                                    request.bucket(VERSIONS).key("key").versionId(id))
                            .tagSet())
                    .extracting(Tag::value)
                    .containsExactly(Integer.toString(number));
        }
        assertThat(get(s3, "encrypted")).isEqualTo(content("encrypted", 5000));
    }

    private static void writeVersions(S3Client s3) {
        byte[] data = content("version4", 4000);
        s3.putObject(request -> request.bucket(VERSIONS).key("key"), RequestBody.fromBytes(data));
        assertThat(get(s3, "key")).isEqualTo(data);
        assertThat(s3.listObjectVersions(request -> request.bucket(VERSIONS).prefix("key"))
                        .versions())
                .hasSize(4);
    }

    private static void checkParts(S3Client s3) {
        for (int number = 1; number <= 2; number++) {
            int part = number;
            var found = s3.getObjectAsBytes(
                    request -> request.bucket(VERSIONS).key("parts").partNumber(part));
            assertThat(found.asByteArray()).isEqualTo(content("part" + part, part == 1 ? 5 << 20 : 1 << 20));
            assertThat(found.response().partsCount()).isEqualTo(2);
            assertThat(found.response().metadata()).containsEntry("colour", "green");
        }
    }

    /** Completes the upload that was under way when the cluster ended. */
    private static void completeUpload(S3Client s3) {
        MultipartUpload upload = s3.listMultipartUploads(request -> request.bucket(VERSIONS))
                .uploads()
                .get(0);
        Part part = s3.listParts(
                        request -> request.bucket(VERSIONS).key(upload.key()).uploadId(upload.uploadId()))
                .parts()
                .get(0);
        CompletedPart named = CompletedPart.builder()
                .partNumber(part.partNumber())
                .eTag(part.eTag())
                .build();
        s3.completeMultipartUpload(request -> request.bucket(VERSIONS)
                .key(upload.key())
                .uploadId(upload.uploadId())
                .multipartUpload(parts -> parts.parts(named)));
        assertThat(get(s3, "unfinished")).isEqualTo(content("unfinished", 70_000));
    }

    private static byte[] get(S3Client s3, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(VERSIONS).key(key)).asByteArray();
    }

    /** With the secret that is stored. */
    private static S3Client s3(EmbeddedCluster cluster) {
        return s3(cluster, "released", "released-secret");
    }

    private static S3Client s3(EmbeddedCluster cluster, String accessKey, String secret) {
        return S3Client.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secret)))
                .build();
    }

    /** The same bytes as {@code content} in {@code make.py}. */
    private static byte[] content(String name, int length) {
        StringBuilder lines = new StringBuilder(length + 200);
        for (int line = 0; lines.length() < length; line++) {
            String start = String.format(Locale.ROOT, "%s %08d ", name, line);
            lines.append(start).append(".".repeat(199 - start.length())).append('\n');
        }
        return lines.substring(0, length).getBytes(StandardCharsets.US_ASCII);
    }

    static void unpack(String archive, Path directory) throws IOException {
        try (ZipInputStream in = new ZipInputStream(StoredDataIT.class.getResourceAsStream(archive))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
    }
}
