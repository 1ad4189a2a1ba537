package io.ozone.access;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import org.jspecify.annotations.Nullable;

/**
 * A caller, with all that grants or limits its own rights.
 *
 * @param sessionPolicy null = the caller's credentials have no limit of their own
 */
public record Principal(Rights rights, @Nullable IdentityPolicy sessionPolicy) {
    public boolean isWithinSession(Question question) {
        return sessionPolicy == null || sessionPolicy.allows(question);
    }

    /** Whether a Deny of the caller's own policies or of the session policy applies. */
    public boolean isDenied(Question question) {
        return rights.decide(question) == Verdict.DENIED
                || (sessionPolicy != null && sessionPolicy.decide(question) == Verdict.DENIED);
    }
}
