package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketOptions;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.Content;
import io.ozone.harness.Repository;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Shell;
import io.ozone.harness.process.Spawner;
import io.ozone.harness.store.ForeignStore;
import io.ozone.harness.store.Minio;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.Remote;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * How fast a mirror imports from MinIO, beside {@code rclone copy} into the same cluster with as many keys at a time.
 * They take turns in going first. A mirror's time lasts from its creation to the end of its first copy, so it includes
 * the wait for a gateway and the survey.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs minio rclone'")
@Timeout(value = 12, unit = TimeUnit.HOURS)
final class ImportFiguresIT {
    private static final int SMALL_OBJECTS = Integer.getInteger("figures.objects", 10_000);
    private static final int LARGE_OBJECTS = Integer.getInteger("figures.large", 16);
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 2);
    private static final int THREADS = 16;
    private static final int SMALL_BYTES = 4 << 10;
    private static final int LARGE_BYTES = 64 << 20;

    /** As the AWS CLI uploads. */
    private static final int PART_BYTES = 8 << 20;

    private static final Duration LONGEST_COPY = Duration.ofHours(6);
    private static final Path RCLONE = Repository.cache().resolve("rclone/bin/rclone");
    private static final AwsBasicCredentials KEY = ForeignStore.KEY;

    /** @param cpuSeconds of the cluster and of rclone, without MinIO */
    private record Cost(double seconds, double cpuSeconds, long sourceCalls) {
        Cost plus(Cost other) {
            return new Cost(seconds + other.seconds, cpuSeconds + other.cpuSeconds, sourceCalls + other.sourceCalls);
        }
    }

    private final Minio minio = new Minio();

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private OzoneClient client;
    private Mirrors mirrors;
    private int copies;

    static boolean isInstalled() {
        return Minio.isInstalled() && Files.isExecutable(RCLONE);
    }

    @BeforeEach
    void start() throws Exception {
        minio.start(directory.resolve("minio"));
        cluster = ProcessCluster.in(directory.resolve("cluster"))
                .shape(new Shape(1, 1, 3, 1))
                .jvm(JavaCommand.production())
                .defaultTiming()
                .with("ozone.s3g.remote.networks", "127.0.0.0/8")
                .with("ozone.s3g.mirror.threads", Integer.toString(THREADS))
                // A gateway looks for new mirrors six times in an interval.
                .with("ozone.s3g.mirror.interval", "2s")
                .start();
        client = cluster.client();
        client.createVolume("s3v", VolumeOptions.DEFAULT);
        client.setS3Secret(KEY.accessKeyId(), KEY.secretAccessKey(), "");
        mirrors = client.mirrors("s3v");
    }

    private void register(URI source) {
        mirrors.setRemote(Remote.newBuilder()
                .setName("source")
                .setEndpoint(source.toString())
                .setRegion("us-east-1")
                .setAccessId(KEY.accessKeyId())
                .setSecret(KEY.secretAccessKey())
                .build());
    }

    @AfterEach
    void stop() throws IOException {
        try (Minio _ = minio;
                ProcessCluster _ = cluster) {
            client.close();
        }
    }

    @Test
    void rates() throws Exception {
        register(minio.endpoint());
        fill("small", SMALL_OBJECTS, SMALL_BYTES);
        compare("4 KB (warm-up)", "small", SMALL_OBJECTS, SMALL_BYTES, 1);
        compare("4 KB", "small", SMALL_OBJECTS, SMALL_BYTES, ROUNDS);
        int few = Math.ceilDiv(LARGE_OBJECTS, 4);
        fill("few", few, LARGE_BYTES);
        compare("64 MB (warm-up)", "few", few, LARGE_BYTES, 1);
        fill("large", LARGE_OBJECTS, LARGE_BYTES);
        compare("64 MB", "large", LARGE_OBJECTS, LARGE_BYTES, ROUNDS);
    }

    /**
     * The source is a bucket of the same cluster, with empty objects, because filling MinIO would take too long.
     * Each sample collects the gateway's garbage, so these imports are not timed.
     */
    @Test
    @EnabledIfSystemProperty(named = "figures.keys", matches = "\\d+")
    void heap() {
        register(gateway());
        for (int keys : List.of(Integer.getInteger("figures.keys") / 10, Integer.getInteger("figures.keys"))) {
            String source = "keys" + keys;
            client.createBucket(
                    "s3v",
                    source,
                    BucketOptions.DEFAULT.withOwner(KEY.accessKeyId()).withLayout(BucketLayout.OBJECT_STORE));
            EmptyKeys.fill(client.bucket("s3v", source), keys);
            LongSummaryStatistics heaps = new LongSummaryStatistics();
            mirror(source, nextBucket(), state -> {
                if (state.getRunning().getCopiedVersions() > heaps.getCount() * keys / 10) {
                    heaps.accept(liveHeapBytes());
                }
            });
            Figures.note(
                    "import of %,d keys: the gateway's live heap is %.1f to %.1f MB in %d samples",
                    keys, heaps.getMin() / 1e6, heaps.getMax() / 1e6, heaps.getCount());
        }
    }

    private void compare(String name, String bucket, int objects, int bytes, int rounds) throws Exception {
        Cost ofMirror = new Cost(0, 0, 0);
        Cost ofRclone = ofMirror;
        for (int turn = 0; turn < 2 * rounds; turn++) {
            String copy = nextBucket();
            if (turn % 4 == 0 || turn % 4 == 3) {
                ofMirror = ofMirror.plus(measure(() -> {
                    mirror(bucket, copy, _ -> {});
                    return Duration.ZERO;
                }));
            } else {
                client.createBucket("s3v", copy, BucketOptions.DEFAULT.withOwner(KEY.accessKeyId()));
                ofRclone = ofRclone.plus(measure(() -> rclone(bucket, copy)));
            }
            assertThat(bytesIn(copy)).isEqualTo((long) objects * bytes);
        }
        note(name, "mirror", ofMirror, objects * rounds, bytes);
        note(name, "rclone", ofRclone, objects * rounds, bytes);
        Figures.note(
                "import of %s: the mirror has %.2f times rclone's rate", name, ofRclone.seconds / ofMirror.seconds);
    }

    private static void note(String name, String tool, Cost cost, int objects, int bytes) {
        Figures.note(
                "import of %s, %s: %.1f objects/s, %.1f MB/s; each object takes %.2f ms of CPU and %.2f calls to MinIO",
                name,
                tool,
                objects / cost.seconds,
                1e-6 * objects * bytes / cost.seconds,
                1e3 * cost.cpuSeconds / objects,
                (double) cost.sourceCalls / objects);
    }

    /** @param copy returns the CPU time that it has used outside the cluster */
    private Cost measure(Callable<Duration> copy) throws Exception {
        long calls = minio.countCalls();
        Duration cpu = clusterCpu();
        long begun = System.nanoTime();
        Duration own = copy.call();
        double seconds = (System.nanoTime() - begun) / 1e9;
        return new Cost(seconds, clusterCpu().minus(cpu).plus(own).toNanos() / 1e9, minio.countCalls() - calls);
    }

    private Duration clusterCpu() {
        return cluster.all().stream().map(Daemon::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    private String nextBucket() {
        return "copy" + ++copies;
    }

    private void mirror(String bucket, String copy, Consumer<MirrorState> observer) {
        CreateMirrorCommand.Builder command =
                CreateMirrorCommand.newBuilder().setRemote("source").setSourceBucket(bucket);
        command.getCreateBuilder().setOwner(KEY.accessKeyId());
        mirrors.create(copy, command);
        MirrorState done = await().atMost(LONGEST_COPY)
                // More frequent calls would take CPU time from the mirror alone.
                .pollInterval(Duration.ofMillis(250))
                .pollInSameThread()
                .until(() -> mirrors.find(copy).orElseThrow().getState(), state -> {
                    observer.accept(state);
                    return state.hasCopied() || !state.getObstacle().isEmpty();
                });
        mirrors.change(copy, ChangeMirrorCommand.newBuilder().setPaused(true));
        assertThat(done.getObstacle()).isEmpty();
        assertThat(done.getCopied().getFindingsList()).isEmpty();
    }

    private Duration rclone(String bucket, String copy) throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of(
                "HOME", directory.toString(),
                "RCLONE_CONFIG", "/dev/null",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CA_BUNDLE", "",
                "RCLONE_S3_ACCESS_KEY_ID", KEY.accessKeyId(),
                "RCLONE_S3_SECRET_ACCESS_KEY", KEY.secretAccessKey(),
                "RCLONE_S3_REGION", "us-east-1"));
        // With this provider, rclone uses ListObjectsV2 and believes the ETags of uploads. Ozone supports both.
        Map.of("FROM", minio.endpoint(), "TO", gateway()).forEach((name, endpoint) -> {
            environment.put("RCLONE_CONFIG_" + name + "_TYPE", "s3");
            environment.put("RCLONE_CONFIG_" + name + "_PROVIDER", "Minio");
            environment.put("RCLONE_CONFIG_" + name + "_ENDPOINT", endpoint.toString());
        });
        Path log = directory.resolve(copy + ".log");
        Process rclone = Spawner.start(
                List.of(
                        RCLONE.toString(),
                        "copy",
                        "--transfers=" + THREADS,
                        "--checkers=" + THREADS,
                        "--s3-no-check-bucket",
                        "from:" + bucket,
                        "to:" + copy),
                environment,
                log);
        Duration cpu = Duration.ZERO;
        // A process that has exited shows no CPU time.
        while (!rclone.waitFor(50, TimeUnit.MILLISECONDS)) {
            cpu = rclone.info().totalCpuDuration().orElse(cpu);
        }
        assertThat(rclone.exitValue()).as(Files.readString(log)).isZero();
        return cpu;
    }

    private URI gateway() {
        return cluster.s3Endpoints().getFirst();
    }

    private long bytesIn(String bucket) {
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(gateway())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(KEY))
                .build()) {
            return s3.listObjectsV2Paginator(request -> request.bucket(bucket)).contents().stream()
                    .mapToLong(object -> object.size())
                    .sum();
        }
    }

    private static long liveHeapBytes() {
        ProcessHandle gateway = ProcessHandle.current()
                .children()
                .filter(child ->
                        List.of(child.info().arguments().orElse(new String[0])).contains(Role.GATEWAY.command()))
                .findFirst()
                .orElseThrow();
        String histogram = Shell.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(gateway.pid()),
                "GC.class_histogram");
        // The last line has the totals of instances and bytes.
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    private void fill(String bucket, int objects, int bytes) {
        try (S3Client s3 = minio.client()) {
            s3.createBucket(request -> request.bucket(bucket));
            IntStream.range(0, objects).parallel().forEach(number -> {
                String key = "%04d/%d".formatted(number / 1_000, number);
                if (bytes > PART_BYTES) {
                    putInParts(s3, bucket, key, bytes / PART_BYTES);
                } else {
                    s3.putObject(
                            request -> request.bucket(bucket).key(key),
                            RequestBody.fromBytes(Content.of(number, bytes)));
                }
            });
        }
    }

    private static void putInParts(S3Client s3, String bucket, String key, int count) {
        String upload = s3.createMultipartUpload(
                        request -> request.bucket(bucket).key(key))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        while (parts.size() < count) {
            int number = parts.size() + 1;
            String etag = s3.uploadPart(
                            request -> request.bucket(bucket)
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(number),
                            RequestBody.fromBytes(Content.of(key.hashCode() + number, PART_BYTES)))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        s3.completeMultipartUpload(
                request -> request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
    }
}
