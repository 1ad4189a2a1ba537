package io.ozone.integration.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketChange;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Shell;
import io.ozone.integration.compatibility.NodeProcess;
import io.ozone.wire.Replication;
import io.ozone.wire.om.RewriteStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A cluster with exactly as many nodes as its code needs loses one under load. Failures are noticed with the timeouts
 * of production; only the freeing of blocks is faster. The nodes' logs stay in {@code target/proof/node-outage}.
 */
@Tag("soak")
@Timeout(1200)
@ResourceLock(ProcessCluster.MACHINE)
final class NodeOutageIT {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);
    private static final String BUCKET = "bucket";

    /** Just below two stripes. The parity of a stripe is as long as its first cell, so short keys take more. */
    private static final int LENGTH = (4 << 20) - 1000;

    /** The store of a volume takes about 5 MB even when it is empty, which must not decide the ratio. */
    private static final int LEAST_KEYS = 80;

    private static final int MOST_KEYS = 300;
    private static final int STEP = 12;

    private static final Map<String, String> SETTINGS = Map.of(
            // A batch has the bytes of two seconds, and must fit into the lease also on a busy machine.
            "ozone.s3g.rewrite.bandwidth", "10MB",
            "ozone.om.rewrite.lease", "60s",
            "ozone.om.block.lease.expire.threshold", "10s",
            "ozone.block.deleting.unused.delay", "5s",
            "ozone.block.deleting.service.interval", "2s",
            "hdds.scm.block.deleting.service.interval", "2s",
            "hdds.datanode.block.deleting.service.interval", "2s");

    @TempDir
    Path disks;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<S3Client> gateways = new ArrayList<>();
    private final ScheduledExecutorService load = Executors.newScheduledThreadPool(3);
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicLong steps = new AtomicLong();

    /** The seeds of the contents of the keys that were acknowledged. */
    private final Map<String, Long> written = new ConcurrentHashMap<>();

    /** The load reads these, so the test leaves them alone. */
    private final List<String> readable = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        load.shutdownNow();
        gateways.forEach(S3Client::close);
        nodes.forEach(NodeProcess::kill);
        network.close();
    }

    @Test
    void threeNodesFailNoRequestAndGetTheirSpaceBack() throws Exception {
        prove(Schemes.parse("rs-2-1"), 1.6);
    }

    @Test
    void fourNodesFailNoRequestAndGetTheirSpaceBack() throws Exception {
        prove(Schemes.parse("rs-2-2"), 2.1);
    }

    private void prove(Replication code, double mostSpace) throws Exception {
        List<String> ozone = JavaCommand.of(JavaCommand.small(), List.of());
        List<Path> homes = start(ozone, code.getFactor());
        NodeProcess lost = nodes.getFirst();
        Settings settings = nodes.get(1).settings();
        try (OzoneClient client = OzoneClient.connect(settings, ClientCredentials.ofMember(settings));
                Rewrites rewrites = new Rewrites(settings)) {
            gateways.getFirst().createBucket(request -> request.bucket(BUCKET));
            client.setBucket("s3v", BUCKET, BucketChange.NONE.withReplication(code));
            OzoneBucket bucket = client.bucket("s3v", BUCKET);
            for (String group : List.of("om", "scm")) {
                await().atMost(LONGEST_WAIT)
                        .untilAsserted(
                                () -> Invocation.output(settings, "admin " + group + " transfer -n " + lost.id()));
            }
            for (S3Client gateway : gateways) {
                var unused = load.scheduleWithFixedDelay(() -> step(gateway), 0, 1, TimeUnit.SECONDS);
            }
            awaitProgress();
            bucket.snapshots().create("before");

            lost.kill();
            awaitProgress();
            List<String> changed = List.of("changed0", "changed1", "changed2", "changed3");
            changed.forEach(key -> put(gateways.getFirst(), key));
            bucket.snapshots().create("during");
            changed.forEach(key -> {
                assertThat(storedAs(bucket, key)).containsOnly(Schemes.THREE_COPIES);
                written.put(".snapshot/during/" + key, written.remove(key));
            });
            changed.subList(0, 2).forEach(key -> put(gateways.getLast(), key));
            changed.subList(2, 4)
                    .forEach(key -> gateways.getLast()
                            .deleteObject(request -> request.bucket(BUCKET).key(key)));
            awaitProgress();

            lost.startAgain(ozone);
            rewrites.awaitStatus("the rewriter begins", status -> status.getRewrittenBytes() > 0);
            awaitProgress();
            while (written.size() < LEAST_KEYS) {
                awaitProgress();
            }
            load.shutdown();
            assertThat(load.awaitTermination(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(failures).isEmpty();

            RewriteStatus done = rewrites.awaitCopied();
            double data = (double) written.size() * LENGTH;
            List<Path> volumes =
                    homes.stream().map(home -> home.resolve("hdds")).toList();
            try {
                await().atMost(LONGEST_WAIT)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() ->
                                assertThat(DiskUse.allocated(volumes) / data).isLessThanOrEqualTo(mostSpace));
            } finally {
                System.out.printf(
                        "%s: %.0f MB of data, %.0f MB rewritten, %d failed copies, longest request %.1f s."
                                + " The volumes take %.3f times the data, their containers %.3f,"
                                + " and the nodes with all logs %.3f%n%s%n",
                        Schemes.name(code),
                        data / 1e6,
                        done.getRewrittenBytes() / 1e6,
                        done.getFailedCopies(),
                        longestNanos.get() / 1e9,
                        DiskUse.allocated(volumes) / data,
                        DiskUse.ofContainers(volumes) / data,
                        DiskUse.allocated(homes) / data,
                        Shell.tryRun(
                                        "du",
                                        "--max-depth=2",
                                        "--threshold=1M",
                                        "-m",
                                        homes.get(1).toString())
                                .output());
            }
            for (String key : written.keySet()) {
                assertThat(storedAs(bucket, key)).as(key).containsOnly(code);
                read(gateways.getFirst(), key);
            }
        }
    }

    /** Returns the nodes' directories. The first node gets no requests. */
    private List<Path> start(List<String> ozone, int count) throws IOException {
        Path logs = Path.of("target", "proof", "node-outage", count + "-nodes").toAbsolutePath();
        Daemon.delete(logs);
        Files.createDirectories(logs);
        List<String> addresses = IntStream.range(0, count)
                .mapToObj(number -> network.connect("node" + number))
                .toList();
        addresses.forEach(
                address -> nodes.add(new NodeProcess(ozone, address, addresses.subList(0, 3), disks, logs, SETTINGS)));
        nodes.forEach(NodeProcess::awaitReady);
        nodes.subList(0, 3).forEach(node -> node.awaitDatanodes(count));
        nodes.subList(1, count)
                .forEach(node -> gateways.add(S3Client.builder()
                        .endpointOverride(node.s3Endpoint())
                        .region(Region.US_EAST_1)
                        .forcePathStyle(true)
                        .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                        .overrideConfiguration(
                                configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                        .credentialsProvider(StaticCredentialsProvider.create(
                                AwsBasicCredentials.create(S3Load.ACCESS_KEY, S3Load.SECRET_KEY)))
                        .build()));
        return addresses.stream().map(disks::resolve).toList();
    }

    private void step(S3Client gateway) {
        try {
            long number = writes.incrementAndGet();
            if (readable.size() < MOST_KEYS) {
                put(gateway, "key" + number);
                readable.add("key" + number);
            }
            read(gateway, readable.get(new Random(number).nextInt(readable.size())));
            steps.incrementAndGet();
        } catch (RuntimeException | AssertionError e) {
            failures.add(e);
        }
    }

    private void awaitProgress() {
        long goal = steps.get() + STEP;
        await().atMost(LONGEST_WAIT).until(() -> steps.get() >= goal || !failures.isEmpty());
        assertThat(failures).isEmpty();
    }

    private void put(S3Client gateway, String key) {
        long seed = writes.incrementAndGet();
        RequestBody body = RequestBody.fromBytes(Content.of(seed, LENGTH));
        timed(() -> gateway.putObject(request -> request.bucket(BUCKET).key(key), body));
        written.put(key, seed);
    }

    private void read(S3Client gateway, String key) {
        byte[] found = timed(() -> gateway.getObjectAsBytes(
                        request -> request.bucket(BUCKET).key(key)))
                .asByteArrayUnsafe();
        assertThat(Arrays.mismatch(found, Content.of(written.get(key), LENGTH)))
                .as(key)
                .isEqualTo(-1);
    }

    private <T> T timed(Supplier<T> request) {
        long start = System.nanoTime();
        T response = request.get();
        longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
        return response;
    }

    private static List<Replication> storedAs(OzoneBucket bucket, String key) {
        return bucket.lookup(key).locations().stream()
                .map(location -> location.getPipeline().getReplication())
                .toList();
    }
}
