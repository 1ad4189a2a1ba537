package io.ozone.cli.iam.foreign;

import io.ozone.access.policy.Json;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A value in the JSON of an export. Errors name its place and never its content, which may be a secret. */
final class Node {
    static final int MAX_BYTES = 64 << 20;

    private final String place;
    private final @Nullable Object value;

    private Node(String place, @Nullable Object value) {
        this.place = place;
        this.value = value;
    }

    /** Reads no more than the limit, whatever size a zip file states. */
    static String readText(InputStream input, String name) throws IOException {
        byte[] content = input.readNBytes(MAX_BYTES + 1);
        if (content.length > MAX_BYTES) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s has more than %d MB; import its identities in several parts", name, MAX_BYTES >> 20);
        }
        try {
            return TextFile.decode(content);
        } catch (CharacterCodingException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s is not text in UTF-8 or UTF-16; export it again", name);
        }
    }

    static Node parse(String text, String name) {
        try {
            return new Node(name, Json.parse(text));
        } catch (IllegalArgumentException e) {
            // The parser's message quotes the text.
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is not valid JSON, repeats a name, or is nested too deeply; export it again", name);
        }
    }

    boolean isAbsent() {
        return value == null;
    }

    boolean isText() {
        return value instanceof String;
    }

    Node get(String name) {
        return new Node(place + "/" + name, map().get(name));
    }

    /** An absent object has no fields. */
    SortedMap<String, Node> fields() {
        SortedMap<String, Node> fields = new TreeMap<>();
        map().keySet().forEach(name -> fields.put(name.toString(), get(name.toString())));
        return fields;
    }

    /** As in policies, a single value stands for a list. */
    List<Node> items() {
        if (value instanceof List<?> list) {
            return IntStream.range(0, list.size())
                    .mapToObj(i -> new Node(place + "/" + i, list.get(i)))
                    .toList();
        }
        return value == null ? List.of() : List.of(this);
    }

    List<String> texts() {
        return items().stream().map(Node::text).toList();
    }

    String text() {
        if (value == null || value instanceof Map || value instanceof List) {
            throw unexpected("a text");
        }
        return value.toString();
    }

    String textOr(String otherwise) {
        return value == null ? otherwise : text();
    }

    OzoneException unexpected(String wanted) {
        return ErrorCode.INVALID_ARGUMENT.failure("%s must be %s; export it again", place, wanted);
    }

    private Map<?, ?> map() {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        if (value != null) {
            throw unexpected("an object");
        }
        return Map.of();
    }
}
