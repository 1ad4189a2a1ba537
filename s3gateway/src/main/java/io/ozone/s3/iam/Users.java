package io.ozone.s3.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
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
            // The user's earlier secret may have been the public one. An operator who attached the policy has checked.
            if (hasCreatedKeys(rows, name) && !hasAdministratorPolicy(rows, name)) {
                throw S3Error.ACCESS_DENIED.failure(
                        "Somebody has created keys as %1$s. Check them with 'ozone iam key list', run 'ozone iam"
                                + " policy attach AdministratorAccess --user %1$s', and start with a new secret",
                        name);
            }
            Grants.attach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn());
            rows.put(mark, link(name));
        }
    }

    /** Whether the user exists, and has a key that was created with another of its keys. */
    public static boolean hasCreatedKeys(Rows rows, String name) {
        return rows.all(IdentityNames.key(name, "")).stream()
                .anyMatch(key -> key.getKey().getAncestorsCount() > 0);
    }

    /** Undoes {@link #makeFirstAdministrator}, so that it can take effect again, unless the user lacks the policy. */
    public static void withdrawFirstAdministrator(Rows rows, String name) {
        if (hasAdministratorPolicy(rows, name)) {
            Grants.detach(rows, Kind.USER, name, BuiltInPolicy.ADMINISTRATOR.arn());
            rows.remove(IdentityNames.firstAdministrator(name));
        }
    }

    /** If the user was a first administrator and is deleted, a new user of that name can be appointed. */
    public static void retireIfDeleted(Rows rows, String name) {
        if (appointment(rows, name) > 0 && rows.find(Kind.USER, name).isEmpty()) {
            retire(rows, name);
        }
    }

    private static void retire(Rows rows, String name) {
        withdrawFirstAdministrator(rows, name);
        rows.remove(IdentityNames.firstAdministrator(name));
        rows.put(IdentityNames.formerAdministrator(name), link(name));
    }

    private static boolean hasAdministratorPolicy(Rows rows, String name) {
        return rows.find(Kind.USER, name)
                .filter(user -> user.getAttachedPoliciesList().contains(BuiltInPolicy.ADMINISTRATOR.arn()))
                .isPresent();
    }

    /**
     * The users that a start has made administrators, and that still are. Releases before 0.4 may have left several.
     */
    public static List<String> firstAdministrators(Rows rows) {
        return appointed(rows).stream()
                .filter(name -> hasAdministratorPolicy(rows, name))
                .toList();
    }

    /** As {@link #firstAdministrators}, with the users that an operator has deleted or taken the policy from. */
    public static List<String> appointed(Rows rows) {
        return rows.all(IdentityNames.firstAdministrator("")).stream()
                .map(IdentityRow::getName)
                .toList();
    }

    /** Whether a start has made the user an administrator, even if it was replaced or deleted since. */
    public static boolean wasFirstAdministrator(Rows rows, String name) {
        return appointment(rows, name) > 0
                || rows.find(IdentityNames.formerAdministrator(name)).isPresent();
    }

    /**
     * Retires the predecessors, and returns those that exist. A successor without the policy replaces nobody.
     *
     * @param alsoNewer false = only those that were appointed before the successor
     */
    public static List<String> replaceFirstAdministrators(
            Rows rows, List<String> predecessors, String successor, boolean alsoNewer) {
        if (!hasAdministratorPolicy(rows, successor)) {
            return List.of();
        }
        List<String> replaced = predecessors.stream()
                .filter(name -> !name.equals(successor))
                .filter(name -> alsoNewer || appointment(rows, name) < appointment(rows, successor))
                .toList();
        replaced.forEach(name -> retire(rows, name));
        return replaced.stream()
                .filter(name -> rows.find(Kind.USER, name).isPresent())
                .toList();
    }

    /** The number of the command that appointed the user; 0 = none. */
    private static long appointment(Rows rows, String name) {
        return rows.find(IdentityNames.firstAdministrator(name))
                .map(IdentityRow::getRevision)
                .orElse(0L);
    }

    private static IdentityRow link(String name) {
        return IdentityRow.newBuilder()
                .setName(name)
                .setLink(Kind.USER.row(name))
                .build();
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
