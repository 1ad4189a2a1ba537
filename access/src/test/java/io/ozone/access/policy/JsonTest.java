package io.ozone.access.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    @Test
    void documentsBecomeValues() {
        assertThat(Json.parse(" {\"a\" : [1, -2.5e3, true, false, null, \"x\"], \"b\": {}, \"c\": []} "))
                .isEqualTo(Map.of(
                        "a",
                        Arrays.asList(1, new BigDecimal("-2.5e3"), true, false, null, "x"),
                        "b",
                        Map.of(),
                        "c",
                        List.of()));
        assertThat(Json.parse("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\\uD83D\\ude00\\$é\""))
                .isEqualTo("\"\\/\b\f\n\r\té😀$é");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkTellsTheEncoding(String charset) throws IOException {
        ByteBuffer document = ByteBuffer.wrap("\uFEFF{\"a\": \"é中\"}".getBytes(charset));
        assertThat(Json.parse(document)).isEqualTo(Map.of("a", "é中"));
        assertThat(Json.utf8(document)).isEqualTo(StandardCharsets.UTF_8.encode("{\"a\": \"é中\"}"));
    }

    @Test
    void aDocumentWithoutAMarkIsUtf8() throws IOException {
        assertThat(Json.parse(StandardCharsets.UTF_8.encode("\"é\""))).isEqualTo("é");
        for (byte[] document : new byte[][] {{'"', (byte) 0xE9, '"'}, {(byte) 0xFF, (byte) 0xFE, 1}}) {
            assertThatExceptionOfType(CharacterCodingException.class)
                    .isThrownBy(() -> Json.parse(ByteBuffer.wrap(document)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "{",
                "[",
                "\"",
                "\"\\",
                "\"\\u12\"",
                "\"\n\"",
                "{\"a\"}",
                "{\"a\":}",
                "{\"a\":1,}",
                "{,}",
                "{a:1}",
                "{\"a\":1 \"b\":2}",
                "{\"a\":1,\"a\":2}",
                "[1,]",
                "[1 2]",
                "[,1]",
                "1 2",
                "{}{}",
                "tru",
                "nul",
                "'a'",
                "--1",
                "1e",
                "-",
                "11111111111111111111111111111111111111111",
                "[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]"
            })
    void whatIsNoJsonIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Json.parse(text));
    }
}
