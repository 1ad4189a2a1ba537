package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedFileTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
    private static final ByteString DATA = ByteString.copyFromUtf8("data");

    @TempDir
    Path directory;

    private Volumes volumes;
    private Containers containers;
    private Container replica;
    private Path away;

    private void open() {
        volumes = Volumes.open(
                List.of(directory.resolve("disk")),
                "CID-" + PIPELINE,
                PIPELINE,
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
        containers = Containers.load(volumes, Clock.SYSTEM);
        replica = containers.getOrCreate(1, PIPELINE, 0);
    }

    private void loseFile(ChecksumType type) throws IOException {
        writeChunk(type, true);
        replica.change(ReplicaState.Event.CLOSE);
        away = Files.move(replica.data().path(), directory.resolve("away"));
    }

    private void writeChunk(ChecksumType type, boolean endOfBlock) throws IOException {
        open();
        replica.writes().write(0, DATA.asReadOnlyByteBuffer());
        ChunkChanges.addChunk(
                replica,
                WriteChunk.newBuilder()
                        .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(1))
                        .setExtent(Extent.newBuilder().setLength(DATA.size()))
                        .setChecksum(Checksums.compute(type, 16_384, DATA.asReadOnlyByteBuffer()))
                        .setEndOfBlock(endOfBlock)
                        .build(),
                PIPELINE,
                AppliedIndex.newBuilder().setIndex(1).build());
    }

    private void restart() {
        stop();
        open();
    }

    @AfterEach
    void stop() {
        containers.close();
        volumes.close();
    }

    @Test
    void chunksWithoutChecksumsGetNoNewFile() throws IOException {
        loseFile(ChecksumType.CHECKSUM_NONE);
        restart();

        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("no checksums");
        assertThat(replica.data().path()).doesNotExist();
    }

    @Test
    void aShortFileIsNotExtendedOverChunksWithoutChecksums() throws IOException {
        loseFile(ChecksumType.CHECKSUM_NONE);
        Files.write(replica.data().path(), new byte[DATA.size() - 1]);
        restart();

        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("no checksums");
    }

    @Test
    void aNewFileWaitsUntilTheDamageIsRecorded() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        Path obstacle = blockDescriptor();
        restart();
        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("can't be recorded");
        assertThat(replica.data().path()).doesNotExist();

        Files.delete(obstacle);
        DamagedFile.prepare(replica, true);
        replica.writes().write(0, ByteBuffer.allocate(DATA.size()));
        restart();

        assertThat(replica.isUnhealthy()).isTrue();
    }

    @Test
    void theCountKeepsShowingALostRowUntilTheDamageIsRecorded() throws IOException {
        loseRow();
        blockDescriptor();
        List<Long> reported = new ArrayList<>();
        containers.onChange(reported::add);

        assertThatThrownBy(() -> containers.countRows(replica)).hasMessageContaining("can't be recorded");

        assertThat(reported).containsExactly(1L);
        assertThat(replica.stats().getBlockCount()).isEqualTo(1);
    }

    @Test
    void theCountKeepsShowingALostRowOnAFailedDisk() throws IOException {
        loseRow();
        replica.volume().fail("it was slow");

        assertThatThrownBy(() -> RowCounts.recount(replica)).hasMessageContaining("has failed");

        assertThat(replica.stats().getBlockCount()).isEqualTo(1);
    }

    @Test
    void aNewFileWaitsWhileAnUnreadableDescriptorMayComeBack() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        Path descriptor = Descriptor.pathIn(replica.directory(), 1);
        Files.writeString(descriptor, "unreadable");
        restart();
        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("Make it readable");
        assertThat(replica.data().path()).doesNotExist();

        Files.delete(descriptor);
        DamagedFile.prepare(replica, true);

        assertThat(replica.data().path()).exists();
    }

    @Test
    void chunksOfAFullFileAreRepairedWithoutAWritableDescriptor() throws IOException {
        writeChunk(ChecksumType.CHECKSUM_CRC32C, true);
        replica.change(ReplicaState.Event.CLOSE);
        blockDescriptor();
        replica.damage("a bit has flipped");

        assertThatCode(() -> DamagedFile.prepare(replica, true)).doesNotThrowAnyException();
    }

    @Test
    void aRepairedReplicaKeepsTheFetchedBlockThatItHadBegunItself() throws IOException {
        writeChunk(ChecksumType.CHECKSUM_CRC32C, false);
        replica.damage("a write has failed");
        Extent extent = Extent.newBuilder()
                .setPosition(replica.writes().allocate(DATA.size()))
                .setLength(DATA.size())
                .build();
        BlockRow fetched = BlockRow.newBuilder()
                .setLength(DATA.size())
                .addChunks(ChunkRow.newBuilder().setExtent(extent))
                .build();
        assertThat(BlockChanges.restore(replica, 1, fetched)).isTrue();

        replica.change(ReplicaState.Event.REPAIR);

        assertThat(replica.row(1)).contains(fetched);
        assertThat(replica.stats().getUsedBytes()).isEqualTo(DATA.size());
    }

    private void changeStats(Consumer<ContainerStats.Builder> changer) {
        RowChange change = replica.begin();
        changer.accept(change.stats());
        replica.commit(change);
    }

    private void loseRow() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        Files.move(away, replica.data().path());
        Batch batch = replica.volume().store().batch();
        batch.delete(VolumeTables.BLOCKS, RowKey.of(1, 1));
        replica.volume().store().write(batch);
    }

    /** Makes writes of the descriptor fail, also for root, until the returned file is deleted. */
    private Path blockDescriptor() throws IOException {
        Path temporary = Files.createDirectory(Path.of(Descriptor.pathIn(replica.directory(), 1) + ".tmp"));
        return Files.createFile(temporary.resolve("obstacle"));
    }

    @Test
    void newBlocksStayOutOfSpaceThatIsStillToBeFreed() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        BlockChanges.delete(replica, new BlockDeletion(List.of(1L), 0, 0), PIPELINE, 0, null);
        changeStats(ContainerStats.Builder::clear);
        restart();

        DamagedFile.prepare(replica, true);
        DamagedFile.reserveOldExtents(replica);

        assertThat(replica.writes().allocate(1)).isGreaterThanOrEqualTo(DATA.size());
    }

    @Test
    void aDeletedFileThatIsStillOpenStaysReadable() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);

        DamagedFile.prepare(replica, true);

        assertThat(replica.data().read(0, DATA.size())).isEqualTo(DATA.asReadOnlyByteBuffer());
    }

    @Test
    void aFileThatIsPutBackReplacesTheNewOne() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        restart();
        DamagedFile.prepare(replica, true);
        replica.writes().write(0, ByteBuffer.allocate(DATA.size()));
        Files.move(away, replica.data().path(), StandardCopyOption.REPLACE_EXISTING);

        DamagedFile.prepare(replica, true);

        assertThat(replica.data().read(0, DATA.size())).isEqualTo(DATA.asReadOnlyByteBuffer());
    }

    @Test
    void aNewFileNeedsRoom() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        changeStats(stats -> stats.setUsedBytes(1L << 60));
        restart();

        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("add space");
        assertThat(replica.data().path()).doesNotExist();
    }

    @Test
    void newBlocksStayOutOfOldExtentsWhenTheStatisticsAreLost() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        changeStats(ContainerStats.Builder::clear);
        restart();

        DamagedFile.prepare(replica, true);
        DamagedFile.reserveOldExtents(replica);

        assertThat(replica.writes().allocate(1)).isEqualTo(DATA.size());
    }
}
