package io.ozone.recon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ozone.common.error.ErrorCode;
import io.ozone.recon.api.Api;
import io.ozone.server.ConsoleResponse;
import io.ozone.server.HttpConsole;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the API, and the files of the pages from the class path. */
final class Pages implements HttpConsole.Page {
    private static final Pattern FILE = Pattern.compile("(/[a-z0-9]+){1,2}\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    private final Api api;
    private final PageAccess access;

    Pages(Api api, PageAccess access) {
        this.api = api;
        this.access = access;
    }

    /** The policy has browsers load nothing from elsewhere, and run no script that stands in a page. */
    @Override
    public ConsoleResponse answer(HttpConsole.Query query) throws IOException {
        Optional<ConsoleResponse> refusal = access.refusal(query);
        return (refusal.isPresent() ? refusal.get() : content(query))
                .withHeader("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'")
                .withHeader("X-Content-Type-Options", "nosniff");
    }

    private ConsoleResponse content(HttpConsole.Query query) throws IOException {
        if (!query.method().equals("GET") && !query.method().equals("HEAD")) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("Recon only reads; 'ozone admin' changes the cluster");
        }
        String path = query.path();
        if (path.startsWith(Api.ROOT)) {
            return ConsoleResponse.of(
                    200, "application/json", api.answer(path.substring(Api.ROOT.length()), query.parameters()));
        }
        Matcher file = FILE.matcher(path.equals("/") ? "/index.html" : path);
        try (InputStream in = file.matches() ? Pages.class.getResourceAsStream(resource(file.group())) : null) {
            return in == null
                    ? ConsoleResponse.text(404, "There is no page " + path + "\n")
                    : ConsoleResponse.of(
                            200, TYPES.get(file.group(2)) + ";charset=utf-8", new String(in.readAllBytes(), UTF_8));
        }
    }

    private static String resource(String file) throws IOException {
        if (!file.equals("/d3.js")) {
            return "web" + file;
        }
        Properties d3 = new Properties();
        try (InputStream in = Pages.class.getResourceAsStream("/META-INF/maven/org.webjars.npm/d3/pom.properties")) {
            d3.load(in);
        }
        return "/META-INF/resources/webjars/d3/" + d3.getProperty("version") + "/dist/d3.min.js";
    }
}
