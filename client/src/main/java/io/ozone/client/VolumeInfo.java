package io.ozone.client;

import io.ozone.wire.om.FileAttributes;

/**
 * A volume as it is now.
 *
 * @param createdMillis milliseconds since 1970
 * @param modifiedMillis milliseconds since 1970
 * @param spaceQuota bytes; 0 = not limited
 * @param namespaceQuota number of buckets; 0 = not limited
 * @param usedNamespace number of buckets
 * @param attributes of its directory in a file system
 */
public record VolumeInfo(
        String name,
        String owner,
        long createdMillis,
        long modifiedMillis,
        long spaceQuota,
        long namespaceQuota,
        long usedNamespace,
        long objectId,
        FileAttributes attributes) {
    public VolumeInfo(
            String name,
            String owner,
            long createdMillis,
            long modifiedMillis,
            long spaceQuota,
            long namespaceQuota,
            long usedNamespace,
            long objectId) {
        this(
                name,
                owner,
                createdMillis,
                modifiedMillis,
                spaceQuota,
                namespaceQuota,
                usedNamespace,
                objectId,
                FileAttributes.getDefaultInstance());
    }
}
