package io.ozone.integration.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeInfo;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.om.OmServer;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.block.ServiceClaim;
import io.ozone.scm.ScmServer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PurgeKeysCommand;
import io.ozone.wire.scm.OmClaim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies, restores and second foundings of OM, with a real SCM. */
@Timeout(400)
final class CurrentOmIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final OmCommand NOTHING = OmCommand.newBuilder()
            .setPurgeKeys(PurgeKeysCommand.getDefaultInstance())
            .build();
    private static final AtomicInteger NETWORKS = new AtomicInteger();

    @TempDir
    Path directory;

    private final String network = "127.27." + NETWORKS.incrementAndGet() + ".";
    private final List<OmServer> oms = new CopyOnWriteArrayList<>();
    private final List<Thread> starters = new CopyOnWriteArrayList<>();
    private final List<String> waits = new CopyOnWriteArrayList<>();
    private final Settings site = Settings.of(Map.of(
            "ozone.scm.names", network + 9,
            "ozone.scm.client.address", network + 9,
            "ozone.scm.datanode.address", network + 9,
            "ozone.scm.block.client.address", network + 9,
            "ozone.scm.http-address", "off",
            "ozone.om.http-address", "off",
            "ozone.om.ratis.minimum.timeout", "500ms"));
    private ScmServer scm;

    @BeforeEach
    void startScm() {
        Settings settings =
                site.with("ozone.metadata.dirs", directory.resolve("scm").toString());
        ScmServer.init(settings);
        scm = ScmServer.start(settings);
    }

    @AfterEach
    void stop() {
        oms.forEach(OmServer::kill);
        scm.close();
    }

    @Test
    void aBackupOnlyAnswersReadsUntilItIsToldToTakeOver() throws IOException {
        OmServer live = start(single("live", 1));
        create(single("live", 1), "before");
        kill(live);
        copy(directory.resolve("live"), directory.resolve("backup"));
        live = start(single("live", 1));
        create(single("live", 1), "after");
        awaitReported(live);
        kill(live);

        // Each start raises the term and the index of the backup, beyond those of the live OM.
        Settings backup = single("backup", 2);
        for (int i = 0; i < 3; i++) {
            OmServer copy = start(backup);
            awaitRefused(copy);
            assertThat(volumes(backup)).containsExactly("before");
            assertThatThrownBy(() -> create(backup, "lost")).hasMessageContaining("ozone om --take-over");
            kill(copy);
        }

        // The refusal outlasts a restart while SCM is silent.
        scm.close();
        copy(directory.resolve("scm"), directory.resolve("scm.backup"));
        OmServer alone = start(backup);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(
                                () -> alone.node().submit(NOTHING).join())
                        .hasMessageContaining("SCM has refused"));
        assertThatThrownBy(() -> alone.node().addPeer(alone.node().self(), false))
                .hasMessageContaining("SCM has refused");
        kill(alone);
        restartScm("scm");

        assertThat(OmServer.takeOver(backup)).isPresent();
        OmServer restored = start(backup);
        awaitReported(restored);
        create(backup, "restored");

        // An SCM from before the take-over learns of it.
        kill(restored);
        scm.close();
        restartScm("scm.backup");
        awaitReported(start(backup));
        awaitRefused(start(single("live", 1)));
    }

    @Test
    void noMemberOfABackupTakesCommandsWhileScmIsUnreachable() throws IOException {
        startMembers(1, 2, 3);
        create(member(1), "before");
        // A late OM gets epochs before it is a member, and no leader adds it while SCM is down.
        awaitJoined();
        try (ScmCalls calls = new ScmCalls("", List.of(network + "9:9863"), TIMEOUT)) {
            // A follower never calls SCM. Its leader's new epochs confirm it.
            OmServer follower =
                    oms.stream().filter(om -> !om.node().isLeader()).findAny().orElseThrow();
            OmClaim self = OmClaim.getDefaultInstance();
            ServiceClaim claim = new ServiceClaim(self, follower.node(), calls, false, Clock.SYSTEM);
            assertThat(claim.obstacle()).isPresent();
            await().atMost(TIMEOUT).until(() -> {
                claim.renew();
                awaitEpochsOfAll();
                return claim.obstacle().isEmpty();
            });
        }
        scm.close();
        stopOms();

        // Nothing tells these directories from a backup.
        startMembers(1, 2, 3);
        for (String id : List.of("om1", "om2", "om3")) {
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> makeLeader(id), any -> true);
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(3))
                    .untilAsserted(() ->
                            assertThat(oms).anyMatch(om -> om.node().isLeader()).noneMatch(OmServer::isLeader));
        }
        assertThat(volumes(member(1))).containsExactly("before");

        restartScm("scm");
        create(member(1), "after");
    }

    @Test
    void anScmThatIsOlderThanTheBackupNeitherAcceptsItNorTheReplacedOm() throws IOException {
        runUntilReported(single("live", 1));
        scm.close();
        copy(directory.resolve("scm"), directory.resolve("scm.backup"));
        restartScm("scm");
        runUntilReported(single("live", 1));
        copy(directory.resolve("live"), directory.resolve("backup"));
        runUntilReported(single("live", 1));
        Settings backup = single("backup", 2);
        OmServer copy = start(backup);
        awaitRefused(copy);
        kill(copy);

        scm.close();
        restartScm("scm.backup");
        copy = start(backup);
        awaitRefused(copy);
        kill(copy);
        OmServer.takeOver(backup);
        runUntilReported(backup);
        awaitRefused(start(single("live", 1)));
    }

    private void runUntilReported(Settings settings) {
        OmServer om = start(settings);
        awaitReported(om);
        kill(om);
    }

    @Test
    void anOmThatLostItsDiskFoundsAnEmptyNamespaceOnlyOnPurpose() {
        OmServer first = start(single("lost", 1));
        create(single("lost", 1), "before");
        kill(first);

        Settings empty = single("empty", 1);
        assertThatThrownBy(() -> start(empty)).hasMessageContaining("This OM has no namespace");
        OmServer.takeOver(empty);
        start(empty);
        create(empty, "after");
        assertThat(volumes(empty)).containsExactly("after");
    }

    /** The first OM has served under the default service id, so SCM does not know the id of the grown service. */
    @Test
    void aMajorityWithoutALogFoundsNoSecondGroup() throws IOException {
        OmServer old = start(single("om1", 1));
        create(single("om1", 1), "before");
        kill(old);

        List<CompletableFuture<OmServer>> added = List.of(startSoon(member(2)), startSoon(member(3)));
        await().atMost(TIMEOUT).until(() -> waits.stream().anyMatch(reason -> reason.startsWith("all 3 OMs")));
        OmServer returned = start(member(1));
        added.forEach(CompletableFuture::join);
        await().atMost(TIMEOUT).until(() -> returned.node().peers().size() == 3);
        assertThat(volumes(member(1))).containsExactly("before");

        // An election may take the leadership away again.
        OmServer survivor = added.get(0).join();
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            makeLeader("om2");
            survivor.node().readBarrier().join();
        });
        awaitTwoEpochs(survivor);

        // Then two of the three lose their disks while the third is down.
        oms.forEach(this::kill);
        for (String lost : List.of("om1", "om3")) {
            Files.move(directory.resolve(lost), directory.resolve(lost + ".lost"));
        }
        List<CompletableFuture<OmServer>> empty = List.of(startSoon(member(1)), startSoon(member(3)));
        await().atMost(TIMEOUT)
                .until(() -> waits.stream().anyMatch(reason -> reason.startsWith("an OM with the service's log")));
        starters.forEach(Thread::interrupt);
        await().atMost(TIMEOUT).until(() -> empty.stream().allMatch(CompletableFuture::isCompletedExceptionally));

        // A copy of the survivor's log and store gives the group a majority again.
        for (String part : List.of("om.db", "om/ratis")) {
            copy(
                    directory.resolve("om2").resolve(part),
                    directory.resolve("om1").resolve(part));
        }
        start(member(1));
        start(member(2));
        create(member(2), "recovered");
        assertThat(volumes(member(2))).containsExactly("before", "recovered");
    }

    /** Returns a term in which that member has led. */
    private long makeLeader(String id) {
        OmServer leader =
                oms.stream().filter(om -> om.node().isLeader()).findFirst().orElseThrow();
        long term = leader.node().term();
        if (leader.node().self().id().equals(id)) {
            return term;
        }
        leader.node().transferLeadership(id);
        return term + 1;
    }

    private void startMembers(int... nodes) {
        IntStream.of(nodes).mapToObj(node -> startSoon(member(node))).toList().forEach(CompletableFuture::join);
    }

    private void awaitJoined() {
        await().atMost(TIMEOUT)
                .until(() -> oms.stream().allMatch(om -> om.notReady().isEmpty()));
    }

    private void stopOms() {
        long last = oms.stream()
                .mapToLong(om -> om.node().store().applied().index())
                .max()
                .orElseThrow();
        await().atMost(TIMEOUT)
                .until(() ->
                        oms.stream().allMatch(om -> om.node().store().applied().index() >= last));
        oms.forEach(OmServer::close);
        oms.clear();
    }

    private void awaitEpochsOfAll() {
        long number = oms.stream()
                .mapToLong(om -> om.node().epoch().getNumber())
                .max()
                .orElseThrow();
        await().atMost(TIMEOUT).until(() -> {
            for (OmServer om : oms) {
                var unused = om.node().submit(NOTHING);
            }
            return oms.stream().allMatch(om -> om.node().epoch().getNumber() >= number + 2);
        });
    }

    private void restartScm(String name) {
        scm = ScmServer.start(
                site.with("ozone.metadata.dirs", directory.resolve(name).toString()));
    }

    private Settings single(String name, int host) {
        return site.with("ozone.om.address", network + host)
                .with("ozone.metadata.dirs", directory.resolve(name).toString());
    }

    private Settings member(int node) {
        Settings settings = site.with("ozone.om.service.ids", "service")
                .with("ozone.om.nodes.service", "om1,om2,om3")
                .with("ozone.om.node.id", "om" + node)
                .with("ozone.metadata.dirs", directory.resolve("om" + node).toString());
        for (int i = 1; i <= 3; i++) {
            settings = settings.with("ozone.om.address.service.om" + i, network + i);
        }
        return settings;
    }

    private OmServer start(Settings settings) {
        OmServer.init(settings);
        OmServer om = OmServer.start(settings, failure -> {}, waits::add);
        oms.add(om);
        return om;
    }

    private CompletableFuture<OmServer> startSoon(Settings settings) {
        return CompletableFuture.supplyAsync(() -> start(settings), task -> {
            Thread starter = new Thread(task);
            starters.add(starter);
            starter.start();
        });
    }

    private void kill(OmServer om) {
        oms.remove(om);
        om.kill();
    }

    /** A group gets two epochs further only when SCM has accepted the one between. Commands make epochs due. */
    private static void awaitReported(OmServer om) {
        // A killed OM replays epochs from its log, and those must not count as new ones.
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> om.node().readBarrier().join());
        awaitTwoEpochs(om);
    }

    private static void awaitTwoEpochs(OmServer om) {
        long number = om.node().epoch().getNumber();
        await().atMost(TIMEOUT).until(() -> {
            var unused = om.node().submit(NOTHING);
            return om.node().epoch().getNumber() >= number + 2;
        });
    }

    /** Returns when the refusal is replicated, which is a moment after the leader has begun to act on it. */
    private static void awaitRefused(OmServer om) {
        await().atMost(TIMEOUT).until(() -> om.node().isRefused() && isReadOnly(om));
    }

    private static boolean isReadOnly(OmServer om) {
        return om.node()
                .submit(NOTHING)
                .handle((reply, failure) -> failure instanceof OzoneException e && e.code() == ErrorCode.READ_ONLY)
                .join();
    }

    private static void create(Settings settings, String volume) {
        try (OzoneClient client = OzoneClient.connect(settings)) {
            client.createVolume(volume, VolumeOptions.DEFAULT);
        }
    }

    private static List<String> volumes(Settings settings) {
        try (OzoneClient client = OzoneClient.connect(settings)) {
            return client.listVolumes("", "", "", 0).items().stream()
                    .map(VolumeInfo::name)
                    .toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }
}
