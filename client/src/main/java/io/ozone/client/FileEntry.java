package io.ozone.client;

import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.om.FileAttributes;
import java.util.List;

/**
 * A file or directory at the time of the call that returned it.
 *
 * @param name its name in its directory, without slashes; empty for the bucket itself
 * @param length bytes; 0 for a directory
 * @param generation grows with every change of the file
 * @param isWritten whether it is being written; it has the bytes of its writer's last {@link KeyOutputStream#sync}
 * @param locations replicas of its blocks; only {@link BucketFiles#listWithLocations} returns them
 * @param attributes its group and mode
 */
public record FileEntry(
        String name,
        boolean isDirectory,
        long length,
        long createdMillis,
        long modifiedMillis,
        String owner,
        Replication replication,
        String etag,
        long generation,
        boolean isWritten,
        List<BlockLocation> locations,
        FileAttributes attributes,
        boolean isEncrypted) {
    public FileEntry(
            String name,
            boolean isDirectory,
            long length,
            long createdMillis,
            long modifiedMillis,
            String owner,
            Replication replication,
            String etag,
            long generation,
            boolean isWritten,
            List<BlockLocation> locations) {
        this(
                name,
                isDirectory,
                length,
                createdMillis,
                modifiedMillis,
                owner,
                replication,
                etag,
                generation,
                isWritten,
                locations,
                FileAttributes.getDefaultInstance(),
                false);
    }
}
