package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.raft.storage.MemberMark;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.ScmBlocksGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three SCMs on three addresses of this machine, with the standard ports. */
@Timeout(300)
@Tag("slow")
class ScmGroupTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicInteger NETWORKS = new AtomicInteger();

    @TempDir
    Path directory;

    private final String network = "127.2." + NETWORKS.incrementAndGet() + ".";
    private int firstHost = 1;
    private final List<FakeDatanode> datanodes = new ArrayList<>();
    private final ScmServer[] scms = new ScmServer[3];
    private final Channels channels = new Channels();
    private final LeaderCalls blocks = new LeaderCalls(
            channels,
            IntStream.range(0, 3).mapToObj(i -> host(i) + ":9863").toList(),
            RetryPolicy.steady(TIMEOUT, Duration.ofSeconds(5)));

    private String host(int scm) {
        return network + (scm + firstHost);
    }

    private Settings settings(int scm) {
        Settings settings = Settings.defaults()
                .with("ozone.scm.service.ids", "cluster1")
                .with("ozone.scm.nodes.cluster1", "scm1,scm2,scm3")
                .with("ozone.scm.node.id", "scm" + (scm + 1))
                .with("ozone.metadata.dirs", directory.resolve("scm" + scm).toString())
                .with("ozone.scm.ha.ratis.leader.election.timeout", "700ms")
                .with("ozone.scm.heartbeat.thread.interval", "100ms")
                .with("hdds.scm.command.resend.interval", "200ms")
                .with("hdds.heartbeat.interval", "200ms");
        for (int i = 0; i < 3; i++) {
            settings = settings.with("ozone.scm.address.cluster1.scm" + (i + 1), host(i));
        }
        return settings;
    }

    private void start(int scm) {
        datanodes.forEach(datanode -> datanode.forgetRegistrationAt(host(scm) + ":9861"));
        scms[scm] = ScmServer.start(settings(scm));
    }

    private void startGroup() {
        ScmServer.init(settings(0));
        start(0);
        for (int i = 1; i < 3; i++) {
            ScmServer.bootstrap(settings(i));
            start(i);
            awaitMember(i);
        }
    }

    /** An SCM's own log lists it earlier, while the group still needs a majority of its former members too. */
    private void awaitMember(int scm) {
        await().atMost(TIMEOUT).until(() -> scms[scm].findOutsideGroup().isEmpty());
    }

    private void startDatanodes() {
        List<String> addresses =
                IntStream.range(0, 3).mapToObj(i -> host(i) + ":9861").toList();
        for (int i = 1; i <= 3; i++) {
            datanodes.add(new FakeDatanode(addresses, i).start());
        }
        awaitDatanodes();
    }

    /** An SCM that has run for a while without datanodes refuses blocks at once, and the call is not repeated. */
    private void awaitDatanodes() {
        for (FakeDatanode datanode : datanodes) {
            await().atMost(TIMEOUT)
                    .until(() -> running().mapToObj(i -> host(i) + ":9861").allMatch(datanode::hasRegisteredAt));
        }
    }

    private int leader() {
        return await().until(
                        () -> running()
                                .filter(i -> scms[i].node().isLeader())
                                .boxed()
                                .toList(),
                        leaders -> leaders.size() == 1)
                .get(0);
    }

    private IntStream running() {
        return IntStream.range(0, 3).filter(i -> scms[i] != null);
    }

    private void kill(int scm) {
        scms[scm].kill();
        scms[scm] = null;
    }

    private void wipe(int scm) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("scm" + scm))) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }

    private List<BlockLocation> allocate(int count) {
        AllocateBlocksRequest request = AllocateBlocksRequest.newBuilder()
                .setCount(count)
                .setBlockSize(256L << 20)
                .setReplication(
                        Replication.newBuilder().setType(ReplicationType.RATIS).setFactor(3))
                .setOwner("om")
                .build();
        return blocks.call((channel, deadline) -> ScmBlocksGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                        .allocateBlocks(request))
                .getBlocksList();
    }

    private void awaitSameRows() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                running().mapToObj(i -> scms[i].node().digest()).distinct())
                        .hasSize(1));
    }

    @AfterEach
    void stop() {
        datanodes.forEach(FakeDatanode::close);
        running().forEach(i -> scms[i].close());
        channels.close();
    }

    @Test
    void blocksAreHandedOutThroughTheLossOfEachLeaderAndNoneTwice() {
        startGroup();
        assertThat(running().mapToObj(i -> scms[i].clusterId()).distinct()).hasSize(1);
        startDatanodes();
        Set<Object> seen = new HashSet<>();
        for (int round = 0; round < 4; round++) {
            for (BlockLocation block : allocate(20)) {
                assertThat(seen.add(block.getBlock().getId())).as("%s", block).isTrue();
            }
            int leader = leader();
            if (round % 2 == 0) {
                kill(leader);
            } else {
                scms[leader].close();
                scms[leader] = null;
            }
            for (BlockLocation block : allocate(20)) {
                assertThat(seen.add(block.getBlock().getId())).as("%s", block).isTrue();
            }
            start(leader);
            awaitMember(leader);
            awaitDatanodes();
        }
        awaitSameRows();
    }

    @Test
    void aWipedScmIsBootstrappedInItsOldPlace() throws IOException {
        startGroup();
        startDatanodes();
        allocate(1);
        int wiped = (leader() + 1) % 3;
        kill(wiped);
        wipe(wiped);
        assertThatThrownBy(() -> start(wiped)).hasMessageContaining("not initialised");
        assertThatThrownBy(() -> ScmServer.init(settings(wiped))).hasMessageContaining("--bootstrap");
        ScmServer.bootstrap(settings(wiped));
        start(wiped);
        awaitMember(wiped);
        awaitDatanodes();
        assertThat(scms[leader()].node().peers()).hasSize(3);
        allocate(1);
        awaitSameRows();
    }

    @Test
    void oneScmGrowsToThree() {
        Settings alone = Settings.defaults()
                .with("ozone.metadata.dirs", directory.resolve("scm0").toString())
                .with("ozone.scm.names", "localhost")
                .with("ozone.scm.client.address", host(0))
                .with("ozone.scm.datanode.address", host(0))
                .with("ozone.scm.block.client.address", host(0))
                .with("ozone.scm.http-address", host(0));
        ScmServer.init(alone);
        try (ScmServer single = ScmServer.start(alone)) {
            await().atMost(TIMEOUT).until(() -> single.node().isLeader());
        }
        start(0);
        for (int i = 1; i < 3; i++) {
            ScmServer.bootstrap(settings(i));
            start(i);
            awaitMember(i);
        }
        startDatanodes();
        allocate(1);
        kill(leader());
        allocate(1);
    }

    @Test
    void scmsThatWereInitialisedApartAreNotMerged() {
        ScmServer.init(settings(0));
        ScmServer.init(settings(1));
        start(0);
        await().atMost(TIMEOUT).until(() -> scms[0].node().isLeader());
        assertThatThrownBy(() -> start(1))
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.WRONG_CLUSTER))
                .hasMessageContaining(scms[0].clusterId());
        assertThat(scms[0].node().peers()).hasSize(1);
    }

    @Test
    void onlyThePrimordialScmCreatesTheCluster() {
        for (int i = 0; i < 3; i++) {
            Settings settings = settings(i).with("ozone.scm.primordial.node.id", "scm1");
            assertThat(ScmServer.init(settings))
                    .isEqualTo(i == 0 ? ScmServer.Outcome.READY : ScmServer.Outcome.NOT_THIS_ONE);
        }
        assertThat(ScmServer.bootstrap(settings(0).with("ozone.scm.primordial.node.id", host(0))))
                .isEqualTo(ScmServer.Outcome.NOT_THIS_ONE);
    }

    @Test
    void scmsThatAllMoveElectALeaderAndRecordTheirNewAddresses() {
        startGroup();
        IntStream.range(0, 3).forEach(this::kill);
        firstHost = 2; // two of them take an address that another one had
        IntStream.range(0, 3).forEach(this::start);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(scms[leader()].node().peers())
                        .containsExactlyInAnyOrderElementsOf(
                                running().mapToObj(i -> scms[i].node().self()).toList()));
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> scms[leader()].node().transferLeadership());
    }

    @Test
    void theFirstScmFoundsNoSecondGroupWhileTheOthersAreDown() throws IOException {
        startGroup();
        awaitSameRows();
        String cluster = scms[0].clusterId();
        IntStream.range(0, 3).forEach(this::kill);
        Path version = directory.resolve("scm0/scm/current/VERSION");
        String identity = Files.readString(version);
        wipe(0);
        Files.createDirectories(version.getParent());
        Files.writeString(version, identity);

        start(0);
        assertThat(scms[0].node().peers()).as("it has lost its log, and waits").isEmpty();

        // Nothing tells this from a first founding, until the others return.
        kill(0);
        wipe(0);
        ScmServer.init(settings(0), cluster);
        start(0);
        leader();
        // As after a kill at the end of its joining, this SCM asks to be added. Only the second group has a leader.
        Files.deleteIfExists(MemberMark.in(directory.resolve("scm2/scm-ratis")).file());
        start(2);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(scms[2].findOutsideGroup().orElse("")).contains("lists none of the members"));
        assertThat(scms[0].node().peers()).hasSize(1);

        start(1);
        await().atMost(TIMEOUT).until(() -> scms[0].node().failure().isPresent());
        assertThat(scms[0].node().failure().orElseThrow()).hasMessageContaining("is alone in a second group");
    }
}
