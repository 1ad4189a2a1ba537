package io.ozone.cli.iam;

import io.ozone.access.action.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.operation.iam.IamOperations;
import java.util.Locale;
import java.util.Optional;

/** The actions that {@code ozone iam explain} takes. */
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
                .or(() -> Optional.of(action).filter(name -> Action.of(name).isKnown()))
                .or(() -> IamOperations.named(action))
                .or(() -> IamOperations.named("iam:" + action))
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is no action of S3 or IAM; write read, write, delete, list, or a name such as s3:GetObject",
                        typed));
    }
}
