package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Churn;
import io.ozone.harness.load.JavaBucketClient;
import io.ozone.harness.load.Payload;
import io.ozone.harness.load.S3BucketClient;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.load.Surprises;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;

/**
 * The clients that work during an upgrade: the Java and Hadoop clients of an earlier release, the Java client of this
 * build, and an S3 client that repeats no request.
 */
final class UpgradeLoad implements AutoCloseable {
    static final String VOLUME = "s3v";

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    /** Changes that each client must get acknowledged at each stage. */
    private static final int ANSWERS = 3;

    private final Path events;
    private final EventLog log;
    private final Surprises surprises;
    private final URLClassLoader release;
    private final List<Bucket> buckets = new ArrayList<>();

    /**
     * @param clients those of the churn: first one of the earlier release
     * @param kept key to its write; these are never changed, so that data of every stage is there at the end
     */
    private record Bucket(String name, List<BucketClient> clients, Churn churn, Map<String, Long> kept) {}

    /** @param earlier the distribution of the earlier release */
    UpgradeLoad(Path earlier, Path events) throws IOException {
        this.events = events;
        log = new EventLog(events, History.start());
        surprises = new Surprises(log);
        release = EarlierClient.load(earlier);
    }

    EventLog log() {
        return log;
    }

    /** The gateways must accept the key pair of {@link S3Load}. */
    void startObjects(Settings settings, List<URI> gateways, String name, String scheme) throws ClassNotFoundException {
        createBucket(settings, name, BucketOptions.DEFAULT.withReplication(Schemes.parse(scheme)));
        S3BucketClient s3 = new S3BucketClient(gateways, S3Load.ACCESS_KEY, S3Load.SECRET_KEY, name, surprises);
        // The first pipeline may take longer than this client waits.
        Awaitility.await("the first write").atMost(LONGEST_WAIT).until(() -> s3.put("first", 1) == Outcome.DONE);
        assertThat(s3.delete("first")).isEqualTo(Outcome.DONE_OR_NOT_FOUND);
        startChurn(
                name,
                List.of(
                        new EarlierClient(release, EarlierClient.Api.JAVA, settings, VOLUME, name, events),
                        new JavaBucketClient(OzoneClient.connect(settings), VOLUME, name, surprises),
                        s3));
    }

    void startFiles(Settings settings) throws ClassNotFoundException {
        String name = "files";
        createBucket(settings, name, BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        startChurn(name, List.of(new EarlierClient(release, EarlierClient.Api.HADOOP, settings, VOLUME, name, events)));
    }

    private static void createBucket(Settings settings, String name, BucketOptions options) {
        try (OzoneClient client = OzoneClient.connect(settings)) {
            client.createBucket(VOLUME, name, options);
        }
    }

    private void startChurn(String name, List<BucketClient> clients) {
        Churn churn = new Churn(clients, 10L * buckets.size(), PAUSE, surprises);
        buckets.add(new Bucket(name, clients, churn, new TreeMap<>()));
    }

    /** Does what an operator does with a load balancer before another gateway stops. */
    void useGateway(int gateway) {
        for (Bucket bucket : buckets) {
            for (BucketClient client : bucket.clients) {
                if (client instanceof S3BucketClient s3) {
                    bucket.churn.whileIdle(() -> s3.use(gateway));
                }
            }
        }
    }

    /** Runs the action while no client has a call under way. */
    void whileIdle(Runnable action) {
        Runnable paused = action;
        for (Bucket bucket : buckets) {
            Runnable inner = paused;
            paused = () -> bucket.churn.whileIdle(inner);
        }
        paused.run();
    }

    /**
     * Waits until each client has made some more changes, and then writes keys that stay.
     *
     * @param requireRunning fails when a process of the cluster has ended
     */
    void awaitServed(Runnable requireRunning) {
        List<Long> before = answers();
        Awaitility.await("every client is served")
                .atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    requireRunning.run();
                    assertThat(answers())
                            .zipSatisfy(before, (now, then) -> assertThat(now).isGreaterThanOrEqualTo(then + ANSWERS));
                });
        for (Bucket bucket : buckets) {
            for (int i = 0; i < 2; i++) {
                // Far above the numbers of the churn.
                long write = 1_000_000L + bucket.kept.size();
                String key = "kept/" + write;
                assertThat(bucket.clients.get(0).put(key, write))
                        .as("the write of %s", key)
                        .isEqualTo(Outcome.DONE);
                bucket.kept.put(key, write);
            }
        }
    }

    private List<Long> answers() {
        List<Long> answers = new ArrayList<>();
        for (Bucket bucket : buckets) {
            for (int i = 0; i < bucket.clients.size(); i++) {
                answers.add(bucket.churn.answers(i));
            }
        }
        return answers;
    }

    void endWithoutFailures() {
        buckets.forEach(bucket -> bucket.churn.end());
        log.note("the load has ended: %s", figures());
        assertThat(buckets).as(log::text).allMatch(bucket -> bucket.churn.failures() == 0);
    }

    String figures() {
        return "%s changes acknowledged by client, %s calls failed by bucket"
                .formatted(
                        answers(),
                        buckets.stream().map(bucket -> bucket.churn.failures()).toList());
    }

    /**
     * Reads every key with each client, also those that must be absent.
     *
     * @return bytes of all keys
     */
    long readBack() {
        AtomicLong bytes = new AtomicLong();
        for (Bucket bucket : buckets) {
            bucket.churn.whileIdle(() -> {
                bytes.addAndGet(readBack(bucket, bucket.clients.get(0)));
                bucket.clients.stream().skip(1).forEach(client -> readBack(bucket, client));
            });
        }
        // The earlier client has Surprises of its own, which write to the same log.
        assertThat(log.text().lines()).as("%s", events).noneMatch(line -> line.contains("surprise: "));
        log.note("every key reads back, %d bytes", bytes.get());
        return bytes.get();
    }

    private long readBack(Bucket bucket, BucketClient client) {
        long bytes = bucket.churn.readBack(client, surprises);
        for (Map.Entry<String, Long> key : bucket.kept.entrySet()) {
            assertThat(client.get(key.getKey()))
                    .as("%s/%s", bucket.name, key.getKey())
                    .isEqualTo(new BucketClient.Found(Outcome.DONE, key.getValue()));
            bytes += Payload.of(key.getValue()).length;
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        try (release) {
            buckets.forEach(bucket -> bucket.churn.close());
        }
    }
}
