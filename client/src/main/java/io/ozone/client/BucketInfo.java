package io.ozone.client;

import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Versioning;

/**
 * A bucket as it is now.
 *
 * @param replication default for new keys; null = the server's default
 * @param spaceQuota replicated bytes; 0 = not limited
 * @param namespaceQuota number of keys; 0 = not limited
 * @param usedBytes replicated bytes of all keys and their versions
 * @param usedNamespace number of keys, each version counted but for delete markers
 * @param objectLock whether versions can be locked against removal
 * @param source for a link, the address of the bucket that it stands for, as volume/bucket; else empty. All but name,
 *     owner and times is that bucket's
 * @param attributes of its directory in a file system
 */
public record BucketInfo(
        String volume,
        String name,
        String owner,
        long createdMillis,
        long modifiedMillis,
        BucketLayout layout,
        Replication replication,
        long spaceQuota,
        long namespaceQuota,
        long usedBytes,
        long usedNamespace,
        Versioning versioning,
        boolean objectLock,
        String source,
        FileAttributes attributes) {
    public BucketInfo(
            String volume,
            String name,
            String owner,
            long createdMillis,
            long modifiedMillis,
            BucketLayout layout,
            Replication replication,
            long spaceQuota,
            long namespaceQuota,
            long usedBytes,
            long usedNamespace,
            Versioning versioning,
            boolean objectLock,
            String source) {
        this(
                volume,
                name,
                owner,
                createdMillis,
                modifiedMillis,
                layout,
                replication,
                spaceQuota,
                namespaceQuota,
                usedBytes,
                usedNamespace,
                versioning,
                objectLock,
                source,
                FileAttributes.getDefaultInstance());
    }

    public BucketInfo(
            String volume,
            String name,
            String owner,
            long createdMillis,
            long modifiedMillis,
            BucketLayout layout,
            Replication replication,
            long spaceQuota,
            long namespaceQuota,
            long usedBytes,
            long usedNamespace,
            Versioning versioning,
            boolean objectLock) {
        this(
                volume,
                name,
                owner,
                createdMillis,
                modifiedMillis,
                layout,
                replication,
                spaceQuota,
                namespaceQuota,
                usedBytes,
                usedNamespace,
                versioning,
                objectLock,
                "");
    }

    public boolean isLink() {
        return !source.isEmpty();
    }
}
