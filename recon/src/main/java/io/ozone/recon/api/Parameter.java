package io.ozone.recon.api;

import io.ozone.common.error.ErrorCode;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * A parameter of a route, in its path or its query.
 *
 * @param type as OpenAPI names it
 */
record Parameter<T>(String name, String type, T fallback, String doc, Function<String, T> parser) {
    /** What SCM gives in one reply. */
    private static final int LONGEST_PAGE = 4096;

    static final Parameter<Integer> LIMIT =
            new Parameter<>("limit", "integer", 1000, "Most rows; a page has at most " + LONGEST_PAGE, text ->
                    (int) Math.min(parse("limit", text, 1), LONGEST_PAGE));

    static final Parameter<String> AFTER = text("prevKey", "", "lastKey of the page before");

    static Parameter<String> text(String name, String fallback, String doc) {
        return new Parameter<>(name, "string", fallback, doc, text -> text);
    }

    static Parameter<Long> number(String name, long fallback, String doc) {
        return new Parameter<>(name, "integer", fallback, doc, text -> parse(name, text, 0));
    }

    static Parameter<Boolean> flag(String name, boolean fallback, String doc) {
        return new Parameter<>(name, "boolean", fallback, doc, text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw ErrorCode.INVALID_ARGUMENT.failure("%s is '%s', and must be true or false", name, text);
        });
    }

    T in(Map<String, String> request) {
        String text = request.getOrDefault(name, "");
        return text.isEmpty() ? fallback : parser.apply(text);
    }

    private static long parse(String name, String text, long least) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < least) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is '%s', and must be a whole number from %d on", name, text, least);
        }
        return Long.parseLong(text);
    }
}
