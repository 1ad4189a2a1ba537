package io.ozone.cluster;

import io.ozone.common.settings.Settings;
import io.ozone.recon.Recon;
import picocli.CommandLine.Command;

/** {@code ozone recon}. */
@Command(
        name = "recon",
        mixinStandardHelpOptions = true,
        description = "Run Recon, whose pages on port 9888 show what is wrong in the cluster and where its space is.",
        footerHeading = "%nExample:%n",
        footer = "  ozone --daemon start recon")
final class RunRecon extends DaemonCommand {
    @Override
    Running start(Settings settings) {
        Recon recon = Recon.start(settings);
        return new Running(recon, recon.httpAddress());
    }
}
