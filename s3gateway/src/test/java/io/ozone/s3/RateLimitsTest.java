package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ozone.s3.RawClient.Answer;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.RateLimit;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** The gateway's clock is stopped, so allowances grow only when a test moves it. */
@Timeout(60)
@Tag("slow")
class RateLimitsTest {
    private static final String UNSIGNED = "UNSIGNED-PAYLOAD";
    private static final String ALICE = TestGateway.ACCESS_ID;
    private static final String ALICES_OTHER_KEY = "ALICE2";
    private static final String BOB = "BOB";
    private static final int KB = 1 << 10;
    private static final int MB = 1 << 20;
    private static final int PROBE_BYTES = 16 * KB;
    private static final byte[] CONTENT = new byte[4 * MB];

    private static TestGateway gateway;
    private static Iam iam;

    /** The ways in which the bytes of an object move. */
    private enum Transfer {
        RANGE,
        PUT,
        SIGNED_CHUNKS,
        UNKNOWN_LENGTH,
        FORM,
        COPY
    }

    @BeforeAll
    static void start() throws IOException {
        new Random(1).nextBytes(CONTENT);
        gateway = new TestGateway(Map.of("ozone.s3g.http.threads.max", "16"));
        gateway.clock.stopNanos();
        gateway.store.addSecret(ALICES_OTHER_KEY, TestGateway.SECRET, "alice");
        gateway.store.addSecret(BOB, TestGateway.SECRET, "bob");
        iam = new Iam(gateway.store.identities(), gateway.clock);
        served(send(ALICE, "PUT", "/bucket"));
        served(send(ALICE, "PUT", "/source"));
        gateway.store.link("bucket", "link");
        served(put(ALICE, "/bucket/probe", new byte[PROBE_BYTES]));
        served(put(ALICE, "/bucket/large", CONTENT));
        for (int length : List.of(200 * KB, CONTENT.length)) {
            served(put(ALICE, "/source/" + length, Arrays.copyOf(CONTENT, length)));
        }
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void removeLimits() {
        limitBucket("bucket", 0, 0);
        limitBucket("source", 0, 0);
        limitAlice(0, 0);
    }

    private static RateLimit limit(long requests, long bytes) {
        return RateLimit.newBuilder()
                .setRequestsPerSecond(requests)
                .setBytesPerSecond(bytes)
                .build();
    }

    private static void limitAlice(long requests, long bytes) {
        iam.change(rows -> rows.update(Kind.USER, "alice", row -> row.setLimit(limit(requests, bytes))));
        gateway.clock.moveNanos(Duration.ofSeconds(5));
    }

    private static void limitBucket(String bucket, long requests, long bytes) {
        gateway.store.limit(bucket, limit(requests, bytes));
        gateway.clock.moveNanos(Duration.ofSeconds(5));
    }

    private static RawClient client(String accessId) throws IOException {
        return new RawClient(gateway.port()).signing(accessId, "s3");
    }

    private static Answer send(String accessId, String method, String path) throws IOException {
        return send(accessId, method, path, Map.of(), new byte[0]);
    }

    private static Answer put(String accessId, String path, byte[] body) throws IOException {
        return send(accessId, "PUT", path, Map.of(), body);
    }

    private static Answer send(String accessId, String method, String path, Map<String, String> headers, byte[] body)
            throws IOException {
        Map<String, String> all = new HashMap<>(headers);
        all.put("content-length", Integer.toString(body.length));
        try (RawClient client = client(accessId)) {
            return client.head(method, path, body.length > KB ? UNSIGNED : RawClient.sha256(body), all)
                    .send(body)
                    .answer(method);
        }
    }

    private static Answer call(String service, String form) throws IOException {
        byte[] body = form.getBytes(StandardCharsets.US_ASCII);
        Map<String, String> headers = Map.of(
                "content-type", "application/x-www-form-urlencoded", "content-length", Integer.toString(body.length));
        try (RawClient client = new RawClient(gateway.port()).signing(ALICE, service)) {
            return client.head("POST", "/", RawClient.sha256(body), headers)
                    .send(body)
                    .answer("POST");
        }
    }

    private static Answer served(Answer answer) {
        assertThat(answer.status()).as(answer::text).isBetween(200, 299);
        return answer;
    }

    /** Reads a small object until that is refused, and returns how often it succeeded. */
    private static int probes(String accessId) throws IOException {
        try (RawClient client = client(accessId)) {
            for (int count = 0; count < 100; count++) {
                Answer answer =
                        client.head("GET", "/bucket/probe", UNSIGNED, Map.of()).answer("GET");
                if (answer.status() != 200) {
                    assertThat(answer.text()).contains("<Code>SlowDown</Code>");
                    return count;
                }
            }
        }
        throw new AssertionError("nothing is refused");
    }

    @Test
    void allKeysAndSessionsOfAUserShareItsLimitAndOtherUsersAreServed() throws IOException {
        String session =
                served(call("sts", "Action=GetSessionToken&Version=2011-06-15")).text();
        limitAlice(3, 0);
        served(put(ALICE, "/bucket/new", new byte[1]));
        served(send(ALICES_OTHER_KEY, "HEAD", "/bucket/new"));
        try (RawClient client = client(element(session, "AccessKeyId"))) {
            Map<String, String> token = Map.of("x-amz-security-token", element(session, "SessionToken"));
            served(client.head("HEAD", "/bucket/new", UNSIGNED, token, element(session, "SecretAccessKey"))
                    .answer("HEAD"));
        }
        assertThat(probes(ALICE)).isZero();
        served(send(BOB, "GET", "/bucket/probe"));

        gateway.clock.moveNanos(Duration.ofMillis(700));
        assertThat(probes(ALICES_OTHER_KEY)).isEqualTo(2);
    }

    private static String element(String xml, String name) {
        return xml.replaceAll("(?s).*<" + name + ">(.*)</" + name + ">.*", "$1");
    }

    @Test
    void aRefusalNamesTheLimitAndIsCountedButLogsNoWarning() throws IOException {
        limitAlice(1, 0);
        probes(ALICE);
        double before = refusalsOfUsers();
        Logger logger = (Logger) LoggerFactory.getLogger(ErrorAnswer.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        Answer refused = put(ALICE, "/bucket/refused", new byte[KB]);
        logger.detachAppender(log);

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.headers()).containsEntry("retry-after", "1");
        assertThat(refused.text()).contains("<Code>SlowDown</Code>", "alice is limited to 1 requests a second");
        assertThat(log.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.INFO));
        assertThat(refusalsOfUsers()).isEqualTo(before + 1);
        assertThat(send(BOB, "HEAD", "/bucket/refused").status()).isEqualTo(404);
    }

