package io.ozone.om.security;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.ozone.access.Principal;
import io.ozone.access.Rights;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Reader;
import io.ozone.om.query.GetPrincipal;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.PrincipalRows;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.security.IamGrant;
import org.jspecify.annotations.NullMarked;

/** Checks that the key and the role with which a caller has signed in at a gateway still exist as they were. */
@NullMarked
public final class IamGrants {
    private IamGrants() {}

    /** @param sealed a stored secret. Each encryption gives other bytes, and their digest says nothing about it */
    public static ByteString digest(ByteString sealed) {
        return ByteString.copyFrom(
                Hashing.sha256().hashBytes(sealed.toByteArray()).asBytes());
    }

    /**
     * @param user a user's name, or a role's ARN
     * @throws Refusal PERMISSION_DENIED
     */
    public static Principal requireValid(Reader rows, String user, IamGrant grant, long nowMillis) {
        if (grant.getExpiresMillis() != 0 && nowMillis >= grant.getExpiresMillis()) {
            throw ended("its session has expired");
        }
        boolean hasRole = !grant.getRole().isEmpty();
        IamAccessKey key = IamAccessKey.getDefaultInstance();
        if (!grant.getAccessId().isEmpty() || !hasRole) {
            key = requireKey(rows, grant, nowMillis);
            if (!hasRole && !key.getUser().equals(user)) {
                throw ended("the access key " + grant.getAccessId() + " has another user now");
            }
        }
        PrincipalRows principal =
                GetPrincipal.of(rows, hasRole ? IdentityNames.role(grant.getRole()) : IdentityNames.user(user));
        if (!principal.hasPrincipal()
                || (hasRole && !principal.getPrincipal().getId().equals(grant.getRoleId()))) {
            throw ended(user + " was deleted");
        }
        String policy = grant.getSessionPolicy();
        return new Principal(Rights.of(principal).through(key), policy.isEmpty() ? null : Rights.sessionPolicy(policy));
    }

    private static IamAccessKey requireKey(Reader rows, IamGrant grant, long nowMillis) {
        String id = grant.getAccessId();
        S3Secret secret = rows.get(OmTables.S3_SECRETS, id)
                .filter(stored -> grant.getSecretDigest().equals(digest(stored.getSealed()))
                        || (nowMillis < stored.getFormer().getUntilMillis()
                                && grant.getSecretDigest()
                                        .equals(digest(stored.getFormer().getSealed()))))
                .orElseThrow(() -> ended("the access key " + id + " was deleted, or has another secret"));
        IamAccessKey key = rows.get(OmTables.IDENTITIES, IdentityNames.key(secret.getUser(), id))
                .orElseThrow(() -> ended("the access key " + id + " was deleted"))
                .getKey();
        if (key.getInactive() || (key.getExpiresMillis() != 0 && nowMillis >= key.getExpiresMillis())) {
            throw ended("the access key " + id + (key.getInactive() ? " is inactive" : " has expired"));
        }
        return key;
    }

    private static Refusal ended(String reason) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED, "The sign-in has ended: " + reason + ". Sign in with valid credentials");
    }
}
