package io.ozone.om.security;

import io.ozone.wire.om.AclEntry;

/** Callers have the rights that the ACL entries give them. No entry takes rights. */
public final class NativeAuthorizer implements AccessAuthorizer {
    @Override
    public boolean allows(AccessRequest request) {
        return request.acls().stream().anyMatch(entry -> grants(entry, request));
    }

    static boolean grants(AclEntry entry, AccessRequest request) {
        return request.right().isIn(entry.getRights()) && isFor(entry, request.subject());
    }

    private static boolean isFor(AclEntry entry, Subject subject) {
        return switch (entry.getType()) {
            case ACL_USER -> !subject.anonymous() && entry.getName().equals(subject.user());
            case ACL_GROUP -> subject.groups().contains(entry.getName());
            case ACL_WORLD -> !subject.anonymous();
            case ACL_ANONYMOUS -> subject.anonymous();
            case ACL_TYPE_UNSPECIFIED, UNRECOGNIZED -> false;
        };
    }
}
