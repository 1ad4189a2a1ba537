package io.ozone.datanode.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.time.Clock;
import io.ozone.datanode.ManualClock;
import io.ozone.datanode.background.DuplicateCleanup;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.BlockDeletion;
import io.ozone.datanode.container.ChunkChanges;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.IncomingReplica;
import io.ozone.datanode.container.ReplicaFiles;
import io.ozone.datanode.container.ReplicaMove;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.container.RowCounts;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteChunk;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplicaMoveTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
    private static final ByteString DATA = ByteString.copyFromUtf8("data".repeat(200_000));

    @TempDir
    Path directory;

    private final ManualClock clock = new ManualClock();
    private Volumes volumes;
    private Containers containers;
    private Container old;
    private Volume other;

    @BeforeEach
    void fill() throws IOException {
        open();
        old = containers.getOrCreate(1, PIPELINE, 4);
        other = volumes.working().stream()
                .filter(volume -> volume != old.volume())
                .findAny()
                .orElseThrow();
        for (int id = 1; id <= 3; id++) {
            long position = old.writes().allocate(DATA.size());
            old.writes().write(position, DATA.asReadOnlyByteBuffer());
            ChunkChanges.addChunk(
                    old,
                    WriteChunk.newBuilder()
                            .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(id))
                            .setExtent(Extent.newBuilder().setPosition(position).setLength(DATA.size()))
                            .setChecksum(Checksums.compute(
                                    ChecksumType.CHECKSUM_CRC32C, 16_384, DATA.asReadOnlyByteBuffer()))
                            .setEndOfBlock(true)
                            .build(),
                    PIPELINE,
                    AppliedIndex.newBuilder().setIndex(id).build());
        }
        old.change(ReplicaState.Event.CLOSE);
    }

    private void open() {
        volumes = open("a", "b");
        containers = Containers.load(volumes, clock);
        containers.purge();
    }

    private Volumes open(String... disks) {
        return Volumes.open(
                Stream.of(disks).map(directory::resolve).toList(),
                "CID-" + PIPELINE,
                PIPELINE,
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
    }

    @AfterEach
    void kill() {
        containers.close();
        volumes.abandon();
    }

    private ReplicaMove copied() {
        return copyBlocks(new ReplicaMove(containers, old, other));
    }

    private ReplicaMove copyBlocks(ReplicaMove move) {
        ReplicaPages pages = new ReplicaPages(old, 0, Long.MAX_VALUE);
        for (ReplicaPages.Page page = pages.next(); !page.reply().getEnd(); page = pages.next()) {
            ByteBuffer data = ByteBuffer.allocate(page.bytes());
            new ChunkReader(containers, old).read(page.chunks(), data);
            move.copy().add(page.reply(), data.flip());
        }
        return move;
    }

    private void assertAfterAKill(Volume volume, Long... blocks) throws IOException {
        kill();
        open();
        Container found = containers.get(1, 4);
        List<Long> ids = new ArrayList<>();
        for (CommittedBlocks rows = new CommittedBlocks(found, 0);
                rows.hasNext();
                ids.add(rows.next().localId())) {
            assertThat(new ChunkRun(rows.peek().block().getChunksList()).read(found.data()::read, 1))
                    .isEqualTo(DATA.asReadOnlyByteBuffer());
        }
        assertThat(ids).containsExactly(blocks);
        assertThat(found.state()).isEqualTo(ReplicaState.CLOSED);
        assertThat(dataFiles()).singleElement().matches(file -> file.startsWith(volume.current()));
    }

    private List<Path> dataFiles() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Volume volume : volumes.working()) {
            for (Path top : List.of(volume.current(), volume.incomingContainers(), volume.deletedContainers())) {
                try (Stream<Path> files = Files.walk(top)) {
                    files.filter(file -> file.endsWith("1.data")).forEach(found::add);
                }
            }
        }
        return found;
    }

    @Test
    void theBalancerMovesFromTheFullerDiskOnly() throws IOException {
        DiskBalancer balancer = new DiskBalancer(
                volumes,
                containers,
                container -> true,
                new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM),
                (1 - other.usedShare()) / 10);
        balancer.run();
        assertThat(balancer.movedBytes()).isZero();

        old.volume().expect(old.volume().free() / 2);
        balancer.run();
        balancer.run();

        assertThat(balancer.movedBytes()).isEqualTo(3L * DATA.size());
        assertAfterAKill(other, 1L, 2L, 3L);
    }

    private DiskBalancer drainOld(Predicate<Container> detach) {
        old.volume().setDraining(true);
        DiskBalancer balancer = new DiskBalancer(
                volumes, containers, detach, new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM), 1);
        balancer.drain();
        return balancer;
    }

    @Test
    void aDrainWaitsForAnExportAndThenMovesTheReplicaOnce() throws IOException {
        old.beginExport();
        DiskBalancer balancer = drainOld(container -> true);
        assertThat(balancer.drainObstacle()).isEqualTo("container 1 is being copied");
        assertThat(balancer.movedBytes()).isZero();

        old.endExport();
        balancer.drain();
        balancer.drain();

        assertThat(balancer.drainObstacle()).isEmpty();
        assertThat(balancer.movedBytes()).isEqualTo(3L * DATA.size());
        assertAfterAKill(other, 1L, 2L, 3L);
    }

    @Test
    void aDrainLeavesAReplicaThatItsPipelineNeeds() throws IOException {
        assertThat(drainOld(container -> false).drainObstacle()).contains("may still need container 1");

        assertAfterAKill(old.volume(), 1L, 2L, 3L);
    }

    @Test
    void aDrainLeavesAReplicaForWhichNoDiskHasRoom() throws IOException {
        other.expect(2 * other.capacity());

        assertThat(drainOld(container -> true).drainObstacle()).contains("nearly full");

        assertAfterAKill(old.volume(), 1L, 2L, 3L);
    }

    @Test
    void aDrainMovesOnlyClosedReplicasAndWaitsOnlyForOpenOnes() {
        other.setDraining(true);
        Container unfinished = containers.getOrCreate(2, PIPELINE, 0);
        other.setDraining(false);

        DiskBalancer balancer = drainOld(container -> true);
        assertThat(balancer.drainObstacle()).isEqualTo("SCM has not closed container 2 yet");
        assertThat(containers.get(1).volume()).isSameAs(other);

        unfinished.change(ReplicaState.Event.QUASI_CLOSE);
        balancer.drain();

        assertThat(balancer.drainObstacle()).isEmpty();
        assertThat(containers.get(2).volume()).isSameAs(old.volume());
    }

    @Test
    void aBlockThatIsDeletedMeanwhileStaysDeleted() throws IOException {
        try (ReplicaMove move = copied()) {
            BlockChanges.delete(old, new BlockDeletion(List.of(2L), 7, 0), PIPELINE, 0, null);
            move.finish();
        }

        assertThat(BlockChanges.delete(old, new BlockDeletion(List.of(1L), 8, 7), PIPELINE, 0, null))
                .as("a deletion at the old place")
                .isFalse();
        assertAfterAKill(other, 1L, 3L);
        assertThat(containers.get(1).stats().getDeletedTransaction()).isEqualTo(7);
    }

    @Test
    void aReplicaThatIsDeletedMeanwhileStaysDeleted() throws IOException {
        try (ReplicaMove move = copied()) {
            containers.delete(containers.get(1));
            assertThatThrownBy(move::finish).hasMessageContaining("deleted");
        }

        assertThat(containers.all()).isEmpty();
        assertThat(dataFiles()).isEmpty();
    }

    private void loseRow() {
        Batch batch = old.volume().store().batch();
        batch.delete(VolumeTables.BLOCKS, RowKey.of(1, 2));
        old.volume().store().write(batch);
    }

    @Test
    void aMoveDoesNotHideALostRow() throws IOException {
        loseRow();
        assertThatThrownBy(this::copied).hasMessageContaining("damaged");

        assertThat(containers.get(1).isUnhealthy()).isTrue();
        assertThat(dataFiles()).containsExactly(old.data().path());
    }

    @Test
    void aCopyReplacesASourceThatHasRottedSince() throws IOException {
        try (ReplicaMove move = copied()) {
            old.writes().write(10, ByteBuffer.allocate(10));
            old.damage("a bit has flipped");
            move.finish();
        }

        assertAfterAKill(other, 1L, 2L, 3L);
    }

    @Test
    void aRowThatIsLostAfterItWasCopiedIsNotTakenForDeleted() throws IOException {
        try (ReplicaMove move = copied()) {
            loseRow();
            BlockChanges.delete(old, new BlockDeletion(List.of(3L), 7, 0), PIPELINE, 0, null);
            move.finish();
        }

        assertAfterAKill(other, 1L, 2L);
    }

    @Test
    void aCopyThatDiffersFromItsDamagedSourceIsKept() {
        try (ReplicaMove move = copied()) {
            loseRow();
            RowCounts.recount(old);
            assertThatThrownBy(move::finish).hasMessageContaining("lost blocks");
        }
        kill();
        open();

        assertThat(containers.get(1).state()).isEqualTo(ReplicaState.CLOSED);
        assertThat(containers.get(1).stats().getBlockCount()).isEqualTo(3);
    }

    @Test
    void aCopyThatHasMissedALostRowIsDamaged() {
        try (ReplicaMove move = new ReplicaMove(containers, old, other)) {
            loseRow();
            assertThatThrownBy(copyBlocks(move)::finish).hasMessageContaining("lost blocks");
        }
        kill();
        open();

        assertThat(containers.get(1).isUnhealthy()).isTrue();
        assertThat(containers.duplicates()).singleElement().matches(Container::isUnhealthy);
    }

    @Test
    void aMoveDoesNotForgetALostBlock() {
        try (ReplicaMove move = copied()) {
            BlockChanges.markLost(old, 9);
            assertThatThrownBy(move::finish).hasMessageContaining("lost blocks");
        }

        assertThat(containers.get(1).stats().getLostBlocksList()).containsExactly(9L);
    }

    @Test
    void aCopyIsKeptWhenItsSourceHasLostRowsUnnoticed() {
        try (ReplicaMove move = copied()) {
            Batch batch = old.volume().store().batch();
            batch.deletePrefix(VolumeTables.BLOCKS, RowKey.of(1));
            old.volume().store().write(batch);
            BlockChanges.delete(old, new BlockDeletion(List.of(2L), 7, 0), PIPELINE, 0, null);
            assertThatThrownBy(move::finish).hasMessageContaining("lost blocks");
        }
        kill();
        open();

        assertThat(containers.get(1).stats().getBlockCount()).isEqualTo(2);
    }

    @Test
    void aLostBlockThatIsDeletedMeanwhileIsNotLostAnyMore() {
        BlockChanges.markLost(old, 9);
        try (ReplicaMove move = copied()) {
            BlockChanges.delete(old, new BlockDeletion(List.of(9L), 7, 0), PIPELINE, 0, null);
            move.finish();
        }

        assertThat(containers.get(1).stats().getLostBlocksList()).isEmpty();
    }

    @Test
    void aSlowCountIsRepeatedWhenAPeerMissesABlock() {
        clock.step = Duration.ofMinutes(1);
        containers.countRows(old);
        loseRow();

        containers.expectBlock(old, 2);
        containers.countRows(old);

        assertThat(old.isUnhealthy()).isTrue();
    }

    @Test
    void aSlowCountOfRowsIsNotRepeatedAtOnce() {
        clock.step = Duration.ofMinutes(1);
        containers.countRows(old);
        loseRow();

        containers.countRows(old);
        assertThat(old.isUnhealthy()).isFalse();
        clock.advance(Duration.ofHours(2));
        containers.countRows(old);
        assertThat(old.isUnhealthy()).isTrue();
    }

    @Test
    void anExportDoesNotHideALostRow() {
        loseRow();
        ExportRequest request =
                ExportRequest.newBuilder().setContainerId(1).setReplicaIndex(4).build();

        assertThatThrownBy(() -> ExportCall.start(containers, request, PIPELINE, null, null))
                .hasMessageContaining("is damaged here");
    }

    @Test
    void aKillBeforeTheEndLeavesTheOldReplicaAlone() throws IOException {
        copied();

        assertAfterAKill(old.volume(), 1L, 2L, 3L);
    }

    /** Leaves a closed replica on both disks, as a kill just before the old one is deleted does. */
    private void duplicate() throws IOException {
        copied().copy().finish();
        kill();
        open();
    }

    private void cleanUp() {
        new DuplicateCleanup(containers, replica -> true, new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM))
                .run();
    }

    private List<String> remarks() {
        return volumes.report().getVolumesList().stream()
                .map(VolumeReport::getReason)
                .filter(reason -> !reason.isEmpty())
                .toList();
    }

    @Test
    void ofTwoReplicasTheOneWithoutLostBlocksIsUsed() throws IOException {
        duplicate();
        Container used = containers.get(1);
        BlockChanges.delete(used, new BlockDeletion(List.of(2L), 0, 0), PIPELINE, 0, null);
        BlockChanges.markLost(used, 2);
        used.volume().store().flush();

        kill();
        open();

        assertThat(containers.get(1).stats().getLostBlocksList()).isEmpty();
        assertThat(containers.duplicates().get(0).stats().getLostBlocksList()).containsExactly(2L);
    }

    @Test
    void aDuplicateStaysWhileOnlyItKnowsOfALostBlock() throws IOException {
        duplicate();
        BlockChanges.markLost(containers.duplicates().get(0), 9);

        cleanUp();

        assertThat(dataFiles()).hasSize(2);
    }

    @Test
    void aDuplicateIsComparedWhenTheOtherIsRepaired() throws IOException {
        duplicate();
        DuplicateCleanup cleanup = new DuplicateCleanup(
                containers, replica -> true, new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM));
        containers.get(1).damage("a read has failed");
        cleanup.run();
        assertThat(dataFiles()).hasSize(2);

        containers.get(1).change(ReplicaState.Event.REPAIR);
        cleanup.run();

        assertThat(dataFiles()).hasSize(1);
    }

    @Test
    void aDuplicateIsComparedAgainWhenTheOtherHasGotItsBlock() throws IOException {
        duplicate();
        DuplicateCleanup cleanup = new DuplicateCleanup(
                containers, replica -> true, new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM));
        Container used = containers.get(1);
        var row =
                used.block(BlockId.newBuilder().setContainerId(1).setLocalId(2).build(), 0);
        BlockChanges.delete(used, new BlockDeletion(List.of(2L), 0, 0), PIPELINE, 0, null);
        cleanup.run();
        assertThat(dataFiles()).hasSize(2);

        assertThat(BlockChanges.restore(used, 2, row)).isTrue();
        cleanup.run();

        assertThat(dataFiles()).hasSize(1);
    }

    @Test
    void anIdenticalDuplicateIsDeleted() throws IOException {
        duplicate();

        cleanUp();

        assertThat(remarks()).isEmpty();
        assertAfterAKill(containers.get(1).volume(), 1L, 2L, 3L);
    }

    @Test
    void aDuplicateThatHasOnlyMissedDeletionsIsDeleted() throws IOException {
        duplicate();
        Container used = containers.get(1);
        BlockChanges.delete(used, new BlockDeletion(List.of(2L), 7, 0), PIPELINE, 0, null);

        cleanUp();

        assertThat(remarks()).isEmpty();
        assertAfterAKill(used.volume(), 1L, 3L);
    }

    /** While its disk was away, the datanode got a copy of a replica that had missed the deletion. */
    @Test
    void aDuplicatePassesOnItsDeletionsBeforeItIsDeleted() throws IOException {
        duplicate();
        Container used = containers.get(1);
        BlockChanges.delete(containers.duplicates().get(0), new BlockDeletion(List.of(2L), 7, 0), PIPELINE, 0, null);
        new DuplicateCleanup(containers, replica -> false, new DiskPace(0, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM))
                .run();
        assertThat(dataFiles()).hasSize(2);

        cleanUp();

        assertThat(used.stats().getDeletedTransaction()).isEqualTo(7);
        assertThat(remarks()).isEmpty();
        assertAfterAKill(used.volume(), 1L, 3L);
    }

    @Test
    void aDuplicateStaysWhenTheDataOfTheOtherIsDamaged() throws IOException {
        duplicate();
        containers.get(1).writes().write(10, ByteBuffer.allocate(10));

        cleanUp();
        kill();
        open();

        assertThat(dataFiles()).hasSize(2);
        Container used = containers.get(1);
        assertThat(used.data().read(0, DATA.size())).isEqualTo(DATA.asReadOnlyByteBuffer());
    }

    @Test
    void aDuplicateWithOtherBlocksIsKeptWithItsRowsAndReported() throws IOException {
        duplicate();
        Container used = containers.get(1);
        BlockChanges.delete(used, new BlockDeletion(List.of(2L), 0, 0), PIPELINE, 0, null);
        used.volume().store().flush();
        Volume second = containers.duplicates().get(0).volume();

        cleanUp();
        assertThatThrownBy(() -> new ReplicaMove(containers, used, second)).hasMessageContaining("another replica");
        Files.createDirectories(second.incomingContainers().resolve("1"));
        containers.purge();
        assertThat(remarks()).singleElement().asString().contains("unused replicas", "[1]");

        containers.delete(containers.get(1));
        assertAfterAKill(second, 1L, 2L, 3L);
    }

    @Test
    void aShardOfAnotherIndexIsNoDuplicateToDelete() throws IOException {
        kill();
        try (Volumes alone = open(other == volumes.working().get(0) ? "a" : "b")) {
            Containers there = Containers.load(alone, Clock.SYSTEM);
            there.getOrCreate(1, PIPELINE, 2).change(ReplicaState.Event.CLOSE);
            there.close();
        }
        open();

        cleanUp();

        assertThat(dataFiles()).hasSize(2);
        assertThat(remarks()).hasSize(1);
    }

    @Test
    void everyDuplicateIsReported() {
        kill();
        for (String disk : List.of("a", "b")) {
            try (Volumes alone = open(disk)) {
                Containers there = Containers.load(alone, Clock.SYSTEM);
                for (long id = 2; id <= 20; id++) {
                    there.getOrCreate(id, PIPELINE, 0)
                            .change(id < 20 ? ReplicaState.Event.CLOSE : ReplicaState.Event.QUASI_CLOSE);
                }
                there.close();
            }
        }
        open();
        Volume keeping = containers.duplicates().stream()
                .filter(one -> one.id() == 20)
                .findAny()
                .orElseThrow()
                .volume();

        assertThat(keeping.report().getUnusedReplicasList())
                .contains(20L)
                .hasSize(19)
                .isSorted();
    }

    @Test
    void aClosedReplicaWhoseRowsAreLostIsUnhealthyAndNotEmpty() {
        Batch batch = old.volume().store().batch();
        batch.deletePrefix(VolumeTables.BLOCKS, RowKey.of(1));
        batch.delete(VolumeTables.STATS, 1L);
        old.volume().store().write(batch);
        old.volume().store().flush();
        kill();
        open();

        assertThat(containers.get(1).state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
    }

    @Test
    void aReplicaWithBytesOfNoEntryHasLostNoRows() throws IOException {
        Container unwritten = containers.getOrCreate(2, PIPELINE, 0);
        unwritten.writes().write(0, DATA.asReadOnlyByteBuffer());
        unwritten.change(ReplicaState.Event.CLOSE);

        assertThat(ReplicaFiles.inspect(unwritten)).isEmpty();
    }

    @Test
    void aReplicaThatIsDeletedUnderItsExportDoesNotPassForAnEmptyOne() {
        ReplicaPages pages = new ReplicaPages(old, 0, Long.MAX_VALUE);
        containers.delete(containers.get(1));

        assertThatThrownBy(pages::next).hasMessageContaining("deleted");
    }

    @Test
    void aReplicaThatCanNotBeErasedStaysReported() throws IOException {
        Files.delete(old.volume().deletedContainers());

        assertThatThrownBy(() -> containers.delete(containers.get(1))).hasMessageContaining("can't be deleted");
        assertThat(containers.reports()).hasSize(1);

        Files.createDirectory(old.volume().deletedContainers());
        containers.delete(containers.get(1));
        assertThat(dataFiles()).isEmpty();
    }

    @Test
    void aSourceThatCanNotBeErasedBecomesADuplicateUntilItCan() throws IOException {
        Files.delete(old.volume().deletedContainers());

        try (ReplicaMove move = copied()) {
            assertThatThrownBy(move::finish).hasMessageContaining("can't be deleted");
        }
        assertThat(containers.duplicates()).hasSize(1);
        Container duplicate = containers.duplicates().get(0);
        assertThatThrownBy(() -> containers.deleteDuplicate(duplicate, containers.get(1)))
                .hasMessageContaining("can't be deleted");

        Files.createDirectory(old.volume().deletedContainers());
        containers.deleteDuplicate(duplicate, containers.get(1));
        assertAfterAKill(other, 1L, 2L, 3L);
    }

    @Test
    void aDamagedReplicaIsErasedAfterAPassingError() throws IOException {
        old.damage("a bit has flipped");
        Files.delete(old.volume().deletedContainers());
        assertThatThrownBy(() -> containers.delete(containers.get(1))).hasMessageContaining("can't be deleted");
        Files.createDirectory(old.volume().deletedContainers());
        clock.advance(Duration.ofDays(1));

        aReplicaThatCanNotBeErasedStaysReported();
    }

    @Test
    void aDamagedReplicaThatCanNotBeErasedMakesRoomForACopyOnAnotherDisk() throws IOException {
        old.damage("a bit has flipped");
        Files.delete(old.volume().deletedContainers());

        assertThatThrownBy(() -> containers.delete(containers.get(1))).hasMessageContaining("can't be deleted");
        clock.advance(Duration.ofMinutes(10));
        assertThatThrownBy(() -> containers.delete(containers.get(1))).hasMessageContaining("can't be deleted");

        assertThat(containers.find(1)).isEmpty();
        assertThat(containers.duplicates()).extracting(Container::id).containsExactly(1L);
        for (int draw = 0; draw < 20; draw++) {
            IncomingReplica copy = containers.receive(1, DATA.size());
            assertThat(other.receivesCopy()).isTrue();
            copy.close();
        }
    }
}
