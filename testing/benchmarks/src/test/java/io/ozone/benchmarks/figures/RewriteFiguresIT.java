package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.Content;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Rewrites;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.om.RewriteStatus;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;

/**
 * How fast three gateways and one gateway convert keys at the default limit, and what clients notice of it. Phases
 * with and without the rewriter alternate, so that noise hits both.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class RewriteFiguresIT {
    private static final int OBJECT_BYTES = 4 << 20;
    private static final int OBJECTS = Integer.getInteger("figures.objects", 300);
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 4));
    private static final Duration WARM_UP = Duration.ofSeconds(90);
    private static final int PAIRS = 4;

    /** Gateways ask for work each second, and finish their batches after a pause. */
    private static final Duration SWITCH = Duration.ofSeconds(3);

    private static final double MOST = 0.99;
    private static final AwsBasicCredentials USER = AwsBasicCredentials.create("user", "secret-of-the-user");
    private static final byte[] SMALL = Content.of(0, 4096);

    @TempDir
    Path directory;

    @Test
    void measure() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .shape(new Shape(1, 1, 3, 3))
                        .jvm(JavaCommand.production())
                        .defaultTiming()
                        .start();
                OzoneClient client = cluster.client();
                Rewrites rewrites = new Rewrites(cluster.settings())) {
            client.createVolume("s3v", VolumeOptions.DEFAULT);
            client.createBucket("s3v", "clients", BucketOptions.DEFAULT);
            client.setS3Secret(USER.accessKeyId(), USER.secretAccessKey(), "");
            client.bucket("s3v", "clients").put("read", ByteBuffer.wrap(SMALL), PutOptions.DEFAULT);
            warmUp(client, cluster.s3Endpoints().getFirst(), rewrites);
            for (int gateways : List.of(3, 1)) {
                cluster.all(Role.GATEWAY).subList(gateways, 3).forEach(Daemon::stop);
                rewrites.setPaused(true);
                queue(client, "bucket" + gateways);
                measureClients(cluster.s3Endpoints().getFirst(), rewrites, gateways);
                measureRate(rewrites, gateways);
            }
        }
    }

    /** The compilers of eight new JVMs would otherwise take a third of two cores, and most of it for the rewriter. */
    private static void warmUp(OzoneClient client, URI endpoint, Rewrites rewrites) throws Exception {
        queue(client, "warm");
        rewrites.awaitCopied();
        try (S3Connection writer = new S3Connection(endpoint, USER);
                S3Connection reader = new S3Connection(endpoint, USER);
                Load _ = load(writer, SdkHttpMethod.PUT, "/clients/written", SMALL);
                Load _ = load(reader, SdkHttpMethod.GET, "/clients/read", new byte[0])) {
            Figures.pass(WARM_UP);
        }
    }

    private static void queue(OzoneClient client, String name) {
        client.createBucket("s3v", name, BucketOptions.DEFAULT);
        OzoneBucket bucket = client.bucket("s3v", name);
        byte[] content = Content.of(1, OBJECT_BYTES);
        IntStream.range(0, OBJECTS)
                .parallel()
                .forEach(number -> bucket.put("key" + number, ByteBuffer.wrap(content), PutOptions.DEFAULT));
        bucket.rewrites().start(Schemes.parse("rs-2-1"));
    }

    private static void measureClients(URI endpoint, Rewrites rewrites, int gateways) throws Exception {
        List<Load.Span> idle = new ArrayList<>();
        List<Load.Span> rewriting = new ArrayList<>();
        long whileIdle = 0;
        long whileRewriting = 0;
        try (S3Connection writer = new S3Connection(endpoint, USER);
                S3Connection reader = new S3Connection(endpoint, USER);
                Load writes = load(writer, SdkHttpMethod.PUT, "/clients/written", SMALL);
                Load reads = load(reader, SdkHttpMethod.GET, "/clients/read", new byte[0])) {
            // Until the gateways have noticed the work.
            rewrites.setPaused(false);
            Figures.pass(PHASE.multipliedBy(3));
            for (int pair = 0; pair < PAIRS; pair++) {
                whileRewriting += phase(rewrites, false, rewriting);
                whileIdle += phase(rewrites, true, idle);
            }
            Figures.note(
                    "%d gateways beside clients: %.1f MB/s, and %.1f MB/s in the idle phases",
                    gateways,
                    whileRewriting / 1e6 / PAIRS / PHASE.toSeconds(),
                    whileIdle / 1e6 / PAIRS / PHASE.toSeconds());
            Map.of("PUT", writes, "GET", reads).forEach((name, load) -> {
                double without = load.percentile(MOST, idle).toNanos() / 1e6;
                double with = load.percentile(MOST, rewriting).toNanos() / 1e6;
                Figures.note(
                        "%d gateways, p99 of a %s of 4 KB: %.1f ms idle, %.1f ms meanwhile, ratio %.2f",
                        gateways, name, without, with, with / without);
                assertThat(load.failures()).isEmpty();
            });
        }
    }

    private static Load load(S3Connection connection, SdkHttpMethod method, String target, byte[] body) {
        byte[] head = connection.head(method, target, body.length);
        return Load.of(1, number -> {
            connection.send(head, body);
            connection.receive();
        });
    }

    /** Returns the bytes that were rewritten in the phase. */
    private static long phase(Rewrites rewrites, boolean paused, List<Load.Span> spans) {
        rewrites.setPaused(paused);
        Figures.pass(paused ? SWITCH : SWITCH.dividedBy(2));
        long before = rewrites.status().getRewrittenBytes();
        long begun = System.nanoTime();
        Figures.pass(PHASE);
        spans.add(new Load.Span(begun, System.nanoTime()));
        return rewrites.status().getRewrittenBytes() - before;
    }

    private static void measureRate(Rewrites rewrites, int gateways) {
        // Until OM has forgotten the clients.
        Figures.pass(SWITCH);
        long left = rewrites.setPaused(false).getBytes();
        long begun = System.nanoTime();
        RewriteStatus done = rewrites.awaitCopied();
        double seconds = (System.nanoTime() - begun) / 1e9;
        Figures.note(
                left == 0
                        ? "%d gateways: the work has run out beside the clients; repeat with more figures.objects"
                        : "%d gateways without clients: %.0f MB in %.1f s, %.1f MB/s; %d failed copies so far",
                gateways,
                left / 1e6,
                seconds,
                left / 1e6 / seconds,
                done.getFailedCopies());
    }
}
