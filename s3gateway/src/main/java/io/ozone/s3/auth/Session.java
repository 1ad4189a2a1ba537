package io.ozone.s3.auth;

import io.ozone.access.policy.IdentityPolicy;
import io.ozone.client.S3Secret;
import io.ozone.s3.error.PolicyErrors;
import java.nio.charset.StandardCharsets;
import javax.crypto.SecretKey;

/**
 * Temporary credentials, as their token holds them.
 *
 * @param parentId access id that requested them; empty = a web identity did
 * @param user of that access id
 * @param proof a MAC with the parent's secret, so that revoking the secret ends the session
 * @param name empty = none
 * @param policyText session policy; empty = none
 * @param policy the parsed policy; null = none
 * @param role null = the session has its user's permissions
 * @param console whether the token alone signs in to the console. Such a session signs no request, and no other token
 *     signs in there: presigned URLs show their tokens
 * @param issuedMillis 0 in the tokens of releases before 0.4, so that a Deny for old sessions applies to them
 */
record Session(
        String accessId,
        String secret,
        String parentId,
        String user,
        String proof,
        long expiresMillis,
        String name,
        String policyText,
        IdentityPolicy policy,
        AssumedRole role,
        boolean console,
        long issuedMillis) {

    /** @throws io.ozone.s3.error.S3Exception MalformedPolicy */
    Session(
            String accessId,
            String secret,
            String parentId,
            String user,
            String proof,
            long expiresMillis,
            String name,
            String policyText) {
        this(
                accessId,
                secret,
                parentId,
                user,
                proof,
                expiresMillis,
                name,
                policyText,
                policyText.isEmpty() ? null : PolicyErrors.read(() -> IdentityPolicy.parse(policyText)),
                null,
                false,
                0);
    }

    /** A session without a parent. @throws io.ozone.s3.error.S3Exception MalformedPolicy */
    static Session begin(String accessId, String secret, long expiresMillis, String name, String policy) {
        return new Session(accessId, secret, "", "", "", expiresMillis, name, policy);
    }

    Session with(AssumedRole assumed, boolean ofConsole) {
        return new Session(
                accessId,
                secret,
                parentId,
                user,
                proof,
                expiresMillis,
                name,
                policyText,
                policy,
                assumed,
                ofConsole,
                issuedMillis);
    }

    Session issuedAt(long millis) {
        return new Session(
                accessId,
                secret,
                parentId,
                user,
                proof,
                expiresMillis,
                name,
                policyText,
                policy,
                role,
                console,
                millis);
    }

    /** The same session, which ends when this secret is revoked. */
    Session of(S3Secret parent) {
        return provedBy(parent, provedBy(parent, "").proofBy(parent.secret()));
    }

    private Session provedBy(S3Secret parent, String mac) {
        return new Session(
                accessId,
                secret,
                parent.accessId(),
                parent.user(),
                mac,
                expiresMillis,
                name,
                policyText,
                policy,
                role,
                console,
                issuedMillis);
    }

    /** Whether releases before 0.3 understand it. */
    boolean isPlain() {
        return role == null && !console;
    }

    boolean hasTags() {
        return role != null && !role.tags().isEmpty();
    }

    /** Of all that a session is: who knows how tokens are sealed can't make more of one that he was given. */
    private String proofBy(String parentSecret) {
        SecretKey key = Crypto.key(parentSecret.getBytes(StandardCharsets.UTF_8));
        String all = String.join(
                "\n",
                isPlain()
                        ? "session"
                        : "session " + console + " " + (role == null ? "" : role.id()) + (hasTags() ? role.tags() : ""),
                accessId,
                secret,
                Long.toString(expiresMillis),
                name,
                Integer.toString(user.length()),
                user,
                policyText);
        return Crypto.hex(Crypto.hmac(key, all));
    }

    /** Whether this secret of this user created the session. */
    boolean isOf(S3Secret parent) {
        return parent.user().equals(user)
                && (Crypto.same(proofBy(parent.secret()), proof)
                        || !parent.former().isEmpty() && Crypto.same(proofBy(parent.former()), proof));
    }
}
