package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.time.Clock;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.datanode.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncomingReplicaTest {
    private static final int LENGTH = 100;

    @TempDir
    Path directory;

    private Volumes open() {
        return Volumes.open(
                List.of(directory),
                "CID-one",
                new UUID(0, 1).toString(),
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
    }

    private static byte[] bytes(long localId) {
        byte[] bytes = new byte[LENGTH];
        new Random(localId).nextBytes(bytes);
        return bytes;
    }

    /** Sends blocks in one reply, with a flipped bit in one of them unless that is 0. */
    private static void send(IncomingReplica replica, long first, long last, long flipped) {
        ExportReply.Builder reply = ExportReply.newBuilder()
                .setReplica(ExportedReplica.newBuilder().setState(ContainerState.CONTAINER_CLOSED));
        ByteBuffer data = ByteBuffer.allocate((int) (last - first + 1) * LENGTH);
        for (long localId = first; localId <= last; localId++) {
            byte[] bytes = bytes(localId);
            reply.addBlocksBuilder()
                    .setLocalId(localId)
                    .setChunks(1)
                    .getRowBuilder()
                    .setLength(LENGTH)
                    .addChunksBuilder()
                    .setExtent(Extent.newBuilder().setLength(LENGTH))
                    .setChecksum(Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 1024, ByteBuffer.wrap(bytes)));
            if (localId == flipped) {
                bytes[0] ^= 1;
            }
            data.put(bytes);
        }
        replica.add(reply.build(), data.flip());
    }

    @Test
    void aCopyThatResumesAfterAChecksumErrorHasAllBlocks() throws IOException {
        try (Volumes volumes = open()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                assertThatThrownBy(() -> send(replica, 4, 9, 7)).hasMessageContaining("block 1/7");
                send(replica, replica.nextLocalId(), 9, 0);
                replica.finish();
            }
            Container copy = containers.get(1);
            assertThat(copy.report().getKeyCount()).isEqualTo(9);
            for (long localId = 1; localId <= 9; localId++) {
                BlockRow row = copy.block(
                        BlockId.newBuilder()
                                .setContainerId(1)
                                .setLocalId(localId)
                                .build(),
                        0);
                ByteBuffer read = ByteBuffer.allocate(LENGTH);
                copy.data().read(ChunkRun.position(row.getChunks(0)), read);
                assertThat(read.array()).isEqualTo(bytes(localId));
            }
            containers.close();
        }
    }

    @Test
    void aCopyWhoseLastSyncFailsLeavesRoomForTheNext() {
        try (Volumes volumes = open()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                assertThatThrownBy(() -> replica.complete(parent -> {
                            throw new IOException("Too many open files");
                        }))
                        .hasMessageContaining("Too many open files");
            }
            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                replica.finish();
            }
            assertThat(containers.get(1).report().getKeyCount()).isEqualTo(3);
            containers.close();
        }
    }

    @Test
    void aReplicaReportsAllItsLostBlocksOrIsNotMade() {
        try (Volumes volumes = open()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                LongStream.range(100, 10_100).forEach(replica::addLost);
                replica.addLost(100);

                assertThatThrownBy(() -> replica.addLost(10_100)).hasMessageContaining("more than 10000");
            }
            assertThat(containers.find(1)).isEmpty();

            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                LongStream.range(100, 10_100).forEach(replica::addLost);
                replica.finish();
            }
            assertThat(containers.get(1).stats().getLostBlocksCount()).isEqualTo(10_000);
            containers.close();
        }
    }

    @Test
    void aCopyArrivesWhereAKillLeftAnUnfinishedContainer() throws IOException {
        try (Volumes volumes = open()) {
            // What Containers.create has made before it writes the descriptor.
            Path left = ReplicaFiles.directory(volumes.working().get(0), 1);
            Files.createDirectories(left);
            Files.createFile(DataFile.pathIn(left, 1));
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            containers.purge();
            try (IncomingReplica replica = containers.receive(1, 0)) {
                send(replica, 1, 3, 0);
                replica.finish();
            }
            assertThat(containers.get(1).report().getKeyCount()).isEqualTo(3);
            containers.close();
        }
    }
}
