package io.ozone.s3.error;

import io.ozone.access.policy.MalformedPolicy;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Turns the faults of a policy into S3's error MalformedPolicy. */
@NullMarked
public final class PolicyErrors {
    private PolicyErrors() {}

    public static <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (MalformedPolicy e) {
            S3Exception error = S3Error.MALFORMED_POLICY.failure(e.getCause(), e.getMessage());
            e.detail().ifPresent(text -> error.with("Detail", text));
            throw error;
        }
    }

    public static void check(Runnable checking) {
        read(() -> {
            checking.run();
            return checking;
        });
    }
}
