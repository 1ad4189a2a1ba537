package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.Rights;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.common.time.Clock;
import io.ozone.s3.MemoryGateway;
import io.ozone.s3.MemoryObjectStore;
import io.ozone.s3.S3Gateway;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Users;
import io.ozone.s3.limit.Allowances;
import io.ozone.s3.limit.Throttle;
import io.ozone.server.Metrics;
import io.ozone.wire.om.RateLimit;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;

/**
 * What policies and rate limits add to the CPU time of small requests. The gateway has no cluster and no access log, so
 * nothing hides that cost. The cases take turns in short batches, and each batch is compared with the first case's
 * batch of the same round. The figures go to {@code target/proof/figures.txt}.
 */
@Tag("soak")
final class IamFiguresIT {
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 20));
    private static final int BATCH = 100;
    private static final int STEPS = 100_000;
    private static final byte[] OBJECT = new byte[4 << 10];
    private static final byte[] NOTHING = new byte[0];
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final RateLimit NO_LIMIT = RateLimit.getDefaultInstance();
    private static final RateLimit NOT_REACHED = RateLimit.newBuilder()
            .setRequestsPerSecond(1_000_000)
            .setBytesPerSecond(10L << 30)
            .build();

    private static final String STATEMENTS = """
            {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetBucketLocation"], "Resource": "arn:aws:s3:::NAME"},
            {"Effect": "Allow", "Action": ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"],
                "Resource": "arn:aws:s3:::NAME/*"},
            {"Effect": "Deny", "Action": ["s3:PutObject", "s3:DeleteObject"],
                "Resource": "arn:aws:s3:::NAME/kept/*"}""";

    private final MemoryObjectStore store = new MemoryObjectStore(Clock.SYSTEM);
    private final Iam iam = new Iam(store.identities(), Clock.SYSTEM);
    private URI endpoint;

    /** @param name of the user, its group and its bucket */
    private record Case(String title, String name, AwsBasicCredentials key, RateLimit limit) {
        String object() {
            return name + "/reports/2026/summary.csv";
        }
    }

    private record Asked(String user, String action, String resource) implements Question {
        @Override
        public List<String> values(ConditionKey key, String name) {
            return List.of();
        }
    }

    @Test
    void costOfPoliciesAndLimits() throws Exception {
        try (S3Gateway gateway = MemoryGateway.start(store)) {
            endpoint = URI.create("http://" + gateway.address());
            List<Case> cases = List.of(
                    defaultUser("default rights", "team-a"),
                    defaultUser("default rights again (noise)", "team-b"),
                    iamUser("typical policies", "team-c", 1, NO_LIMIT),
                    iamUser("typical policies and limits", "team-d", 1, NOT_REACHED),
                    iamUser("ten times the statements", "team-e", 10, NO_LIMIT));
            for (int warmUp = 0; warmUp < 2; warmUp++) {
                rounds(cases, SdkHttpMethod.PUT, PHASE.dividedBy(2));
                rounds(cases, SdkHttpMethod.GET, PHASE.dividedBy(4));
            }
            Map<Case, List<Double>> gets = rounds(cases, SdkHttpMethod.GET, PHASE);
            Map<Case, List<Double>> puts = rounds(cases, SdkHttpMethod.PUT, PHASE);
            report(cases, "GET", gets, "s3:GetObject", 1);
            // An upload is authorized before and after its body.
            report(cases, "PUT", puts, "s3:PutObject", 2);
            refuseOneAndServeAnother(cases.get(2));
        }
    }

    private Case defaultUser(String title, String name) {
        AwsBasicCredentials key = AwsBasicCredentials.create(Kind.randomId("AKIA"), "figures-secret");
        store.addSecret(key.accessKeyId(), key.secretAccessKey(), name);
        store.as(name).createBucket(name, List.of());
        return new Case(title, name, key, NO_LIMIT);
    }

    /** @param buckets that the group's policy has statements for; the user's own bucket is the last */
    private Case iamUser(String title, String name, int buckets, RateLimit limit) {
        String policy = IntStream.rangeClosed(1, buckets)
                .mapToObj(number -> STATEMENTS.replace("NAME", number == buckets ? name : "team-" + number))
                .collect(Collectors.joining(",", "{\"Version\": \"2012-10-17\", \"Statement\": [", "]}"));
        iam.change(rows -> {
            Users.create(rows, name);
            Groups.create(rows, name);
            Groups.add(rows, name, name);
            Grants.attach(rows, Kind.GROUP, name, Policies.arn(Policies.create(rows, name, policy)));
            Grants.attach(rows, Kind.GROUP, name, BuiltInPolicy.S3_READ_ONLY.arn());
            rows.update(Kind.USER, name, row -> row.setLimit(limit));
        });
        AccessKeys.Created key = iam.run(rows -> AccessKeys.create(rows, name, 0));
        store.createBucket(name, List.of());
        store.limit(name, limit);
        return new Case(title, name, AwsBasicCredentials.create(key.key().getName(), key.secret()), limit);
    }

    /** Returns the gateway's CPU nanoseconds for one request, in each round. */
    private Map<Case, List<Double>> rounds(List<Case> cases, SdkHttpMethod method, Duration time) throws IOException {
        byte[] body = method == SdkHttpMethod.PUT ? OBJECT : NOTHING;
        Map<Case, byte[]> requests = new HashMap<>();
        for (Case one : cases) {
            try (S3Connection signer = new S3Connection(endpoint, one.key())) {
                byte[] head = signer.head(method, "/" + one.object(), body.length);
                // In one write, the request wakes the gateway only once.
                requests.put(one, Arrays.copyOf(head, head.length + body.length));
            }
        }
        Map<Case, List<Double>> nanos = new HashMap<>();
        List<Case> order = new ArrayList<>(cases);
        Random random = new Random(1);
        try (S3Connection connection = new S3Connection(endpoint, cases.get(0).key())) {
            for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; ) {
                Collections.shuffle(order, random);
                for (Case one : order) {
                    Map<Long, Long> before = cpuOfOtherThreads();
                    for (int i = 0; i < BATCH; i++) {
                        connection.send(requests.get(one), NOTHING);
                        connection.receive();
                    }
                    long used = cpuOfOtherThreads().entrySet().stream()
                            .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
                            .sum();
                    nanos.computeIfAbsent(one, first -> new ArrayList<>()).add((double) used / BATCH);
                }
            }
        }
        return nanos;
    }

    /** This leaves out the client, the compiler and the garbage collector. */
    private static Map<Long, Long> cpuOfOtherThreads() {
        Map<Long, Long> nanos = new HashMap<>();
        for (long id : THREADS.getAllThreadIds()) {
            nanos.put(id, THREADS.getThreadCpuTime(id));
        }
        nanos.remove(Thread.currentThread().threadId());
        return nanos;
    }

    private void report(List<Case> cases, String method, Map<Case, List<Double>> nanos, String action, int checks) {
        List<Double> base = nanos.get(cases.get(0));
        for (Case one : cases) {
            List<Double> own = nanos.get(one);
            List<Double> percents = IntStream.range(0, own.size())
                    .mapToObj(round -> 100 * (own.get(round) / base.get(round) - 1))
                    .sorted()
                    .toList();
            // The ranks of the 95 % confidence interval of a median.
            int middle = percents.size() / 2;
            int spread = Math.min(middle - 1, (int) Math.sqrt(percents.size()));
            double rights = checks * rightsAlone(one, action);
            double limits = limitsAlone(one, checks);
            Figures.note(
                    "IAM, %s 4 KB, %s: %.1f us of CPU, %+.1f %% (%+.1f to %+.1f) in %d rounds;"
                            + " alone: rights %.0f ns, limits %.0f ns, together %.1f %%",
                    method,
                    one.title(),
                    median(own) / 1e3,
                    percents.get(middle),
                    percents.get(middle - spread),
                    percents.get(middle + spread),
                    own.size(),
                    rights,
                    limits,
                    100 * (rights + limits) / median(base));
        }
    }

    private double rightsAlone(Case one, String action) {
        Rights rights = Rights.of(store.identities().principal(Kind.USER.row(one.name())));
        Question question = new Asked(one.name(), action, one.object());
        return nanosOf(() -> rights.decide(question) != Verdict.DENIED);
    }

    /** The allowances have a clock that runs fast, because this loop would reach the highest limit. */
    private static double limitsAlone(Case one, int checks) {
        Clock fast = new Clock() {
            @Override
            public long millis() {
                return SYSTEM.millis();
            }

            @Override
            public long nanos() {
                return 100 * SYSTEM.nanos();
            }
        };
        try (Metrics metrics = new Metrics()) {
            Allowances allowances = new Allowances(metrics, fast);
            return nanosOf(() -> {
                Throttle throttle = allowances.newThrottle();
                throttle.admitUser(one.name(), one.limit());
                for (int i = 0; i < checks; i++) {
                    throttle.allowedIn(one.name(), 1, one.limit());
                    throttle.admit();
                }
                throttle.moved(OBJECT.length);
                return !throttle.mustPause();
            });
        }
    }

    private static double nanosOf(BooleanSupplier step) {
        List<Double> nanos = new ArrayList<>();
        for (int round = 0; round < 9; round++) {
            long start = THREADS.getCurrentThreadCpuTime();
            int passed = 0;
            for (int i = 0; i < STEPS; i++) {
                passed += step.getAsBoolean() ? 1 : 0;
            }
            nanos.add((double) (THREADS.getCurrentThreadCpuTime() - start) / STEPS);
            assertThat(passed).isEqualTo(STEPS);
        }
        return median(nanos);
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private void refuseOneAndServeAnother(Case other) throws Exception {
        Case greedy = iamUser(
                "refused",
                "team-f",
                1,
                RateLimit.newBuilder().setRequestsPerSecond(10).build());
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Map<Integer, Integer>>> floods = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            floods.add(threads.submit(() -> statusesOfPuts(greedy)));
        }
        threads.shutdown();
        Map<Integer, Integer> ofOther = statusesOfPuts(other);
        Map<Integer, Integer> ofGreedy = new HashMap<>();
        for (Future<Map<Integer, Integer>> flood : floods) {
            flood.get().forEach((status, count) -> ofGreedy.merge(status, count, Integer::sum));
        }
        Figures.note(
                "IAM, statuses of PUTs in %s: 8 clients with a limit of 10 a second %s, one client without a limit %s",
                Figures.seconds(PHASE.dividedBy(4)), ofGreedy, ofOther);
        assertThat(ofGreedy).containsOnlyKeys(200, 503);
        assertThat(ofOther).containsOnlyKeys(200);
    }

    private Map<Integer, Integer> statusesOfPuts(Case one) throws IOException {
        Map<Integer, Integer> counts = new HashMap<>();
        try (S3Connection connection = new S3Connection(endpoint, one.key())) {
            byte[] head = connection.head(SdkHttpMethod.PUT, "/" + one.object(), OBJECT.length);
            for (long end = System.nanoTime() + PHASE.toNanos() / 4; System.nanoTime() < end; ) {
                connection.send(head, OBJECT);
                counts.merge(connection.receiveStatus(), 1, Integer::sum);
            }
        }
        return counts;
    }
}
