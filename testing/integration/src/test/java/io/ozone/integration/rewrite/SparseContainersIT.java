package io.ozone.integration.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Channels;
import io.ozone.harness.Content;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Few keys of each round survive, so without the rewriter nearly every container would stay. */
@Tag("soak")
@Timeout(900)
@ResourceLock(ProcessCluster.MACHINE)
final class SparseContainersIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    private static final int ROUNDS = 50;
    private static final int KEYS = 100;
    private static final int ONE_IN = 20;
    private static final int LENGTH = 64 << 10;
    private static final long CONTAINER_BYTES = 2 << 20;
    private static final long LIVE_BYTES = (long) ROUNDS * KEYS / ONE_IN * LENGTH;

    /** A sweep waits for ten sparse containers, and clients and the rewriter have some open ones. */
    private static final long SPARE_CONTAINERS = 9 + 8;

    @TempDir
    Path directory;

    @Test
    void containersAndBytesFollowTheLiveData() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .set("hdds.heartbeat.interval", "200ms")
                        .set("ozone.scm.container.size", CONTAINER_BYTES + "B")
                        .set("ozone.scm.block.size", "128KB")
                        .set("ozone.scm.container.sparse.age", "5s")
                        .set("ozone.om.rewrite.sweep.interval", "2s")
                        .set("ozone.om.rewrite.lease", "20s")
                        .set("ozone.om.block.lease.expire.threshold", "5s")
                        .set("ozone.block.deleting.unused.delay", "0s")
                        .set("ozone.block.deleting.service.interval", "500ms")
                        .set("hdds.scm.block.deleting.service.interval", "500ms")
                        .set("hdds.datanode.block.deleting.service.interval", "500ms")
                        .start();
                OzoneClient client = cluster.client();
                Rewrites rewrites = new Rewrites(cluster.clientSettings());
                Channels channels = new Channels()) {
            cluster.awaitWritable(LONGEST_WAIT);
            client.createVolume("volume", VolumeOptions.DEFAULT);
            client.createBucket("volume", "bucket", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("volume", "bucket");
            for (int round = 0; round < ROUNDS; round++) {
                List<Integer> keys = IntStream.range(round * KEYS, (round + 1) * KEYS)
                        .boxed()
                        .toList();
                keys.parallelStream()
                        .forEach(key ->
                                bucket.put("key" + key, ByteBuffer.wrap(Content.of(key, LENGTH)), PutOptions.DEFAULT));
                bucket.deleteAll(keys.stream()
                        .filter(key -> key % ONE_IN != 0)
                        .map(key -> "key" + key)
                        .toList());
            }

            ScmAdminGrpc.ScmAdminBlockingStub scm =
                    ScmAdminGrpc.newBlockingStub(channels.to(cluster.address("scm.client")));
            List<Path> disks = DiskUse.dataOf(cluster);
            long mostContainers = LIVE_BYTES / CONTAINER_BYTES + SPARE_CONTAINERS;
            try {
                await().atMost(LONGEST_WAIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                    assertThat(rewrites.status().getRows()).isZero();
                    assertThat(scm.getContainerReport(ContainerReportRequest.getDefaultInstance())
                                    .getContainers())
                            .isLessThanOrEqualTo(mostContainers);
                    assertThat(DiskUse.ofContainers(disks)).isLessThan(3 * LIVE_BYTES * 5 / 4);
                    assertThat(DiskUse.ofContainersWithHoles(disks)).isLessThan(3 * mostContainers * CONTAINER_BYTES);
                });
            } finally {
                System.out.printf(
                        "%.1f MB live, %.1f MB rewritten. Containers: %s; SCM's report counts %d."
                                + " They take %.1f MB, %.1f MB with their holes, and the volumes %.1f MB%n",
                        LIVE_BYTES / 1e6,
                        rewrites.status().getRewrittenBytes() / 1e6,
                        states(scm).stream().collect(Collectors.groupingBy(state -> state, Collectors.counting())),
                        scm.getContainerReport(ContainerReportRequest.getDefaultInstance())
                                .getContainers(),
                        DiskUse.ofContainers(disks) / 1e6,
                        DiskUse.ofContainersWithHoles(disks) / 1e6,
                        DiskUse.allocated(disks) / 1e6);
            }
            assertThat(states(scm)).as("all containers that there ever were").hasSizeGreaterThan((int)
                    (2 * mostContainers));
            for (int key = 0; key < ROUNDS * KEYS; key += ONE_IN) {
                try (InputStream in = bucket.get("key" + key)) {
                    assertThat(in).hasBinaryContent(Content.of(key, LENGTH));
                }
            }
        }
    }

    private static List<ContainerState> states(ScmAdminGrpc.ScmAdminBlockingStub scm) {
        ListContainersReply page = scm.listContainers(
                ListContainersRequest.newBuilder().setLimit(1000).build());
        assertThat(page.getTruncated()).isFalse();
        return page.getContainersList().stream()
                .map(container -> container.getRow().getState())
                .toList();
    }
}
