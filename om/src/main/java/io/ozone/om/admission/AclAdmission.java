package io.ozone.om.admission;

import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Names;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.OmCommand;

/** Admission of changes of ACLs. */
final class AclAdmission {
    private static final int MAX_NAME = 1024;
    private static final int ALL_BITS = 2 * Right.ALL.bit() - 1;

    private AclAdmission() {}

    static OmCommand change(OmCommand command, Names names, Reader rows) {
        ChangeAclCommand request = command.getChangeAcl();
        names.checkVolume(request.getVolume());
        if (request.getObject() != AclObject.VOLUME_ACL) {
            names.checkBucket(request.getVolume(), request.getBucket());
        }
        if (request.getObject() == AclObject.KEY_ACL || request.getObject() == AclObject.PREFIX_ACL) {
            names.checkKey(request.getName());
            if (rows.get(OmTables.BUCKETS, Rows.bucket(request.getVolume(), request.getBucket()))
                    .filter(Directories::areIn)
                    .isPresent()) {
                // Apply drops a slash at the end, so it would find "dir//" and "/", which are no names of a tree.
                for (String part : request.getName().split("(?<=/)", 0)) {
                    Directories.checkName(part, request.getName());
                }
            }
        }
        if (request.getObject() == AclObject.PREFIX_ACL && !request.getName().endsWith("/")) {
            throw invalid("A prefix ends with a slash, unlike '" + request.getName() + "'");
        }
        if (request.getChange() == AclChange.ACL_CHANGE_UNSPECIFIED || request.getChange() == AclChange.UNRECOGNIZED) {
            throw invalid("The command does not say how the ACL changes");
        }
        request.getAclsList().forEach(AclAdmission::check);
        return command;
    }

    private static void check(AclEntry entry) {
        boolean named = entry.getType() == AclType.ACL_USER || entry.getType() == AclType.ACL_GROUP;
        if (entry.getType() == AclType.ACL_TYPE_UNSPECIFIED
                || entry.getType() == AclType.UNRECOGNIZED
                || named == entry.getName().isEmpty()
                || entry.getName().length() > MAX_NAME
                || (entry.getRights() & ~ALL_BITS) != 0) {
            throw invalid("This OM does not know an entry of the ACL: " + entry.getType() + " '" + entry.getName()
                    + "' with rights " + entry.getRights());
        }
    }

    private static Refusal invalid(String message) {
        return new Refusal(ErrorCode.INVALID_ARGUMENT, message);
    }
}
