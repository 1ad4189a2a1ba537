package io.ozone.harness.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** One client for each of some gateways. They change the keys of a new bucket, and repeat no request. */
public final class S3Load implements AutoCloseable {
    public static final String ACCESS_KEY = "admin";
    public static final String SECRET_KEY = "secret-of-the-first-administrator";

    private static final int S3_PORT = 9878;
    private static final int STEP = 20;

    private final NamedHosts hosts;
    private final List<NamedHost> gateways;
    private final String bucket = "load-" + UUID.randomUUID();
    private final Surprises surprises;
    private final Churn churn;
    private long writes = 1L << 40;

    public S3Load(NamedHosts hosts, List<NamedHost> gateways) {
        this.hosts = hosts;
        this.gateways = List.copyOf(gateways);
        this.surprises = surprisesOf(gateways.get(0));
        try (S3BucketClient first = client(gateways.get(0))) {
            first.createBucket();
        }
        churn = new Churn(
                gateways.stream().<BucketClient>map(this::client).toList(), 1, Duration.ofMillis(250), surprises);
    }

    private static Surprises surprisesOf(NamedHost gateway) {
        return new Surprises(new EventLog(gateway.home().resolveSibling("events.txt"), History.start()));
    }

    /** Creates a bucket, and writes one key. */
    public static void putOnce(NamedHost gateway) {
        try (S3BucketClient client = new S3BucketClient(
                List.of(gateway.url(S3_PORT)), ACCESS_KEY, SECRET_KEY, "first", surprisesOf(gateway))) {
            client.createBucket();
            assertThat(client.put("key", 1)).isEqualTo(Outcome.DONE);
        }
    }

    private S3BucketClient client(NamedHost gateway) {
        return new S3BucketClient(List.of(gateway.url(S3_PORT)), ACCESS_KEY, SECRET_KEY, bucket, surprises);
    }

    public void awaitProgress() {
        long goal = churn.answers() + STEP;
        hosts.await("answers to clients", () -> churn.answers() >= goal);
    }

    /** Waits until the client of each of these gateways has had so many more changes acknowledged. */
    public void awaitProgress(List<NamedHost> some, int changes) {
        Map<Integer, Long> goals = some.stream()
                .map(gateways::indexOf)
                .collect(Collectors.toMap(client -> client, client -> churn.answers(client) + changes));
        hosts.await(
                "answers to each client",
                () -> goals.entrySet().stream().allMatch(goal -> churn.answers(goal.getKey()) >= goal.getValue()));
    }

    /** Acknowledged changes. */
    public long answers() {
        return churn.answers();
    }

    /** The failed requests of these gateways' clients. */
    public long failures(List<NamedHost> some) {
        return some.stream()
                .mapToLong(gateway -> churn.failures(gateways.indexOf(gateway)))
                .sum();
    }

    /** Requests may have failed, but none may have had a wrong result. */
    public void end() {
        churn.end();
        assertThat(surprises.seen()).as(hosts::evidence).isEmpty();
    }

    public void endWithoutErrors() {
        churn.end();
        assertThat(churn.failures())
                .as(() -> "failed requests" + hosts.evidence())
                .isZero();
        assertThat(surprises.seen()).isEmpty();
    }

    /** Every key must have its last acknowledged value. */
    public void readBack(NamedHost gateway) {
        try (BucketClient client = client(gateway)) {
            assertThat(churn.readBack(client, surprises)).isPositive();
        }
        assertThat(surprises.seen()).as(hosts::evidence).isEmpty();
    }

    public void writeAgain(NamedHost gateway) {
        try (BucketClient client = client(gateway)) {
            assertThat(client.put("again", ++writes)).as(hosts::evidence).isEqualTo(Outcome.DONE);
            assertThat(client.get("again").write()).isEqualTo(writes);
        }
    }

    @Override
    public void close() {
        churn.close();
    }
}
