package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentChecksumTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";

    @TempDir
    Path directory;

    /** Two replicas get the same blocks in different orders and places, and lose some in different orders. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replicasWithTheSameBlocksHaveTheSameChecksum(long seed) {
        Random random = new Random(seed);
        List<Long> ids = new ArrayList<>(LongStream.range(1, 60).boxed().toList());
        List<Long> deleted = new ArrayList<>(
                ids.stream().filter(id -> random.nextInt(3) == 0).toList());
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            List<Long> sums = new ArrayList<>();
            for (long replica = 1; replica <= 2; replica++) {
                Container container = containers.getOrCreate(replica, PIPELINE, 0);
                Collections.shuffle(ids, random);
                for (long id : ids) {
                    container.writes().allocate(random.nextInt(100));
                    write(container, id, new Random(id).nextInt(5));
                }
                container.change(ReplicaState.Event.CLOSE);
                // One replica is scanned before the deletions, the other after a part of them.
                Collections.shuffle(deleted, random);
                int first = replica == 1 ? 0 : deleted.size() / 2;
                deleted.subList(0, first).forEach(id -> delete(container, id));
                assertThat(RowCounts.recount(container))
                        .as("writes keep it up to date")
                        .isFalse();
                deleted.subList(first, deleted.size()).forEach(id -> delete(container, id));
                sums.add(container.report().getDataChecksum());
                assertThat(RowCounts.recount(container))
                        .as("deletions keep it up to date")
                        .isFalse();
            }
            assertThat(sums.get(0)).isEqualTo(sums.get(1)).isNotZero();
            Container first = containers.get(1);
            delete(
                    first,
                    ids.stream().filter(id -> !deleted.contains(id)).findAny().orElseThrow());
            assertThat(first.report().getDataChecksum()).isNotEqualTo(sums.get(1));
            containers.close();
        }
    }

    @Test
    void aDamagedReplicaReportsNoChecksum() {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, PIPELINE, 0);
            container.change(ReplicaState.Event.CLOSE);
            RowCounts.recount(container);
            assertThat(container.report().getDataChecksum()).isEqualTo(ContentChecksum.EMPTY);
            container.damage("a test says so");
            assertThat(container.report().getDataChecksum()).isZero();
            containers.close();
        }
    }

    private Volumes volumes() {
        return Volumes.open(
                List.of(directory),
                "CID-5c1a5a0e-93a7-4ac2-9c5e-333333333333",
                "5c1a5a0e-93a7-4ac2-9c5e-222222222222",
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
    }

    /** The block's content depends on its id alone. */
    private static void write(Container container, long id, int more) {
        long offset = 0;
        for (int i = 0; i <= more; i++) {
            ByteString data = ByteString.copyFromUtf8("chunk " + i + " of block " + id);
            ChunkChanges.addChunk(
                    container,
                    WriteChunk.newBuilder()
                            .setBlock(BlockId.newBuilder()
                                    .setContainerId(container.id())
                                    .setLocalId(id))
                            .setOffset(offset)
                            .setExtent(Extent.newBuilder()
                                    .setPosition(container.writes().allocate(data.size()))
                                    .setLength(data.size()))
                            .setChecksum(
                                    Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 8, data.asReadOnlyByteBuffer()))
                            .setEndOfBlock(i == more)
                            .build(),
                    PIPELINE,
                    AppliedIndex.getDefaultInstance());
            offset += data.size();
        }
    }

    private static void delete(Container container, long id) {
        BlockChanges.delete(container, new BlockDeletion(List.of(id), 0, 0), PIPELINE, 50, null);
    }
}
