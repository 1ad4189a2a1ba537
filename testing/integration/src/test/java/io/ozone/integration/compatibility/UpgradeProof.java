package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.EventLog;
import io.ozone.harness.Invocation;
import io.ozone.harness.check.History;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.check.Replicas;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Churn;
import io.ozone.harness.load.Payload;
import io.ozone.harness.load.S3BucketClient;
import io.ozone.harness.load.Surprises;
import io.ozone.wire.ContainerState;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.OperationalState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/**
 * One proof that an upgrade fails no request: the daemons of an earlier release are upgraded, rolled back and upgraded
 * again, one at a time, and the upgrade is finalized. Meanwhile an S3 client and the earlier release's Java and Hadoop
 * clients work. It leaves {@code events.txt} in {@code target/proof/NAME}, and when it fails also the logs of all
 * hosts.
 */
final class UpgradeProof implements AutoCloseable {
    private static final String VOLUME = "s3v";
    private static final String ACCESS_ID = "prover";
    private static final String SECRET = "provers-secret";
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);
    /** Changes that each client must get acknowledged at each stage. */
    private static final int ANSWERS = 3;

    private static final List<Role> FORWARD = List.of(Role.SCM, Role.OM, Role.DATANODE, Role.GATEWAY);
    private static final List<Role> BACKWARD = List.of(Role.GATEWAY, Role.DATANODE, Role.OM, Role.SCM);

    private final Path directory;
    private final Path earlier;
    private final Path events;
    private final EventLog log;
    private final Surprises surprises;
    private final URLClassLoader release;
    private final ProcessCluster cluster;
    private final Groups groups;
    private final BlockSpace space;
    private final List<Bucket> buckets = new ArrayList<>();
    private boolean proven;

    /**
     * @param clients those of the churn: first one of the earlier release
     * @param kept key to its write; these are never changed, so that data of every stage is there at the end
     */
    private record Bucket(String name, List<BucketClient> clients, Churn churn, Map<String, Long> kept) {}

    /**
     * @param name of the directory below target/proof
     * @param earlier the distribution from which the cluster starts
     */
    UpgradeProof(String name, Path earlier) throws IOException {
        directory = Path.of("target", "proof", name).toAbsolutePath();
        Daemon.delete(directory);
        Files.createDirectories(directory);
        this.earlier = earlier;
        events = directory.resolve("events.txt");
        log = new EventLog(events, History.start());
        surprises = new Surprises(log);
        release = EarlierClient.load(earlier);
        cluster = ProcessCluster.in(directory)
                .distribution(earlier)
                .shape(new Shape(3, 3, 4, 2))
                // A datanode that restarts on a busy machine must not count as lost.
                .with("ozone.scm.dead.node.interval", "5m")
                .with("ozone.om.ec.min.key.size", "0")
                .with("ozone.scm.container.size", "32MB")
                .with("ozone.scm.datanode.pipeline.limit", "2")
                .with("ozone.block.deleting.unused.delay", "30s")
                .with("ozone.om.open.key.expire.threshold", "1m")
                .with("ozone.om.open.key.cleanup.service.interval", "5s")
                .with("hdds.container.report.interval", "5s")
                .with("hdds.container.scrub.data.scan.interval", "1m")
                .with("hdds.container.scrub.min.gap", "1s")
                .start();
        groups = new Groups(cluster);
        space = new BlockSpace(groups);
        log.note("the cluster of %s is up", earlier);
    }

    void run() throws ClassNotFoundException {
        try (OzoneClient client = cluster.client()) {
            client.createVolume(VOLUME, VolumeOptions.DEFAULT);
            client.setS3Secret(ACCESS_ID, SECRET, ACCESS_ID);
            startLoad(client, "copies", "3");
            startLoad(client, "stripes", "xor-2-1");
            client.createBucket(VOLUME, "files", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
            startChurn(
                    "files",
                    List.of(new EarlierClient(
                            release, EarlierClient.Api.HADOOP, cluster.settings(), VOLUME, "files", events)));
        }
        awaitServed(5 * ANSWERS);
        closeContainers();
        FORWARD.forEach(role -> install(role, null));
        assertThat(Invocation.output(cluster.settings(), "admin upgrade status"))
                .contains("active=2")
                .doesNotContain("active=3");
        closeContainers();
        // The OMs go back under a new SCM, and the datanodes under an old one.
        List.of(Role.OM, Role.SCM, Role.DATANODE, Role.GATEWAY).forEach(role -> install(role, earlier));
        closeContainers();
        BACKWARD.forEach(role -> install(role, null));
        Awaitility.await("the upgrade is finalized")
                .atMost(LONGEST_WAIT)
                .ignoreExceptions()
                .untilAsserted(() -> Invocation.output(cluster.settings(), "admin upgrade finalize"));
        log.note("the upgrade is finalized");
        closeContainers();
        buckets.forEach(bucket -> bucket.churn.end());
        log.note("the load has ended: %s", figures());

        assertThat(buckets).as("%s", figures()).allMatch(bucket -> bucket.churn.failures() == 0);
        awaitFreed(readBack());
        space.awaitHealthy();
        log.note("every container is healthy");
        Daemon leaving = cluster.all(Role.DATANODE).get(0);
        space.change(leaving, OperationalState.DECOMMISSIONING, OperationalState.DECOMMISSIONED);
        cluster.all().forEach(Daemon::requireRunning);
        leaving.kill();
        log.note("%s is decommissioned", leaving.host());
        readBack();
        checkRows();
        for (Role role : List.of(Role.OM, Role.SCM)) {
            Daemon member = cluster.all(role).get(0);
            member.install(earlier);
            assertThat(member.refusal()).contains("layoutVersion");
        }

        proven = true;
    }

    private void startLoad(OzoneClient client, String name, String scheme) throws ClassNotFoundException {
        client.createBucket(VOLUME, name, BucketOptions.DEFAULT.withReplication(Schemes.parse(scheme)));
        S3BucketClient s3 = new S3BucketClient(cluster.s3Endpoints(), ACCESS_ID, SECRET, name, surprises);
        // The first pipeline may take longer than this client waits.
        Awaitility.await("the first write").atMost(LONGEST_WAIT).until(() -> s3.put("first", 1) == Outcome.DONE);
        assertThat(s3.delete("first")).isEqualTo(Outcome.DONE_OR_NOT_FOUND);
        startChurn(
                name,
                List.of(
                        new EarlierClient(release, EarlierClient.Api.JAVA, cluster.settings(), VOLUME, name, events),
                        s3));
    }

    private void startChurn(String name, List<BucketClient> clients) {

        Churn churn = new Churn(clients, 10L * buckets.size(), PAUSE, surprises);
        buckets.add(new Bucket(name, clients, churn, new TreeMap<>()));
    }

    /** Has the running release close all containers that hold blocks. */
    private void closeContainers() {
        List<Long> ids = new ArrayList<>();
        for (ContainerInfo container : space.containers()) {
            if (container.getReplicasCount() > 0) {
                ids.add(container.getRow().getId());
                // It may have closed by itself meanwhile, so only the state below counts.
                Invocation.of(
                        cluster.settings(),
                        "admin container close " + container.getRow().getId());
            }
        }
        Awaitility.await("the containers " + ids + " are closed")
                .atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(space.containers())
                        .filteredOn(container -> ids.contains(container.getRow().getId()))
                        .isNotEmpty()
                        .extracting(container -> container.getRow().getState())
                        .isSubsetOf(
                                ContainerState.CONTAINER_CLOSED,
                                ContainerState.CONTAINER_DELETING,
                                ContainerState.CONTAINER_DELETED));
        log.note("the containers %s are closed", ids);
        awaitServed(ANSWERS);
    }

    /** @param distribution null = this build */
    private void install(Role role, Path distribution) {
        if (role != Role.OM && role != Role.SCM) {
            cluster.all(role).forEach(daemon -> install(daemon, distribution));
            return;
        }
        // Each release must lead members of the other: a follower changes first, and then takes over.
        groups.awaitWhole(role);
        List<Daemon> members = new ArrayList<>(cluster.all(role));
        Daemon leader = Awaitility.await("a leader")
                .atMost(LONGEST_WAIT)
                .until(() -> groups.leader(role), Optional::isPresent)
                .orElseThrow();
        members.remove(leader);
        members.add(leader);
        install(members.get(0), distribution);
        Awaitility.await(members.get(0).host() + " leads")
                .atMost(LONGEST_WAIT)
                .ignoreExceptions()
                .untilAsserted(() -> groups.transferTo(members.get(0)));
        log.note("%s leads", members.get(0).host());
        awaitServed(ANSWERS);
        members.subList(1, members.size()).forEach(member -> install(member, distribution));
    }

    private void install(Daemon daemon, Path distribution) {
        Role role = daemon.host().role();
        if (role == Role.GATEWAY) {
            useGateway(1 - cluster.all(role).indexOf(daemon));
        }
        daemon.requireRunning();
        daemon.stop();

        if (role == Role.DATANODE && distribution != null) {
            forgetInventory(daemon);
        }
        daemon.install(distribution);
        daemon.start();
        daemon.awaitUp();
        if (role == Role.DATANODE) {
            space.awaitReports(List.of(daemon));
        } else if (role != Role.GATEWAY) {
            groups.awaitWhole(role);
        }
        awaitServed(ANSWERS);
        log.note("%s is %s: %s", daemon.host(), distribution == null ? "upgraded" : "rolled back", figures());
    }

    /** The manual's step for the rollback of a datanode. */
    private static void forgetInventory(Daemon datanode) {
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(datanode.host().data().resolve("metadata"), "datanode-*")) {
            assertThat(found.iterator()).toIterable().singleElement().satisfies(Daemon::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void useGateway(int gateway) {
        for (Bucket bucket : buckets) {
            for (BucketClient client : bucket.clients) {
                if (client instanceof S3BucketClient s3) {
                    bucket.churn.whileIdle(() -> s3.use(gateway));
                }
            }
        }
    }

    /** Waits until each client has made so many more changes, and then writes keys that stay. */
    private void awaitServed(int answers) {
        List<Long> before = answers();
        Awaitility.await("every client is served")
                .atMost(LONGEST_WAIT)
                .pollInterval(PAUSE)
                .untilAsserted(() -> {
                    cluster.all().forEach(Daemon::requireRunning);
                    assertThat(answers())
                            .zipSatisfy(before, (now, then) -> assertThat(now).isGreaterThanOrEqualTo(then + answers));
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

    private String figures() {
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
    private long readBack() {
        long bytes = 0;
        for (Bucket bucket : buckets) {
            bytes += readBack(bucket, bucket.clients.get(0));
            bucket.clients.stream().skip(1).forEach(client -> readBack(bucket, client));
        }
        // The earlier client has Surprises of its own, which write to the same log.
        assertThat(log.text().lines()).as("%s", directory).noneMatch(line -> line.contains("surprise: "));
        log.note("every key reads back, %d bytes", bytes);
        return bytes;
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

    private void awaitFreed(long bytes) {
        Awaitility.await("deleted blocks are gone")
                .atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(space.usedBytes()).isEqualTo(bytes));
        log.note("the containers hold only the bytes of the keys");
    }

    /** Members that applied an entry with different releases have the same rows. */
    private void checkRows() {
        List<String> found = Replicas.differences(
                cluster,
                groups,
                List.of(
                        new Replicas.Group(Role.OM, "om.db", io.ozone.om.state.Invariants::violations),
                        new Replicas.Group(Role.SCM, "scm.db", io.ozone.scm.state.Invariants::violations)),
                log);
        found.forEach(text -> log.note("%s", text));
        assertThat(found).isEmpty();
    }

    /** Kills what still runs. Events stay, after a failure also the logs. */
    @Override
    public void close() throws IOException {
        try {
            buckets.forEach(bucket -> bucket.churn.close());
        } finally {
            space.close();
            groups.close();
            cluster.close();
            release.close();
        }
        for (Daemon daemon : cluster.all()) {
            if (proven) {
                Daemon.delete(daemon.host().home());
            } else {
                daemon.wipe();
            }
        }
    }
}
