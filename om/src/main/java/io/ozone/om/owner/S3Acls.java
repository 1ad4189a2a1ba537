package io.ozone.om.owner;

import java.util.stream.Collectors;

/** Edits the ACLs that gateways store. Each line has a permission, a blank and a grantee. */
final class S3Acls {
    private S3Acls() {}

    static String without(String acl, String user) {
        return acl.lines()
                .filter(grant -> !grant.substring(grant.indexOf(' ') + 1).equals("user:" + user))
                .collect(Collectors.joining("\n"));
    }
}
