package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.cluster.StoredKeys;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.Datanode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How long clients wait when a leader dies, and what it costs to bring a member back: measured, on daemons as operators
 * run them. The figures go to {@code target/proof/figures.txt}. Only what holds on any machine is asserted: nothing
 * fails, nothing is lost.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@ResourceLock(Network.INTERFACES)
final class HaFiguresIT {
    private static final int KILLS = Integer.getInteger("figures.kills", 10);
    private static final List<Role> LEADERS = Arrays.stream(
                    System.getProperty("figures.leaders", "OM,SCM").split(","))
            .map(Role::valueOf)
            .toList();
    private static final int ROWS = Integer.getInteger("figures.rows", 1_000_000);
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("figures.warmup.seconds", 45));
    private static final Duration AFTERWARDS = Duration.ofSeconds(6);
    private static final Duration LATER = Duration.ofSeconds(2);
    private static final Duration PHASE = Duration.ofSeconds(15);
    private static final byte[] CONTENT = new byte[1024];

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private Groups groups;
    private OzoneClient client;
    private OzoneBucket bucket;

    /** Ways in which a daemon stops answering while its connections stay open. */
    enum Silence {
        FROZEN,
        PACKETS_DROPPED
    }

    private void start() {
        start(new Shape(3, 3, 3, 0), Silence.FROZEN);
    }

    private void start(Shape shape, Silence silence) {
        assumeTrue(silence == Silence.FROZEN || NamespaceNetwork.unavailable().isEmpty(), "needs network namespaces");
        cluster = ProcessCluster.in(directory)
                .shape(shape)
                .network(silence == Silence.FROZEN ? new LoopbackNetwork() : new NamespaceNetwork())
                .jvm(JavaCommand.production())
                .defaultTiming()
                .start();
        groups = new Groups(cluster);
        client = cluster.client();
        client.createVolume("vol1", VolumeOptions.DEFAULT);
        client.createBucket("vol1", "bucket1", BucketOptions.DEFAULT);
        bucket = client.bucket("vol1", "bucket1");
        put("read", 0);
    }

    @AfterEach
    void end() {
        if (client == null) {
            return;
        }
        client.close();
        groups.close();
        cluster.close();
    }

    @Test
    void waitsOfClientsWhenTheLeaderIsKilled() throws Exception {
        start();
        measureWaits(
                "kill -9 of the leading %s",
                role -> {
                    Daemon leader = groups.leader(role).orElseThrow();
                    leader.kill();
                    return () -> {
                        leader.start();
                        leader.awaitUp();
                    };
                });
    }

    /** All three leaders at once, as when they share a machine that loses its power. */
    @ParameterizedTest
    @EnumSource
    void waitsOfClientsWhenLeadersGoSilent(Silence silence) throws Exception {
        start(new Shape(3, 3, 3, 0), silence);
        measureWaits(
                "the leaders of OM, SCM and a pipeline " + silence,
                number -> put("write", number),
                number -> get("read-0"),
                () -> silence(
                        silence, List.of(groups.awaitLeader(Role.OM), groups.awaitLeader(Role.SCM), pipelineLeader())));
    }

    @ParameterizedTest
    @EnumSource
    void waitsOfErasureCodingWhenADatanodeGoesSilent(Silence silence) throws Exception {
        start(new Shape(1, 1, 6, 0), silence);
        PutOptions striped = PutOptions.DEFAULT.withReplication(Schemes.parse("rs-3-2-1024k"));
        byte[] stripe = new byte[3 << 20];
        bucket.put("striped", ByteBuffer.wrap(stripe), striped);
        Daemon holder;
        try (BlockSpace space = new BlockSpace(groups)) {
            holder = Awaitility.await("the first shard is reported")
                    .atMost(Duration.ofMinutes(2))
                    .until(
                            () -> space.containers().stream()
                                    .flatMap(container -> container.getReplicasList().stream())
                                    .filter(replica -> replica.getReport().getReplicaIndex() == 1)
                                    .map(replica -> daemon(replica.getDatanode()))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
        }
        measureWaits(
                "a datanode of rs-3-2 " + silence,
                number -> {
                    bucket.put("write-" + number, ByteBuffer.wrap(stripe), striped);
                    // Writes at full speed would fill the disk.
                    Figures.pass(Duration.ofMillis(200));
                },
                number -> {
                    try (var in = bucket.get("striped")) {
                        assertThat(in.readAllBytes()).hasSize(stripe.length);
                    }
                },
                () -> {
                    // Readers and SCM avoid a datanode for up to half a minute after its last failure.
                    Figures.pass(Duration.ofSeconds(35));
                    return silence(silence, List.of(holder));
                });
    }

    /** Returns the action that ends the silence. */
    private Runnable silence(Silence how, List<Daemon> daemons) {
        if (how == Silence.FROZEN) {
            daemons.forEach(Daemon::pause);
            return () -> daemons.forEach(Daemon::resume);
        }
        daemons.forEach(daemon -> cluster.network().isolate(daemon.host().name()));
        return () ->
                daemons.forEach(daemon -> cluster.network().heal(daemon.host().name()));
    }

    private Daemon pipelineLeader() {
        try (BlockSpace space = new BlockSpace(groups)) {
            return space.pipelines().stream()
                    .filter(pipeline -> pipeline.getMembersCount() == 3)
                    .flatMap(pipeline -> pipeline.getMembersList().stream()
                            .filter(member -> member.getUuid().equals(pipeline.getLeader())))
                    .map(this::daemon)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Daemon daemon(Datanode datanode) {
        return cluster.all(Role.DATANODE).stream()
                .filter(daemon -> daemon.host().address().equals(datanode.getHost()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void waitsOfClientsWhenLeadershipIsHandedOver() throws Exception {
        start();
        measureWaits(
                "leadership of %s handed over",
                role -> {
                    groups.transfer(role);
                    return () -> {};
                });
    }

    private void measureWaits(String what, Function<Role, Runnable> change) throws Exception {
        for (Role role : LEADERS) {
            measureWaits(
                    what.formatted(role),
                    number -> put("write", number),
                    number -> get("read-0"),
                    () -> change.apply(role));
        }
    }

    /** @param event returns the action that repairs the cluster */
    private void measureWaits(String what, Load.Work write, Load.Work read, Supplier<Runnable> event) throws Exception {
        try (Load writes = Load.of(2, write);
                Load reads = Load.of(2, read)) {
            Figures.pass(WARM_UP);
            List<Duration> writeWaits = new ArrayList<>();
            List<Duration> readWaits = new ArrayList<>();
            List<Duration> laterWaits = new ArrayList<>();
            for (int i = 0; i < KILLS; i++) {
                groups.awaitWhole(Role.OM);
                groups.awaitWhole(Role.SCM);
                long before = System.nanoTime();
                Runnable repair = event.get();
                Figures.pass(AFTERWARDS);
                long later = System.nanoTime();
                Figures.pass(LATER);
                writes.awaitRunning();
                reads.awaitRunning();
                writeWaits.add(writes.longestSince(before));
                readWaits.add(reads.longestSince(before));
                laterWaits.add(Collections.max(List.of(writes.longestSince(later), reads.longestSince(later))));
                repair.run();
                Figures.pass(AFTERWARDS);
            }
            Figures.note(
                    "%s: longest wait of a write %s, of a read %s, of a later request %s",
                    what, Figures.seconds(writeWaits), Figures.seconds(readWaits), Figures.seconds(laterWaits));
            assertThat(writes.failures()).isEmpty();
            assertThat(reads.failures()).isEmpty();
        }
    }

    @Test
    void replayAfterAKillUnderFullLoad() throws Exception {
        start();
        List<Duration> one = new ArrayList<>();
        List<Duration> all = new ArrayList<>();
        try (Load writes = Load.of(64, number -> create("empty", number))) {
            for (int i = 0; i < 3; i++) {
                Figures.pass(WARM_UP);
                groups.awaitWhole(Role.OM);
                Daemon leader = groups.leader(Role.OM).orElseThrow();
                leader.kill();
                long start = System.nanoTime();
                leader.start();
                leader.awaitUp();
                groups.awaitWhole(Role.OM);
                one.add(Duration.ofNanos(System.nanoTime() - start));
            }
            Figures.note(
                    "the leading OM killed under full load: %s from its start until it serves with the others",
                    Figures.seconds(one));
            for (int i = 0; i < 3; i++) {
                Figures.pass(WARM_UP);
                groups.awaitWhole(Role.OM);
                List<Daemon> oms = cluster.all(Role.OM);
                oms.forEach(Daemon::kill);
                long start = System.nanoTime();
                oms.forEach(Daemon::start);
                Awaitility.await("OM serves again")
                        .pollInterval(Duration.ofMillis(50))
                        .atMost(Duration.ofSeconds(120))
                        .until(() -> writes.answeredSince(start));
                all.add(Duration.ofNanos(System.nanoTime() - start));
                oms.forEach(Daemon::awaitUp);
            }
            Figures.note(
                    "all OMs killed under full load: %s from their start to the first write", Figures.seconds(all));
            assertThat(writes.failures()).isEmpty();
        }
    }

    @Test
    void aWipedFollowerWithManyKeys() throws Exception {
        start();
        fill();
        groups.awaitWhole(Role.OM);
        try (Load writes = Load.of(8, number -> create("empty", number))) {
            Figures.pass(WARM_UP.multipliedBy(2));
            Daemon leader = groups.leader(Role.OM).orElseThrow();
            Daemon follower = cluster.all(Role.OM).stream()
                    .filter(om -> om != leader)
                    .findFirst()
                    .orElseThrow();
            double all = rateOf(writes, PHASE);
            // What a young process costs the others, which share its processors here.
            follower.kill();
            double two = rateOf(writes, PHASE);
            follower.start();
            double young = rateOf(writes, PHASE.multipliedBy(3));
            groups.awaitWhole(Role.OM);
            Figures.pass(WARM_UP.multipliedBy(2));
            follower.kill();
            follower.wipe();
            long began = System.nanoTime();
            follower.prepare("--bootstrap");
            follower.start();
            groups.awaitWhole(Role.OM);
            long whole = System.nanoTime();
            double meanwhile = writes.rate(began, whole);
            double after = rateOf(writes, PHASE);
            Figures.note(
                    "a wiped OM with %,d keys in the store: back in %s; writes %.0f/s before, %.0f/s without it, %.0f/s when it"
                            + " starts with its disk, %.0f/s while it caught up, %.0f/s after",
                    ROWS, Figures.seconds(Duration.ofNanos(whole - began)), all, two, young, meanwhile, after);
            assertThat(writes.failures()).isEmpty();
        }
    }

    private void fill() {
        groups.awaitWhole(Role.OM);
        List<Daemon> oms = cluster.all(Role.OM);
        oms.forEach(Daemon::beginStop);
        oms.forEach(Daemon::awaitEnd);
        StoredKeys.fill(oms, "vol1", "bucket1", ROWS);
        oms.forEach(Daemon::start);
        oms.forEach(Daemon::awaitUp);
    }

    private void put(String prefix, long number) {
        bucket.put(prefix + "-" + number, ByteBuffer.wrap(CONTENT), PutOptions.DEFAULT);
    }

    private void create(String prefix, long number) {
        bucket.put(prefix + "-" + number, ByteBuffer.allocate(0), PutOptions.DEFAULT);
    }

    private void get(String name) throws IOException {
        try (var in = bucket.get(name)) {
            assertThat(in.readAllBytes()).hasSize(CONTENT.length);
        }
    }

    private static double rateOf(Load load, Duration during) {
        long from = System.nanoTime();
        Figures.pass(during);
        return load.rate(from, System.nanoTime());
    }
}
