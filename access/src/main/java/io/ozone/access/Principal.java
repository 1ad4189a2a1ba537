package io.ozone.access;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller, with all that grants or limits its own rights.
 *
 * @param sessionPolicy null = the caller's credentials have no limit of their own
 */
public record Principal(Rights rights, @Nullable IdentityPolicy sessionPolicy, SignIn signIn) {
    /** In a split bucket, the sign-in selects the rules. */
    public enum SignIn {
        /** Also a session, a web identity, and a request to S3 without a signature. */
        ACCESS_KEY,
        /** Kerberos, a certificate, or a token that one of these has got. */
        NATIVE,
        /** The native sign-in of a user whom the settings name. */
        ADMINISTRATOR
    }

    /** A caller of a gateway. */
    public Principal(Rights rights, @Nullable IdentityPolicy sessionPolicy) {
        this(rights, sessionPolicy, SignIn.ACCESS_KEY);
    }

    /** The policies of the session and of the access key. Each must allow a request, and neither grants anything. */
    public List<IdentityPolicy> limits() {
        IdentityPolicy ofKey = rights.keyPolicy();
        if (sessionPolicy == null) {
            return ofKey == null ? List.of() : List.of(ofKey);
        }
        return ofKey == null ? List.of(sessionPolicy) : List.of(sessionPolicy, ofKey);
    }

    /** Whether all {@link #limits} allow it. */
    public boolean isWithinSession(Question question) {
        return limits().stream().allMatch(limit -> limit.allows(question));
    }

    /** Whether a Deny of the caller's own policies or of its limits applies. */
    public boolean isDenied(Question question) {
        return rights.decide(question) == Verdict.DENIED
                || limits().stream().anyMatch(limit -> limit.decide(question) == Verdict.DENIED);
    }

    /** The access keys of IAM's users get nothing by ownership, so detaching a policy ends their access. */
    public boolean hasRightsOfOwners() {
        return rights.hasDefaultRights() || signIn != SignIn.ACCESS_KEY;
    }
}
