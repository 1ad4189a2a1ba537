package io.ozone.cli.iam;

import io.ozone.access.action.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.operation.iam.IamOperations;
import io.ozone.wire.om.NativeOperation;
import java.util.Locale;

/** The actions that {@code ozone iam explain} takes, and their counterparts in the native interface. */
final class Actions {
    private Actions() {}

    /** Takes any case, no prefix, and the four short words. */
    static String named(String typed) {
        String action = switch (typed.toLowerCase(Locale.ROOT)) {
            case "read" -> Action.GET_OBJECT;
            case "write" -> Action.PUT_OBJECT;
            case "delete" -> Action.DELETE_OBJECT;
            case "list" -> Action.LIST_BUCKET;
            default -> typed;
        };
        return Action.named(action)
                .or(() -> Action.named("s3:" + action))
                .or(() -> IamOperations.named(action))
                .or(() -> IamOperations.named("iam:" + action))
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is no action of S3 or IAM; write read, write, delete, list, or a name such as s3:GetObject",
                        typed));
    }

    static NativeOperation counterpart(String action) {
        return switch (action) {
            case Action.GET_OBJECT, "s3:GetObjectTagging", "s3:GetObjectAttributes" -> NativeOperation.NATIVE_READ_KEY;
            case Action.PUT_OBJECT -> NativeOperation.NATIVE_WRITE_KEY;
            case Action.DELETE_OBJECT -> NativeOperation.NATIVE_DELETE_KEY;
            case "s3:PutObjectTagging", "s3:DeleteObjectTagging" -> NativeOperation.NATIVE_TAG_KEY;
            case Action.LIST_BUCKET, "s3:ListBucketVersions" -> NativeOperation.NATIVE_LIST_KEYS;
            case "s3:ListAllMyBuckets" -> NativeOperation.NATIVE_LIST_BUCKETS;
            case "s3:CreateBucket" -> NativeOperation.NATIVE_CREATE_BUCKET;
            case "s3:DeleteBucket" -> NativeOperation.NATIVE_DELETE_BUCKET;
            case Action.GET_BUCKET_POLICY, "s3:GetBucketAcl", "s3:GetLifecycleConfiguration" ->
                NativeOperation.NATIVE_READ_CONFIGURATION;
            default ->
                Action.of(action).has(Action.Trait.CONFIGURES)
                        ? NativeOperation.NATIVE_CHANGE_CONFIGURATION
                        : NativeOperation.NO_OPERATION;
        };
    }
}
