package io.ozone.access.policy;

import io.ozone.access.policy.BucketPolicy.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The policy of a user, a group, a role or temporary credentials. It has no principals, and applies to all buckets and
 * to IAM. Statements about other services have no effect.
 */
public final class IdentityPolicy {
    private final Rules rules;

    private IdentityPolicy(Rules rules) {
        this.rules = rules;
    }

    /** @throws MalformedPolicy */
    public static IdentityPolicy parse(String document) {
        return new IdentityPolicy(
                Rules.parse(ByteBuffer.wrap(document.getBytes(StandardCharsets.UTF_8)), Statement::ofIdentity));
    }

    /** The prefixes that the policy's conditions name. Whether the caller may list them is not decided. */
    public List<String> prefixes(Question question) {
        return rules.prefixes(question);
    }

    /** What the statements name in the question's bucket. */
    public Stream<NamePattern> patterns(Question question) {
        return rules.patterns(question);
    }

    public boolean allows(Question question) {
        return rules.decide(question) == Verdict.ALLOWED;
    }

    public Verdict decide(Question question) {
        return rules.decide(question);
    }

    /** Names the first Allow, or the first Deny, that applies. */
    public Optional<String> statement(Question question, boolean allows) {
        return rules.applying(question, allows);
    }

    /**
     * Refuses ARNs of IAM and conditions with which a Deny would never apply. Session policies skip this check:
     * programs send the same ones to AWS.
     *
     * @throws MalformedPolicy
     */
    public void requireSupported() {
        for (Statement statement : rules.statements()) {
            statement.requireNoAccount();
            statement.requireEffectiveDeny(PolicyKind.IDENTITY);
        }
    }
}
