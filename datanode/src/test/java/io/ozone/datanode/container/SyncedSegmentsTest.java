package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.block.Segments;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.SegmentRunRow;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortcuts for blocks that grow by many short segments. */
class SyncedSegmentsTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
    private static final int LENGTH = 100;

    private Volumes volumes;
    private Containers containers;
    private Container container;
    private long index;

    @BeforeEach
    void open(@TempDir Path directory) {
        volumes = Volumes.open(
                List.of(directory),
                "CID-" + PIPELINE,
                PIPELINE,
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
        containers = Containers.load(volumes, Clock.SYSTEM);
        container = containers.getOrCreate(1, PIPELINE, 0);
    }

    @AfterEach
    void close() {
        containers.close();
        volumes.abandon();
    }

    @Test
    void rememberingTheNextSegmentChangesNoResult() throws IOException {
        for (long seed = 1; seed <= 200; seed++) {
            assertThat(history(2 * seed, new Random(seed), true))
                    .as("seed %d", seed)
                    .isEqualTo(history(2 * seed + 1, new Random(seed), false));
        }
    }

    private List<Object> history(long block, Random random, boolean remembers) throws IOException {
        List<Object> results = new ArrayList<>();
        for (int next = 0; next < 12; next++) {
            if (!remembers) {
                container.nextSegments().clear();
            }
            int any = random.nextInt(12);
            try {
                switch (random.nextInt(25)) {
                    case 0 -> delete(block, any);
                    case 1 -> Fences.add(container, block, AppliedIndex.getDefaultInstance());
                    case 2 -> write(block, any, any);
                    case 3 -> write(block, any, -1);
                    default -> {}
                }
            } catch (OzoneException e) {
                results.add(e.code());
            }
            results.add(Fences.stop(container, Segments.id(block, next)));
            try {
                results.add(write(block, next, next) == index);
            } catch (OzoneException e) {
                results.add(e.code());
            }
            results.add(container.row(Segments.id(block, next)).map(BlockRow::getContested));
        }
        return results;
    }

    @Test
    void aRunHasTheBytesOfItsSegmentsUntilOneIsDeleted() throws IOException {
        ByteBuffer expected = ByteBuffer.allocate(256 * LENGTH);
        for (int number = 0; number < 256; number++) {
            expected.put(bytes(number));
            write(1, number, number);
            if (number == 7) {
                write(2, 0, -1);
            }
        }
        assertThat(findRun(254)).isEmpty();
        SegmentRunRow run = findRun(255).orElseThrow().row();
        ByteBuffer read = ByteBuffer.allocate(expected.capacity());
        SegmentRuns.read(container, run.getExtentsList(), read);

        assertThat(run.getExtentsCount()).isEqualTo(2);
        assertThat(read).isEqualTo(expected.flip());
        Checksums.verify(run.getChecksum(), read, "the run");

        delete(1, 200);
        assertThat(container.volume().store().contains(VolumeTables.RUNS, RowKey.of(1, Segments.id(1, 255))))
                .isFalse();
    }

    @Test
    void damagedBytesGetNoNewChecksum() throws IOException {
        for (int number = 0; number < 255; number++) {
            write(1, number, number);
        }
        container.writes().write(5 * LENGTH, bytes(-1));
        write(1, 255, 255);

        assertThat(findRun(255)).isEmpty();
    }

    private Optional<SegmentRuns.Run> findRun(int laterSegments) {
        SegmentRows rows = new SegmentRows(
                container,
                Block.newBuilder()
                        .setId(BlockId.newBuilder().setContainerId(1).setLocalId(1))
                        .setLaterSegments(laterSegments)
                        .build());
        return SegmentRuns.find(container, rows, rows.at(0));
    }

    private void delete(long block, int number) {
        BlockChanges.delete(container, new BlockDeletion(List.of(Segments.id(block, number)), 1, 0), "", 0, null);
    }

    private long write(long block, int number, int content) throws IOException {
        long position = container.writes().allocate(LENGTH);
        container.writes().write(position, bytes(content));
        WriteChunk chunk = WriteChunk.newBuilder()
                .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(Segments.id(block, number)))
                .setSegmentStart((long) number * LENGTH)
                .setExtent(Extent.newBuilder().setPosition(position).setLength(LENGTH))
                .setChecksum(Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 16_384, bytes(content)))
                .setEndOfBlock(true)
                .build();
        return ChunkChanges.addChunk(
                container,
                chunk,
                PIPELINE,
                AppliedIndex.newBuilder().setIndex(++index).build());
    }

    private static ByteBuffer bytes(int content) {
        byte[] bytes = new byte[LENGTH];
        new Random(content).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
