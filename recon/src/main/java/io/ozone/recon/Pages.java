package io.ozone.recon;

import io.ozone.common.error.ErrorCode;
import io.ozone.recon.api.Api;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Serves the API, and the files of the pages. */
final class Pages implements HttpConsole.Page {
    private final Api api;
    private final PageAccess access;
    private final String consoleUrl;
    private final PageFiles files = new PageFiles();

    /** @param consoleUrl of the S3 gateway's web console; empty = not known */
    Pages(Api api, PageAccess access, String consoleUrl) {
        this.consoleUrl = consoleUrl;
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
        if (path.equals("/links.json")) {
            return ConsoleResponse.json(Map.of("console", consoleUrl));
        }
        return files.find(path)
                .map(file -> new ConsoleResponse(200, file.contentType(), Map.of(), out -> out.write(file.bytes())))
                .orElseGet(() -> ConsoleResponse.text(404, "There is no page " + path + "\n"));
    }
}
