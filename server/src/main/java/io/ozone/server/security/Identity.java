package io.ozone.server.security;

import io.grpc.Context;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.tls.Member;
import io.ozone.common.tls.MemberCertificate;
import io.ozone.common.tls.Role;
import io.ozone.wire.security.AccessGrant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Who makes a call, as proved by a certificate or a token. Both parts are null for a caller who has proved nothing.
 *
 * @param certificate of the process at the other end, when it is one of the cluster
 * @param grant of the user for whom a client calls that is no member
 * @param proxies decides whether that user may act for another one
 */
public record Identity(MemberCertificate certificate, AccessGrant grant, Proxies proxies) {
    /** Whether users may act for others. */
    @FunctionalInterface
    interface Proxies {
        /** @throws io.ozone.common.error.OzoneException PERMISSION_DENIED with the reason */
        void check(String proxy, String user);
    }

    /** In place of an administrator's name: all users. */
    private static final String ALL = "*";

    static final Identity NOBODY = new Identity(null, null, null);
    static final Context.Key<Identity> KEY = Context.key("identity");
    /** Told who the caller is; for logs, which also see the calls of those who are refused. */
    public static final Context.Key<Consumer<Identity>> OBSERVER = Context.key("identity-observer");

    /** Of the call that this thread serves; empty when security is off, and nobody proves who he is. */
    public static Optional<Identity> ofCall() {
        return Optional.ofNullable(KEY.get());
    }

    /** The process at the other end; null when it is none of the cluster. */
    public Member member() {
        return certificate == null ? null : certificate.member();
    }

    /**
     * For whom a client calls that is no member; else null. Also null for an access key, whose user may have the name
     * of an administrator, a proxy user or a renewer.
     */
    public String user() {
        return grant == null || hasAccessKey() ? null : grant.getUser();
    }

    /** Whether the caller has signed in at a gateway, or holds the delegation token of such a caller. */
    public boolean hasAccessKey() {
        return grant != null && grant.hasIam();
    }

    /** The delegation token by which the user has signed in; empty = none. */
    public String delegationId() {
        return grant == null ? "" : grant.getDelegationId();
    }

    /** @param administrators users who may administer the cluster; so may who can read an OM's or SCM's certificate */
    public boolean isAdministrator(Set<String> administrators) {
        return Party.ADMINISTRATORS.includes(this)
                || user() != null && (administrators.contains(user()) || administrators.contains(ALL));
    }

    public boolean isGateway() {
        return isMember(Role.S3_GATEWAY);
    }

    boolean isMember(Role role) {
        return member() != null && member().role() == role;
    }

    /** Members that serve users: the caller's name is the one that they give. */
    boolean actsForUsers() {
        return isMember(Role.OM) || isMember(Role.SCM) || isMember(Role.S3_GATEWAY);
    }

    /**
     * The user for whom the call is made.
     *
     * @param claimed the name in the request; empty = none
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when the caller may not act for that user
     */
    public String userOf(String claimed) {
        if (actsForUsers()) {
            return claimed;
        }
        if (hasAccessKey() && (claimed.isEmpty() || claimed.equals(grant.getUser()))) {
            return grant.getUser();
        }
        String user = user();
        if (user == null) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s may not act for users", this);
        }
        if (!claimed.isEmpty() && !claimed.equals(user)) {
            proxies.check(user, claimed);
            return claimed;
        }
        return user;
    }

    /**
     * The name of the caller in logs: a user, or the process when it calls for itself.
     *
     * @param claimed the name in the request; empty = none
     * @return empty when the caller has proved nothing
     */
    public String nameFor(String claimed) {
        if (grant != null) {
            return grant.getUser();
        }
        if (member() == null) {
            return "";
        }
        return actsForUsers() && !claimed.isEmpty() ? claimed : member().toString();
    }

    @Override
    public String toString() {
        if (member() != null) {
            return member().toString();
        }
        if (hasAccessKey()) {
            return "an access key of '" + grant.getUser() + "'";
        }
        return user() == null ? "a caller without certificate or token" : "user '" + user() + "'";
    }
}
