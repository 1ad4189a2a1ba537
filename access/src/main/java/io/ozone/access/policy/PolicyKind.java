package io.ozone.access.policy;

import io.ozone.access.action.Action;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The requests that each kind of policy decides: their actions, keys and values. In doubt, a request is possible. */
@NullMarked
enum PolicyKind {
    BUCKET,
    IDENTITY,
    TRUST;

    private static final String WEB_IDENTITY = "sts:AssumeRoleWithWebIdentity";

    /** A prefix with its colon stands for any action of that service. */
    Stream<String> actions() {
        return switch (this) {
            case BUCKET -> ActionPatterns.all();
            case IDENTITY -> Stream.concat(ActionPatterns.all(), Stream.of("iam:", "sts:"));
            case TRUST -> Stream.of("sts:AssumeRole", WEB_IDENTITY, TrustPolicy.TAG_SESSION);
        };
    }

    /** False if no request for the action has the key. Without a default, so that each new key needs a decision. */
    boolean canHave(String action, ConditionKey key) {
        boolean ofS3 = action.startsWith("s3:");
        boolean isPut = action.equals(Action.PUT_OBJECT);
        return switch (key) {
            case SOURCE_IP,
                    SECURE_TRANSPORT,
                    REFERER,
                    USER_AGENT,
                    CURRENT_TIME,
                    EPOCH_TIME,
                    FEDERATED_PROVIDER,
                    RESOURCE_ACCOUNT,
                    BUCKET_ACCOUNT,
                    REGION,
                    VIA_SERVICE,
                    CLAIM -> true;
            case ABSENT -> false;
            case PRINCIPAL_ACCOUNT, IS_SERVICE, HAS_MFA -> !action.equals(WEB_IDENTITY);
            case USERNAME, USERID, PRINCIPAL_ARN, PRINCIPAL_TYPE, PRINCIPAL_TAG, TOKEN_ISSUE_TIME ->
                !action.equals(WEB_IDENTITY);
            case REQUESTED_TAG, TAG_KEYS ->
                !Action.of(action).isKnown() || action.equals("s3:CreateBucket") || action.equals("s3:TagResource");
            case RESOURCE_TAG, IDENTITY_TAG -> !Action.of(action).isKnown();
            case LOCATION -> ofS3 && !Action.of(action).isOfObjects();
            case POLICY_ARN -> action.startsWith("iam:");
            case ROLE_SESSION_NAME, TRANSITIVE_TAG_KEYS -> action.startsWith("sts:");
            case EXTERNAL_ID -> action.startsWith("sts:") && !action.equals(WEB_IDENTITY);
            // Only the delivery of access logs has these.
            case SOURCE_ARN, SOURCE_ACCOUNT, SERVICE_NAME, SERVICE_NAMES -> this == BUCKET && isPut;
            case TLS_VERSION, SIGNATURE_VERSION, SIGNATURE_AGE, AUTH_TYPE ->
                Action.of(action).isKnown();
            case PREFIX, DELIMITER, MAX_KEYS -> ofS3 && !Action.of(action).isOfObjects();
            case VERSION_ID -> ofS3 && !isPut;
            case EXISTING_TAG -> Action.of(action).isOfObjects() && !isPut;
            case CREATES_OBJECT -> Action.of(action).has(Action.Trait.CREATES);
            case REQUEST_TAG, REQUEST_TAG_KEYS ->
                Action.of(action).has(Action.Trait.CREATES) || action.equals("s3:PutObjectVersionTagging");
            case LOCK_MODE, LOCK_UNTIL, LOCK_DAYS, LEGAL_HOLD ->
                Action.of(action).has(Action.Trait.CREATES) || action.equals(Action.BYPASS_GOVERNANCE);
            // A client can add a header to any request.
            case ACL,
                    GRANT_READ,
                    GRANT_WRITE,
                    GRANT_READ_ACP,
                    GRANT_WRITE_ACP,
                    GRANT_FULL_CONTROL,
                    COPY_SOURCE,
                    METADATA_DIRECTIVE,
                    STORAGE_CLASS,
                    ENCRYPTION,
                    ENCRYPTION_KEY_ID,
                    ENCRYPTION_BY_CUSTOMER,
                    CONTENT_SHA256,
                    REDIRECT,
                    OBJECT_OWNERSHIP,
                    IF_MATCH,
                    IF_NONE_MATCH -> ofS3;
        };
    }

    /** All values that the key can have; empty = they can't be listed. */
    Optional<List<String>> valuesOf(ConditionKey key) {
        return switch (key) {
            case PRINCIPAL_TYPE ->
                this == BUCKET ? only("User", "AssumedRole", "Anonymous") : only("User", "AssumedRole");
            case SECURE_TRANSPORT, CREATES_OBJECT -> only("true", "false");
            case HAS_MFA, VIA_SERVICE -> only("false");
            case TLS_VERSION -> only("1", "1.1", "1.2", "1.3");
            case SIGNATURE_VERSION -> only("AWS", "AWS4-HMAC-SHA256");
            case AUTH_TYPE -> only("REST-HEADER", "REST-QUERY-STRING", "POST", "OZONE-RPC");
            case LOCK_MODE -> only("GOVERNANCE", "COMPLIANCE");
            case LEGAL_HOLD -> only("ON", "OFF");
            case IF_NONE_MATCH -> only("*");
            default -> Optional.empty();
        };
    }

    private static Optional<List<String>> only(String... values) {
        return Optional.of(List.of(values));
    }
}
