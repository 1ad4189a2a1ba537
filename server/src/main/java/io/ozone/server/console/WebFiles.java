package io.ozone.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The static files of a web interface, from the directory {@code web} beside a class. The files below {@code /shared/}
 * come from this module, and give Recon and the console one look.
 */
@NullMarked
public final class WebFiles {
    private static final String SHARED = "/shared";
    private static final Pattern FILE = Pattern.compile("(/[a-z0-9-]+){1,2}\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    /** The content of one file. */
    @SuppressWarnings("ArrayRecordComponent")
    public record File(String contentType, byte[] bytes) {}

    private final Class<?> owner;

    public WebFiles(Class<?> owner) {
        this.owner = owner;
    }

    /** @param path begins with a slash; the slash alone names {@code index.html} */
    public Optional<File> find(String path) {
        Matcher file = FILE.matcher(path.equals("/") ? "/index.html" : path);
        if (!file.matches()) {
            return Optional.empty();
        }
        try (InputStream in = path.startsWith(SHARED + "/")
                ? WebFiles.class.getResourceAsStream("web" + path.substring(SHARED.length()))
                : owner.getResourceAsStream("web" + file.group())) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new File(TYPES.get(file.group(2)) + ";charset=utf-8", in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
