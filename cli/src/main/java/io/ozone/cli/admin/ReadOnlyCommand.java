package io.ozone.cli.admin;

import io.ozone.client.OzoneClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        description = "Show or switch read-only mode. In read-only mode, OM refuses all writes from clients, except"
                + " those of 'ozone iam' and 'ozone s3 revokesecret'.",
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin om readonly", "  ozone admin om readonly on"})
final class ReadOnlyCommand extends OmAction {
    /** What the user may say. */
    enum Switch {
        ON,
        OFF
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "on|off",
            description =
                    "'on' refuses writes, and 'off' accepts writes again. Without this argument, the command shows the"
                            + " current mode.")
    private Switch wanted;

    @Override
    void run(OzoneClient client) {
        if (wanted != null) {
            client.setReadOnly(wanted == Switch.ON);
        }
        boolean readOnly = client.isReadOnly();
        output().done(readOnly ? "The namespace is read-only." : "Clients can write.", Map.of("readOnly", readOnly));
    }
}
