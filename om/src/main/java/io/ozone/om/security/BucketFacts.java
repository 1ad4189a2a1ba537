package io.ozone.om.security;

import io.ozone.access.BucketRules;
import io.ozone.kv.Reader;
import io.ozone.om.query.GetBucketAccess;
import io.ozone.om.state.LinkRecords;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketName;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The S3 rules of a bucket, and its names in the volume of the S3 buckets.
 *
 * @param encrypts whether it has a default encryption
 */
@NullMarked
record BucketFacts(BucketRules rules, List<String> s3Names, boolean encrypts) {
    /** @param unified may differ from the row, to find out what would change */
    static BucketFacts of(Reader rows, Bucket bucket, String s3Volume, boolean unified) {
        BucketAccess access = GetBucketAccess.of(rows, bucket.getVolume(), bucket.getName()).toBuilder()
                .setUnified(unified)
                .build();
        List<String> own = bucket.getVolume().equals(s3Volume) ? List.of(bucket.getName()) : List.of();
        List<String> names = Stream.concat(
                        own.stream(),
                        LinkRecords.of(rows, bucket).stream()
                                .filter(link -> link.getVolume().equals(s3Volume))
                                .map(BucketName::getBucket))
                .toList();
        // With one name, every question already has it.
        List<String> others = names.size() < 2 ? List.of() : unified ? names : own;
        return new BucketFacts(
                BucketRules.of(bucket.getName(), access).withOtherNames(others),
                names,
                BucketRules.find(access, BucketConfigurationKind.ENCRYPTION).isPresent());
    }

    /** For a request that uses this name. */
    BucketFacts named(String name, Bucket bucket) {
        boolean ofLink = !rules.unified() && s3Names.contains(bucket.getName()) && !name.equals(bucket.getName());
        return new BucketFacts(
                ofLink && s3Names.size() == 1 ? rules.withOtherNames(s3Names) : rules, List.of(name), encrypts);
    }
}
