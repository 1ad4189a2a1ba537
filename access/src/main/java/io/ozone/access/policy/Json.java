package io.ozone.access.policy;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes small JSON documents from untrusted senders. Duplicate names, trailing data and deep nesting are
 * refused. Objects become maps, arrays become lists.
 */
public final class Json {
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(16)
            .maxNumberLength(40)
            .build();

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(LIMITS)
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    // Upload policies write \$ where a dollar would start a variable.
                    .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private Json() {}

    /**
     * A document in UTF-8 and without a byte-order mark, as it is kept: editors write the mark, and on Windows UTF-16.
     * Without a mark it is left as it is.
     */
    public static ByteBuffer utf8(ByteBuffer document) {
        int start = document.position();
        int mark = document.remaining() < 2 ? 0 : document.getShort(start) & 0xffff;
        if (mark == 0xEFBB && document.remaining() > 2 && document.get(start + 2) == (byte) 0xBF) {
            return document.slice(start + 3, document.remaining() - 3);
        }
        if (mark != 0xFEFF && mark != 0xFFFE) {
            return document;
        }
        try {
            return StandardCharsets.UTF_8.encode(
                    StandardCharsets.UTF_16.newDecoder().decode(document.duplicate()));
        } catch (CharacterCodingException e) {
            return document; // which is not UTF-8 either
        }
    }

    /**
     * @param document in UTF-8, or with a byte-order mark
     * @throws CharacterCodingException when it is neither
     * @throws IllegalArgumentException when the text is no JSON; the message says why
     */
    public static Object parse(ByteBuffer document) throws CharacterCodingException {
        return parse(StandardCharsets.UTF_8
                .newDecoder()
                .decode(utf8(document).duplicate())
                .toString());
    }

    /** @throws IllegalArgumentException when the text is no JSON; the message says why */
    public static Object parse(String text) {
        try {
            return MAPPER.readValue(text, Object.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /** Writes texts, numbers, flags, and lists and maps of these. */
    public static String write(Object object) {
        return MAPPER.writeValueAsString(object);
    }
}
