package io.ozone.cluster;

import io.ozone.common.settings.Settings;
import io.ozone.recon.Recon;
import io.ozone.recon.ReconSettings;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code ozone recon}. */
@Command(
        name = "recon",
        mixinStandardHelpOptions = true,
        description =
                "Run Recon. Its web pages, on port 9888 by default, show the cluster's problems and where the space"
                        + " is used.",
        footerHeading = "%nExample:%n",
        footer = "  ozone --daemon start recon")
final class RunRecon extends DaemonCommand {
    /** Recon's own files may be lost, but it must not create a missing directory that it shares with a member. */
    @Override
    List<Path> requiredDirectories(Settings settings) {
        return metadataDirectory(settings, ReconSettings.DIRECTORY).toList();
    }

    @Override
    Running start(Settings settings) {
        Recon recon = Recon.start(settings);
        return new Running(recon, recon.httpAddress());
    }
}
