package io.ozone.s3.mirror;

import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorWrite;

/**
 * The local bucket, for the holder of its mirror's lease or of a key's claim.
 *
 * @param owner of the bucket, and of all copies
 * @param right names the lease or the claim
 */
record Target(OzoneObjectStore gateway, String bucket, String owner, MirrorWrite right) {
    Target(OzoneObjectStore gateway, String bucket, String owner, long lease) {
        this(gateway, bucket, owner, MirrorWrite.newBuilder().setLease(lease).build());
    }

    ObjectStore store() {
        return gateway.mirroring(owner, right);
    }

    /** A store whose next version or delete marker becomes the copy of this one. */
    ObjectStore storeFor(Version version, KeyLock lock) {
        MirrorWrite.Builder write = right.toBuilder();
        write.getSourceBuilder()
                .setVersionId(version.id())
                .setModifiedMillis(version.modifiedMillis())
                .setEtag(version.etag())
                .setLock(lock);
        return gateway.mirroring(owner, write.build());
    }
}
