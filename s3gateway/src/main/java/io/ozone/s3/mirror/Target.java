package io.ozone.s3.mirror;

import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorWrite;

/**
 * The local bucket, for the holder of its mirror's lease.
 *
 * @param owner of the bucket, and of all copies
 */
record Target(OzoneObjectStore gateway, String bucket, String owner, long lease) {
    ObjectStore store() {
        return gateway.mirroring(owner, MirrorWrite.newBuilder().setLease(lease).build());
    }

    /** A store whose next version or delete marker becomes the copy of this one. */
    ObjectStore storeFor(Version version, KeyLock lock) {
        MirrorWrite.Builder write = MirrorWrite.newBuilder().setLease(lease);
        write.getSourceBuilder()
                .setVersionId(version.id())
                .setModifiedMillis(version.modifiedMillis())
                .setEtag(version.etag())
                .setLock(lock);
        return gateway.mirroring(owner, write.build());
    }
}
