package io.ozone.server.console;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Settings;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads the settings of the whole process, or with {@code ?name=&value=} sets one until the restart. */
@NullMarked
final class ReloadPage implements HttpConsole.Page {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadPage.class);

    private final Settings settings;

    ReloadPage(Settings settings) {
        this.settings = settings;
    }

    static boolean isDryRun(HttpConsole.Query query) {
        return query.parameters().containsKey("dryRun");
    }

    @Override
    public ConsoleResponse answer(HttpConsole.Query query) {
        if (!query.method().equals("POST") || query.isFromWebPage()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("Use 'ozone admin reload', which sends a POST to this page");
        }
        LiveSettings live = LiveSettings.of(settings)
                .orElseThrow(() -> ErrorCode.NOT_IMPLEMENTED.failure(
                        "This process has read no settings file; restart 'ozone local' with the new values"));
        boolean dryRun = isDryRun(query);
        try {
            LiveSettings.Outcome outcome = query.parameter("name")
                    .map(name -> live.set(name, query.parameter("value").orElse(""), dryRun))
                    .orElseGet(() -> live.reload(dryRun));
            if (!dryRun) {
                outcome.changes()
                        .forEach(change -> LOG.info(
                                "The setting {} has changed from {} to {}",
                                change.name(),
                                change.before(),
                                change.after()));
            }
            return ConsoleResponse.json(
                    Map.of("process", ReportPages.PROCESS, "file", live.file().toString(), "outcome", outcome));
        } catch (OzoneException e) {
            // A thrown message would reach the audit log, and this one may quote a secret from the file.
            return ConsoleResponse.text(400, e.getMessage() + "\n");
        }
    }
}
