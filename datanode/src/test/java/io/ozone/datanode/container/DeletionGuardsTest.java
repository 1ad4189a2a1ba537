package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last checks before a replica is erased. Its state may have changed since the caller has decided. */
class DeletionGuardsTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";

    @TempDir
    Path directory;

    private Volumes volumes;
    private Containers containers;
    private Container used;
    private Container duplicate;

    @Test
    void anOpenReplicaIsNotEmptyUntilItCloses() {
        open("a");
        Container replica = containers.getOrCreate(1, PIPELINE, 0);

        containers.deleteEmpty(containers.get(1));
        assertThat(replica.directory()).exists();

        replica.change(ReplicaState.Event.CLOSE);
        containers.deleteEmpty(containers.get(1));
        assertThat(replica.directory()).doesNotExist();
    }

    @Test
    void aReplicaThatKnowsOfALostBlockIsNotEmpty() {
        open("a");
        Container replica = containers.getOrCreate(1, PIPELINE, 2);
        replica.change(ReplicaState.Event.CLOSE);
        BlockChanges.markLost(replica, 7);

        containers.deleteEmpty(containers.get(1));

        assertThat(replica.directory()).exists();
    }

    @Test
    void aDuplicateIsErasedWhenItsBlockWasDeleted() throws IOException {
        openTwoReplicas("same", "same");
        BlockChanges.deleteAsPeer(used, List.of(1L));

        containers.deleteDuplicate(duplicate, used);

        assertThat(duplicate.directory()).doesNotExist();
    }

    @Test
    void aDuplicateStaysWhenItsDeletedBlockHadTwoWriters() throws IOException {
        openTwoReplicas("same", "same");
        BlockChanges.deleteAsPeer(used, List.of(1L));
        Batch batch = duplicate.volume().store().batch();
        batch.put(
                VolumeTables.BLOCKS,
                RowKey.of(1, 1),
                duplicate.row(1).orElseThrow().toBuilder().setContested(true).build());
        duplicate.volume().store().write(batch);

        assertThatDuplicateStays();
    }

    @Test
    void aDuplicateWithOtherBytesStays() throws IOException {
        openTwoReplicas("this", "that");

        assertThatDuplicateStays();
    }

    @Test
    void aDuplicateWithLaterDeletionsStays() throws IOException {
        openTwoReplicas("same", "same");
        BlockChanges.delete(duplicate, new BlockDeletion(List.of(1L), 5, 0), "", 0, null);

        assertThatDuplicateStays();
    }

    @Test
    void aDuplicateThatHasLostARowStays() throws IOException {
        openTwoReplicas("same", "same");
        Batch batch = duplicate.volume().store().batch();
        batch.delete(VolumeTables.BLOCKS, RowKey.of(1, 1));
        duplicate.volume().store().write(batch);

        assertThatDuplicateStays();
    }

    @Test
    void aDuplicateStaysWhileTheReplicaInUseIsBeingErased() throws IOException {
        openTwoReplicas("same", "same");
        used.markGone();

        assertThatDuplicateStays();
    }

    private void assertThatDuplicateStays() {
        containers.deleteDuplicate(duplicate, used);

        assertThat(duplicate.directory()).exists();
        assertThat(containers.duplicates()).containsExactly(duplicate);
    }

    private void openTwoReplicas(String firstBlock, String secondBlock) throws IOException {
        writeReplica("a", ByteString.copyFromUtf8(firstBlock));
        writeReplica("b", ByteString.copyFromUtf8(secondBlock));
        open("a", "b");
        used = containers.get(1);
        duplicate = containers.duplicates().get(0);
    }

    private void writeReplica(String disk, ByteString block) throws IOException {
        open(disk);
        Container replica = containers.getOrCreate(1, PIPELINE, 0);
        long position = replica.writes().allocate(block.size());
        replica.writes().write(position, block.asReadOnlyByteBuffer());
        WriteChunk chunk = WriteChunk.newBuilder()
                .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(1))
                .setExtent(Extent.newBuilder().setPosition(position).setLength(block.size()))
                .setChecksum(Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 1_024, block.asReadOnlyByteBuffer()))
                .setEndOfBlock(true)
                .build();
        ChunkChanges.addChunk(
                replica, chunk, PIPELINE, AppliedIndex.newBuilder().setIndex(1).build());
        replica.change(ReplicaState.Event.CLOSE);
        close();
    }

    private void open(String... disks) {
        volumes = Volumes.open(
                Stream.of(disks).map(directory::resolve).toList(),
                "CID-" + PIPELINE,
                PIPELINE,
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
        containers = Containers.load(volumes, Clock.SYSTEM);
    }

    @AfterEach
    void close() {
        containers.close();
        volumes.close();
    }
}
