package io.ozone.datanode.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies a file system by the running kernel and the device number. A host name would not do: the containers of one
 * machine have different names.
 */
final class FileSystemIds {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemIds.class);
    private static final String KERNEL = kernelId();

    private FileSystemIds() {}

    /** Returns an empty id when the device is unknown. */
    static String of(Path directory) {
        try {
            return KERNEL + "/" + Files.getAttribute(directory, "unix:dev");
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            LOG.debug("The device of {} is not known", directory, e);
            return "";
        }
    }

    private static String kernelId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            LOG.debug("Shared file systems are recognised only within this process", e);
            return UUID.randomUUID().toString();
        }
    }
}
