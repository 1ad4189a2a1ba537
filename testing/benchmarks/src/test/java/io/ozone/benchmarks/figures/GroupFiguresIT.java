package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketOptions;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.acl.AclText;
import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.check.ListingCheck;
import io.ozone.harness.check.Operation;
import io.ozone.harness.check.RegisterCheck;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Host;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Payload;
import io.ozone.harness.load.S3BucketClient;
import io.ozone.harness.load.Surprises;
import io.ozone.harness.load.Worker;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketPlace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Three OM groups of one OM each: what the root pays for the others, and what clients notice of a move. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class GroupFiguresIT {
    private static final int KEYS = Integer.getInteger("figures.keys", 1_000_000);
    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("figures.seconds", 15));
    private static final List<String> GROUPS = List.of("om2", "om3");
    private static final String VOLUME = "s3v";
    private static final String USER = "ann";
    private static final String SECRET = "secret-of-ann";

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private OzoneClient client;

    @BeforeEach
    void start() {
        cluster = ProcessCluster.in(directory)
                .shape(new Shape(3, 1, 1, 1))
                .jvm(JavaCommand.production())
                .with("ozone.om.nodes.cluster1", "om1")
                .with("ozone.acl.enabled", "true")
                .withOwn(GroupFiguresIT::ownService)
                .start();
        client = cluster.client();
        client.setS3Secret(USER, SECRET, USER);
        if (client.listVolumes("", VOLUME, "", 1).items().isEmpty()) {
            client.createVolume(VOLUME, VolumeOptions.DEFAULT);
        }
        client.volumeAcl(VOLUME).add(AclText.parseAll("world::r"));
    }

    private static Map<String, String> ownService(Host host) {
        String name = host.name();
        return GROUPS.contains(name)
                ? Map.of(
                        "ozone.om.service.ids",
                        name,
                        "ozone.om.nodes." + name,
                        name,
                        "ozone.om.address." + name + "." + name,
                        host.address())
                : Map.of();
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private OzoneBucket create(String name) {
        client.createBucket(
                VOLUME, name, BucketOptions.DEFAULT.withOwner(USER).withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        return client.bucket(VOLUME, name);
    }

    private void addGroups() {
        for (String group : GROUPS) {
            client.omGroups().add(group, List.of(cluster.daemon(group).host().address() + ":9862"));
        }
    }

    private void move(String bucket, String group) {
        client.omGroups().move(VOLUME, bucket, group, false);
        BucketPlace place = await().atMost(Duration.ofHours(1))
                .until(() -> client.omGroups().find(VOLUME, bucket), found -> !found.hasMove());
        assertThat(place.getRoute().getGroup()).as(place.getFailure()).isEqualTo(group);
    }

    /** The user is no administrator, so each call needs the root's row of the volume. */
    @Test
    void theRootsLoad() throws InterruptedException {
        GROUPS.forEach(this::create);
        addGroups();
        GROUPS.forEach(group -> move(group, group));
        try (OzoneClient user = OzoneClient.connect(
                cluster.settings(), List.of(cluster.daemon("om1").host().address() + ":9862"), USER)) {
            List<OzoneBucket> buckets =
                    GROUPS.stream().map(name -> user.bucket(VOLUME, name)).toList();
            // The first round is for the compilers.
            for (int rate : List.of(2_000, 20, 200, 2_000, 20)) {
                measureRoot(buckets, rate);
            }
        }
    }

    private void measureRoot(List<OzoneBucket> buckets, int rate) throws InterruptedException {
        List<Daemon> oms = cluster.all(Role.OM);
        List<Duration> before = oms.stream().map(Daemon::processorTime).toList();
        long start = System.nanoTime();
        try (Load load = Load.of(16, number -> {
            LockSupport.parkNanos(start + number * 1_000_000_000 / rate - System.nanoTime());
            buckets.get((int) (number % 2)).put(rate + "/" + number, ByteBuffer.allocate(0), PutOptions.DEFAULT);
        })) {
            Figures.pass(ROUND);
            long end = System.nanoTime();
            double[] shares = new double[oms.size()];
            Arrays.setAll(
                    shares,
                    om -> 100.0
                            * oms.get(om).processorTime().minus(before.get(om)).toNanos()
                            / (end - start));
            Figures.note(
                    "At %.0f writes/s in the other groups, the root uses %.1f %% of a core, and they %.1f %%",
                    load.rate(start, end), shares[0], shares[1] + shares[2]);
            assertThat(load.failures()).isEmpty();
        }
    }

    @Test
    void aMoveUnderLoad() throws Exception {
        EmptyKeys.fill(create("large"), KEYS);
        addGroups();
        History history = History.start();
        Surprises surprises = new Surprises(new EventLog(directory.resolve("events.txt"), history));
        try (BucketClient s3 = new S3BucketClient(cluster.s3Endpoints(), USER, SECRET, "large", surprises);
                FileSystem files = mount();
                Load requests = Load.of(4, number -> oneRequest(s3, history, number));
                Load fileCalls = Load.of(2, number -> writeRenameAndRead(files, number))) {
            Figures.pass(ROUND);
            for (String group : List.of("om2", "om3", OmGroups.ROOT)) {
                long start = System.nanoTime();
                move("large", group);
                long end = System.nanoTime();
                requests.awaitRunning();
                fileCalls.awaitRunning();
                Figures.note(
                        "%d keys move to '%s' in %s, beside %.0f S3 requests/s (longest %s) and %.0f files/s (%s)",
                        KEYS,
                        group,
                        Figures.seconds(Duration.ofNanos(end - start)),
                        requests.rate(start, end),
                        Figures.seconds(requests.longestSince(start)),
                        fileCalls.rate(start, end),
                        Figures.seconds(fileCalls.longestSince(start)));
            }
            assertThat(requests.failures()).isEmpty();
            assertThat(fileCalls.failures()).isEmpty();
        }
        List<Operation> operations = history.operations();
        assertThat(surprises.seen()).isEmpty();
        assertThat(operations).isNotEmpty().noneMatch(Operation::isUnknown);
        assertThat(RegisterCheck.violations(operations)).isEmpty();
        assertThat(ListingCheck.violations(operations, history.listings())).isEmpty();
        assertThat(countData(client.bucket(VOLUME, "large"))).isEqualTo(KEYS);
    }

    private static void oneRequest(BucketClient s3, History history, long number) {
        AtomicBoolean hasRun = new AtomicBoolean();
        new Worker((int) number, s3, history, new Random(number * 0x9E3779B97F4A7C15L), () -> hasRun.getAndSet(true))
                .run();
    }

    private FileSystem mount() throws IOException {
        Configuration configuration = new Configuration();
        configuration.set("fs.ofs.impl", "org.apache.hadoop.fs.ozone.RootedOzoneFileSystem");
        return FileSystem.newInstance(
                URI.create("ofs://" + cluster.daemon("om1").host().address() + ":9862/"), configuration);
    }

    private static void writeRenameAndRead(FileSystem files, long number) throws IOException {
        var written = new org.apache.hadoop.fs.Path("/" + VOLUME + "/large/files/" + number + ".tmp");
        try (OutputStream out = files.create(written, false)) {
            out.write(Payload.of(number));
        }
        boolean isRenamed = files.rename(written, written.suffix(".done"));
        try (InputStream in = files.open(written.suffix(".done"))) {
            if (!isRenamed || !Arrays.equals(in.readAllBytes(), Payload.of(number))) {
                throw new IOException(written + " was not stored as written");
            }
        }
    }

    private static long countData(OzoneBucket bucket) {
        long count = 0;
        for (var page = bucket.list("data/", "", "", 0); ; page = bucket.list("data/", page.next(), "", 0)) {
            count += page.keys().stream()
                    .filter(key -> !key.name().endsWith("/"))
                    .count();
            if (!page.truncated()) {
                return count;
            }
        }
    }
}
