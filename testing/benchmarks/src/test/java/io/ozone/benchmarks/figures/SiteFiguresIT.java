package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.RateLimiter;
import io.ozone.client.BucketOptions;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.MirrorState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * How far a second site is behind a bucket with many keys and 100 changes a second, how it catches up after outages,
 * and what its source's writers notice. The keys are empty, and the changes have 4 KB.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@Timeout(value = 6, unit = TimeUnit.HOURS)
final class SiteFiguresIT {
    private static final int KEYS = Integer.getInteger("figures.keys", 1_000_000);
    private static final int OMS = Integer.getInteger("figures.oms", 3);
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 60));
    private static final Duration GOAL = Duration.ofSeconds(30);
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);
    private static final int CHANGES_PER_SECOND = 100;

    /** Enough to keep the pace while a write takes half a second. */
    private static final int WRITERS = CHANGES_PER_SECOND / 2;

    private static final String SECRET = "secret-of-the-second-site";
    private static final byte[] SMALL = Content.of(0, 4096);

    @TempDir
    Path directory;

    private Mirrors mirrors;

    @Test
    void measure() throws Exception {
        try (ProcessCluster main = start("main", 1);
                ProcessCluster standby = start("standby", 2);
                OzoneClient source = main.client();
                OzoneClient destination = standby.client();
                Link link = new Link(main.s3Endpoints().getFirst())) {
            mirrors = destination.mirrors("s3v");
            OzoneBucket bucket = fill(source);
            follow(main, standby, link);
            RateLimiter pace = RateLimiter.create(CHANGES_PER_SECOND);
            try (Load changes = Load.of(WRITERS, number -> {
                pace.acquire();
                bucket.put(
                        EmptyKeys.name(ThreadLocalRandom.current().nextInt(KEYS)),
                        ByteBuffer.wrap(SMALL),
                        PutOptions.DEFAULT);
            })) {
                measureLag(source);
                measureWrites(bucket, link);
                catchUp("the source's OM leader", new Groups(main).awaitLeader(Role.OM));
                catchUp("the second site's OM leader", new Groups(standby).awaitLeader(Role.OM));
                catchUp("the source's gateway", main.all(Role.GATEWAY).getFirst());
                loseCopier(standby);
                assertThat(changes.failures()).isEmpty();
            }
            long begun = System.nanoTime();
            Figures.note("%s", run(standby, "mirror verify bucket").strip());
            Figures.note("The verification took %s", Figures.seconds(since(begun)));
        }
    }

    private ProcessCluster start(String name, int gateways) {
        return ProcessCluster.in(directory.resolve(name))
                .shape(new Shape(OMS, 1, 1, gateways))
                .jvm(JavaCommand.production())
                .defaultTiming()
                .with("ozone.server.default.replication", "1")
                .with("ozone.s3g.remote.networks", "127.0.0.0/8")
                .start();
    }

    private static OzoneBucket fill(OzoneClient client) {
        client.createVolume("s3v", VolumeOptions.DEFAULT);
        client.createBucket("s3v", "bucket", BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
        client.setS3Secret("site", SECRET, "");
        OzoneBucket bucket = client.bucket("s3v", "bucket");
        EmptyKeys.fill(bucket, KEYS);
        return bucket;
    }

    private static String run(ProcessCluster cluster, String line) {
        Invocation done = Invocation.of(cluster.settings(), line);
        assertThat(done.exitCode()).as("%s: %s%s", line, done.out(), done.err()).isZero();
        return done.out();
    }

    private void follow(ProcessCluster main, ProcessCluster standby, Link link) throws IOException {
        String key =
                " --site --access-key site --secret-file " + Files.writeString(directory.resolve("secret"), SECRET);
        run(main, "iam policy attach MirrorSource --user site");
        run(main, "mirror remote add standby " + standby.s3Endpoints().getFirst() + key);
        run(standby, "mirror remote add main " + link.endpoint() + key);
        long begun = System.nanoTime();
        run(standby, "mirror create main/bucket");
        await().atMost(LONGEST_WAIT).pollInterval(Duration.ofSeconds(1)).until(() -> state().hasCopied());
        Figures.note("The first copy of %,d keys took %s", KEYS, Figures.seconds(since(begun)));
    }

    private MirrorState state() {
        return mirrors.find("bucket").orElseThrow().getState();
    }

    private Duration lag() {
        return Duration.ofMillis(
                System.currentTimeMillis() - state().getCopied().getBegunMillis());
    }

    /** The first verification may still run meanwhile. */
    private void measureLag(OzoneClient source) {
        // No daemon has compiled the code for keys with data yet.
        Figures.pass(PHASE.multipliedBy(2));
        List<Duration> lags = new ArrayList<>();
        long begun = System.nanoTime();
        long bytesBefore = source.bucketInfo("s3v", "bucket").usedBytes();
        while (since(begun).compareTo(PHASE.multipliedBy(2)) < 0) {
            lags.add(lag());
            Figures.pass(Duration.ofMillis(500));
        }
        Figures.note(
                "The lag in seconds, in steps of five: %s",
                IntStream.range(0, lags.size() / 10)
                        .mapToObj(step -> lags.get(10 * step).toSeconds())
                        .toList());
        Collections.sort(lags);
        Figures.note(
                "With at least %d changes a second, the lag is %s in the median, and at most %s",
                (source.bucketInfo("s3v", "bucket").usedBytes() - bytesBefore)
                        / SMALL.length
                        / since(begun).toSeconds(),
                Figures.seconds(lags.get(lags.size() / 2)),
                Figures.seconds(lags.getLast()));
    }

    private void measureWrites(OzoneBucket bucket, Link link) {
        RateLimiter pace = RateLimiter.create(20);
        List<List<Duration>> times = new ArrayList<>();
        for (boolean isCut : List.of(false, true)) {
            link.setCut(isCut);
            List<Duration> phase = new ArrayList<>();
            for (long begun = System.nanoTime(); since(begun).compareTo(PHASE) < 0; ) {
                pace.acquire();
                long start = System.nanoTime();
                bucket.put("timed", ByteBuffer.wrap(SMALL), PutOptions.DEFAULT);
                phase.add(since(start));
            }
            Collections.sort(phase);
            times.add(phase);
        }
        link.setCut(false);
        for (double share : List.of(0.5, 0.99)) {
            List<Double> millis = times.stream()
                    .map(phase -> phase.get((int) (share * phase.size())).toNanos() / 1e6)
                    .toList();
            Figures.note(
                    "p%.0f of a write at the source: %.1f ms with the second site, %.1f ms while the link is dead",
                    100 * share, millis.getFirst(), millis.getLast());
        }
        awaitRound("the link has returned");
    }

    private void catchUp(String what, Daemon daemon) {
        daemon.kill();
        daemon.start();
        awaitRound(what + " was killed and started");
    }

    private void loseCopier(ProcessCluster standby) {
        List<Daemon> gateways = standby.all(Role.GATEWAY);
        gateways.getLast().stop();
        awaitRound("one of the second site's gateways has stopped");
        await().atMost(LONGEST_WAIT).pollInterval(Duration.ofMillis(20)).until(() -> state().hasRunning());
        gateways.getFirst().kill();
        gateways.getLast().start();
        awaitRound("the gateway with the lease was killed, and another started");
    }

    /** Until a round has ended that began after the event. */
    private void awaitRound(String event) {
        long millis = System.currentTimeMillis();
        long begun = System.nanoTime();
        await().atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> state().getCopied().getBegunMillis() > millis && lag().compareTo(GOAL) < 0);
        Figures.note("Caught up %s after %s", Figures.seconds(since(begun)), event);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
