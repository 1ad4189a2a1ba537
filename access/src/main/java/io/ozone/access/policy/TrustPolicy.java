package io.ozone.access.policy;

import io.ozone.access.policy.BucketPolicy.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Says who may assume a role. */
@NullMarked
public final class TrustPolicy {
    /** The same question, as statements about all users see it. */
    private record OfAccount(Question question) implements Question {
        @Override
        public String user() {
            return Arns.ROOT;
        }

        @Override
        public String action() {
            return question.action();
        }

        @Override
        public String resource() {
            return question.resource();
        }

        @Override
        public List<String> values(ConditionKey key, String name) {
            return question.values(key, name);
        }
    }

    public static final String TAG_SESSION = "sts:TagSession";

    private final Rules rules;

    /** Session tags override the role's tags, so a wildcard that is older than they are must not allow them. */
    private final Rules tagging;

    private TrustPolicy(Rules rules, Predicate<Statement> allowsTagging) {
        this.rules = rules;
        this.tagging = rules.only(statement -> !statement.allows() || allowsTagging.test(statement));
    }

    /** @throws MalformedPolicy */
    public static TrustPolicy parse(String document) {
        return new TrustPolicy(
                Rules.parse(ByteBuffer.wrap(document.getBytes(StandardCharsets.UTF_8)), Statement::ofTrust),
                statement -> statement.names(TAG_SESSION));
    }

    public TrustPolicy withoutTagging() {
        return new TrustPolicy(rules, statement -> false);
    }

    /** For new policies only. @throws MalformedPolicy if a Deny can never apply */
    public void requireSupported() {
        rules.statements().forEach(statement -> statement.requireEffectiveDeny(PolicyKind.TRUST));
    }

    /** @param own what the user's own policies say */
    public boolean admitsUser(Question question, Verdict own) {
        Verdict named = decide(question);
        Verdict ofAccount = decide(new OfAccount(question));
        return !List.of(own, named, ofAccount).contains(Verdict.DENIED)
                && (named == Verdict.ALLOWED || (ofAccount == Verdict.ALLOWED && own == Verdict.ALLOWED));
    }

    /** @param question with the provider's ARN as its service */
    public boolean admitsWebIdentity(Question question) {
        return decide(question) == Verdict.ALLOWED;
    }

    /** Whether an Allow names the action for session tags. */
    public boolean namesTagging() {
        return tagging.statements().stream().anyMatch(Statement::allows);
    }

    private Verdict decide(Question question) {
        return (question.action().equals(TAG_SESSION) ? tagging : rules).decide(question);
    }
}