    private static double refusalsOfUsers() throws IOException {
        return metric("ozone_s3_throttled_total{limit=\"user\"}");
    }

    private static double pauses() throws IOException {
        return metric("ozone_s3_throttle_pauses_total");
    }

    private static double metric(String name) throws IOException {
        URI page = URI.create("http://" + gateway.gateway.adminAddress() + "/prom");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                    .sum();
        }
    }

    @Test
    void iamAndStsAnswerThrottling() throws IOException {
        limitAlice(2, 0);
        served(call("sts", "Action=GetCallerIdentity&Version=2011-06-15"));
        served(call("iam", "Action=ListAccessKeys&Version=2010-05-08"));
        for (Answer refused : List.of(
                call("sts", "Action=GetCallerIdentity&Version=2011-06-15"),
                call("iam", "Action=ListAccessKeys&Version=2010-05-08"))) {
            assertThat(refused.status()).isEqualTo(400);
            assertThat(refused.text()).contains("<Code>Throttling</Code>");
        }
    }

    @Test
    void aWrongSignatureUsesNothingOfTheUser() throws IOException {
        limitAlice(2, 0);
        try (RawClient client = client(ALICE)) {
            client.head("GET", "/bucket/probe", UNSIGNED, Map.of(), "wrong");
            assertThat(client.answer("GET").status()).isEqualTo(403);
        }
        assertThat(probes(ALICE)).isEqualTo(2);
    }

    /** Copies, tags and lists of deletions are authorized only after their operation has begun. */
    @Test
    void onlyAuthorizedRequestsCountAgainstABucketAndUnderAllOfItsNames() throws IOException {
        AccessKeys.Created key = iam.run(rows -> {
            Users.create(rows, "mallory");
            return AccessKeys.create(rows, "mallory", 0);
        });
        String mallory = key.key().getName();
        gateway.store.addSecret(mallory, TestGateway.SECRET, "mallory");
        limitBucket("bucket", 7, 0);

        assertThat(sendFourKinds(mallory)).allMatch(answer -> answer.text().contains("AccessDenied"));
        sendFourKinds(BOB).forEach(RateLimitsTest::served);
        served(send(ALICE, "HEAD", "/link/probe"));
        assertThat(probes(ALICE)).isEqualTo(2);
        assertThat(sendFourKinds(BOB)).allMatch(answer -> answer.status() == 503);
        served(send(BOB, "HEAD", "/source"));
    }

    private static List<Answer> sendFourKinds(String accessId) throws IOException {
        byte[] deletion = "<Delete><Object><Key>none</Key></Object></Delete>".getBytes(StandardCharsets.UTF_8);
        byte[] tags = "<Tagging><TagSet></TagSet></Tagging>".getBytes(StandardCharsets.UTF_8);
        return List.of(
                put(accessId, "/bucket/new", new byte[1]),
                put(accessId, "/bucket/new?tagging", tags),
                send(accessId, "POST", "/bucket?delete", Map.of(), deletion),
                copy(accessId, 200 * KB));
    }

    private static Answer copy(String accessId, int length) throws IOException {
        return send(accessId, "PUT", "/bucket/new", Map.of("x-amz-copy-source", "/source/" + length), new byte[0]);
    }

    @Test
    void aRequestThatOneLimitRefusesUsesNothingOfTheOthers() throws IOException {
        limitAlice(2, 0);
        limitBucket("source", 1, 0);
        limitBucket("bucket", 1, 0);
        probes(BOB);
        assertThat(copy(ALICE, 200 * KB).text()).contains("the bucket bucket is limited");
        served(send(ALICE, "HEAD", "/source"));
        served(send(ALICE, "GET", "/"));
        assertThat(send(ALICE, "GET", "/").status()).isEqualTo(503);
    }

    private static void transfer(Transfer how, int length) throws IOException {
        byte[] data = Arrays.copyOf(CONTENT, length);
        Answer answer = switch (how) {
            case RANGE -> send(ALICE, "GET", "/bucket/large", Map.of("range", "bytes=0-" + (length - 1)), new byte[0]);
            case PUT -> put(ALICE, "/bucket/new", data);
            case SIGNED_CHUNKS -> putSignedChunks(data);
            case UNKNOWN_LENGTH -> putUnknownLength(data);
            case FORM -> UploadFormBuilder.forKey("new").file(data).post(gateway);
            case COPY -> copy(ALICE, length);
        };
        served(answer);
        if (how == Transfer.RANGE) {
            assertThat(Arrays.mismatch(answer.body(), data)).isEqualTo(-1);
        }
    }

    private static Answer putSignedChunks(byte[] data) throws IOException {
        Map<String, String> headers = Map.of(
                "content-encoding", "aws-chunked",
                "x-amz-decoded-content-length", Integer.toString(data.length),
                "transfer-encoding", "chunked");
        try (RawClient client = client(ALICE)) {
            client.head("PUT", "/bucket/new", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", headers);
            return sendChunks(client, client.chunk(data), client.chunk(new byte[0]));
        }
    }

    private static Answer putUnknownLength(byte[] data) throws IOException {
        try (RawClient client = client(ALICE)) {
            return sendChunks(
                    client.head("PUT", "/bucket/new", UNSIGNED, Map.of("transfer-encoding", "chunked")), data);
        }
    }

    private static Answer sendChunks(RawClient client, byte[]... chunks) throws IOException {
        for (byte[] chunk : chunks) {
            client.send(Integer.toHexString(chunk.length) + "\r\n").send(chunk).send("\r\n");
        }
        return client.send("0\r\n\r\n").answer("PUT");
    }

    /** One second's allowance and one of backlog are 512 KB. After 200 KB, the twentieth probe exceeds them. */
    @ParameterizedTest
    @EnumSource
    void theBytesOfATransferCountOnceAgainstItsUserAndItsBucket(Transfer how) throws IOException {
        limitAlice(0, 256 * KB);
        transfer(how, 200 * KB);
        assertThat(probes(ALICE)).isEqualTo(20);

        limitAlice(0, 0);
        limitBucket("bucket", 0, 256 * KB);
        transfer(how, 200 * KB);
        assertThat(probes(BOB)).isEqualTo(20);
    }

    @Test
    void anAbortedUploadIsChargedForWhatArrived() throws IOException {
        limitBucket("bucket", 0, 256 * KB);
        try (RawClient client = client(ALICE)) {
            client.head("PUT", "/bucket/new", UNSIGNED, Map.of("content-length", Integer.toString(1000 * MB)));
            assertThat(client.send(new byte[200 * KB])
                            .endSending()
                            .answer("PUT")
                            .text())
                    .contains("IncompleteBody");
        }
        assertThat(probes(BOB)).isEqualTo(20);
    }

    /** Together they move the bytes of four seconds, of which less than three can be ahead of the clock. */
    @ParameterizedTest
    @EnumSource
    void largeTransfersShareTheRateAndGetThrough(Transfer how) throws Exception {
        served(send(BOB, "DELETE", "/bucket/new"));
        limitAlice(0, CONTENT.length / 2);
        long start = gateway.clock.nanos();
        double pausesBefore = pauses();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> transfers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            transfers.add(threads.submit(() -> {
                transfer(how, CONTENT.length);
                return null;
            }));
        }
        threads.shutdown();
        Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> pauses() == pausesBefore + transfers.size());
        Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> {
            boolean ended = threads.isTerminated();
            gateway.clock.moveNanos(Duration.ofSeconds(ended ? 0 : 1));
            return ended;
        });
        for (Future<?> transfer : transfers) {
            transfer.get();
        }
        assertThat(Duration.ofNanos(gateway.clock.nanos() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        String key = how == Transfer.RANGE ? "large" : "new";
        assertThat(Arrays.mismatch(send(BOB, "GET", "/bucket/" + key).body(), CONTENT))
                .isEqualTo(-1);
    }

    /** The copy moves 1 MB at a time, so each of its three pauses takes about 16 s. */
    @Test
    void aPausedCopyKeepsItsConnectionAlive() throws IOException {
        limitAlice(0, 64 * KB);
        double pausesBefore = pauses();
        try (RawClient client = client(ALICE)) {
            client.head(
                    "PUT",
                    "/bucket/kept-alive",
                    UNSIGNED,
                    Map.of("x-amz-copy-source", "/source/" + CONTENT.length, "content-length", "0"));
            Awaitility.await().until(() -> pauses() == pausesBefore + 1);
            gateway.clock.moveNanos(Duration.ofSeconds(11));
            assertThat(client.line()).isEqualTo("HTTP/1.1 200 OK");
            assertThat(pauses()).isEqualTo(pausesBefore + 1);

            for (int pause = 1; pause <= 3; pause++) {
                double expected = pausesBefore + pause;
                Awaitility.await().until(() -> pauses() == expected);
                gateway.clock.moveNanos(Duration.ofSeconds(17));
            }
            Awaitility.await()
                    .until(() -> send(BOB, "HEAD", "/bucket/kept-alive").status() == 200);
        }
    }

    @Test
    void aChangedLimitAppliesWithinFiveSeconds() throws IOException {
        limitAlice(0, 256 * KB);
        probes(ALICE);
        limitAlice(0, 64 * KB);
        assertThat(probes(ALICE)).isEqualTo(9);
        limitAlice(1_000_000, 100L << 30);
        transfer(Transfer.RANGE, CONTENT.length);
    }

    /** The gateway has 16 threads. */
    @Test
    void refusedUploadsWhoseBodiesDoNotComeHoldNoThread() throws IOException {
        limitAlice(1, 0);
        probes(ALICE);
        double before = refusalsOfUsers();
        List<RawClient> refused = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            refused.add(client(ALICE).head("PUT", "/bucket/new", UNSIGNED, Map.of("content-length", "1")));
        }
        Awaitility.await().until(() -> refusalsOfUsers() == before + refused.size());
        served(send(BOB, "GET", "/bucket/probe"));
        for (RawClient client : refused) {
            try (client) {
                assertThat(client.send("x").answer("PUT").status()).isEqualTo(503);
            }
        }
    }
}
