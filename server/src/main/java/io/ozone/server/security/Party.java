package io.ozone.server.security;

import io.ozone.common.tls.Role;
import java.util.function.Predicate;

/** Whom a rule admits. */
enum Party {
    ANYONE("anyone", identity -> true),
    /** Also processes that act for users, such as the S3 gateway. */
    USERS("users", identity -> identity.user() != null || identity.actsForUsers()),
    ACCESS_KEYS("access keys", Identity::hasAccessKey),
    /** Also who can read the certificate of an OM or SCM. */
    ADMINISTRATORS("administrators", identity -> identity.isMember(Role.OM) || identity.isMember(Role.SCM)),
    SCM("SCM", identity -> identity.isMember(Role.SCM)),
    OM("OM", identity -> identity.isMember(Role.OM)),
    RECON("Recon", identity -> identity.isMember(Role.RECON)),
    GATEWAYS("S3 gateways", Identity::isGateway),
    DATANODES("datanodes", identity -> identity.isMember(Role.DATANODE)),
    MEMBERS("the cluster's daemons", identity -> identity.member() != null),
    /** The service checks the token in the request. */
    BLOCK_TOKEN("holders of a block token", identity -> true);

    private final String label;
    private final Predicate<Identity> test;

    Party(String label, Predicate<Identity> test) {
        this.label = label;
        this.test = test;
    }

    boolean includes(Identity identity) {
        return test.test(identity);
    }

    @Override
    public String toString() {
        return label;
    }
}
