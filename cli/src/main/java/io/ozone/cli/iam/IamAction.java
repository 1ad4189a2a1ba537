package io.ozone.cli.iam;

import io.ozone.cli.Action;
import io.ozone.cli.Connection;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.text.TextFile;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A command on OM's rows of identities. */
abstract class IamAction extends Action {
    static final String EXAMPLE = "%nExample:%n";
    static final String EXAMPLES = "%nExamples:%n";

    abstract void run(OzoneClient client, Iam iam) throws IOException;

    @Override
    protected final void run() throws IOException {
        try (OzoneClient client = Connection.open(settings(), "")) {
            run(client, new Iam(client.identities(), Clock.SYSTEM));
        } catch (S3Exception e) {
            throw translate(e);
        }
    }

    private static OzoneException translate(S3Exception failure) {
        ErrorCode code = switch (failure.code()) {
            case "NoSuchEntity" -> ErrorCode.IDENTITY_NOT_FOUND;
            case "EntityAlreadyExists" -> ErrorCode.IDENTITY_ALREADY_EXISTS;
            case "DeleteConflict" -> ErrorCode.IDENTITY_IN_USE;
            case "LimitExceeded" -> ErrorCode.QUOTA_EXCEEDED;
            case "ConcurrentModification" -> ErrorCode.BUSY;
            default -> ErrorCode.INVALID_ARGUMENT;
        };
        String hint = code == ErrorCode.IDENTITY_IN_USE ? " --force does that too." : "";
        return new OzoneException(code, failure.getMessage() + hint, failure);
    }

    /** @param file a dash = standard input */
    final String readDocument(String file) throws IOException {
        return file.equals("-") ? TextFile.decode(terminal().in().readAllBytes()) : TextFile.read(Path.of(file));
    }

    /** Prints a new key, whose secret nothing shows again. */
    final void printKey(AccessKeys.Created created, boolean export) {
        if (export) {
            terminal()
                    .out()
                    .println("export AWS_ACCESS_KEY_ID='" + created.key().getName() + "'");
            terminal().out().println("export AWS_SECRET_ACCESS_KEY='" + created.secret() + "'");
            return;
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("user", created.key().getKey().getUser());
        fields.put("accessId", created.key().getName());
        fields.put("secret", created.secret());
        fields.put("expires", time(created.key().getKey().getExpiresMillis()));
        output().record(fields);
    }

    /** Several names in one column: an array in JSON. */
    final @Nullable Object cell(List<String> names) {
        return wantsJson() ? names : names.isEmpty() ? null : String.join(",", names);
    }

    /** @param millis 0 = never */
    static @Nullable Instant time(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }
}
