package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.raft.ratis.PausingAppender;
import io.ozone.wire.Block;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.WriteRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("slow")
class DeadMemberTest {
    private static final Map<String, String> KEEPS_NOTHING =
            Map.of("ozone.scm.dead.node.interval", "1ms", "ozone.datanode.raft.log.kept.bytes", "512KB");

    private static final Map<String, String> KEEPS_16_MB = Map.of(
            "ozone.scm.dead.node.interval",
            "1ms",
            "hdds.datanode.volume.min.free.space",
            "1MB",
            "ozone.datanode.raft.log.kept.bytes",
            "16MB",
            "ozone.datanode.snapshot.bytes",
            "1");

    private static final int CHUNKS = 400;

    @TempDir
    Path directory;

    @Test
    void theLogKeptForADeadMemberIsBoundedAndItLeavesWhenItLacksMore() {
        try (Datanodes nodes = new Datanodes(
                directory,
                3,
                Map.of(
                        "ozone.datanode.raft.log.kept.entries",
                        "100",
                        "hdds.container.ratis.segment.size",
                        "64KB",
                        "hdds.container.ratis.segment.preallocated.size",
                        "16KB",
                        "ozone.datanode.snapshot.interval",
                        "1ms"))) {
            Pipeline pipeline = nodes.pipeline();
            ByteString first = Datanodes.data(1_000, 1);
            Block known = nodes.write(pipeline, 5, 1, first);
            int dead = (nodes.awaitLeader(pipeline) + 1) % 3;
            nodes.server(dead).kill();

            long index = writeMany(nodes, pipeline, 2);
            List<Integer> living =
                    Stream.of(0, 1, 2).filter(node -> node != dead).toList();
            Datanodes.await().until(() -> {
                for (int node : living) {
                    nodes.server(node).runNow("snapshots");
                }
                return living.stream().allMatch(node -> firstEntry(nodes, node, pipeline) > index - CHUNKS);
            });

            nodes.restart(dead);
            awaitFailure(nodes, dead, pipeline, "after the last entry of this member");
            assertThat(nodes.read(living.get(0), known, 0, 1_000)).isEqualTo(first);
        }
    }

    @Test
    void aMemberLeavesWhenTheLogBeginsWithItsNextEntry() {
        try (Datanodes nodes = new Datanodes(
                directory,
                3,
                Map.of(
                        "ozone.datanode.raft.log.kept.entries",
                        "100",
                        "ozone.datanode.snapshot.interval",
                        "1h",
                        "hdds.ratis.snapshot.threshold",
                        "600"))) {
            Pipeline pipeline = nodes.pipeline();
            long before = writeMany(nodes, pipeline, 1);
            int leader = nodes.awaitLeader(pipeline);
            int next = (leader + 1) % 3;
            int dead = (leader + 2) % 3;
            writeAndReadAt(nodes, dead, pipeline, 2);
            nodes.server(dead).close();
            // The next term begins a new file of the log, and only whole files are purged.
            Datanodes.await()
                    .ignoreExceptions()
                    .untilAsserted(() -> nodes.server(nodes.leader(pipeline).orElseThrow())
                            .transferLeadership(
                                    pipeline.getId(), nodes.server(next).uuid()));
            writeMany(nodes, pipeline, 3);
            Datanodes.await()
                    .until(() -> Stream.of(leader, next).allMatch(node -> firstEntry(nodes, node, pipeline) > before));

            nodes.restart(dead);

            awaitFailure(nodes, dead, pipeline, "after the last entry of this member");
        }
    }

