package io.ozone.common.settings;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings and secrets that a process gets through its environment variables. */
public record Environment(Map<String, String> variables) {
    /** Followed by the setting's name as it is. */
    private static final String LITERAL = "OZONE-SITE.XML_";
    /** For shells, whose variables have only letters, digits and underscores. */
    private static final String ESCAPED = "OZONE_SITE_";

    private static final int LARGEST_SECRET_BYTES = 64 << 10;

    public static Environment ofProcess() {
        return new Environment(System.getenv());
    }

    /** By their names. As in a site file, an empty value sets nothing. */
    public Map<String, String> settings() {
        Map<String, String> values = new TreeMap<>();
        new TreeMap<>(variables).forEach((variable, value) -> {
            if (value.isBlank()) {
                return;
            }
            if (variable.startsWith(LITERAL)) {
                values.put(variable.substring(LITERAL.length()), value);
            } else if (variable.startsWith(ESCAPED)) {
                values.putIfAbsent(unescape(variable.substring(ESCAPED.length())), value);
            }
        });
        return values;
    }

    private static String unescape(String name) {
        boolean upperCase = name.equals(name.toUpperCase(Locale.ROOT));
        return (upperCase ? name.toLowerCase(Locale.ROOT) : name)
                .replace("___", "\0")
                .replace("__", "-")
                .replace('_', '.')
                .replace('\0', '_');
    }

    /** Empty when the variable is unset or blank. */
    public Optional<String> text(String variable) {
        return Optional.ofNullable(variables.get(variable)).map(String::strip).filter(text -> !text.isEmpty());
    }

    /**
     * The value of the variable, or the content of the file that {@code VARIABLE_FILE} names.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when both are set, or the file can't be read
     */
    public Optional<String> secret(String variable) {
        String fileVariable = variable + "_FILE";
        Optional<String> file = text(fileVariable);
        if (file.isPresent() && text(variable).isPresent()) {
            throw ErrorCode.CONFIGURATION.failure("%s and %s are both set: set only one", variable, fileVariable);
        }
        return file.map(name -> readSecret(fileVariable, Path.of(name))).or(() -> text(variable));
    }

    /**
     * The text of a file, without a byte-order mark and the white space around it.
     *
     * @param source the setting or variable that names the file
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the file is unreadable, empty or no short text
     */
    public static String readSecret(String source, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(LARGEST_SECRET_BYTES + 1);
            if (bytes.length > LARGEST_SECRET_BYTES) {
                throw ErrorCode.CONFIGURATION.failure("%s: %s is larger than 64 KB, so it is no secret", source, file);
            }
            String secret = TextFile.decode(bytes).strip();
            if (secret.isEmpty()) {
                throw ErrorCode.CONFIGURATION.failure("%s: %s is empty", source, file);
            }
            return secret;
        } catch (CharacterCodingException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s is not text in UTF-8", source, file);
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s can't be read: %s", source, file, IoReason.of(e));
        }
    }

    /** Without the values, which may be secrets. */
    @Override
    public String toString() {
        return variables.keySet().toString();
    }
}
