package io.ozone.integration.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.acl.AclText;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import io.ozone.wire.om.BucketLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/**
 * Prints the rate of lookups in a secure cluster for each kind of sign-in. The cases take turns in short batches, and
 * each batch is compared with the first case's batch of the same round.
 */
@Tag("soak")
@NullUnmarked
final class NativeLookupsIT {
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 60));
    private static final int THREADS = 8;
    private static final int BATCH = 250;
    private static final int KEYS = 1_000;
    private static final String BUCKET = "team";

    @Test
    void anAccessKeyBesideAToken(@TempDir Path directory) throws Exception {
        try (EmbeddedCluster cluster = SecureEndpoints.cluster(directory).start();
                ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            SecureEndpoints endpoints = SecureEndpoints.of(cluster);
            OzoneClient administrator = endpoints.administrator();
            administrator.createVolume("s3v", VolumeOptions.DEFAULT);
            administrator.createBucket(
                    "s3v", BUCKET, BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
            for (int key = 0; key < KEYS; key++) {
                administrator.bucket("s3v", BUCKET).put(name(key), ByteString.copyFromUtf8("text"), PutOptions.DEFAULT);
            }
            administrator.bucketAcl("s3v", BUCKET).add(AclText.parseAll("user:ben:r[DEFAULT]"));
            var token = administrator.createToken("ben", "");
            AwsBasicCredentials key = endpoints.createUser("ann");
            Invocation.output(cluster.clientSettings(), "iam grant write team/sales/ --user ann");

            Map<String, Supplier<OzoneClient>> cases = new LinkedHashMap<>();
            for (String title : List.of("a token and an entry", "the same again (noise)")) {
                cases.put(title, () -> OzoneClient.connect(Settings.defaults(), token));
            }
            cases.put("an access key and a policy", () -> endpoints.connect(key));
            rounds(threads, cases);
            report(rounds(threads, cases));

            administrator.close();
        }
    }

    private static String name(int key) {
        return "sales/2026/day-" + key % 31 + "/part-" + key;
    }

    /** Returns the lookups a second of each case, in each round. */
    private static Map<String, List<Double>> rounds(ExecutorService threads, Map<String, Supplier<OzoneClient>> cases)
            throws Exception {
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        cases.keySet().forEach(title -> rates.put(title, new ArrayList<>()));
        List<String> order = new ArrayList<>(cases.keySet());
        Random random = new Random(1);
        for (long end = System.nanoTime() + PHASE.toNanos(); System.nanoTime() < end; ) {
            Collections.shuffle(order, random);
            for (String title : order) {
                // The rate of a connection depends on the network threads that it happens to get.
                try (OzoneClient client = cases.get(title).get()) {
                    rates.get(title).add(rate(threads, client.bucket("s3v", BUCKET), random));
                }
            }
        }
        return rates;
    }

    private static double rate(ExecutorService threads, OzoneBucket bucket, Random random) throws Exception {
        assertThat(bucket.head(name(0)).length()).isEqualTo(4);
        Callable<Long> batch = () -> random.ints(BATCH, 0, KEYS)
                .mapToLong(key -> bucket.head(name(key)).length())
                .sum();
        long start = System.nanoTime();
        for (Future<Long> bytes : threads.invokeAll(Collections.nCopies(THREADS, batch))) {
            assertThat(bytes.get()).isEqualTo(4L * BATCH);
        }
        return 1e9 * THREADS * BATCH / (System.nanoTime() - start);
    }

    private static void report(Map<String, List<Double>> rates) {
        List<Double> base = rates.values().iterator().next();
        rates.forEach((title, own) -> System.out.printf(
                "Lookups with %s: %.0f a second, %.1f %% in %d rounds%n",
                title,
                median(own),
                median(IntStream.range(0, own.size())
                        .mapToObj(round -> 100 * own.get(round) / base.get(round))
                        .toList()),
                own.size()));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
