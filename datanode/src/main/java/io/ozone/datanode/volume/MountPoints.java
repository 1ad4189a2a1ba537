package io.ozone.datanode.volume;

import io.ozone.server.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that remembers where the disk of each volume was mounted. The directory of a disk that is not mounted looks
 * like a new volume, and data written there would fill the disk below it.
 */
public final class MountPoints {
    /** Remembers nothing. */
    public static final MountPoints UNKNOWN = new MountPoints(null, new Properties(), MountTable.OF_HOST);

    private static final Logger LOG = LoggerFactory.getLogger(MountPoints.class);

    private final Path file;
    private final Properties mounts;
    private final MountTable table;

    private MountPoints(Path file, Properties mounts, MountTable table) {
        this.file = file;
        this.mounts = mounts;
        this.table = table;
    }

    /** Reads the file; without it nothing is remembered yet. */
    public static MountPoints read(Path file) {
        return read(file, MountTable.OF_HOST);
    }

    static MountPoints read(Path file, MountTable table) {
        Properties mounts = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            mounts.load(in);
        } catch (NoSuchFileException e) {
            LOG.debug("{} does not exist yet", file);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} can't be read, so a disk that is not mounted is not noticed", file, e);
        }
        return new MountPoints(file, mounts, table);
    }

    /** The volumes that were ever opened. */
    List<String> roots() {
        return mounts.stringPropertyNames().stream().sorted().toList();
    }

    /** What is wrong when the volume's disk is not mounted, although it was once or the host lists it. */
    Optional<String> findMissing(Path root) {
        String before = mounts.getProperty(root.toString());
        Optional<String> now = of(root);
        if (before == null || now.isEmpty() || !isAway(before, now.get())) {
            return table.findUnmounted(List.of(root)).map(disk -> "Nothing is mounted for " + disk);
        }
        return Optional.of("The disk of the volume %s is not mounted at %s".formatted(root, before));
    }

    /** Whether the directory is on the root file system, where no volume has ever been. */
    boolean isFirstOnRootFileSystem(Path root) {
        return !mounts.isEmpty() && !mounts.containsValue("/") && of(root).equals(Optional.of("/"));
    }

    /** Whether the path is now on the disk below the one it was on. Anything else mounted there is a new disk. */
    public static boolean isAway(String before, String now) {
        return !before.equals(now) && Path.of(before).startsWith(now);
    }

    /** Remembers where these volumes are mounted. */
    void remember(List<Path> roots) {
        if (file == null) {
            return;
        }
        Properties next = new Properties();
        next.putAll(mounts);
        roots.forEach(root -> of(root).ifPresent(mount -> next.setProperty(root.toString(), mount)));
        if (next.equals(mounts)) {
            return;
        }
        mounts.putAll(next);
        try {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            next.store(text, "Where the disk of each volume is mounted");
            DurableFiles.replace(file, text.toByteArray());
        } catch (IOException e) {
            LOG.warn("{} can't be written, so a disk that is not mounted is not noticed", file, e);
        }
    }

    /** The highest directory on the same file system as the path; empty where that can't be found out. */
    public static Optional<String> of(Path path) {
        try {
            Path existing = path.toAbsolutePath();
            while (!Files.exists(existing)) {
                existing = existing.getParent();
            }
            Path mount = existing.toRealPath();
            Object device = Files.getAttribute(mount, "unix:dev");
            while (mount.getParent() != null && device.equals(Files.getAttribute(mount.getParent(), "unix:dev"))) {
                mount = mount.getParent();
            }
            return Optional.of(mount.toString());
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            LOG.debug("The mount point of {} is not known", path, e);
            return Optional.empty();
        }
    }
}
