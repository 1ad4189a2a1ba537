package io.ozone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.datanode.Datanodes;
import io.ozone.client.write.PipelineRoute;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Departures;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No timeout of the client ends within a test, so a request continues only if it notices the silence. */
@Tag("slow")
@Timeout(30)
class SilentPeerTest {
    private static final Settings ENDLESS = Settings.defaults()
            .with(ClientSettings.OM_TIMEOUT, "1h")
            .with(ClientSettings.OM_ATTEMPT_TIMEOUT, "1h")
            .with(ClientSettings.ALLOCATE_TIMEOUT, "1h")
            .with(ClientSettings.PIPELINE_PATIENCE, "1h")
            .with(ClientSettings.WRITE_TIMEOUT, "1h")
            .with(ClientSettings.READ_TIMEOUT, "1h");

    private final FakeCluster cluster = new FakeCluster(ENDLESS);
    private final FakeDatanode leader = cluster.first.leader();
    private final byte[] small = FakeCluster.bytes(100, 1);
    private final Channels channels = new Channels();
    private final Datanodes datanodes = new Datanodes(channels, ENDLESS, new WaitNotices(reason -> {}));
    private final Departures departures = new Departures(datanodes::liveness);

    @AfterEach
    void stop() {
        channels.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 9 << 20})
    void aWriteContinuesAtTheNextLeader(int length) throws IOException {
        byte[] data = FakeCluster.bytes(length, 2);
        cluster.om.allocateOnlyFrom(cluster.first);
        put("before", small);
        leader.freeze();
        cluster.first.elect(cluster.first.members.get(1));

        put("key", data);

        assertThat(cluster.read("key")).isEqualTo(data);
    }

    @Test
    void aWriteLeavesAPipelineWhoseLeaderIsSilentOnlyForThisClient() throws IOException {
        leader.freeze();

        try (OzoneClient client = OzoneClient.connect(ENDLESS, List.of(cluster.om.address()), "alice")) {
            client.bucket("volume", "bucket").put("key", ByteBuffer.wrap(small), PutOptions.DEFAULT);
        }

        assertThat(cluster.second.leader().calls).containsExactly("Write");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aWriteWithoutAnotherPipelineContinuesWhenItsLeaderAnswers(int members) throws IOException {
        cluster.om.allocateOnlyFrom(new FakePipeline("only", cluster.datanodes.subList(0, members)));
        leader.freeze();
        CompletableFuture<Void> thaw = CompletableFuture.runAsync(() -> {
            await().atMost(Duration.ofSeconds(30)).until(() -> cluster.om.calls.contains("ALLOCATE_BLOCK"));
            leader.thaw();
        });

        try (OzoneClient client = OzoneClient.connect(ENDLESS, List.of(cluster.om.address()), "alice")) {
            client.bucket("volume", "bucket").put("key", ByteBuffer.wrap(small), PutOptions.DEFAULT);
        }

        thaw.join();
        assertThat(cluster.read("key")).isEqualTo(small);
    }

    @Test
    void aReadContinuesAtAnotherReplica() throws IOException {
        put("key", small);
        leader.freeze();

        assertThat(cluster.read("key")).isEqualTo(small);
    }

    @Test
    void checksumsComeFromAnotherReplica() throws IOException {
        put("key", small);
        KeyInfo key = cluster.bucket.lookup("key");
        List<DataChecksum> before = cluster.bucket.checksums(key);
        leader.freeze();

        assertThat(cluster.bucket.checksums(key)).isEqualTo(before);
    }

    @Test
    void erasureCodedWritesMoveAndLaterOnesSendNothingToThatPipeline() throws IOException {
        FakeStripedPipeline stalled = new FakeStripedPipeline("stalled", cluster.datanodes.subList(1, 6));
        cluster.om.allocateOnlyFrom(stalled);
        List<KeyOutputStream> keys =
                List.of(cluster.bucket.put("a", PutOptions.DEFAULT), cluster.bucket.put("b", PutOptions.DEFAULT));
        cluster.om.allocateOnlyFrom(new FakeStripedPipeline("healthy", cluster.datanodes.subList(0, 5)));
        cluster.datanodes.get(5).freeze();

        for (KeyOutputStream key : keys) {
            key.write(small);
            key.close();
        }

        assertThat(keys).allSatisfy(key -> assertThat(key.info().length()).isEqualTo(small.length));
        assertThat(stalled.blocksWithStripes(1)).isEqualTo(1);
    }

    @Test
    void aNewClientPassesOverASilentOm() throws IOException {
        put("key", small);
        try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                OzoneClient client = OzoneClient.connect(
                        ENDLESS, List.of("127.0.0.1:" + frozen.getLocalPort(), cluster.om.address()), "alice");
                KeyInputStream in = client.bucket("volume", "bucket").get("key")) {
            assertThat(in.readAllBytes()).isEqualTo(small);
        }
    }

    @Test
    void aCallThatCouldActTwiceIsNotSentToASilentPeer() {
        String other = cluster.second.leader().address();
        leader.freeze();

        LeaderCalls calls = new LeaderCalls(
                channels,
                List.of(leader.address(), other),
                RetryPolicy.steady(Duration.ofHours(1), Duration.ofHours(1)));

        String called = calls.call((channel, time) -> channel.authority());

        assertThat(called).isEqualTo(other);
    }

    @Test
    void aSlowDiskGetsTheDataOnce() throws IOException {
        cluster.first.suffer((request, applied) -> await().until(() -> leader.probes.get() >= 8));

        put("key", small);

        assertThat(cluster.datanodeCalls()).containsExactly("Write");
    }

    @Test
    void aReadOutlastsTheSilenceOfTheOnlyReplica() throws IOException {
        cluster.om.allocateOnlyFrom(new FakePipeline("single", List.of(leader)));
        put("key", small);
        int before = cluster.om.calls.size();
        int rounds = ENDLESS.get(ClientSettings.READ_MAX_RETRIES) + 2;
        leader.freeze();
        CompletableFuture<Void> thaw = CompletableFuture.runAsync(() -> {
            await().until(() -> cluster.om.calls.size() >= before + rounds);
            leader.thaw();
        });

        assertThat(cluster.read("key")).isEqualTo(small);
        thaw.join();
    }

    @Test
    void theLastRetryOfAWriteFinishesOnALinkThatIsTooSlowForProbes() throws IOException {
        cluster.first.members.subList(0, 2).forEach(member -> member.delay(Duration.ofSeconds(2)));
        Settings once = ENDLESS.with(ClientSettings.MAX_RETRIES, 0);

        try (OzoneClient client = OzoneClient.connect(once, List.of(cluster.om.address()), "alice")) {
            client.bucket("volume", "bucket").put("key", ByteBuffer.wrap(small), PutOptions.DEFAULT);
        }

        assertThat(Collections.frequency(leader.arrivals, "Write")).isBetween(1, 2);
    }

    @Test
    void aReadOfAnOverwrittenKeyOutlastsTheSilenceOfTheOnlyReplica() throws IOException {
        cluster.om.allocateOnlyFrom(new FakePipeline("single", List.of(leader)));
        put("key", small);
        KeyInfo old = cluster.bucket.lookup("key");
        put("key", new byte[1]);
        leader.freeze();
        CompletableFuture<Void> thaw = thawLeaderAtSecond("Read");

        assertThat(cluster.read(old, 0, small.length)).isEqualTo(small);
        thaw.join();
    }

    @Test
    void checksumsOutlastTheSilenceOfAllShards() throws IOException {
        cluster.om.allocateOnlyFrom(new FakeStripedPipeline("striped", cluster.datanodes.subList(0, 5)));
        put("key", small);
        KeyInfo key = cluster.bucket.lookup("key");
        cluster.datanodes.forEach(FakeDatanode::freeze);
        CompletableFuture<Void> thaw = thawLeaderAtSecond("GetBlock");

        assertThat(cluster.bucket.checksums(key)).hasSize(1);
        thaw.join();
    }

    @Test
    void checksumsLeaveASilentShardWhileTheOthersCatchUp() throws IOException {
        cluster.om.allocateOnlyFrom(new FakeStripedPipeline("striped", cluster.datanodes.subList(0, 5)));
        put("key", small);
        KeyInfo key = cluster.bucket.lookup("key");
        int rounds = ENDLESS.get(ClientSettings.READ_MAX_RETRIES) + 2;
        cluster.datanodes.subList(1, 5).forEach(other -> other.readsBeforeCaughtUp.set(Integer.MAX_VALUE));
        leader.freeze();
        CompletableFuture<Void> thaw = CompletableFuture.runAsync(() -> {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> Collections.frequency(cluster.datanodes.get(4).arrivals, "GetBlock") >= rounds);
            leader.thaw();
        });

        assertThat(cluster.bucket.checksums(key)).hasSize(1);
        thaw.join();
    }

    @Test
    void aRouteReturnsToALeaderThatIsBackAndEndsWhenThatLeaderFailsToo() {
        PipelineRoute route = route();
        OzoneException unreachable = ErrorCode.UNREACHABLE.failure("no answer");
        silence(cluster.first.members.get(2));
        silence(leader);
        departures.recordIfSilent(leader.address());
        route.shouldRetry(route.next(), unreachable);
        leader.thaw();
        await().until(() -> departures.isBack(leader.address()));

        route.shouldRetry(route.next(), OzoneException.notLeader("not here", leader.address()));

        assertThat(route.next()).isEqualTo(leader.address());
        assertThat(List.of(
                        route.shouldRetry(route.next(), unreachable),
                        route.shouldRetry(route.next(), unreachable),
                        route.shouldRetry(route.next(), unreachable)))
                .contains(false);
    }

    @Test
    void aRouteWithoutAHintPassesOverASilentMember() {
        PipelineRoute route = route();
        silence(cluster.first.members.get(1));

        route.shouldRetry(route.next(), OzoneException.notLeader("not here", null));

        assertThat(route.next()).isEqualTo(cluster.first.members.get(2).address());
    }

    @Test
    void aComputedChecksumWaitsForAReplicaThatHasProvedSlow() throws IOException {
        cluster.om.allocateOnlyFrom(new FakePipeline("single", List.of(leader)));
        put("key", small);
        cluster.read("key");
        BlockLocation truncated = BlockLocation.newBuilder()
                .setBlock(leader.reads.get(0).getBlock().toBuilder().setLength(50))
                .setPipeline(Pipeline.newBuilder().addMembers(leader.row()))
                .build();
        leader.arrivals.clear();
        silence(leader);
        leader.delay(Duration.ofSeconds(2));

        new BlockChecksums(datanodes, truncated, block -> {
                    leader.thaw();
                    return block;
                })
                .read();

        assertThat(leader.arrivals).containsOnlyOnce("Read");
    }

    private PipelineRoute route() {
        Pipeline.Builder pipeline = Pipeline.newBuilder();
        cluster.first.members.forEach(member -> pipeline.addMembers(member.row()));
        return new PipelineRoute(datanodes, pipeline.build(), Duration.ofHours(1), false, departures);
    }

    private void silence(FakeDatanode datanode) {
        datanode.freeze();
        datanodes.liveness(datanode.address()).suspect();
        await().until(() -> datanodes.isSilent(datanode.address()));
    }

    private CompletableFuture<Void> thawLeaderAtSecond(String method) {
        return CompletableFuture.runAsync(() -> {
            await().atMost(Duration.ofSeconds(30)).until(() -> Collections.frequency(leader.arrivals, method) >= 2);
            leader.thaw();
        });
    }

    private KeyInfo put(String key, byte[] data) throws IOException {
        return cluster.stream(key, data, data.length);
    }
}
