package io.ozone.datanode.container;

import java.io.IOException;
import java.nio.file.Files;
import org.jspecify.annotations.NullMarked;

/** Makes the data file of a damaged replica fit for a repair in place. */
@NullMarked
public final class DamagedFile {
    private DamagedFile() {}

    /** @param hasPeers whether other replicas can fill a new file */
    public static void prepare(Container replica, boolean hasPeers) throws IOException {
        // If the statistics are lost too, neither they nor a short file keep new blocks out of the old extents.
        replica.reserveUpTo(replica.endOfBlocks());
        DataFile file = replica.data();
        if (Files.exists(file.path())) {
            // The operator may have put another file in its place. The scan reads that one, and so must all others.
            file.suspend();
        } else if (hasPeers && hasAllChecksums(replica)) {
            replica.volume().requireReadable();
            replica.volume().requireSpace(replica.stats().getUsedBytes());
            file.createIfMissing();
        }
    }

    /** Without a checksum, the zeros of a new file would pass for a chunk's data. */
    private static boolean hasAllChecksums(Container replica) {
        for (CommittedBlocks blocks = new CommittedBlocks(replica, 0); blocks.hasNext(); ) {
            if (blocks.next().block().getChunksList().stream()
                    .anyMatch(chunk -> chunk.getChecksum().getValues().isEmpty())) {
                return false;
            }
        }
        return true;
    }
}
