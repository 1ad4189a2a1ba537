package io.ozone.s3.console;

import io.ozone.s3.error.S3Error;
import io.ozone.server.console.ReconFiles;
import io.ozone.server.console.WebFiles;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Recon's pages below {@code /console/recon/}. They hold no data, which they get from {@link QueryRecon}.
 *
 * <p>The files come from the gateway's own release. Scripts from Recon's host would run with an administrator's
 * session, and so give that host every permission.
 */
final class ReconPages {
    /** Relative to {@code /console/}. */
    static final String LINK = "recon/";

    static final String PATH = "/recon";
    static final String API = PATH + "/api/v1";

    private ReconPages() {}

    /** @param path below {@link #PATH} */
    static Optional<WebFiles.File> find(String path) throws IOException {
        if (path.equals("/links.json")) {
            return Optional.of(
                    new WebFiles.File(Replies.JSON, Replies.bytes(Map.of("console", "../", "inConsole", true))));
        }
        return ReconFiles.installed()
                .orElseThrow(() -> S3Error.NOT_IMPLEMENTED.failure("The gateway's class path lacks Recon's pages"))
                .find(path);
    }
}
