package io.ozone.cli.apply;

import io.ozone.access.policy.MalformedPolicy;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Units;
import io.ozone.common.settings.UnknownNames;
import io.ozone.s3.error.S3Exception;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of the file, which knows its line. All scalars are text, so that a name such as 007 stays as it is written.
 *
 * @param name of the field, for messages
 * @param content a text, a list of values, or a map of them; null = the field is there, and has no value
 */
record Value(String source, int line, String name, @Nullable Object content) {
    OzoneException failure(String format, @Nullable Object... values) {
        return ErrorCode.INVALID_ARGUMENT.failure("%s, line %d: %s", source, line, format.formatted(values));
    }

    /** Adds this line to the errors of a check or a change. */
    <T> T locate(Supplier<T> work) {
        try {
            return work.get();
        } catch (S3Exception | MalformedPolicy | IllegalArgumentException e) {
            throw failure("%s", e.getMessage());
        } catch (OzoneException e) {
            throw String.valueOf(e.getMessage()).startsWith(source + ", line ")
                    ? e
                    : new OzoneException(e.code(), failure("%s", e.getMessage()).getMessage(), e);
        }
    }

    void check(Runnable work) {
        locate(() -> {
            work.run();
            return this;
        });
    }

    boolean isText() {
        return content instanceof String;
    }

    /** Where an empty value reaches further than any other, a forgotten one must not pass for it. */
    Value filled(String empty) {
        if (content == null) {
            throw failure("'%s' has no value; if it is meant to be empty, write %s", name, empty);
        }
        return this;
    }

    boolean isList() {
        return content instanceof List;
    }

    String text() {
        if (content instanceof String text) {
            return text;
        }
        throw failure("'%s' needs a single value", name);
    }

    boolean flag() {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "enabled" -> true;
            case "false", "no", "off", "suspended" -> false;
            default -> throw failure("'%s' is '%s'; it can be true or false", name, text());
        };
    }

    int count() {
        long number = number();
        if (number > Integer.MAX_VALUE) {
            throw failure("'%s' is too large", name);
        }
        return (int) number;
    }

    long size() {
        try {
            return Units.parseSize(text());
        } catch (IllegalArgumentException e) {
            throw failure("'%s' is '%s', and %s", name, text(), e.getMessage());
        }
    }

    long number() {
        if (!text().matches("\\d{1,18}")) {
            throw failure("'%s' is '%s'; it must be a whole number", name, text());
        }
        return Long.parseLong(text());
    }

    /** A single value counts as a list of one. */
    @SuppressWarnings("unchecked")
    List<Value> list() {
        return content == null ? List.of() : content instanceof List ? (List<Value>) content : List.of(this);
    }

    /** In the order of the file. */
    @SuppressWarnings("unchecked")
    Map<String, Value> entries() {
        if (content != null && !(content instanceof Map)) {
            throw failure("'%s' needs entries of the form 'name: value'", name);
        }
        return content == null ? Map.of() : (Map<String, Value>) content;
    }

    Optional<Value> find(String field) {
        return Optional.ofNullable(entries().get(field));
    }

    Value get(String field) {
        return find(field).orElseThrow(() -> failure("'%s' needs the field '%s'", name, field));
    }

    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        entries().forEach((key, value) -> texts.put(key, value.content == null ? "" : value.text()));
        return texts;
    }

    /** Refuses other fields, since a misspelled one would be ignored. */
    Value having(List<String> fields) {
        entries().forEach((field, value) -> {
            if (!fields.contains(field)) {
                String hint = fields.stream()
                        .filter(known -> known.equalsIgnoreCase(field) || UnknownNames.distance(field, known) <= 2)
                        .findFirst()
                        .map(known -> "did you mean '" + known + "'?")
                        .orElse("its fields are " + String.join(", ", fields));
                throw value.failure("'%s' has no field '%s'; %s", name, field, hint);
            }
        });
        return this;
    }

    /** Equal for values that differ only in their layout, their comments and the order of their fields. */
    Stream<String> parts() {
        if (isText()) {
            return Stream.of("=" + text());
        }
        return isList()
                ? Stream.concat(Stream.of("[" + list().size()), list().stream().flatMap(Value::parts))
                : Stream.concat(
                        Stream.of("{" + entries().size()),
                        entries().entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .flatMap(entry -> Stream.concat(
                                        Stream.of(entry.getKey()),
                                        entry.getValue().parts())));
    }

    /** As maps, lists and texts. A field without a value is refused: an empty condition holds for everybody. */
    Object plain() {
        if (isList()) {
            return list().stream().map(Value::plain).toList();
        }
        if (isText()) {
            return text();
        }
        Map<String, Object> map = new LinkedHashMap<>();
        filled("{}").entries().forEach((key, value) -> map.put(key, value.plain()));
        return map;
    }
}
