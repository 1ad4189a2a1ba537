package io.ozone.recon;

import io.ozone.server.console.ReconFiles;
import io.ozone.server.console.WebFiles;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** Reads the files of the pages from the class path. The class is public because a service loader creates it. */
@NullMarked
public final class PageFiles implements ReconFiles {
    private final WebFiles files = new WebFiles(PageFiles.class);

    @Override
    public Optional<WebFiles.File> find(String path) throws IOException {
        return path.equals("/d3.js") ? Optional.of(d3()) : files.find(path);
    }

    private static WebFiles.File d3() throws IOException {
        Properties d3 = new Properties();
        try (InputStream in = open("/META-INF/maven/org.webjars.npm/d3/pom.properties")) {
            d3.load(in);
        }
        try (InputStream in = open("/META-INF/resources/webjars/d3/" + d3.getProperty("version") + "/dist/d3.min.js")) {
            return new WebFiles.File("text/javascript;charset=utf-8", in.readAllBytes());
        }
    }

    private static InputStream open(String resource) {
        return Objects.requireNonNull(PageFiles.class.getResourceAsStream(resource), resource);
    }
}
