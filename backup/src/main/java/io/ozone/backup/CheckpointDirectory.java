package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/** A local directory that receives the files of a checkpoint, and may have some from an interrupted attempt. */
final class CheckpointDirectory {
    private static final Pattern FILE_NAME = Pattern.compile("\\w[\\w.-]*");

    private CheckpointDirectory() {}

    /** Deletes all but the named files, and requires space for the bytes that these lack. */
    static void prepare(Path directory, Set<String> keptNames, long totalBytes) throws IOException {
        DurableFiles.createDirectories(directory);
        long lacking = totalBytes;
        for (Path file : StoreFiles.children(directory)) {
            if (keptNames.contains(String.valueOf(file.getFileName()))
                    && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                lacking -= Files.size(file);
            } else {
                StoreFiles.delete(file);
            }
        }
        requireSpace(directory, lacking);
    }

    static Path fileIn(Path directory, String name) {
        if (!FILE_NAME.matcher(name).matches()) {
            throw ErrorCode.CORRUPT.failure("The checkpoint has a file '%s', which no store has", name);
        }
        return directory.resolve(name);
    }

    private static void requireSpace(Path directory, long bytes) {
        long free = directory.toFile().getUsableSpace();
        if (free < bytes) {
            throw ErrorCode.DISK_OUT_OF_SPACE.failure(
                    "The checkpoint needs %s in %s, where %s are free",
                    Units.formatSize(bytes), directory, Units.formatSize(free));
        }
    }
}
