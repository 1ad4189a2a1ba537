package io.ozone.access;

import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import org.jspecify.annotations.Nullable;

/**
 * What a bucket grants and denies.
 *
 * @param source for a link, the name of its bucket in S3; empty = none
 * @param volumeOwner may configure the bucket where no grants are needed
 * @param policy null = none
 * @param acl null = only the owner has access
 * @param aclsAreOff whether the ACLs of the bucket and of its objects are void
 * @param ignoresPublicAcls whether their grants to all callers, or to all authenticated ones, are void
 * @param restrictsPublicPolicy whether a public policy allows nothing
 */
public record BucketRules(
        String source,
        String owner,
        String volumeOwner,
        @Nullable BucketPolicy policy,
        @Nullable Acl acl,
        boolean aclsAreOff,
        boolean ignoresPublicAcls,
        boolean restrictsPublicPolicy) {

    /** What the bucket's policy says. The public access block can void its grants. */
    public Verdict verdict(Question question) {
        if (policy == null) {
            return Verdict.OPEN;
        }
        Verdict verdict = policy.decide(question);
        return verdict == Verdict.ALLOWED && restrictsPublicPolicy && policy.isPublic() ? Verdict.OPEN : verdict;
    }

    /** Whether the policy, or an ACL in force, grants public access. */
    public boolean isPublic() {
        boolean publicAcl = acl != null && acl.isPublic() && !aclsAreOff && !ignoresPublicAcls;
        return publicAcl || (policy != null && policy.isPublic());
    }

    /** Whether an ACL in force lets the log delivery service write. */
    public boolean takesLogsByAcl() {
        return acl != null && !aclsAreOff && acl.takesLogs();
    }

    /** Whether neither a policy nor a bucket ACL grants anything; ACLs of objects still may. */
    public boolean isPlain() {
        return policy == null && acl == null;
    }
}
