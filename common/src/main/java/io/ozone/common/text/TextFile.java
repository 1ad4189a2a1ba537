package io.ozone.common.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the files that people edit. The text is in UTF-8, or in UTF-16 with a byte-order mark. The mark is not part of
 * the text. Shell scripts use {@code read_text} in {@code environment.sh} for the same purpose.
 */
public final class TextFile {
    private static final char MARK = '\uFEFF';

    private TextFile() {}

    /** Returns the file's text, with LF in place of CRLF. */
    public static String read(Path file) throws IOException {
        try {
            return decode(Files.readAllBytes(file)).replace("\r\n", "\n");
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not text in UTF-8 or UTF-16; save it in UTF-8", e);
        }
    }

    /** Leaves line breaks unchanged, because the keys of stored data are derived from the text of secrets. */
    public static String decode(byte[] content) throws CharacterCodingException {
        return withoutMark(
                charset(content).newDecoder().decode(ByteBuffer.wrap(content)).toString());
    }

    /** Replaces malformed bytes. That suits formats such as PEM, whose comments can have any encoding. */
    public static String decodeLeniently(byte[] content) {
        return withoutMark(new String(content, charset(content)));
    }

    /** Returns the first line without waiting for the end of the input. Empty input gives an empty line. */
    public static String firstLine(InputStream input) throws IOException {
        InputStream buffered = new BufferedInputStream(input);
        buffered.mark(1);
        int first = buffered.read();
        if (first < 0) {
            return "";
        }
        buffered.reset();
        String line = new BufferedReader(new InputStreamReader(buffered, charset((byte) first))).readLine();
        return line == null ? "" : withoutMark(line);
    }

    public static boolean hasByteOrderMark(byte[] content) {
        String start = new String(content, 0, Math.min(3, content.length), StandardCharsets.ISO_8859_1);
        return start.equals("\u00EF\u00BB\u00BF")
                || start.startsWith("\u00FF\u00FE")
                || start.startsWith("\u00FE\u00FF");
    }

    /** No text in UTF-8 has the bytes of UTF-16's byte-order mark. */
    private static Charset charset(byte... start) {
        return start.length > 0 && Byte.toUnsignedInt(start[0]) >= 0xFE
                ? StandardCharsets.UTF_16
                : StandardCharsets.UTF_8;
    }

    private static String withoutMark(String text) {
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }
}
