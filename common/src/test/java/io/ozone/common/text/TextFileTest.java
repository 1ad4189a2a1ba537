package io.ozone.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.tls.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theMarkAndCarriageReturnsAreNotPartOfTheText(Charset charset) throws IOException {
        byte[] content = "\uFEFFcafé\r\ntwo\r\n".getBytes(charset);

        assertThat(TextFile.read(Files.write(directory.resolve("text"), content)))
                .isEqualTo("café\ntwo\n");
        assertThat(TextFile.firstLine(new ByteArrayInputStream(content))).isEqualTo("café");
    }

    @Test
    void anotherEncodingIsRefusedWithTheNextStep() throws IOException {
        Path file = Files.writeString(directory.resolve("text"), "café\n", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TextFile.read(file)).hasMessageContainingAll(file.toString(), "save it in UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16"})
    void aPemFileCanHaveCommentsInOtherEncodings(Charset charset) throws Exception {
        Pem pem = new Pem(Pem.newKeys().getPrivate(), List.of());
        Path file = Files.writeString(directory.resolve("key.pem"), "café\n" + pem.format(), charset);

        assertThat(Pem.read(file)).isEqualTo(pem);
    }
}
