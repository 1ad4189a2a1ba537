package io.ozone.datanode.volume;

import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of a datanode's disks: those in the settings, plus those that an administrator has added, minus the
 * retired ones. So a restart with unchanged settings undoes no command.
 *
 * <p>Release 0.3 ignores these records. See docs/design/disks.md for what that means after a rollback.
 */
@NullMarked
public final class DiskList {
    private static final Logger LOG = LoggerFactory.getLogger(DiskList.class);

    private final List<Path> configured;
    private final Path directory;
    private final Inventory added;
    private final Inventory retired;
    private final DiskTimeLimit limit;
    /** What the retired directories held when they were first read, so that one that hangs is waited for once. */
    private final Map<Path, Optional<String>> retiredIds = new ConcurrentHashMap<>();

    /** @param directory of the datanode's inventories */
    public DiskList(List<Path> configured, Path directory) {
        this(configured, directory, DiskTimeLimit.DEFAULT);
    }

    DiskList(List<Path> configured, Path directory, DiskTimeLimit limit) {
        this.limit = limit;
        this.configured = configured;
        this.directory = directory;
        this.added = Inventory.read(directory.resolve("added-disks"));
        this.retired = Inventory.read(directory.resolve("retired-disks"));
    }

    /** Reads which disks the datanode has, by storage id. */
    public Inventory readDisks() {
        return Inventory.read(directory.resolve("disks"));
    }

    public UnusedReplicas unusedReplicas() {
        return new UnusedReplicas(directory.resolve("unused-replicas"));
    }

    DiskTimeLimit limit() {
        return limit;
    }

    public List<Path> roots() {
        return Stream.concat(
                        configured.stream().filter(root -> !isRetired(root) || holdsKnownDisk(root)),
                        added.items().values().stream().map(Path::of).filter(root -> !isConfigured(root)))
                .toList();
    }

    /** The directories in which a disk was at the last start, and is not now. */
    public List<Path> absent() {
        List<Path> used = readDisks().items().values().stream().map(Path::of).toList();
        return roots().stream()
                .filter(used::contains)
                .filter(root -> probe(root, () -> Files.notExists(Volume.versionFile(root)), false))
                .toList();
    }

    /** Disks may swap their mount points, so a disk in use may turn up in a retired directory. */
    private boolean holdsKnownDisk(Path root) {
        return retiredIds
                .computeIfAbsent(absolute(root), any -> probe(root, () -> Volume.findStorageId(root), Optional.empty()))
                .filter(readDisks().items()::containsKey)
                .isPresent();
    }

    private <T> T probe(Path root, Supplier<T> access, T unreadable) {
        try {
            return limit.call(root, access);
        } catch (OzoneException e) {
            LOG.info("{} can't be read: {}", root, e.getMessage());
            return unreadable;
        }
    }

    /** Forgets the changes that the settings now have too, so that later changes of the settings take effect. */
    public void forgetOutdated() {
        try {
            for (Path root : configured) {
                added.forget(nameOf(root));
            }
            for (String path : retired.items().values()) {
                Path root = Path.of(path);
                if (!isConfigured(root) || holdsKnownDisk(root)) {
                    retired.forget(nameOf(root));
                } else {
                    LOG.info("{} is retired; 'ozone admin disk add' would take it into use again", root);
                }
            }
        } catch (IOException e) {
            LOG.warn("Outdated records in {} can't be deleted; the next start tries again", directory, e);
        }
    }

    /** The directory as the settings name it, because the records of disks and mounts have that name. */
    Path nameInSettings(Path root) {
        return configured.stream()
                .filter(other -> areSame(other, root))
                .findFirst()
                .orElse(root);
    }

    boolean isRetired(Path root) {
        return retired.items().containsKey(nameOf(root));
    }

    void add(Path root) throws IOException {
        if (!isConfigured(root)) {
            added.put(nameOf(root), root);
        }
        retired.forget(nameOf(root));
    }

    void retire(Path root) throws IOException {
        retired.put(nameOf(root), root);
        added.forget(nameOf(root));
    }

    private boolean isConfigured(Path root) {
        return configured.stream().anyMatch(other -> areSame(other, root));
    }

    /** Does not follow links, because a failed disk may not answer. */
    static boolean areSame(Path one, Path other) {
        return absolute(one).equals(absolute(other));
    }

    static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    static String nameOf(Path root) {
        return UUID.nameUUIDFromBytes(absolute(root).toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
