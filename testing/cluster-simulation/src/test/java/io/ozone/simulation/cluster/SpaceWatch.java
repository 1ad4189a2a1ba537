package io.ozone.simulation.cluster;

import com.sun.jna.Library;
import com.sun.jna.Native;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.wire.datanode.ChunkRow;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the blocks which are deleted from now on leave no page allocated. Pages that they share with other bytes
 * are not judged, because discarded log entries leave bytes that no row names, and copied directories have no holes.
 */
final class SpaceWatch {
    private static final int PAGE = 4096;
    private static final int SEEK_DATA = 3;

    public interface LibC extends Library {
        int open(String path, int flags);

        long lseek(int file, long offset, int whence);

        int close(int file);
    }

    private static final LibC C = Native.load("c", LibC.class);

    /** @param used the bytes that blocks have */
    private record Image(byte[] bytes, BitSet used) {
        byte[] page(int start) {
            return start < bytes.length ? Arrays.copyOfRange(bytes, start, start + PAGE) : new byte[0];
        }

        boolean hasOnlyBlocksAndPadding(int start) {
            int length = Math.min(PAGE, used.nextClearBit(start) - start);
            return length > 0 && Arrays.equals(page(start), length, PAGE, new byte[PAGE], length, PAGE);
        }
    }

    private final Cluster cluster;
    private final Map<Path, Image> before;

    SpaceWatch(Cluster cluster) {
        this.cluster = cluster;
        this.before = images();
    }

    Optional<String> findKeptPage() {
        int freed = 0;
        for (Map.Entry<Path, Image> file : images().entrySet()) {
            Image now = file.getValue();
            Image old = before.getOrDefault(file.getKey(), now);
            for (int start = 0; start < old.bytes.length; start += PAGE) {
                if (!old.hasOnlyBlocksAndPadding(start)
                        || !now.used.get(start, start + PAGE).isEmpty()) {
                    continue;
                }
                if (!isAllocated(file.getKey(), start)) {
                    freed++;
                } else if (Arrays.equals(old.page(start), now.page(start))) {
                    // With other bytes, it is the file of a new replica.
                    return Optional.of(file.getKey() + " keeps its page at " + start);
                }
            }
        }
        cluster.journal.note("%d pages are freed", freed);
        return Optional.empty();
    }

    private Map<Path, Image> images() {
        Census census = new Census(cluster);
        Map<Path, Image> images = new LinkedHashMap<>();
        census.replicas().stream()
                .filter(replica -> replica.served && replica.isSound())
                .map(Census.Replica::dataFile)
                .forEach(file -> images.put(file, new Image(Directories.read(file), new BitSet())));
        census.blocks().stream()
                .flatMap(block -> census.copies(block).stream())
                .filter(copy -> images.containsKey(copy.replica().dataFile()))
                .forEach(copy -> {
                    BitSet used = images.get(copy.replica().dataFile()).used;
                    for (ChunkRow chunk : copy.row().getChunksList()) {
                        used.set((int) ChunkRun.position(chunk), (int) ChunkRun.end(chunk));
                    }
                });
        return images;
    }

    private static boolean isAllocated(Path path, long position) {
        int file = C.open(path.toString(), 0);
        if (file < 0) {
            throw new IllegalStateException(path + " can't be opened: error " + Native.getLastError());
        }
        try {
            return C.lseek(file, position, SEEK_DATA) == position;
        } finally {
            C.close(file);
        }
    }
}
