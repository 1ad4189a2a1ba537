package io.ozone.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.wire.om.BucketConfiguration;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses the policies that buckets have stored. */
final class StoredPolicies {
    private static final Logger LOG = LoggerFactory.getLogger(StoredPolicies.class);
    private static final long MAX_CACHED_BYTES = 4 << 20;
    private static final Pattern NAMED_BUCKET = Pattern.compile("arn:aws:s3:::([^\"/*?\\\\]+)");
    private static final String DENIES_ALL = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:*",
                "Resource": ["arn:aws:s3:::BUCKET", "arn:aws:s3:::BUCKET/*"]}}""";

    private record Stored(String bucket, BucketConfiguration configuration) {}

    /** The rules of a bucket are read again every few seconds. */
    private static final Cache<Stored, BucketPolicy> PARSED = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_CACHED_BYTES)
            .weigher((Stored stored, BucketPolicy policy) -> stored.configuration.getSerializedSize())
            .build();

    private StoredPolicies() {}

    static BucketPolicy read(String bucket, BucketConfiguration configuration) {
        return PARSED.get(new Stored(bucket, configuration), stored -> parse(bucket, configuration));
    }

    /** An unreadable policy, such as one of a later release, denies everything. Its owner can still replace it. */
    private static BucketPolicy parse(String bucket, BucketConfiguration configuration) {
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
