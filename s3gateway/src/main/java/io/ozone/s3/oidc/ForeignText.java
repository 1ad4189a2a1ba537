package io.ozone.s3.oidc;

import org.jspecify.annotations.Nullable;

/** Shortens text from tokens and providers for messages, and keeps line breaks out of logs. */
final class ForeignText {
    private static final int MAX_LENGTH = 255;

    private ForeignText() {}

    static String shown(@Nullable Object value) {
        String text = value == null ? "" : value.toString();
        return (text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text).replaceAll("[^ -~]", "?");
    }
}
