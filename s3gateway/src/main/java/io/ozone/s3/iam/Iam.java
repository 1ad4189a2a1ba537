package io.ozone.s3.iam;

import io.ozone.client.Identities;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs work on the rows of identities. It checks no permission. Failures are S3Exceptions with IAM's codes. */
public final class Iam {
    /** An attempt fails only when another change of the same rows has succeeded. */
    private static final int ATTEMPTS = 100;

    private final Identities stored;
    private final Clock clock;

    public Iam(Identities stored, Clock clock) {
        this.stored = stored;
        this.clock = clock;
    }

    /** Stores all writes of the work, or none. The work runs again when a row that it has read changes meanwhile. */
    public <T> T run(Function<Rows, T> work) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Rows rows = new Rows(stored, clock.millis());
            T result = work.apply(rows);
            try {
                rows.commit();
                return result;
            } catch (OzoneException e) {
                if (e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT) {
                    throw e;
                }
            }
        }
        throw S3Error.CONCURRENT_MODIFICATION.failure(
                "Other requests keep changing the same users or policies; nothing was done. Repeat the request");
    }

    public void change(Consumer<Rows> work) {
        run(rows -> {
            work.accept(rows);
            return rows;
        });
    }
}
