package io.ozone.s3.operation.bucket;

import com.google.protobuf.ByteString;
import io.ozone.access.Acl;
import io.ozone.access.Acl.Grant;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Compares an existing bucket with a request to create it. Only configurations in the request must match, except for
 * the ACL: a request without one expects a bucket that grants nothing to others.
 */
record BucketComparison(ObjectStore store, String bucket, String owner) {
    /** Describes the differences. @param requested configurations of the new bucket */
    List<String> differences(List<BucketConfiguration> requested) {
        List<String> differences = new ArrayList<>();
        Set<Grant> granted =
                Set.copyOf(AccessControl.ofBucket(store, bucket, owner).grants());
        if (!granted.equals(granted(requested))) {
            differences.add("its ACL is another");
        }
        for (BucketConfiguration one : requested) {
            if (!isThere(one)) {
                differences.add(
                        switch (one.getKind()) {
                            case OBJECT_LOCK -> "it has no object lock";
                            case OWNERSHIP_CONTROLS -> "its object ownership is another";
                            default -> "its tags are others";
                        });
            }
        }
        return differences;
    }

    private Set<Grant> granted(List<BucketConfiguration> requested) {
        return requested.stream()
                .filter(one -> one.getKind() == BucketConfigurationKind.ACL)
                .findFirst()
                .map(one -> Acl.parse(one.getDocument().toStringUtf8()))
                .map(acl -> Set.copyOf(acl.grants()))
                .orElse(Set.copyOf(Acl.ownersOnly(owner).grants()));
    }

    private boolean isThere(BucketConfiguration requested) {
        return switch (requested.getKind()) {
            case ACL -> true;
            // Its rule may have been set since.
            case OBJECT_LOCK -> store.bucket(bucket).objectLock();
            default -> requested.getDocument().equals(document(requested.getKind()));
        };
    }

    /** null = there is none. */
    private ByteString document(BucketConfigurationKind kind) {
        try {
            return store.configuration(bucket, kind).getDocument();
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }
}
