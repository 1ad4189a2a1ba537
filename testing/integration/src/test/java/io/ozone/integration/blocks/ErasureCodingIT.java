package io.ozone.integration.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.ClientSettings;
import io.ozone.client.DataChecksum;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.integration.security.AuditIT;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.StorageClass;

/** Erasure-coded keys on seven datanodes. The tests share the cluster, and the later ones harm it. */
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ErasureCodingIT {
    private static final Replication CODE = Schemes.parse("rs-3-2-512k");
    private static final int CELL = 512 << 10;
    private static final int STRIPE = 3 * CELL;
    private static final int LEAST_STRIPED = 100;

    private final Random random = new Random(1);
    private final Channels channels = new Channels();
    private final Map<String, Integer> lengths = new TreeMap<>();
    private EmbeddedCluster cluster;
    private OzoneClient client;
    private OzoneBucket bucket;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(7)
                .set("ozone.om.ec.min.key.size", Integer.toString(LEAST_STRIPED))
                .set("ozone.client.stream.buffer.max.size", "8MB")
                .set("ozone.scm.ratis.pipeline.limit", "1")
                .set("ozone.scm.pipeline.owner.container.count", "1")
                .set("hdds.heartbeat.interval", "1s")
                .set("ozone.scm.heartbeat.thread.interval", "500ms")
                .set("ozone.scm.stale.node.interval", "6s")
                .set("ozone.scm.dead.node.interval", "8s")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.createVolume("v1", VolumeOptions.DEFAULT);
        client.createBucket("v1", "b1", BucketOptions.DEFAULT.withReplication(CODE));
        bucket = client.bucket("v1", "b1");
        for (int edge : List.of(4096, 2 * 4096, 3 * 4096, CELL, STRIPE, STRIPE + 4096, 2 * STRIPE, 9 << 20)) {
            IntStream.rangeClosed(edge - 1, edge + 1).forEach(length -> put("key" + length, length, CODE));
        }
        put("shortest", LEAST_STRIPED, CODE);
    }

    @AfterAll
    void stop() {
        channels.close();
        client.close();
        cluster.close();
    }

    private void put(String key, int length, Replication replication) {
        bucket.put(key, ByteBuffer.wrap(Content.of(length, length)), PutOptions.DEFAULT.withReplication(replication));
        lengths.put(key, length);
    }

    private void readAll() throws IOException {
        try (OzoneClient fresh = cluster.client()) {
            OzoneBucket same = fresh.bucket("v1", "b1");
            for (Map.Entry<String, Integer> key : lengths.entrySet()) {
                byte[] content = Content.of(key.getValue(), key.getValue());
                KeyInfo info = same.lookup(key.getKey());
                assertChecksums(same.checksums(info), ByteBuffer.wrap(content));
                for (int i = 0; i < 4; i++) {
                    int from = i == 0 ? 0 : random.nextInt(content.length);
                    int to = i == 0
                            ? content.length
                            : from + 1 + random.nextInt(Math.min(content.length - from, 200 << (5 * i)));
                    try (InputStream in = same.get(info, from, to - from)) {
                        assertThat(Arrays.mismatch(in.readAllBytes(), Arrays.copyOfRange(content, from, to)))
                                .as("%s from %d to %d", key, from, to)
                                .isEqualTo(-1);
                    }
                }
            }
        }
    }

    private static void assertChecksums(List<DataChecksum> pieces, ByteBuffer content) {
        for (DataChecksum piece : pieces) {
            assertThat(piece.checksum().getValues().size()).isPositive();
            Checksums.verify(piece.checksum(), content.slice(content.position(), (int) piece.length()), "a cell");
            content.position(content.position() + (int) piece.length());
        }
        assertThat(content.remaining()).isZero();
    }

    @Test
    @Order(0)
    void aBlockGrowsByWholeStripesWhenMemoryIsShort() throws IOException {
        int length = 5 * STRIPE + 77;
        try (OzoneClient tight =
                OzoneClient.connect(cluster.clientSettings().with(ClientSettings.WRITE_MEMORY, "300KB"))) {
            tight.bucket("v1", "b1").write("grown", PutOptions.DEFAULT, out -> out.write(Content.of(length, length)));
        }
        assertThat(bucket.lookup("grown").locations())
                .singleElement()
                .matches(location -> location.getBlock().getLaterSegments() == 5);
        // The later tests read it, also with lost and computed shards.
        lengths.put("grown", length);
    }

    @Test
    @Order(1)
    void everySizeAroundTheEdgeOfAStripeReadsBackAndCountsWithItsParity() throws IOException {
        readAll();

        long bytes = lengths.values().stream().mapToLong(length -> length).sum();
        assertThat(client.bucketInfo("v1", "b1").usedBytes())
                .isBetween(bytes * 5 / 3, bytes * 5 / 3 + lengths.size() * 8192L);
    }

    @Test
    @Order(2)
    void aShortKeyIsKeptInCopiesAlsoWhenItsLengthIsNotAnnounced() throws IOException {
        for (int length : List.of(LEAST_STRIPED - 1, LEAST_STRIPED)) {
            byte[] content = Content.of(1, length);
            Replication expected = length < LEAST_STRIPED ? Schemes.THREE_COPIES : CODE;

            assertThat(bucket.put("whole", ByteBuffer.wrap(content), PutOptions.DEFAULT)
                            .replication())
                    .isEqualTo(expected);
            assertThat(bucket.write("streamed", PutOptions.DEFAULT, out -> out.write(content))
                            .replication())
                    .isEqualTo(expected);
            assertThat(bucket.get("streamed")).hasBinaryContent(content);
        }
    }

    @Test
    @Order(2)
    void aDatanodeRefusesRequestsForAnotherReplicaIndex() {
        BlockLocation block = bucket.lookup("key" + STRIPE).locations().get(0);
        Datanode member = block.getPipeline().getMembers(0);
        int own = block.getPipeline().getReplicaIndexes(0);
        DatanodeDataGrpc.DatanodeDataBlockingStub data =
                DatanodeDataGrpc.newBlockingStub(channels.to(member.getHost() + ":" + member.getDataPort()));
        ReadRequest.Builder read =
                ReadRequest.newBuilder().setBlock(block.getBlock()).setLength(1);
        assertThat(data.read(read.setReplicaIndex(own).build()).next().getData().size())
                .isPositive();

        for (int other : List.of(0, own % 5 + 1)) {
            assertThatThrownBy(
                            () -> data.read(read.setReplicaIndex(other).build()).next())
                    .hasMessageContaining("not index " + other);
            assertThatThrownBy(() -> data.write(WriteRequest.newBuilder()
                            .setPipelineId(block.getPipeline().getId())
                            .setBlock(block.getBlock().getId())
                            .setEndOfBlock(true)
                            .setStripes(Stripes.getDefaultInstance())
                            .setReplicaIndex(other)
                            .build()))
                    .hasMessageContaining("shards of index " + own);
        }
    }

    @Test
    @Order(2)
    void s3AndTheCommandLineChooseACode(@TempDir Path files) throws IOException {
        byte[] content = Content.of(1, (5 << 20) + 1);
        Settings settings = cluster.clientSettings();
        client.createVolume("s3v", VolumeOptions.DEFAULT);
        Invocation.output(settings, "sh bucket create s3v/coded --user anna --type EC --replication rs-3-2-512k");
        Invocation.output(settings, "sh key put s3v/coded/file " + Files.write(files.resolve("file"), content));
        assertThat(Invocation.output(settings, "sh key info s3v/coded/file")).containsIgnoringCase("rs-3-2-512k");

        client.setS3Secret("anna", AuditIT.SECRET, "anna");
        try (S3Client s3 = AuditIT.s3Client(cluster)) {
            s3.createBucket(request -> request.bucket("plain"));
            s3.putObject(
                    request -> request.bucket("plain")
                            .key("whole")
                            .storageClass(StorageClass.STANDARD_IA)
                            .metadata(Map.of("storage-config", "rs-3-2-512k")),
                    RequestBody.fromBytes(content));
            String upload = s3.createMultipartUpload(
                            request -> request.bucket("coded").key("parts"))
                    .uploadId();
            List<CompletedPart> parts = new ArrayList<>();
            for (byte[] bytes :
                    List.of(Arrays.copyOf(content, 5 << 20), Arrays.copyOfRange(content, 5 << 20, content.length))) {
                int number = parts.size() + 1;
                String tag = s3.uploadPart(
                                request -> request.bucket("coded")
                                        .key("parts")
                                        .uploadId(upload)
                                        .partNumber(number),
                                RequestBody.fromBytes(bytes))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }
            s3.completeMultipartUpload(request ->
                    request.bucket("coded").key("parts").uploadId(upload).multipartUpload(all -> all.parts(parts)));

            Map.of("file", "coded", "parts", "coded", "whole", "plain").forEach((key, in) -> {
                ResponseBytes<GetObjectResponse> object =
                        s3.getObjectAsBytes(request -> request.bucket(in).key(key));
                assertThat(object.response().storageClass()).isEqualTo(StorageClass.STANDARD_IA);
                assertThat(Arrays.mismatch(object.asByteArray(), content)).isEqualTo(-1);
            });
        }
    }

    @Test
    @Order(3)
    void aPowerFailureOfAllDatanodesLosesNothing() throws IOException {
        put("xor", STRIPE + 5, Schemes.parse("xor-2-1"));
        IntStream.range(0, cluster.datanodes()).forEach(cluster::killDatanode);
        IntStream.range(0, cluster.datanodes()).parallel().forEach(cluster::startDatanode);
        // After a slow restart SCM takes them for dead, and knows none of their replicas until they report.
        ScmAdminGrpc.ScmAdminBlockingStub scm =
                ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
        Awaitility.await()
                .untilAsserted(() -> assertThat(scm.listDatanodes(ListDatanodesRequest.getDefaultInstance())
                                .getDatanodesList())
                        .allMatch(datanode -> datanode.getHealth() == NodeHealth.HEALTHY));

        readAll();
    }

    @Test
    @Order(4)
    void twoLostDatanodesStopNoWriteOrReadAndTheirIndexesAreComputedAgain() throws IOException {
        // That code survives only one loss.
        lengths.remove("xor");
        int length = 7 << 20;
        byte[] content = Content.of(length, length);
        Pipeline pipeline = bucket.lookup("key" + STRIPE).locations().get(0).getPipeline();
        List<String> lost = Stream.of(1, 3)
                .map(index -> pipeline.getMembers(
                                pipeline.getReplicaIndexesList().indexOf(index))
                        .getUuid())
                .toList();
        bucket.write("interrupted", PutOptions.DEFAULT, out -> {
            out.write(content, 0, 2 * STRIPE);
            kill(cluster, lost);
            out.write(content, 2 * STRIPE, length - 2 * STRIPE);
        });
        lengths.put("interrupted", length);
        readAll();

        awaitRepair(cluster, lengths.keySet().stream().map(bucket::lookup).toList(), lost);
        // Of that pipeline's own replicas, only one is left.
        kill(
                cluster,
                pipeline.getMembersList().stream()
                        .map(Datanode::getUuid)
                        .filter(uuid -> !lost.contains(uuid))
                        .limit(2)
                        .toList());
        readAll();
    }

    /** Waits until other datanodes than the lost ones have each index of the keys, which have the same code. */
    static void awaitRepair(EmbeddedCluster cluster, List<KeyInfo> keys, List<String> lost) {
        Set<Long> containers = keys.stream()
                .flatMap(key -> key.locations().stream())
                .map(block -> block.getBlock().getId().getContainerId())
                .collect(Collectors.toSet());
        List<Integer> indexes = IntStream.rangeClosed(
                        1, keys.get(0).replication().getFactor())
                .boxed()
                .toList();
        try (Channels channels = new Channels()) {
            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(scm.inspectContainers(InspectContainersRequest.newBuilder()
                                            .addAllIds(containers)
                                            .build())
                                    .getContainersList())
                            .hasSameSizeAs(containers)
                            .allSatisfy(container -> assertThat(container.getReplicasList())
                                    .filteredOn(replica ->
                                            !lost.contains(replica.getDatanode().getUuid()))
                                    .extracting(replica -> replica.getReport().getReplicaIndex())
                                    .containsExactlyInAnyOrderElementsOf(indexes)));
        }
    }

    static void kill(EmbeddedCluster cluster, List<String> uuids) {
        IntStream.range(0, cluster.datanodes())
                .filter(i -> cluster.datanode(i) != null
                        && uuids.contains(cluster.datanode(i).uuid()))
                .forEach(cluster::killDatanode);
    }
}
