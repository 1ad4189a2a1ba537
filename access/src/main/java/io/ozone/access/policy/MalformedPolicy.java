package io.ozone.access.policy;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A document that is no valid policy. The message says which part is wrong. */
@NullMarked
public final class MalformedPolicy extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String detail;

    private MalformedPolicy(@Nullable String message, @Nullable Throwable cause, @Nullable String detail) {
        super(message, cause, false, cause != null);
        this.detail = detail;
    }

    static MalformedPolicy failure(String message) {
        return new MalformedPolicy(message, null, null);
    }

    /** Formats with {@link String#formatted}. */
    static MalformedPolicy failure(String format, Object... values) {
        return failure(format.formatted(values));
    }

    static MalformedPolicy failure(Throwable cause, String message) {
        return new MalformedPolicy(message, cause, null);
    }

    MalformedPolicy about(String text) {
        return new MalformedPolicy(getMessage(), getCause(), text);
    }

    /** The wrong text alone, for programs. */
    public Optional<String> detail() {
        return Optional.ofNullable(detail);
    }
}
