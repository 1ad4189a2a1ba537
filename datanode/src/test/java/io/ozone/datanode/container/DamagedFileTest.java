package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Random;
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
        open();
        replica.write(0, DATA.asReadOnlyByteBuffer());
        BlockChanges.addChunk(
                replica,
                WriteChunk.newBuilder()
                        .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(1))
                        .setExtent(Extent.newBuilder().setLength(DATA.size()))
                        .setChecksum(Checksums.compute(type, 16_384, DATA.asReadOnlyByteBuffer()))
                        .setEndOfBlock(true)
                        .build(),
                PIPELINE,
                AppliedIndex.newBuilder().setIndex(1).build());
        replica.change(ReplicaEvent.CLOSE);
        away = Files.move(replica.data().path(), directory.resolve("away"));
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

        DamagedFile.prepare(replica, true);

        assertThat(replica.data().path()).doesNotExist();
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
        replica.write(0, ByteBuffer.allocate(DATA.size()));
        Files.move(away, replica.data().path(), StandardCopyOption.REPLACE_EXISTING);

        DamagedFile.prepare(replica, true);

        assertThat(replica.data().read(0, DATA.size())).isEqualTo(DATA.asReadOnlyByteBuffer());
    }

    @Test
    void aNewFileNeedsRoom() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        replica.commit(
                replica.volume().store().batch(),
                replica.stats().toBuilder().setUsedBytes(1L << 60).build());
        restart();

        assertThatThrownBy(() -> DamagedFile.prepare(replica, true)).hasMessageContaining("add space");
        assertThat(replica.data().path()).doesNotExist();
    }

    @Test
    void newBlocksStayOutOfOldExtentsWhenTheStatisticsAreLost() throws IOException {
        loseFile(ChecksumType.CHECKSUM_CRC32C);
        replica.commit(replica.volume().store().batch(), replica.stats().getDefaultInstanceForType());
        restart();

        DamagedFile.prepare(replica, true);

        assertThat(replica.allocate(1)).isEqualTo(DATA.size());
    }
}
