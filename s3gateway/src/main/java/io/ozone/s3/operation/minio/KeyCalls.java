package io.ozone.s3.operation.minio;

import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Tags;
import io.ozone.s3.keys.Sealed;
import io.ozone.s3.operation.iam.IamCalls;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code mc admin accesskey} and {@code mc admin user svcacct}. A service account is a further key of a user. */
final class KeyCalls {
    static final String ID = "AccessKeyId";
    static final String NOUN = "access key";

    private static final String ACCESS_KEY = UserCalls.ACCESS_KEY;
    private static final String USER = UserCalls.USER;
    private static final String NAME = "name";
    private static final String ON = "on";
    private static final int SECRET_BYTES = 20;
    private static final int LONGEST_TEXT = 256;

    /** The ids that {@code mc} draws. Others could be meant for a later user, so they take the right to create it. */
    private static final Pattern RANDOM_ID = Pattern.compile("[A-Z0-9]{20}");

    private KeyCalls() {}

    static List<MinioCall> all() {
        return List.of(
                MinioCall.of("PUT", "add-service-account", KeyCalls::add)
                        .withSealedBody()
                        .withSealedReply(),
                MinioCall.change("POST", "update-service-account", KeyCalls::update, ACCESS_KEY)
                        .withSealedBody()
                        .withNoContent(),
                MinioCall.change("DELETE", "delete-service-account", KeyCalls::delete, ACCESS_KEY)
                        .withNoContent(),
                MinioCall.of("GET", "info-service-account", KeyCalls::info, ACCESS_KEY)
                        .withSealedReply(),
                MinioCall.of("GET", "info-access-key", KeyCalls::info, ACCESS_KEY)
                        .withSealedReply(),
                MinioCall.of("GET", "list-service-accounts", KeyCalls::list, "user")
                        .withSealedReply(),
                MinioCall.of("GET", "list-access-keys-bulk", KeyCalls::listOfUsers, "users", "all", "listType")
                        .withSealedReply());
    }

    /** Whether users may make the call without a permission. */
    static boolean isOwn(MinioCall call) {
        return call.name().endsWith("-service-account");
    }

    static void create(
            AdminRequest request, IamCalls iam, String user, String id, String secret, Optional<String> expiry) {
        iam.require("CreateAccessKey", USER, user);
        if (!id.equals(user) && !RANDOM_ID.matcher(id).matches()) {
            iam.require("CreateUser", USER, id);
        }
        if (IamCalls.userOfKey(request.caller(), id).isPresent()) {
            throw S3Error.ENTITY_ALREADY_EXISTS.failure("The access key %s exists already", id);
        }
        List<String> parameters = new ArrayList<>(List.of(USER, user, ID, id, "SecretAccessKey", secret));
        expiry.ifPresent(time -> parameters.addAll(List.of("ExpireDate", time)));
        iam.call("CreateAccessKey", parameters.toArray(String[]::new));
    }

    /** Users can't do this themselves, because a thief would lock the key's holder out. */
    static void replaceSecret(Identity caller, IamCalls iam, String user, String id, String secret) {
        iam.requireGrant("CreateAccessKey", USER, user);
        iam.requireGrant("DeleteAccessKey", USER, user);
        AccessKeys.replaceSecret(iam.rows(), user, id, secret);
        if (caller.role().isEmpty() && caller.user().equals(user)) {
            // Revoking a stolen key must also end the secrets that the thief has chosen.
            AccessKeys.setParent(
                    iam.rows(),
                    id,
                    AccessKeys.get(iam.rows(), user, caller.key().getName()));
        }
    }

    private static Object add(AdminRequest request, IamCalls iam) {
        refusePolicy(request, "policy");
        String user = request.find("targetUser").orElse(request.caller().user());
        String id = request.find(ACCESS_KEY).orElseGet(() -> Kind.randomId("AKIA"));
        String secret =
                request.find("secretKey").orElseGet(() -> HexFormat.of().formatHex(Sealed.random(SECRET_BYTES)));
        create(request, iam, user, id, secret, expiry(request, "expiration"));
        describe(iam, user, id, request.find(NAME), request.find("description"));
        long expires = AccessKeys.get(iam.rows(), user, id).getKey().getExpiresMillis();
        return Map.of(
                "credentials", Map.of(ACCESS_KEY, id, "secretKey", secret, "expiration", AdminRequest.time(expires)));
    }

