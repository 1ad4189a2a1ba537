package io.ozone.benchmarks.figures;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * What certificates, encryption and tokens cost: a cluster with and one without them, in turns. The figures go to
 * {@code target/proof/figures.txt}.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class SecurityFiguresIT {
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 6);
    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("figures.seconds", 10));
    private static final Shape SHAPE = new Shape(1, 1, 1, 0);

    @TempDir
    Path directory;

    private interface Call {
        void run(OzoneBucket bucket, String key) throws IOException;
    }

    /** Objects of one size, written and read by so many threads. */
    private enum Work {
        SMALL("4 KB", 4 << 10, 16),
        LARGE("64 MB", 64 << 20, 2);

        private final String label;
        private final int threads;
        private final byte[] data;

        Work(String label, int size, int threads) {
            this.label = label;
            this.threads = threads;
            this.data = new byte[size];
            new Random(size).nextBytes(data);
        }

        void put(OzoneBucket bucket, String key) throws IOException {
            bucket.put(key, ByteBuffer.wrap(data), PutOptions.DEFAULT);
        }

        void get(OzoneBucket bucket, String key) throws IOException {
            byte[] buffer = new byte[1 << 20];
            try (InputStream in = bucket.get(key)) {
                while (in.read(buffer) >= 0) {
                    // What it costs to get here is measured.
                    continue;
                }
            }
        }
    }

    private static final class Side {
        private final ProcessCluster cluster;
        private final OzoneClient client;
        private final OzoneBucket bucket;
        private long calls;
        private double seconds;
        private Duration processorTime;

        Side(ProcessCluster cluster) {
            this.cluster = cluster;
            client = cluster.client();
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            bucket = client.bucket("v1", "b1");
            reset();
        }

        void reset() {
            calls = 0;
            seconds = 0;
            processorTime = Duration.ZERO;
        }

        Duration used() {
            return cluster.all().stream().map(Daemon::processorTime).reduce(Duration.ZERO, Duration::plus);
        }

        void run(int threads, Call call) throws Exception {
            LongAdder done = new LongAdder();
            Duration before = used();
            long start = System.nanoTime();
            ExecutorService pool = Executors.newFixedThreadPool(threads);
            try {
                List<Future<?>> running = new ArrayList<>();
                for (int i = 0; i < threads; i++) {
                    String key = "k" + i;
                    running.add(pool.submit(() -> {
                        while (System.nanoTime() - start < ROUND.toNanos()) {
                            call.run(bucket, key);
                            done.increment();
                        }
                        return null;
                    }));
                }
                for (Future<?> one : running) {
                    one.get();
                }
            } finally {
                pool.shutdownNow();
            }
            seconds += (System.nanoTime() - start) / 1e9;
            processorTime = processorTime.plus(used().minus(before));
            calls += done.sum();
        }

        double rate() {
            return calls / seconds;
        }

        double microsPerCall() {
            return processorTime.toNanos() / 1e3 / calls;
        }
    }

    @Test
    void costOfSecurity() throws Exception {
        try (ProcessCluster plain = start("plain", false);
                ProcessCluster secure = start("secure", true)) {
            Side off = new Side(plain);
            Side on = new Side(secure);
            for (Work work : Work.values()) {
                compare("PUT", work, off, on, work::put);
                compare("GET", work, off, on, work::get);
            }
            off.client.close();
            on.client.close();
        }
    }

    private ProcessCluster start(String name, boolean secure) throws IOException {
        ProcessCluster.Builder builder =
                ProcessCluster.in(directory.resolve(name)).shape(SHAPE).jvm(JavaCommand.production());
        return secure ? builder.secure().start() : builder.start();
    }

    /** The first rounds are for the compilers. */
    private static void compare(String what, Work work, Side off, Side on, Call call) throws Exception {
        for (int round = 0; round < 2 * ROUNDS; round++) {
            if (round == ROUNDS) {
                off.reset();
                on.reset();
            }
            off.run(work.threads, call);
            on.run(work.threads, call);
        }
        Figures.note(
                "%s of %s: %.1f/s without security, %.1f/s with it: %.2f times; the daemons' processor time %.0f µs and"
                        + " %.0f µs a call",
                what,
                work.label,
                off.rate(),
                on.rate(),
                on.rate() / off.rate(),
                off.microsPerCall(),
                on.microsPerCall());
    }
}
