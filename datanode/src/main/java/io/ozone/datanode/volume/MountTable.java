package io.ozone.datanode.volume;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the file systems that a host should mount with those that it has mounted. Both in fstab format. */
public record MountTable(Path expected, Path mounted) {
    public static final MountTable OF_HOST = new MountTable(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

    private static final Logger LOG = LoggerFactory.getLogger(MountTable.class);
    private static final Pattern FIELD = Pattern.compile("^\\s*[^#\\s]\\S*\\s+(/\\S+)\\s+(?!swap\\s)(\\S*)");
    /** The types of automounts, and of FUSE and network file systems. */
    private static final Pattern MAY_HANG = Pattern.compile("autofs|fuse.*|virtiofs|nfs4?|cifs|smb.*|9p|afs|ceph|coda"
            + "|lustre|gpfs|beegfs|panfs|pvfs2|wekafs|gfs2|ocfs2");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int MOST_LINKS = 40;

    /** Describes the first disk that is not mounted. A host without these files expects none. */
    public Optional<String> findUnmounted(List<Path> directories) {
        try {
            for (Path directory : directories) {
                // Reading an unrelated mount would hang on a dead NFS server, or trigger an automount.
                Set<String> unrelated = new HashSet<>(mountPoints(mounted, MAY_HANG.asMatchPredicate()));
                Predicate<Path> isOwnLink = step -> {
                    unrelated.remove(step.toString());
                    return Files.isSymbolicLink(step);
                };
                String real = resolve(directory.toAbsolutePath(), isOwnLink, MOST_LINKS) + "/";
                Predicate<Path> isLink =
                        step -> unrelated.stream().noneMatch(mount -> (step + "/").startsWith(mount + "/"))
                                && Files.isSymbolicLink(step);
                for (String listed : mountPoints(expected)) {
                    String point = resolve(Path.of(listed), isLink, MOST_LINKS).toString();
                    if (real.startsWith(point + "/") && !hasMountBetween(point + "/", real)) {
                        return Optional.of("the disk of %s: %s lists %s, which is not mounted"
                                        .formatted(directory, expected, listed)
                                + ". If that line is outdated, remove it");
                    }
                }
            }
        } catch (IOException | InvalidPathException e) {
            LOG.debug("The mounts of this host are not known", e);
        }
        return Optional.empty();
    }

    /** A deeper mount holds the directory, whatever is missing above it. Both paths end with a slash. */
    private boolean hasMountBetween(String point, String directory) throws IOException {
        return mountPoints(mounted).stream()
                .map(mount -> mount + "/")
                .anyMatch(mount -> mount.startsWith(point) && directory.startsWith(mount));
    }

    private static List<String> mountPoints(Path table) throws IOException {
        return mountPoints(table, type -> true);
    }

    /** Leaves out the root, which is always there. */
    private static List<String> mountPoints(Path table, Predicate<String> type) throws IOException {
        return new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
                .lines()
                .map(FIELD::matcher)
                .filter(line -> line.find() && type.test(line.group(2)))
                .map(line -> ESCAPE.matcher(line.group(1))
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))))
                .toList();
    }

    /** Unlike {@link Path#toRealPath}, also follows a link to a disk that is away. */
    private static Path resolve(Path path, Predicate<Path> isLink, int linksLeft) throws IOException {
        Path parent = path.getParent();
        if (parent == null || linksLeft == 0) {
            return path;
        }
        Path real =
                resolve(parent, isLink, linksLeft).resolve(path.getFileName()).normalize();
        return isLink.test(real)
                ? resolve(real.resolveSibling(Files.readSymbolicLink(real)), isLink, linksLeft - 1)
                : real;
    }
}
