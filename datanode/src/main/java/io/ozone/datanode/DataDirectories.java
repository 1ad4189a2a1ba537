package io.ozone.datanode;

import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.ServerSettings;
import java.nio.file.Path;
import java.util.List;

/** The directories that the settings name for this datanode's files. */
final class DataDirectories {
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

    static Path identity(Settings settings) {
        return ServerSettings.metadataDirectory(settings, DatanodeSettings.ID_DIR);
    }

    /** What the datanode remembers of its disks and logs. A new identity begins with an empty one. */
    static Path inventory(Settings settings, String uuid) {
        return identity(settings).resolve("datanode-" + uuid);
    }

    static List<Path> raft(Settings settings) {
        return settings.isSet(DatanodeSettings.RATIS_DIR)
                        && !settings.get(DatanodeSettings.RATIS_DIR).isEmpty()
                ? settings.get(DatanodeSettings.RATIS_DIR).stream().distinct().toList()
                : List.of(identity(settings).resolve("ratis"));
    }
}