    private static void update(AdminRequest request, IamCalls iam) {
        refusePolicy(request, "newPolicy");
        String id = request.parameter(ACCESS_KEY);
        String user = userOf(request, iam, "UpdateAccessKey");
        if (expiry(request, "newExpiration").isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "Changing the expiry of a key is not implemented; create another key");
        }
        request.find("newStatus")
                .ifPresent(status -> iam.call("UpdateAccessKey", USER, user, ID, id, "Status", status(status)));
        describe(iam, user, id, request.find("newName"), request.find("newDescription"));
        request.find("newSecretKey").ifPresent(secret -> replaceSecret(request.caller(), iam, user, id, secret));
    }

    private static String status(String written) {
        return switch (written) {
            case ON, UserCalls.ENABLED -> "Active";
            case "off", "disabled" -> "Inactive";
            default -> throw S3Error.INVALID_ARGUMENT.failure("The status is '%s'; it can be on or off", written);
        };
    }

    private static void delete(AdminRequest request, IamCalls iam) {
        iam.call("DeleteAccessKey", USER, userOf(request, iam, "DeleteAccessKey"), ID, request.parameter(ACCESS_KEY));
    }

    /** The key would have all permissions of its user, and so more than the caller wants. */
    private static void refusePolicy(AdminRequest request, String field) {
        if (request.find(field).isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "A policy for one key is not implemented; add a user with that policy");
        }
    }

    /** MinIO writes "never" as the year 1970 or 1. */
    private static Optional<String> expiry(AdminRequest request, String field) {
        return request.find(field).filter(time -> !time.startsWith("1970-01-01") && !time.startsWith("0001-"));
    }

    private static void describe(
            IamCalls iam, String user, String id, Optional<String> name, Optional<String> description) {
        if (Stream.concat(name.stream(), description.stream()).anyMatch(text -> text.length() > LONGEST_TEXT)) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "The name and the description may have %d characters each", LONGEST_TEXT);
        }
        AccessKeys.updateRow(iam.rows(), user, id, row -> {
            name.ifPresent(text ->
                    row.clearTags().addTags(KeyValue.newBuilder().setKey(NAME).setValue(text)));
            description.ifPresent(row::setDescription);
        });
    }

    /** A caller without the permission learns neither the key's user, nor whether it exists. */
    private static String userOf(AdminRequest request, IamCalls iam, String action) {
        String id = request.parameter(ACCESS_KEY);
        Optional<String> user = IamCalls.userOfKey(request.caller(), id);
        try {
            iam.require(action, USER, user.orElse("*"));
        } catch (S3Exception denied) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: %s is not allowed iam:%s on this key",
                    request.caller().user(), action);
        }
        return user.orElseThrow(() ->
                S3Error.NO_SUCH_ENTITY.failure("There is no access key %s", id).with(Rows.MISSING, NOUN));
    }

    private static Object info(AdminRequest request, IamCalls iam) {
        return fields(
                AccessKeys.get(iam.rows(), userOf(request, iam, "ListAccessKeys"), request.parameter(ACCESS_KEY)));
    }

    private static Object list(AdminRequest request, IamCalls iam) {
        return Map.of(
                "accounts",
                keysOf(
                        iam,
                        request.findParameter("user").orElse(request.caller().user())));
    }

    /** No server keeps temporary credentials, so none are listed. */
    private static Object listOfUsers(AdminRequest request, IamCalls iam) {
        List<String> users = request.parameters("users");
        if (request.findParameter("all").isPresent()) {
            try {
                iam.require("ListUsers");
            } catch (S3Exception e) {
                // After exactly this text, mc asks for the caller's own keys.
                throw e.code().equals(S3Error.ACCESS_DENIED.code())
                        ? S3Error.ACCESS_DENIED.failure("Access Denied.")
                        : e;
            }
            users = iam.rows().all(Kind.USER).stream().map(IdentityRow::getName).toList();
        }
        boolean withKeys = request.findParameter("listType")
                .filter(Set.of("users-only", "sts-only")::contains)
                .isEmpty();
        Map<String, Object> keys = new TreeMap<>();
        for (String user : users.isEmpty() ? List.of(request.caller().user()) : users) {
            List<Map<String, ?>> all = keysOf(iam, user);
            keys.put(user, Map.of("serviceAccounts", withKeys ? all : List.of()));
        }
        return keys;
    }

    private static List<Map<String, ?>> keysOf(IamCalls iam, String user) {
        iam.require("ListAccessKeys", USER, user);
        return AccessKeys.of(iam.rows(), user).stream()
                .filter(key -> !key.getName().equals(user))
                .<Map<String, ?>>map(KeyCalls::fields)
                .toList();
    }

    private static Map<String, ?> fields(IdentityRow key) {
        return Map.of(
                ACCESS_KEY,
                key.getName(),
                "parentUser",
                key.getKey().getUser(),
                "accountStatus",
                key.getKey().getInactive() ? "off" : ON,
                "impliedPolicy",
                key.getKey().getPolicy().isEmpty(),
                NAME,
                Tags.map(key.getTagsList()).getOrDefault(NAME, ""),
                "description",
                key.getDescription(),
                "expiration",
                AdminRequest.time(key.getKey().getExpiresMillis()),
                "userType",
                "Service Account",
                "userProvider",
                "builtin");
    }
}
