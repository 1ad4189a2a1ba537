package io.ozone.cluster;

import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeServer;
import io.ozone.datanode.DatanodeSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code ozone datanode}. */
@Command(
        name = "datanode",
        mixinStandardHelpOptions = true,
        description = "Run a datanode. The datanode registers with the SCMs in ozone.scm.names.")
final class RunDatanode extends DaemonCommand {
    /** With its identity, the datanode itself notices which other disks are missing. */
    @Override
    List<Path> directories(Settings settings) {
        return metadataDirectory(settings, DatanodeSettings.ID_DIR).toList();
    }

    @Override
    boolean isNewIn(Path metadata) {
        return Files.notExists(metadata.resolve("datanode.id"));
    }

    @Override
    Running start(Settings settings) {
        DatanodeServer datanode = DatanodeServer.start(settings);
        datanode.diskWarnings().forEach(this::warn);
        return new Running(datanode, datanode.address());
    }
}
