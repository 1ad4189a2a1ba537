package io.ozone.s3.access;

import io.ozone.access.Acl;
import io.ozone.access.BucketRules;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.configuration.ObjectOwnership;
import io.ozone.s3.configuration.PublicAccessBlock;
import io.ozone.s3.configuration.Website;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.RateLimit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bucket's configurations for access, default encryption and logging, as the authorizer caches them.
 *
 * @param id tells the bucket from earlier and later buckets of the same name
 * @param encryption null = new objects are encrypted only when their requests ask for it
 * @param logging null = the bucket's requests are not logged
 * @param website null = the bucket is none
 */
record BucketAccessRules(
        long id,
        BucketRules access,
        Owners owners,
        PublicAccessBlock block,
        DefaultEncryption encryption,
        BucketConfiguration logging,
        Website website,
        RateLimit limit) {
    private static final Logger LOG = LoggerFactory.getLogger(BucketAccessRules.class);

    private static final String DENIES_ALL = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:*",
                "Resource": ["arn:aws:s3:::BUCKET", "arn:aws:s3:::BUCKET/*"]}}""";

    private static final Pattern NAMED_BUCKET = Pattern.compile("arn:aws:s3:::([^\"/*?\\\\]+)");

    static BucketAccessRules of(String bucket, BucketAccess access) {
        Owners owners = owners(access);
        PublicAccessBlock block = find(access, BucketConfigurationKind.PUBLIC_ACCESS_BLOCK)
                .map(PublicAccessBlock::of)
                .orElse(PublicAccessBlock.NONE);
        BucketRules rules = new BucketRules(
                access.getSource().getBucket(),
                access.getOwner(),
                access.getVolumeOwner(),
                find(access, BucketConfigurationKind.POLICY)
                        .map(found -> policy(bucket, found))
                        .orElse(null),
                find(access, BucketConfigurationKind.ACL)
                        .map(found -> Acl.parse(found.getDocument().toStringUtf8()))
                        .orElse(null),
                owners.aclsAreOff(),
                block.ignoresPublicAcls(),
                block.restrictsPublicBuckets());
        return new BucketAccessRules(
                access.getBucketId(),
                rules,
                owners,
                block,
                find(access, BucketConfigurationKind.ENCRYPTION)
                        .map(DefaultEncryption::of)
                        .orElse(null),
                find(access, BucketConfigurationKind.LOGGING).orElse(null),
                find(access, BucketConfigurationKind.WEBSITE).map(Website::of).orElse(null),
                access.getLimit());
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

    private static Optional<BucketConfiguration> find(BucketAccess access, BucketConfigurationKind kind) {
        return access.getConfigurationsList().stream()
                .filter(configuration -> configuration.getKind() == kind)
                .findFirst();
    }

    /**
     * An unreadable policy, such as one of a later gateway version, denies everything. The bucket's owner can still
     * replace it.
     */
    private static BucketPolicy policy(String bucket, BucketConfiguration configuration) {
        MalformedPolicy failure = null;
        for (String name : names(bucket, configuration)) {
            try {
                return BucketPolicy.parse(configuration.getDocument().asReadOnlyByteBuffer(), name);
            } catch (MalformedPolicy e) {
                failure = e;
            }
        }
        LOG.warn("The policy of bucket {} can't be read, so it denies everything", bucket, failure);
        return BucketPolicy.parse(
                ByteBuffer.wrap(DENIES_ALL.replace("BUCKET", bucket).getBytes(StandardCharsets.UTF_8)), bucket);
    }

    /**
     * The names by which the policy may call its bucket, which links give several names. Releases before 0.3 did not
     * store the name; their policies can be parsed only with a name that fits all of their resources.
     */
    private static List<String> names(String bucket, BucketConfiguration configuration) {
        if (!configuration.getPolicyBucket().isEmpty()) {
            return List.of(configuration.getPolicyBucket());
        }
        Stream<String> named = NAMED_BUCKET
                .matcher(configuration.getDocument().toStringUtf8())
                .results()
                .map(match -> match.group(1));
        return Stream.concat(Stream.of(bucket), named).distinct().toList();
    }
}
