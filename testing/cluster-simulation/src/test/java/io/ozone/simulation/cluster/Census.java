package io.ozone.simulation.cluster;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Coder;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.SimulatedDisk;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Where the blocks really are at one instant, read from the rows and files on all disks, also those of stopped
 * datanodes. It is a lower bound, because it does not see entries that are only in a pipeline's log.
 */
final class Census {
    /** Both replications of a run survive the loss of two datanodes. */
    static final int FULL_RESERVE = 2;

    private static final Pattern INDEX = Pattern.compile("replicaIndex: (\\d+)");

    private static final Pattern ORIGIN = Pattern.compile("origin: (\\S+)");

    private final ErasureCode code;
    private final List<Replica> replicas = new ArrayList<>();
    private final Map<BlockName, List<Copy>> copies = new LinkedHashMap<>();

    /** A container's directory on one disk. */
    static final class Replica {
        final Daemon datanode;
        final Path directory;
        final long container;
        /** 0 for a whole copy. */
        final int index;
        /** Whether a running datanode uses it, and is not about to delete it. */
        final boolean served;

        private final String descriptor;
        private boolean flawless = true;

        private Replica(Daemon datanode, Path directory) {
            this.datanode = datanode;
            this.directory = directory;
            container = Long.parseLong(directory.getFileName().toString());
            descriptor = new String(Directories.read(descriptorFile()), StandardCharsets.ISO_8859_1);
            Matcher named = INDEX.matcher(descriptor);
            index = named.find() ? Integer.parseInt(named.group(1)) : 0;
            served = datanode.serves(container, directory);
        }

        Path dataFile() {
            return directory.resolve(container + ".data");
        }

        Path descriptorFile() {
            return directory.resolve(container + ".container");
        }

        boolean isClosed() {
            return descriptor.contains("CONTAINER_CLOSED");
        }

        /** The UUID of the pipeline member that has written this replica, or the replica that it is a copy of. */
        String origin() {
            Matcher origin = ORIGIN.matcher(descriptor);
            return origin.find() ? origin.group(1) : datanode.uuid;
        }

        boolean isQuasiClosed() {
            return descriptor.contains("CONTAINER_QUASI_CLOSED");
        }

        boolean isReadable() {
            return descriptor.contains("crc32c");
        }

        /** A datanode ignores a directory without a descriptor and without data. A replica of empty shards has rows. */
        boolean looksUnfinished() {
            return !Files.exists(descriptorFile()) && Directories.read(dataFile()).length == 0;
        }

        /** Whether it is not damaged, as far as anyone can tell from its own files. */
        boolean isSound() {
            return flawless && isReadable() && !descriptor.contains("UNHEALTHY");
        }

        @Override
        public String toString() {
            return datanode + (index > 0 ? "#" + index : "");
        }
    }

    /** A copy of a block, or one of its shards. */
    record Copy(Replica replica, BlockRow row, boolean intact) {
        /** Filled up with zeros, as in a stripe. */
        private ByteBuffer bytes(int length) {
            byte[] file = Directories.read(replica.dataFile());
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.max(length, row.getLength()));
            row.getChunksList()
                    .forEach(chunk -> bytes.put(file, (int) chunk.getExtent().getPosition(), (int)
                            chunk.getExtent().getLength()));
            return bytes.slice(0, length);
        }

        @Override
        public String toString() {
            return replica + (intact ? "" : " (damaged)");
        }
    }

    Census(Cluster cluster) {
        this(cluster, any -> true);
    }

    Census(Cluster cluster, Predicate<Long> containers) {
        this(cluster, cluster.all(Daemon.Role.DATANODE), containers);
    }

    Census(Cluster cluster, List<Daemon> datanodes, Predicate<Long> containers) {
        code = cluster.plan.code().getCode();
        for (Daemon datanode : datanodes) {
            for (SimulatedDisk disk : datanode.dataDisks) {
                for (Path root : List.of(disk.root(), Daemon.unmounted(disk.root()))) {
                    Directories.list(root.resolve("hdds")).forEach(home -> add(datanode, home, containers));
                }
            }
        }
    }

    private void add(Daemon datanode, Path home, Predicate<Long> containers) {
        Optional<Path> store = Directories.list(home).stream()
                .map(directory -> directory.resolve("container.db"))
                .filter(directory -> Files.exists(directory.resolve("CURRENT")))
                .findFirst();
        for (Path group : Directories.list(home.resolve("current"))) {
            for (Path directory : Directories.list(group)) {
                if (containers.test(Long.valueOf(directory.getFileName().toString()))) {
                    Replica replica = new Replica(datanode, directory);
                    replicas.add(replica);
                    store.ifPresent(found -> add(replica, datanode.rows(found, replica.container)));
                }
            }
        }
    }

    private void add(Replica replica, Map<Long, BlockRow> rows) {
        byte[] data = Directories.read(replica.dataFile());
        rows.forEach((localId, row) -> {
            boolean intact = matches(row, data);
            replica.flawless &= intact;
            copies.computeIfAbsent(new BlockName(replica.container, localId), any -> new ArrayList<>())
                    .add(new Copy(replica, row, intact && replica.isReadable()));
        });
    }

    private static boolean matches(BlockRow block, byte[] data) {
        for (ChunkRow chunk : block.getChunksList()) {
            int from = (int) chunk.getExtent().getPosition();
            int length = (int) chunk.getExtent().getLength();
            if (length > 0
                    && (from + length > data.length
                            || !Checksums.compute(
                                            chunk.getChecksum().getType(),
                                            chunk.getChecksum().getBytesPerChecksum(),
                                            ByteBuffer.wrap(data, from, length))
                                    .equals(chunk.getChecksum()))) {
                return false;
            }
        }
        return true;
    }

    List<Replica> replicas() {
        return replicas;
    }

    Set<BlockName> blocks() {
        return copies.keySet();
    }

    List<Copy> copies(BlockName block) {
        return copies.getOrDefault(block, List.of());
    }

    /** How many more datanodes the block can lose if only the counted copies exist; negative when it is lost. */
    int reserve(BlockName block, Predicate<Copy> counted) {
        boolean striped = copies(block).stream().anyMatch(copy -> copy.replica.index > 0);
        long distinct = copies(block).stream()
                .filter(counted)
                .map(copy -> striped ? copy.replica.index : copy.replica.datanode)
                .distinct()
                .count();
        return (int) distinct - (striped ? code.getData() : 1);
    }

    /** A shard that matches its checksums, but is not the parity of the data shards. Empty while one of these lacks. */
    Optional<Copy> findWrongParity(BlockName block) {
        List<Copy> shards = copies(block).stream()
                .filter(copy -> copy.intact && copy.replica.index > 0 && copy.row.getBcsid() > 0)
                .toList();
        List<Integer> indexes = IntStream.rangeClosed(1, code.getData()).boxed().toList();
        List<Copy> data = indexes.stream()
                .flatMap(index -> shards.stream()
                        .filter(copy -> copy.replica.index == index)
                        .limit(1))
                .toList();
        return shards.stream()
                .filter(parity -> parity.replica.index > code.getData() && data.size() == code.getData())
                .filter(parity -> {
                    int length = (int) parity.row.getLength();
                    ByteBuffer expected = ByteBuffer.allocate(length);
                    Coder.ofJava(code, indexes, List.of(parity.replica.index))
                            .compute(
                                    data.stream()
                                            .map(copy -> copy.bytes(length))
                                            .toList(),
                                    List.of(expected));
                    return !expected.equals(parity.bytes(length));
                })
                .findFirst();
    }
}