    @Test
    void aMemberThatIsDownKeepsItsPlaceInTheLogAndNoSpaceOfChunksThatItHas() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("ozone.datanode.snapshot.interval", "1h"))) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 6, 1, Datanodes.data(1 << 20, 1));
            writeMany(nodes, pipeline, 1);
            int down = nodes.awaitLeader(pipeline);
            List<Integer> living = List.of((down + 1) % 3, (down + 2) % 3);
            Block last = nodes.write(pipeline, 5, 2, Datanodes.data(1_000, 2));
            living.forEach(node -> WriteAndReadTest.readWhenThere(nodes, node, last));
            // The next term begins a new file of the log, right behind this member's last entry.
            nodes.server(down).kill();

            deleteAndAwaitSpace(nodes, living);
            nodes.restart(down);

            writeAndReadAt(nodes, down, pipeline, 3);
            assertThat(nodes.scm.failures(nodes.server(down).uuid())).isEmpty();
        }
    }

    /** Without checksums, the leader could take the hole for the chunk. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chunksThatADeadMemberLacksAreFreedAndItGetsNoZeros(boolean checksums) throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, KEEPS_NOTHING)) {
            Pipeline pipeline = nodes.pipeline();
            Roles roles = killFollower(nodes, pipeline);
            WriteRequest chunk = Datanodes.chunk(pipeline, 6, 1, 0, Datanodes.data(1 << 20, 1), true);
            Checksum none = Checksums.compute(
                    ChecksumType.CHECKSUM_NONE, 16 << 10, chunk.getData().asReadOnlyByteBuffer());
            nodes.stream(
                    pipeline,
                    List.of(
                            checksums
                                    ? chunk
                                    : chunk.toBuilder().setChecksum(none).build()));

            deleteAndAwaitSpace(nodes, roles.living());
            // The first leader may still have the chunk in its memory.
            nodes.server(roles.leader).kill();
            nodes.restart(roles.dead);

            awaitFailure(nodes, roles.dead, pipeline, "the leader no longer has the bytes");
        }
    }

    /** Two datanodes can't form a new pipeline, so a deleted key must not cost the returning member its place. */
    @Test
    void aDeadMemberThatLacksFewDeletedChunksReturnsAndFormsAMajority() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, KEEPS_16_MB)) {
            Pipeline pipeline = nodes.pipeline();
            Roles roles = killFollower(nodes, pipeline);
            nodes.write(pipeline, 6, 1, Datanodes.data(1 << 20, 1));
            delete(nodes, roles.living(), nodes.server(roles.next));
            nodes.server(roles.next).runNow("reclaim");
            nodes.server(roles.leader).kill();
            nodes.server(roles.next).runNow("reclaim");

            nodes.restart(roles.dead);

            writeAndReadAt(nodes, roles.dead, pipeline, 2);
        }
    }

    @Test
    void chunksThatADeadMemberHasAreFreedAfterTheOthersRestart() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, KEEPS_16_MB)) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 6, 1, Datanodes.data(1 << 20, 1));
            // The messages about later entries tell each member that the others have committed the chunk.
            for (int local = 3; local < 12; local++) {
                writeAndReadAt(nodes, local % 3, pipeline, local);
            }
            Roles roles = killFollower(nodes, pipeline);
            for (int node : roles.living()) {
                nodes.server(node).runNow("snapshots");
                nodes.server(node).runNow("progress");
                nodes.server(node).kill();
            }
            roles.living().forEach(nodes::restart);

            deleteAndAwaitSpace(nodes, roles.living());

            nodes.restart(roles.dead);
            writeAndReadAt(nodes, roles.dead, pipeline, 2);
            assertThat(nodes.scm.failures(nodes.server(roles.dead).uuid())).isEmpty();
        }
    }

    private record Roles(int leader, int next, int dead) {
        List<Integer> living() {
            return List.of(leader, next);
        }
    }

    /** Kills a follower that has all entries so far. */
    private static Roles killFollower(Datanodes nodes, Pipeline pipeline) {
        int leader = nodes.awaitLeader(pipeline);
        Roles roles = new Roles(leader, (leader + 1) % 3, (leader + 2) % 3);
        writeAndReadAt(nodes, roles.dead, pipeline, 1);
        nodes.server(roles.dead).kill();
        return roles;
    }

    private static void awaitFailure(Datanodes nodes, int node, Pipeline pipeline, String reason) {
        String uuid = nodes.server(node).uuid();
        Datanodes.await()
                .untilAsserted(() -> assertThat(nodes.scm.failures(uuid).get(pipeline.getId()))
                        .contains(reason));
    }

    private static void delete(Datanodes nodes, List<Integer> living, DatanodeServer server) {
        Datanodes.await().pollInterval(Duration.ofMillis(100)).until(() -> {
            living.forEach(one -> nodes.scm.send(nodes.server(one).uuid(), ContainerLifeTest.delete(77, 6, 1)));
            return nodes.scm.deleted(server.uuid()).contains(77L);
        });
    }

    /** Deletes the only block of container 6. */
    private static void deleteAndAwaitSpace(Datanodes nodes, List<Integer> living) throws IOException {
        for (int node : living) {
            DatanodeServer server = nodes.server(node);
            delete(nodes, living, server);
            Path file = ContainerLifeTest.find(nodes.homes.get(node), "6.data");
            Datanodes.await().pollInterval(Duration.ofMillis(100)).untilAsserted(() -> {
                server.runNow("reclaim");
                assertThat(ContainerLifeTest.allocated(file) * 512).isLessThan(1 << 16);
            });
        }
    }

    @Test
    void aLeaderThatCannotReadAChunkWaitsBeforeItTriesAgain() throws IOException {
        Logger senders = (Logger) LoggerFactory.getLogger(PausingAppender.class);
        // A new leader has another sender, which tries at once.
        Map<Thread, Long> failedNanos = new ConcurrentHashMap<>();
        List<Duration> pauses = new CopyOnWriteArrayList<>();
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("ozone.datanode.snapshot.interval", "1h"))) {
            Pipeline pipeline = nodes.pipeline();
            writeAndReadAt(nodes, 2, pipeline, 1);
            nodes.server(2).kill();
            nodes.write(pipeline, 6, 2, Datanodes.data(1 << 20, 2));
            // After a restart they have the chunk only on their disks.
            for (int node : List.of(0, 1)) {
                nodes.server(node).kill();
                nodes.restart(node);
            }
            writeAndReadAt(nodes, 0, pipeline, 3);
            writeAndReadAt(nodes, 1, pipeline, 4);
            // Ratis names a group by the end of its id. Other tests log here too.
            String group = pipeline.getId().substring(24).toUpperCase(Locale.ROOT);
            AppenderBase<ILoggingEvent> watch = new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    if (event.getFormattedMessage().contains(group)) {
                        long now = System.nanoTime();
                        Long before = failedNanos.put(Thread.currentThread(), now);
                        if (before != null) {
                            pauses.add(Duration.ofNanos(now - before));
                        }
                    }
                }
            };
            watch.start();
            senders.addAppender(watch);
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path data : files.filter(file -> file.endsWith("6.data")).toList()) {
                    Files.write(data, new byte[1 << 20]);
                }
                nodes.restart(2);

                Datanodes.await().until(() -> !pauses.isEmpty());
                assertThat(pauses.get(0)).isGreaterThan(Duration.ofSeconds(5));
            } finally {
                senders.detachAppender(watch);
            }
        }
    }

    private static void writeAndReadAt(Datanodes nodes, int node, Pipeline pipeline, int local) {
        ByteString data = Datanodes.data(1_000, local);
        Block block = nodes.write(pipeline, 5, local, data);
        Datanodes.await()
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(nodes.read(node, block, 0, 1_000)).isEqualTo(data));
    }

    @Test
    void aLeaderWhosePipelineHasStoppedPassesTheLeadershipOn() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("ozone.datanode.snapshot.interval", "1h"))) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 5, 1, Datanodes.data(1_000, 1));
            int broken = nodes.awaitLeader(pipeline);
            nodes.server(broken).close();
            try (Stream<Path> files = Files.walk(nodes.homes.get(broken))) {
                Path replica = files.filter(file -> file.endsWith("5.data"))
                        .findAny()
                        .orElseThrow()
                        .getParent();
                Files.move(replica, directory.resolve("lost"));
            }
            nodes.settings.set(broken, nodes.settings.get(broken).with("ozone.datanode.snapshot.interval", "1ms"));
            nodes.restart(broken);
            nodes.write(pipeline, 6, 2, Datanodes.data(1_000, 2));
            String uuid = nodes.server(broken).uuid();
            Datanodes.await().until(() -> nodes.scm.failures(uuid).containsKey(pipeline.getId()));

            Datanodes.await().ignoreExceptions().until(() -> {
                nodes.server(nodes.leader(pipeline).orElseThrow()).transferLeadership(pipeline.getId(), uuid);
                return true;
            });

            Datanodes.await()
                    .ignoreExceptions()
                    .until(() -> nodes.write(pipeline, 6, 3, Datanodes.data(1_000, 3)) != null);
        }
    }

    @Test
    void aRestoredMemberLeavesWhenTheLeaderHasLostAChunkThatItLacks() throws IOException {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("ozone.datanode.snapshot.interval", "1h"))) {
            Pipeline pipeline = nodes.pipeline();
            int restored = (nodes.awaitLeader(pipeline) + 1) % 3;
            writeAndReadAt(nodes, restored, pipeline, 1);
            nodes.server(restored).close();
            backUp(nodes, restored);
            nodes.restart(restored);
            nodes.write(pipeline, 6, 2, Datanodes.data(1 << 20, 2));
            // The replies to later entries tell the leader that every member has committed the chunk.
            for (int local = 3; local < 12; local++) {
                writeAndReadAt(nodes, local % 3, pipeline, local);
            }
            nodes.server(restored).close();
            restore(nodes, restored);
            for (int other : List.of((restored + 1) % 3, (restored + 2) % 3)) {
                Files.write(ContainerLifeTest.find(nodes.homes.get(other), "6.data"), new byte[1 << 20]);
            }

            nodes.restart(restored);

            awaitFailure(nodes, restored, pipeline, "the leader no longer has the bytes");
        }
    }

    /** The two have forgotten the entry that they have acknowledged, and give its extent to another chunk. */
    @Test
    void membersThatAreRestoredFromBackupsOverwriteNothingOnTheThird() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of("ozone.datanode.small.chunk.limit", "512"))) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 5, 1, Datanodes.data(1_000, 1));
            int third = nodes.awaitLeader(pipeline);
            List<Integer> restored =
                    Stream.of(0, 1, 2).filter(node -> node != third).toList();
            for (int node : restored) {
                nodes.server(node).close();
                backUp(nodes, node);
                nodes.restart(node);
            }
            ByteString kept = Datanodes.data(1_000, 2);
            Block acknowledged = nodes.write(pipeline, 5, 2, kept);
            Datanodes.await()
                    .ignoreExceptions()
                    .until(() -> nodes.read(third, acknowledged, 0, 1_000).equals(kept));
            nodes.server(third).runNow("snapshots");
            nodes.servers.forEach(DatanodeServer::close);
            for (int node : restored) {
                restore(nodes, node);
            }
            restored.forEach(nodes::restart);
            // Two terms further, whatever elections there were since the backup.
            for (int local = 3; local < 6; local++) {
                nodes.write(pipeline, 5, local, Datanodes.data(1_000, local));
                nodes.server(restored.get(0)).close();
                nodes.server(restored.get(1)).close();
                restored.forEach(nodes::restart);
            }

            nodes.restart(third);

            awaitFailure(nodes, third, pipeline, "lacks entries that this member has applied");
            assertThat(nodes.read(third, acknowledged, 0, 1_000)).isEqualTo(kept);
        }
    }

    /** The first election after the restore gives the same term as the first one after the backup. */
    @Test
    void aRestoredLeaderThatWinsItsFormerTermAgainStops() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of())) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 5, 1, Datanodes.data(1_000, 1));
            nodes.servers.forEach(DatanodeServer::close);
            for (int node = 0; node < 2; node++) {
                backUp(nodes, node);
                nodes.restart(node);
            }
            writeMany(nodes, pipeline, 2);
            nodes.restart(2);
            ByteString kept = Datanodes.data(1_000, 3);
            Block acknowledged = nodes.write(pipeline, 5, 3, kept);
            Datanodes.await()
                    .ignoreExceptions()
                    .until(() -> nodes.read(2, acknowledged, 0, 1_000).equals(kept));
            nodes.server(2).runNow("snapshots");
            nodes.servers.forEach(DatanodeServer::close);
            for (int node = 0; node < 2; node++) {
                restore(nodes, node);
                nodes.restart(node);
            }
            nodes.write(pipeline, 5, 4, Datanodes.data(1_000, 4));

            nodes.restart(2);

            AtomicInteger local = new AtomicInteger(5);
            Datanodes.await().pollInterval(Duration.ofMillis(500)).until(() -> {
                int leader = nodes.leader(pipeline).orElse(0);
                WriteRequest chunk =
                        Datanodes.chunk(pipeline, 5, local.incrementAndGet(), 0, Datanodes.data(1_000, 5), true);
                nodes.stream(nodes.server(leader).address(), List.of(chunk))
                        .exceptionally(refusal -> 0L)
                        .join();
                // After a split vote the third member has the later term, and then it leads.
                return leader == 2
                        || nodes.servers.stream()
                                .anyMatch(server ->
                                        nodes.scm.failures(server.uuid()).containsKey(pipeline.getId()));
            });
            assertThat(nodes.read(2, acknowledged, 0, 1_000)).isEqualTo(kept);
        }
    }

    /** The third member is away until the new log is longer than its own, so that terms and indexes fit. */
    @Test
    void aMemberTakesNoEntriesOfAnotherLeaderOfItsTerm() throws Exception {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of())) {
            Pipeline pipeline = nodes.pipeline();
            nodes.write(pipeline, 5, 1, Datanodes.data(1_000, 1));
            nodes.servers.forEach(DatanodeServer::close);
            for (int node = 0; node < 2; node++) {
                backUp(nodes, node);
                nodes.restart(node);
            }
            ByteString kept = Datanodes.data(300_000, 2);
            Block acknowledged = nodes.write(pipeline, 5, 2, kept);
            nodes.restart(2);
            Datanodes.await()
                    .ignoreExceptions()
                    .until(() -> nodes.read(2, acknowledged, 0, kept.size()).equals(kept));
            // A leader that is closed would hand over, and so begin another term.
            nodes.server(2).close();
            nodes.server(0).kill();
            nodes.server(1).kill();
            for (int node = 0; node < 2; node++) {
                restore(nodes, node);
                nodes.restart(node);
            }
            nodes.write(pipeline, 5, 3, Datanodes.data(1_000, 3));
            writeMany(nodes, pipeline, 4);

            nodes.restart(2);

            // After a split vote the terms differ, and either side may notice that.
            Datanodes.await()
                    .until(() -> nodes.servers.stream()
                            .anyMatch(
                                    server -> nodes.scm.failures(server.uuid()).containsKey(pipeline.getId())));
            assertThat(nodes.read(2, acknowledged, 0, kept.size())).isEqualTo(kept);
        }
    }

    private void restore(Datanodes nodes, int node) throws IOException {
        Files.move(nodes.homes.get(node), directory.resolve("replaced" + node));
        Files.move(directory.resolve("backup" + node), nodes.homes.get(node));
    }

    private void backUp(Datanodes nodes, int node) throws IOException {
        Path from = nodes.homes.get(node);
        Path to = directory.resolve("backup" + node);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** @return index of the last chunk's entry */
    private static long writeMany(Datanodes nodes, Pipeline pipeline, long local) {
        List<WriteRequest> chunks = new ArrayList<>();
        for (int i = 0; i < CHUNKS; i++) {
            chunks.add(Datanodes.chunk(pipeline, 5, local, i * 1_000L, Datanodes.data(1_000, i), i == CHUNKS - 1));
        }
        return nodes.stream(pipeline, chunks);
    }

    private static long firstEntry(Datanodes nodes, int node, Pipeline pipeline) {
        Path log = nodes.homes
                .get(node)
                .resolve("metadata/ratis")
                .resolve(pipeline.getId())
                .resolve("current");
        try (Stream<Path> files = Files.list(log)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log_"))
                    .mapToLong(name -> Long.parseLong(name.replaceAll("log_(inprogress_)?(\\d+).*", "$2")))
                    .min()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
