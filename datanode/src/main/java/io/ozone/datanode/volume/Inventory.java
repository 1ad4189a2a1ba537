package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, beside the datanode's identity, which disks or which logs the datanode has. A directory that is empty
 * can't tell that it ever had content.
 *
 * <p>Each item has a file with the item's name, which holds the item's last path. Deleting the file gives the item up.
 * Rejected: one file for all items, which can't be changed when the disk is full.
 */
public final class Inventory {
    /** Remembers nothing. */
    public static final Inventory NONE = new Inventory(null);

    private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);

    private final Path directory;
    private final Map<String, String> items = new TreeMap<>();

    private Inventory(Path directory) {
        this.directory = directory;
    }

    /** @throws io.ozone.common.error.OzoneException IO_ERROR when the directory exists and can't be read */
    public static Inventory read(Path directory) {
        Inventory inventory = new Inventory(directory);
        if (Files.notExists(directory)) {
            return inventory;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (!name.endsWith(".tmp")) {
                    inventory.items.put(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
                }
            }
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "%s can't be read (%s), so missing data would not be noticed: make it readable and start again",
                    directory, IoReason.of(e));
        }
        return inventory;
    }

    /** The last path of each item, by name. */
    public synchronized Map<String, String> items() {
        return new TreeMap<>(items);
    }

    /** Whether an item was ever remembered. The first start after an upgrade finds none. */
    public boolean wasUsed() {
        return directory != null && Files.exists(directory);
    }

    /** The file that an operator deletes to give up the item. */
    public Path file(String name) {
        return directory.resolve(name);
    }

    /** A failure is only logged, so that a datanode with a full disk starts. The next start tries again. */
    public synchronized void remember(String name, Path path) {
        try {
            put(name, path);
        } catch (IOException e) {
            LOG.warn("{} can't be written, so a loss of {} would not be noticed", file(name), path, e);
        }
    }

    synchronized void put(String name, Path path) throws IOException {
        if (directory != null && !path.toString().equals(items.get(name))) {
            DurableFiles.replace(file(name), (path + "\n").getBytes(StandardCharsets.UTF_8));
            items.put(name, path.toString());
        }
    }

    public synchronized void forget(String name) throws IOException {
        if (directory != null && Files.deleteIfExists(file(name))) {
            DurableFiles.syncDirectory(directory);
        }
        items.remove(name);
    }
}
