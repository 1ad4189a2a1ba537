package io.ozone.cli.admin;

import io.ozone.cli.Action;
import io.ozone.cli.Connection;
import io.ozone.client.OzoneClient;
import picocli.CommandLine.Option;

/** A command of an administrator on the namespace. */
abstract class OmAction extends Action {
    @Option(
            names = {"-id", "--service-id", "--om-service-id"},
            paramLabel = "SERVICE",
            defaultValue = "",
            description = "Use this OM service, one of ozone.om.service.ids (default: the configured service).")
    private String service;

    abstract void run(OzoneClient client);

    /** Empty = the configured OM service. */
    final String service() {
        return service;
    }

    @Override
    protected final void run() {
        try (OzoneClient client = Connection.open(settings(), service, reason -> note("Waiting: %s", reason))) {
            run(client);
        }
    }
}
