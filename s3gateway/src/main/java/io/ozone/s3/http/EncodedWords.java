package io.ozone.s3.http;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text beyond ASCII in a header, as RFC 2047 has it: {@code =?UTF-8?Q?Gr=C3=BC=C3=9Fe?=}. S3 takes and answers metadata
 * so.
 *
 * <p>Rejected: mime4j, which folds words at 75 characters, as mail requires and S3 does not.
 */
public final class EncodedWords {
    private static final Pattern WORD = Pattern.compile("=\\?([^?*\\s]+)(?:\\*[^?\\s]*)?\\?([bBqQ])\\?([^?\\s]*)\\?=");

    private EncodedWords() {}

    /** The text itself where a header can have it, else one encoded word, of whatever length: S3 folds none. */
    public static String encode(String text) {
        if (text.chars().allMatch(c -> c >= ' ' && c < 0x7f) && text.equals(text.strip())) {
            return text;
        }
        StringBuilder word = new StringBuilder(3 * text.length() + 16).append("=?UTF-8?Q?");
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b == ' ') {
                word.append('_');
            } else if (b > ' ' && b < 0x7f && b != '=' && b != '?' && b != '_') {
                word.append((char) b);
            } else {
                word.append(String.format("=%02X", b));
            }
        }
        return word.append("?=").toString();
    }

    /** The text with its encoded words decoded. What can't be decoded stays as it is, and so does all the rest then. */
    public static String decode(String text) {
        Matcher word = WORD.matcher(text);
        StringBuilder decoded = new StringBuilder(text.length());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Charset charset = StandardCharsets.UTF_8;
        int end = 0;
        try {
            while (word.find()) {
                String between = text.substring(end, word.start());
                Charset next = Charset.forName(word.group(1));
                // Blanks between two words are no text, and some encoders cut a character in two.
                boolean joined = end > 0 && between.isBlank();
                if (!joined || !next.equals(charset)) {
                    decoded.append(text(bytes, charset)).append(joined ? "" : between);
                }
                charset = next;
                bytes.writeBytes(
                        word.group(2).equalsIgnoreCase("B")
                                ? Base64.getDecoder().decode(word.group(3))
                                : unquoted(word.group(3)));
                end = word.end();
            }
            return decoded.append(text(bytes, charset))
                    .append(text, end, text.length())
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            return text;
        }
    }

    private static String text(ByteArrayOutputStream bytes, Charset charset) throws CharacterCodingException {
        String text = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes.toByteArray()))
                .toString();
        bytes.reset();
        return text;
    }

    /** @throws IllegalArgumentException when an equals sign has no two hex digits behind it */
    private static byte[] unquoted(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '=') {
                if (i + 2 >= text.length()) {
                    throw new IllegalArgumentException("cut off: " + text);
                }
                bytes.write(HexFormat.fromHexDigits(text, i + 1, i + 3));
                i += 2;
            } else {
                bytes.write(c == '_' ? ' ' : c);
            }
        }
        return bytes.toByteArray();
    }
}
