package io.ozone.s3.operation.minio;

import io.ozone.access.Rights;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Tags;
import io.ozone.s3.operation.iam.IamCalls;
import io.ozone.wire.om.IdentityRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code mc admin user}. A user of MinIO is a user of IAM with a key whose id is the user's name. */
final class UserCalls {
    static final String ACCESS_KEY = "accessKey";
    static final String USER = "UserName";
    static final String ENABLED = "enabled";

    /** The inline policy of a disabled user. It covers all keys, and leaves their own status as it is. */
    private static final String DISABLED = "disabled";

    private UserCalls() {}

    static List<MinioCall> all() {
        return List.of(
                MinioCall.change("PUT", "add-user", UserCalls::add, ACCESS_KEY).withSealedBody(),
                MinioCall.change("DELETE", "remove-user", UserCalls::remove, ACCESS_KEY),
                MinioCall.change(
                        "PUT",
                        "set-user-status",
                        (request, iam) -> setStatus(iam, request.parameter(ACCESS_KEY), request.parameter("status")),
                        ACCESS_KEY,
                        "status"),
                MinioCall.of("GET", "user-info", UserCalls::info, ACCESS_KEY),
                MinioCall.of("GET", "list-users", UserCalls::list).withSealedReply());
    }

    /** For a user that exists, it replaces the secret. */
    private static void add(AdminRequest request, IamCalls iam) {
        String name = request.parameter(ACCESS_KEY);
        String secret = request.text("secretKey");
        if (iam.rows().find(Kind.USER, name).isEmpty()) {
            iam.call("CreateUser", USER, name);
        }
        iam.requireGrant("CreateAccessKey", USER, name);
        if (IamCalls.userOfKey(request.caller(), name).filter(name::equals).isPresent()) {
            KeyCalls.replaceSecret(request.caller(), iam, name, name, secret);
        } else {
            KeyCalls.create(request, iam, name, name, secret, Optional.empty());
        }
        String status = request.find("status").orElse(ENABLED);
        if (!status.equals(ENABLED) || isDisabled(iam.rows().get(Kind.USER, name))) {
            setStatus(iam, name, status);
        }
    }

    private static void remove(AdminRequest request, IamCalls iam) {
        String name = request.parameter(ACCESS_KEY);
        iam.require("DeleteUser", USER, name);
        IdentityRow user = iam.rows().get(Kind.USER, name);
        AccessKeys.of(iam.rows(), name)
                .forEach(key -> iam.call("DeleteAccessKey", USER, name, KeyCalls.ID, key.getName()));
        user.getUser()
                .getGroupsList()
                .forEach(group -> iam.call("RemoveUserFromGroup", GroupCalls.GROUP, group, USER, name));
        PolicyCalls.removeAll(iam, "User", user);
        iam.call("DeleteUser", USER, name);
    }

    private static void setStatus(IamCalls iam, String name, String status) {
        if (status.equals(DISABLED)) {
            iam.call("PutUserPolicy", USER, name, PolicyCalls.NAME, DISABLED, PolicyCalls.DOCUMENT, Rights.DENIES_ALL);
        } else if (status.equals(ENABLED)) {
            iam.require("DeleteUserPolicy", USER, name);
            if (isDisabled(iam.rows().get(Kind.USER, name))) {
                iam.call("DeleteUserPolicy", USER, name, PolicyCalls.NAME, DISABLED);
            }
        } else {
            throw S3Error.INVALID_ARGUMENT.failure("The status is '%s'; it can be %s or %s", status, ENABLED, DISABLED);
        }
    }

    private static boolean isDisabled(IdentityRow user) {
        return Rights.DENIES_ALL.equals(Tags.map(user.getInlinePoliciesList()).get(DISABLED));
    }

    private static Object info(AdminRequest request, IamCalls iam) {
        iam.require("GetUser", USER, request.parameter(ACCESS_KEY));
        return describe(iam, iam.rows().get(Kind.USER, request.parameter(ACCESS_KEY)));
    }

    private static Object list(AdminRequest request, IamCalls iam) {
        iam.require("ListUsers");
        return iam.rows().all(Kind.USER).stream()
                .collect(Collectors.toMap(IdentityRow::getName, user -> describe(iam, user)));
    }

    private static Map<String, ?> describe(IamCalls iam, IdentityRow user) {
        iam.require("ListAttachedUserPolicies", USER, user.getName());
        return Map.of(
                "status", isDisabled(user) ? DISABLED : ENABLED,
                "policyName", String.join(",", PolicyCalls.attached(user)),
                "memberOf", user.getUser().getGroupsList());
    }
}
