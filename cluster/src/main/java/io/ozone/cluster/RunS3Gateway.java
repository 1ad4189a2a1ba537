package io.ozone.cluster;

import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.s3.S3Gateway;
import io.ozone.server.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code ozone s3g}. */
@Command(
        name = "s3g",
        mixinStandardHelpOptions = true,
        description = "Run an S3 gateway. Gateways are stateless, so you can run any number of them.")
final class RunS3Gateway extends DaemonCommand {
    /** Storing the certificate must not create a missing directory that the gateway shares with a member. */
    @Override
    List<Path> requiredDirectories(Settings settings) {
        return settings.get(SecuritySettings.ENABLED)
                ? metadataDirectory(settings, ServerSettings.METADATA_DIRS).toList()
                : List.of();
    }

    @Override
    Running start(Settings settings) {
        DaemonLog.requestsToFile(logDirectory());
        S3Gateway gateway = S3Gateway.start(settings);
        return new Running(gateway, gateway.address());
    }
}
