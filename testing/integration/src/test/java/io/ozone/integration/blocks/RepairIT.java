package io.ozone.integration.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Channels;
import io.ozone.harness.Content;
import io.ozone.harness.LiveFiles;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Datanodes lose disks and data while objects are written, and SCM has new copies made. */
@Timeout(600)
final class RepairIT {
    private static final int LENGTH = 200_000;

    @TempDir
    Path directory;

    private final Map<String, Integer> written = new ConcurrentHashMap<>();
    private final AtomicInteger next = new AtomicInteger();

    @Test
    void everyContainerHasAllCopiesAgainAfterADatanodeLostItsDisks() throws Exception {
        try (EmbeddedCluster cluster = smallContainers(5)
                        .set("ozone.scm.stale.node.interval", "4s")
                        .set("ozone.scm.dead.node.interval", "8s")
                        .set("ozone.scm.pipeline.destroy.timeout", "10s")
                        .start();
                OzoneClient client = cluster.client();
                Channels channels = new Channels()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("v1", "b1");
            put(bucket, 200);

            AtomicBoolean enough = new AtomicBoolean();
            CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
                while (!enough.get()) {
                    put(bucket, 1);
                }
            });
            cluster.killDatanode(1);
            wipe(directory.resolve("datanode2"));
            cluster.startDatanode(1);
            Awaitility.await().until(() -> written.size() > 300);
            enough.set(true);
            load.join();

            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            awaitHealth(scm);
            // Of three copies on five datanodes, one is on these three.
            cluster.killDatanode(0);
            cluster.killDatanode(4);
            readAll(bucket);
            cluster.startDatanode(0);
            cluster.startDatanode(4);
            awaitHealth(scm);

            String leaving = cluster.datanode(3).uuid();
            BlockCommands.runAll(cluster.clientSettings(), closedContainer(scm), leaving);
            scm.setOperationalState(SetOperationalStateRequest.newBuilder()
                    .addDatanodes(leaving)
                    .setState(OperationalState.DECOMMISSIONING)
                    .build());
            // If SCM has withdrawn the deletion of a surplus replica, it does not count that replica for two minutes.
            Awaitility.await().atMost(Duration.ofMinutes(4)).untilAsserted(() -> {
                Departure departure = scm.getDepartures(DepartureRequest.newBuilder()
                                .addDatanodes(leaving)
                                .build())
                        .getDepartures(0);
                assertThat(departure.getDatanode().getOperationalState())
                        .as("%s", departure)
                        .isEqualTo(OperationalState.DECOMMISSIONED);
            });
            cluster.killDatanode(3);
            awaitHealth(scm);
        }
    }

    /** The only place for the new copy is the datanode that has the damaged one. */
    @Test
    void aDamagedReplicaIsReplacedInAClusterOfThree() throws Exception {
        try (EmbeddedCluster cluster = smallContainers(3)
                        .set("hdds.container.scrub.data.scan.interval", "1s")
                        .set("hdds.scm.command.resend.interval", "2s")
                        .set("hdds.scm.replication.under.replicated.interval", "2s")
                        .set("ozone.scm.pipeline.destroy.timeout", "10s")
                        .start();
                OzoneClient client = cluster.client();
                Channels channels = new Channels()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("v1", "b1");
            put(bucket, 200);
            // Files come and go while a test looks at them.
            List<Path> damaged = Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(() -> closed(directory.resolve("datanode1")), found -> !found.isEmpty());
            for (Path descriptor : damaged) {
                Path file = Path.of(descriptor.toString().replace(".container", ".data"));
                byte[] data = Files.readAllBytes(file);
                Arrays.fill(data, (byte) 1);
                Files.write(file, data, StandardOpenOption.WRITE);
            }
            readAll(bucket);
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(damaged).allMatch(RepairIT::isCopy));

            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            awaitHealth(scm);
            cluster.killDatanode(1);
            cluster.killDatanode(2);
            readAll(bucket);
        }
    }

    private static long closedContainer(ScmAdminGrpc.ScmAdminBlockingStub scm) {
        ListContainersRequest closed = ListContainersRequest.newBuilder()
                .setState(ContainerState.CONTAINER_CLOSED)
                .setLimit(100)
                .build();
        return Awaitility.await("a closed container")
                .until(
                        () -> scm.listContainers(closed).getContainersList().stream()
                                .filter(container -> container.getRow().getKeyCount() > 0)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .getRow()
                .getId();
    }

    private void readAll(OzoneBucket bucket) throws IOException {
        for (Map.Entry<String, Integer> key : written.entrySet()) {
            try (InputStream in = bucket.get(key.getKey())) {
                assertThat(in.readAllBytes()).isEqualTo(Content.of(key.getValue(), LENGTH));
            }
        }
    }

    /** Descriptors of a datanode's closed replicas. */
    private static List<Path> closed(Path home) throws IOException {
        return LiveFiles.find(home, ".container").stream()
                .filter(file -> text(file).contains("state: CONTAINER_CLOSED"))
                .toList();
    }

    private static boolean isCopy(Path descriptor) {
        // A replica that was written here has the same line, without a value.
        return text(descriptor).lines().anyMatch(line -> line.matches("origin: \\S+"));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private EmbeddedCluster.Builder smallContainers(int datanodes) {
        return EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .withoutS3()
                .datanodes(datanodes)
                .set("ozone.scm.container.size", "8MB")
                .set("hdds.heartbeat.interval", "1s")
                .set("ozone.scm.heartbeat.thread.interval", "500ms");
    }

    private void put(OzoneBucket bucket, int count) {
        for (int i = 0; i < count; i++) {
            int number = next.incrementAndGet();
            bucket.put("key" + number, ByteBuffer.wrap(Content.of(number, LENGTH)), PutOptions.DEFAULT);
            written.put("key" + number, number);
        }
    }

    private static void awaitHealth(ScmAdminGrpc.ScmAdminBlockingStub scm) {
        Awaitility.await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            ContainerReportReply report = scm.getContainerReport(
                    ContainerReportRequest.newBuilder().setSample(3).build());
            assertThat(report.getContainers()).isPositive();
            assertThat(report.getCheckedMillis()).isPositive();
            assertThat(report.getClassesList())
                    .filteredOn(found -> found.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                    .filteredOn(found -> found.getCount() > 0)
                    .flatExtracting(ContainerHealthCount::getSampleList)
                    .isEmpty();
        });
    }

    private static void wipe(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
