package io.ozone.s3.iam;

import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.List;

/** Creates and deletes users. */
public final class Users {
    private Users() {}

    /** The new user has no rights. */
    public static IdentityRow create(Rows rows, String name) {
        return rows.create(Kind.USER, name, IdentityRow.newBuilder().setUser(IamUser.getDefaultInstance()));
    }

    /** Takes effect once for a name, so that a restart does not return a policy that an operator has detached. */
    public static void makeFirstAdministrator(Rows rows, String name) {
        String mark = IdentityNames.firstAdministrator(name);
        if (rows.find(mark).isEmpty()) {
            // The user's earlier secret may have been the public one.
            if (hasCreatedKeys(rows, name)) {
                throw S3Error.ACCESS_DENIED.failure(
                        "Somebody has created keys as %s. Check them with 'ozone iam key list', and then use 'ozone iam"
                                + " policy attach AdministratorAccess'",
                        name);
            }
            Grants.attach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn());
            rows.put(
                    mark,
                    IdentityRow.newBuilder()
                            .setName(name)
                            .setLink(Kind.USER.row(name))
                            .build());
        }
    }

    /** Whether the user exists, and has a key that was created with another of its keys. */
    public static boolean hasCreatedKeys(Rows rows, String name) {
        return rows.all(IdentityNames.key(name, "")).stream()
                .anyMatch(key -> key.getKey().getAncestorsCount() > 0);
    }

    /** Undoes {@link #makeFirstAdministrator}, so that it can take effect again. False = the user lacks the policy. */
    public static boolean withdrawFirstAdministrator(Rows rows, String name) {
        boolean attached = rows.find(Kind.USER, name)
                .filter(user -> user.getAttachedPoliciesList().contains(BuiltInPolicy.ADMINISTRATOR.arn()))
                .isPresent();
        if (attached) {
            Grants.detach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn());
            rows.remove(IdentityNames.firstAdministrator(name));
        }
        return attached;
    }

    /** The names that a start has made administrators, and that no later start has replaced. */
    public static List<String> firstAdministrators(Rows rows) {
        return rows.all(IdentityNames.firstAdministrator("")).stream()
                .map(IdentityRow::getName)
                .toList();
    }

    /** Withdraws all other first administrators. Returns those that still had the policy. */
    public static List<String> replaceFirstAdministrators(Rows rows, String successor) {
        List<String> withdrawn = new ArrayList<>();
        for (String name : firstAdministrators(rows)) {
            if (!name.equals(successor)) {
                if (withdrawFirstAdministrator(rows, name)) {
                    withdrawn.add(name);
                }
                rows.remove(IdentityNames.firstAdministrator(name));
            }
        }
        return withdrawn;
    }

    /** @throws io.ozone.s3.error.S3Exception DeleteConflict while the user has keys, groups or policies */
    public static void delete(Rows rows, String name) {
        IdentityRow user = rows.get(Kind.USER, name);
        if (!rows.leavesNone(IdentityNames.key(name, ""))) {
            throw S3Error.DELETE_CONFLICT.failure("Cannot delete user %s, must delete access keys first.", name);
        }
        if (user.getUser().getGroupsCount() > 0) {
            throw S3Error.DELETE_CONFLICT.failure(
                    "Cannot delete user %s, must remove it from the groups %s first.",
                    name, user.getUser().getGroupsList());
        }
        Grants.requireNone(Kind.USER, user);
        rows.remove(Kind.USER.row(name));
    }
}
