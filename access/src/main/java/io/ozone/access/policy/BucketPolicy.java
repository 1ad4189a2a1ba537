package io.ozone.access.policy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bucket policy. Parsing is strict: unknown elements are refused, since ignoring them could allow what the author
 * meant to deny.
 */
public final class BucketPolicy {
    private static final int MAX_BYTES = 20 << 10;

    /** The result for one action. */
    public enum Verdict {
        ALLOWED,
        DENIED,
        /** No statement applies. */
        OPEN
    }

    private final String bucket;
    private final Rules rules;

    private BucketPolicy(String bucket, Rules rules) {
        this.bucket = bucket;
        this.rules = rules;
    }

    /** @throws MalformedPolicy */
    public static BucketPolicy parse(ByteBuffer document, String bucket) {
        if (document.remaining() > MAX_BYTES) {
            throw MalformedPolicy.failure("The policy has %d bytes; it may have %d", document.remaining(), MAX_BYTES);
        }
        return new BucketPolicy(
                bucket, Rules.parse(document, (fields, variables) -> Statement.ofBucket(fields, bucket, variables)));
    }

    /** A Deny statement overrides every Allow. The result is the same for each name that links give the bucket. */
    public Verdict decide(Question question) {
        return rules.decide(Rephrased.inBucket(question, bucket));
    }

    /** Names the first Allow, or the first Deny, that applies. */
    public Optional<String> statement(Question question, boolean allows) {
        return rules.applying(Rephrased.inBucket(question, bucket), allows);
    }

    /** What the statements name in the bucket. */
    public Stream<NamePattern> patterns(Question question) {
        return rules.patterns(Rephrased.inBucket(question, bucket));
    }

    /** The users and the ARNs of roles that the statements name. */
    public Stream<String> principals() {
        return rules.statements().stream().flatMap(Statement::users);
    }

    /**
     * Refuses parseable elements that S3 does not support. Policies stored earlier remain in force.
     *
     * @throws MalformedPolicy
     */
    public void requireSupported() {
        rules.statements().forEach(statement -> statement.requireEffectiveDeny(PolicyKind.BUCKET));
        if (rules.allowOthers()) {
            throw MalformedPolicy.failure(
                    "NotPrincipal can only be used with Deny: with Allow it would allow those, too, whom nobody knows");
        }
    }

    /** Whether it grants public access. */
    public boolean isPublic() {
        return rules.isPublic();
    }

    /** The prefixes that the policy's conditions name. Whether the caller may list them is not decided. */
    public List<String> prefixes(Question question) {
        return rules.prefixes(question);
    }
}
