package io.ozone.benchmarks.datanode;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.DatanodeServer;
import io.ozone.datanode.container.ChunkChanges;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How long a datanode with many containers takes to start. The first run on a directory creates them; drop the page
 * cache between the runs to see a machine's first start.
 */
public final class StartTime {
    private static final String CLUSTER = "CID-6ba7b810-9dad-11d1-80b4-00c04fd430c8";
    private static final int BLOCK_BYTES = 1024;

    private StartTime() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 3) {
            throw new IllegalArgumentException("usage: StartTime DIRECTORY DISKS CONTAINERS");
        }
        Path home = Path.of(args[0]).toAbsolutePath();
        List<Path> disks = IntStream.range(0, Integer.parseInt(args[1]))
                .mapToObj(disk -> home.resolve("disk" + disk))
                .toList();
        if (!Files.exists(home)) {
            fill(home, disks, Integer.parseInt(args[2]));
        }
        Settings settings = Settings.of(Map.of(
                "ozone.metadata.dirs", home.toString(),
                "hdds.datanode.dir", disks.stream().map(Path::toString).collect(Collectors.joining(",")),
                "hdds.datanode.hostname", "127.0.0.1",
                "hdds.datanode.http-address", "off",
                "hdds.container.ipc.port", "0",
                "hdds.container.ratis.ipc.port", "0",
                "ozone.scm.datanode.address", "127.0.0.1:1"));
        long start = System.nanoTime();
        DatanodeServer server = DatanodeServer.start(settings);
        System.out.printf(
                "%s containers on %d disks: %.2f s%n", args[2], disks.size(), (System.nanoTime() - start) / 1e9);
        System.gc();
        System.out.printf(
                "heap: %,d bytes%n",
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        server.close();
    }

    private static void fill(Path home, List<Path> disks, int count) throws IOException {
        String uuid = UUID.randomUUID().toString();
        Files.createDirectories(home);
        Files.writeString(home.resolve("datanode.id"), "uuid: " + uuid + "\n");
        try (Volumes volumes = Volumes.open(
                disks, CLUSTER, uuid, new SpaceGuard(0, 0, 0, 0), Clock.SYSTEM, RandomGenerator.getDefault())) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            ByteString data = ByteString.copyFrom(new byte[BLOCK_BYTES]);
            for (int id = 1; id <= count; id++) {
                Container container = containers.getOrCreate(id, uuid, 0);
                container.writes().write(0, data.asReadOnlyByteBuffer());
                ChunkChanges.addChunk(
                        container,
                        WriteChunk.newBuilder()
                                .setBlock(
                                        BlockId.newBuilder().setContainerId(id).setLocalId(1))
                                .setExtent(Extent.newBuilder().setLength(BLOCK_BYTES))
                                .setChecksum(Checksums.compute(
                                        ChecksumType.CHECKSUM_CRC32C, BLOCK_BYTES, data.asReadOnlyByteBuffer()))
                                .setEndOfBlock(true)
                                .build(),
                        uuid,
                        AppliedIndex.newBuilder().setIndex(id).build());
            }
            containers.close();
        }
    }
}
