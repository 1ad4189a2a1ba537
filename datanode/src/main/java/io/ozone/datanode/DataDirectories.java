package io.ozone.datanode;

import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.DurableFiles;
import io.ozone.server.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directories that the settings name for this datanode's files. */
final class DataDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);

    private DataDirectories() {}

    /** Root directories of the volumes. A leading storage type, such as {@code [SSD]}, is accepted and not used. */
    static List<Path> volumes(Settings settings) {
        List<String> texts = settings.get(DatanodeSettings.DATA_DIRS);
        if (texts.isEmpty()) {
            return List.of(ServerSettings.metadataDirectory(settings, DatanodeSettings.ID_DIR)
                    .resolve("datanode"));
        }
        return texts.stream()
                .map(text -> Units.parsePath(
                        text.startsWith("[")
                                ? text.substring(text.indexOf(']') + 1).strip()
                                : text))
                .toList();
    }

    /** The copies that the datanode receives at a time, and the threads that send copies. */
    static int copyStreams(Settings settings) {
        int streams = settings.get(DatanodeSettings.REPLICATION_STREAMS);
        return settings.isSet(DatanodeSettings.REPLICATION_STREAMS)
                ? streams
                : Math.max(streams, volumes(settings).size());
    }

    static Path identity(Settings settings) {
        return ServerSettings.metadataDirectory(settings, DatanodeSettings.ID_DIR);
    }

    /** What the datanode remembers of its disks and logs. A new identity begins with an empty one. */
    static Path inventory(Settings settings, String uuid) {
        return inventory(identity(settings), uuid);
    }

    static Path inventory(Path identity, String uuid) {
        return identity.resolve("datanode-" + uuid);
    }

    static List<Path> raft(Settings settings) {
        return settings.isSet(DatanodeSettings.RATIS_DIR)
                        && !settings.get(DatanodeSettings.RATIS_DIR).isEmpty()
                ? usable(settings.get(DatanodeSettings.RATIS_DIR))
                : List.of(identity(settings).resolve("ratis"));
    }

    /**
     * Leaves out further directories that fail, or that are an earlier one under another name. The inventory reports
     * their logs as missing. The first always stays, because Ratis needs one.
     */
    private static List<Path> usable(List<Path> logDirectories) {
        List<Path> usable = new ArrayList<>(logDirectories.subList(0, 1));
        Set<Path> seen = new HashSet<>();
        for (Path directory : logDirectories.size() > 1 ? logDirectories : List.<Path>of()) {
            try {
                DurableFiles.createDirectories(directory);
                Files.list(directory).close();
                if (seen.add(directory.toRealPath()) && !usable.contains(directory)) {
                    usable.add(directory);
                }
            } catch (IOException e) {
                LOG.error("{} in {} can't be used: {}", directory, DatanodeSettings.RATIS_DIR.name(), IoReason.of(e));
            }
        }
        return usable;
    }
}
