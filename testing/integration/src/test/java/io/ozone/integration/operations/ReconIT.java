package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.time.Clock;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.kv.Applied;
import io.ozone.kv.Snapshot;
import io.ozone.recon.copy.NamespaceCopy;
import io.ozone.recon.copy.OmFeed;
import io.ozone.recon.copy.WriteLoad;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.raft.CheckpointRead;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Recon's API and commands, on a cluster whose OM keeps very little of its log. */
@Timeout(300)
final class ReconIT {
    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static ReconClient recon;

    @BeforeAll
    static void start() throws IOException {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.om.client.rpc.timeout", "2m")
                .datanodes(1)
                .withRecon()
                .set("ozone.om.ratis.segment.size", "4KB")
                .set("ozone.om.ratis.log.purge.preservation.log.num", "0")
                .set("ozone.scm.pipeline.owner.container.count", "1")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        recon = new ReconClient(cluster.address("recon.http"));
        client.createVolume("v1", VolumeOptions.DEFAULT);
        client.createVolume("other", VolumeOptions.DEFAULT);
        client.createBucket("v1", "flat", BucketOptions.DEFAULT.withSpaceQuota(1 << 20));
        client.createBucket("v1", "tree", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        for (String bucket : List.of("flat", "tree")) {
            client.bucket("v1", bucket).put("a/b/large", ByteBuffer.allocate(5000), PutOptions.DEFAULT);
            client.bucket("v1", bucket).put("a/small", ByteBuffer.allocate(100), PutOptions.DEFAULT);
        }
    }

    @BeforeEach
    void awaitCurrent() {
        recon.await("/namespace/summary?path=/v1", "/countStats/numKey", 4);
        recon.await("/clusterState", "/healthyDatanodes", 1);
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/flat", "/v1/tree"})
    @Tag("smoke")
    void bothLayoutsTellWhereTheSpaceIs(String bucket) {
        assertThat(ozone("du " + bucket + "/a/ --file").lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "5.0 KB 5.0 KB 2 " + bucket + "/a",
                        "4.9 KB 4.9 KB 1 " + bucket + "/a/b",
                        "100 B 100 B 1 " + bucket + "/a/small");
        assertThat(ozone("summary ofs://om" + bucket)).containsSubsequence("BUCKET", "directories : 2", "keys", ": 2");
        assertThat(ozone("summary " + bucket + "/a/small")).contains("KEY");
        assertThat(ozone("dist --json " + bucket)).isEqualToIgnoringWhitespace("""
                [{"from": 0, "under": 1024, "keys": 1}, {"from": 4096, "under": 8192, "keys": 1}]""");
        assertThat(ozone("quota " + bucket)).contains("(5100 B)");
    }

    @Test
    void theKeysOfAContainerComeInPages() {
        JsonNode first = recon.get("/containers/1/keys?limit=3");
        JsonNode second =
                recon.get("/containers/1/keys?prevKey=" + first.get("lastKey").asString());

        assertThat(first.get("totalCount").asInt()).isEqualTo(4);
        assertThat(first.findValuesAsString("CompletePath"))
                .containsExactly("/v1/flat/a/b/large", "/v1/flat/a/small", "/v1/tree/a/small");
        assertThat(second.findValuesAsString("CompletePath")).containsExactly("/v1/tree/a/b/large");
    }

    @Test
    void theBytesThatOnlySnapshotsHoldAreShownBesideTheUsage() throws IOException {
        client.createBucket("other", "kept", BucketOptions.DEFAULT);
        OzoneBucket bucket = client.bucket("other", "kept");
        bucket.put("deleted", ByteBuffer.allocate(700), PutOptions.DEFAULT);
        bucket.put("live", ByteBuffer.allocate(50), PutOptions.DEFAULT);
        bucket.snapshots().create("monday");
        try {
            bucket.delete("deleted");

            recon.await("/clusterState", "/snapshotUsedBytes", 700);
            JsonNode entry = recon.get("/buckets?startPrefix=/other/kept").at("/buckets/0");
            assertThat(entry.get("snapshotCount").asInt()).isEqualTo(1);
            assertThat(entry.get("snapshotUsedBytes").asInt()).isEqualTo(700);
            assertThat(entry.get("usedBytes").asInt()).isEqualTo(50);
            assertThat(List.of("/", "/other", "/other/kept", "/v1", "/v1/flat", "/v1/flat/a"))
                    .map(path -> recon.get("/namespace/usage?path=" + path)
                            .get("snapshotUsedBytes")
                            .asInt())
                    .containsExactly(700, 700, 700, 0, 0, -1);
        } finally {
            bucket.snapshots().delete("monday");
            bucket.delete("live");
        }
        recon.await("/clusterState", "/snapshotUsedBytes", 0);
        recon.await("/containers/1/keys", "/totalCount", 4);
    }

    @Test
    void aHealthyClusterHasNoProblemUntilWritesAreSwitchedOff() {
        recon.awaitProblems();
        Invocation.output(cluster.clientSettings(), "admin om readonly on");
        try {
            recon.awaitProblems("READ_ONLY");
        } finally {
            Invocation.output(cluster.clientSettings(), "admin om readonly off");
        }
        recon.awaitProblems();
    }

    @Test
    void theBusiestWriterIsNamed() {
        writeEmptyKeys("busy", 30);

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(recon.get("/load").toString())
                        .contains("\"operation\":\"CREATE_KEY\",\"path\":\"/other/busy\",\"commands\":30"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /api/v1/volumes?limit=-1             | 400 | limit is '-1'
            /api/v1/containers/x/keys            | 400 | id is 'x'
            /api/v1/containers/99999/health      | 400 | There is no container 99999
            /api/v1/containers/unhealthy/SAD     | 400 | 'SAD' is no class
            /api/v1/namespace/usage?files=yes    | 400 | true or false
            /api/v1/namespace/usage?path=/v1/no  | 200 | PATH_NOT_FOUND
            /api/v1/namespace/quota?path=/v1/flat/a | 200 | TYPE_NOT_APPLICABLE
            /api/v1/buckets?owner=bob            | 501 | no parameter 'owner'
            /api/v1/heatmap/readaccess           | 501 | openapi.json lists
            /Recon.class                         | 404 | There is no page
            """)
    void aWrongQuestionGetsTheReason(String path, int status, String reason) {
        HttpResponse<String> answer = recon.send(path);

        assertThat(answer.body()).contains(reason);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void everyRouteAnswersAsItsDescriptionSays() {
        JsonNode paths = recon.get("/openapi.json").get("paths");

        assertThat(paths.size()).isGreaterThan(20);
        paths.forEachEntry((path, route) -> check(
                path,
                route.at("/get/responses/200/content/application~1json/schema"),
                recon.get(path.replace("{id}", "1").replace("{block}", "1").replace("{state}", "missing"))));
    }

    @Test
    void aStoppedReconHoldsNoLogBackAndGoesOnFromACheckpoint() {
        cluster.stopRecon();
        try (Channels channels = new Channels()) {
            assertThat(Invocation.of(cluster.clientSettings(), "admin namespace du")
                            .err())
                    .contains("ozone --daemon start recon");
            Applied last = cluster.om().node().store().applied();
            writeEmptyKeys("meanwhile", 200);
            cluster.om().node().snapshot();
            LogFeedGrpc.LogFeedBlockingStub feed =
                    LogFeedGrpc.newBlockingStub(channels.to(cluster.om().address()));
            Updates gap = Awaitility.await("the log is purged")
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () -> feed.dBUpdates(UpdatesRequest.newBuilder()
                                    .setAfterTerm(last.term())
                                    .setAfterIndex(last.index())
                                    .build()),
                            Updates::getGap);
            assertThatThrownBy(() -> feed.readCheckpoint(CheckpointRead.newBuilder()
                            .setId(gap.getCheckpoint().getId())
                            .setFile("../../om.db/CURRENT")
                            .build()))
                    .hasMessageContaining("has no file");
        } finally {
            cluster.startRecon();
        }
        writeEmptyKeys("after", 3);

        recon.await("/namespace/summary?path=/other/meanwhile", "/countStats/numKey", 200);
        recon.await("/namespace/summary?path=/other/after", "/countStats/numKey", 3);
    }

    /** The first look at the clock during the transfer lets clients write; the log is purged before any is applied. */
    @Test
    void whatIsWrittenDuringATransferNeedsNoSecondCheckpoint(@TempDir Path home) {
        cluster.om().node().snapshot();
        AtomicBoolean written = new AtomicBoolean();
        Clock clock = racing(() -> {
            if (Files.exists(home.resolve("om-copy.tmp/new")) && !written.getAndSet(true)) {
                writeEmptyKeys("during", 200);
            }
        });
        WriteLoad applied = new WriteLoad(clock);
        try (Channels channels = new Channels();
                NamespaceCopy copy = new NamespaceCopy(
                        home, new OmFeed(channels, List.of(cluster.om().address())), applied, clock)) {
            copy.step();
            cluster.om().node().snapshot();

            awaitKeys(copy, "/other/during", 200);
            assertThat(applied.top(1).get(0).getValue())
                    .as("entries of the log")
                    .isEqualTo(200);
        }
    }

    @Test
    void aDamagedCopyIsFetchedAgain(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("om-copy.db")).resolve("CURRENT"), "damaged");
        Clock clock = racing(() -> {});
        try (Channels channels = new Channels();
                NamespaceCopy copy = new NamespaceCopy(
                        home, new OmFeed(channels, List.of(cluster.om().address())), new WriteLoad(clock), clock)) {
            copy.step();
            assertThat(copy.status().obstacle()).contains("has failed");

            awaitKeys(copy, "/v1", 4);
        }
    }

    @Test
    void anIdleOmIsAskedLessOftenUntilItHasEntriesAgain(@TempDir Path home) {
        AtomicLong nanos = new AtomicLong();
        Clock clock = clockOf(nanos::get);
        try (Channels channels = new Channels();
                NamespaceCopy copy = new NamespaceCopy(
                        home, new OmFeed(channels, List.of(cluster.om().address())), new WriteLoad(clock), clock)) {
            awaitKeys(copy, "/v1", 4);
            assertThat(copy.interval()).hasSeconds(1);
            // OM's own tasks may add an entry.
            Awaitility.await().untilAsserted(() -> {
                nanos.addAndGet(Duration.ofSeconds(30).toNanos());
                copy.step();
                assertThat(copy.interval()).hasSeconds(5);
            });

            writeEmptyKeys("awake", 1);
            awaitKeys(copy, "/other/awake", 1);

            assertThat(copy.interval()).hasSeconds(1);
        }
    }

    /** Empty while the copy is not whole. */
    static <T> Optional<T> tryRead(NamespaceCopy copy, Function<NamespaceView, T> query) {
        try (Snapshot rows = copy.snapshot()) {
            return Optional.of(query.apply(new NamespaceView(rows)));
        } catch (OzoneException e) {
            return Optional.empty();
        }
    }

    private static void awaitKeys(NamespaceCopy copy, String path, long keys) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            copy.step();
            assertThat(tryRead(
                            copy,
                            view -> view.directory(path)
                                    .map(found -> found.amount().getCount())
                                    .orElse(0L)))
                    .contains(keys);
        });
    }

    /** A minute passes between two looks at its intervals. */
    private static Clock racing(Runnable onLook) {
        AtomicLong nanos = new AtomicLong();
        return clockOf(() -> {
            onLook.run();
            return nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        });
    }

    private static Clock clockOf(LongSupplier nanos) {
        return new Clock() {
            @Override
            public long millis() {
                return System.currentTimeMillis();
            }

            @Override
            public long nanos() {
                return nanos.getAsLong();
            }
        };
    }

    private static void check(String where, JsonNode schema, JsonNode value) {
        if (value.isNull() && schema.has("nullable")) {
            return;
        }
        assertThat(value.getNodeType().name())
                .as(where)
                .isEqualToIgnoringCase(schema.get("type").asString().replace("integer", "number"));
        if (value.isObject()) {
            assertThat(value.propertyNames())
                    .as(where)
                    .hasSameElementsAs(schema.get("properties").propertyNames());
            value.forEachEntry((name, field) ->
                    check(where + "." + name, schema.get("properties").get(name), field));
        } else {
            value.forEach(item -> check(where + "[]", schema.get("items"), item));
        }
    }

    private static void writeEmptyKeys(String bucket, int count) {
        client.createBucket("other", bucket, BucketOptions.DEFAULT);
        for (int i = 0; i < count; i++) {
            client.bucket("other", bucket).put("key" + i, ByteBuffer.allocate(0), PutOptions.DEFAULT);
        }
    }

    private static String ozone(String line) {
        return Invocation.output(cluster.clientSettings(), "admin namespace " + line);
    }
}
