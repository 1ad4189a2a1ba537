package io.ozone.s3.access;

import static io.ozone.access.BucketRules.find;

import io.ozone.access.BucketRules;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.configuration.ObjectOwnership;
import io.ozone.s3.configuration.PublicAccessBlock;
import io.ozone.s3.configuration.Website;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.RateLimit;

/**
 * A bucket's configurations for access, default encryption and logging, as the authorizer caches them.
 *
 * @param id tells the bucket from earlier and later buckets of the same name
 * @param hasEntries whether native entries may grant something in it
 * @param encryption null = new objects are encrypted only when their requests ask for it
 * @param logging null = the bucket's requests are not logged
 * @param website null = the bucket is none
 * @param isProvisional whether a mirror's source may still replace the configurations
 */
record BucketAccessRules(
        long id,
        BucketRules access,
        boolean hasEntries,
        Owners owners,
        PublicAccessBlock block,
        DefaultEncryption encryption,
        BucketConfiguration logging,
        Website website,
        RateLimit limit,
        boolean isProvisional) {
    static BucketAccessRules of(String bucket, BucketAccess access) {
        Owners owners = owners(access);
        PublicAccessBlock block = find(access, BucketConfigurationKind.PUBLIC_ACCESS_BLOCK)
                .map(PublicAccessBlock::of)
                .orElse(PublicAccessBlock.NONE);
        return new BucketAccessRules(
                access.getBucketId(),
                BucketRules.of(bucket, access),
                access.getHasEntries(),
                owners,
                block,
                find(access, BucketConfigurationKind.ENCRYPTION)
                        .map(DefaultEncryption::of)
                        .orElse(null),
                find(access, BucketConfigurationKind.LOGGING).orElse(null),
                find(access, BucketConfigurationKind.WEBSITE).map(Website::of).orElse(null),
                access.getLimit(),
                access.getProvisional());
    }

    private static Owners owners(BucketAccess access) {
        return new Owners(
                access.getOwner(),
                find(access, BucketConfigurationKind.OWNERSHIP_CONTROLS)
                        .map(ObjectOwnership::of)
                        .orElse(ObjectOwnership.OBJECT_WRITER));
    }

    String owner() {
        return owners.bucketOwner();
    }
}
