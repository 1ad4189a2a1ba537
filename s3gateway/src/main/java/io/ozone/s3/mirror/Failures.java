package io.ozone.s3.mirror;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.Objects;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Says what has gone wrong, for the status of a mirror. */
public final class Failures {
    private static final int LONGEST = 400;

    private Failures() {}

    public static String describe(Throwable failure) {
        return Ascii.truncate(text(failure), LONGEST, "...");
    }

    /** For a client, whatever the source has answered. Clients must not learn the source's address. */
    public static OzoneException unavailable(String bucket, Throwable failure) {
        return new OzoneException(
                ErrorCode.UNREACHABLE,
                "Bucket " + bucket + " reads through to another store, which has not delivered what this request needs."
                        + " Repeat the request; if that fails, an administrator should check 'ozone mirror status'",
                failure);
    }

    private static String text(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof NotCopied || cause instanceof OzoneException) {
                return String.valueOf(cause.getMessage());
            }
            if (cause instanceof S3Exception refusal && refusal.awsErrorDetails() != null) {
                return "The source answers %d %s: %s"
                        .formatted(
                                refusal.statusCode(),
                                Objects.toString(refusal.awsErrorDetails().errorCode(), ""),
                                Objects.toString(refusal.awsErrorDetails().errorMessage(), "no message"));
            }
        }
        return Objects.toString(failure.getMessage(), failure.toString());
    }
}
