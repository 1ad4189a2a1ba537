package io.ozone.cluster;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the files of {@code ozone local} from the other files in its data directory.
 *
 * <p>The directory may be a home directory or a source tree with its own {@code om} and {@code conf}. So this class
 * names every store and file that a daemon creates, and not the directories above them. The names work for clusters of
 * every release, which a list written at the start would not.
 */
final class ClusterFiles {
    static final String LOCK = "in_use.lock";
    static final String PORTS = "ports.properties";

    private static final String UUID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String DATANODE = "datanode([1-9]|1[0-9]|20)";
    private static final String STORE = "\\.db(\\.(checkpoints|receiving|old|export))?";

    /** Paths with a pattern for each name. The last name may also have the suffix of a file that is being replaced. */
    private static final List<String> DATA = List.of(
            "join-secret",
            LocalKeyPair.FILE,
            LocalKeyPair.STORED,
            "scm/scm" + STORE,
            "scm/scm/current/VERSION",
            "scm/scm-ratis/member|" + UUID,
            "scm/ca/(root|authority)\\.pem",
            "scm/certs/scm\\.pem|sealing-keys",
            "om/om" + STORE,
            "om/om/current/VERSION",
            "om/om/ratis/member|" + UUID,
            "om/certs/om\\.pem|sealing-keys",
            DATANODE + "/data/hdds/VERSION|CID-" + UUID,
            DATANODE + "/metadata/datanode\\.id|volume-mounts|datanode-" + UUID,
            DATANODE + "/metadata/certs/datanode\\.pem",
            DATANODE + "/ratis/(damaged-|waiting-)?" + UUID + "(-" + UUID + ")?",
            "s3g/certs/s3g\\.pem",
            "recon/recon\\.db|om-copy\\.(db|tmp|backlog|groups)|recon-password",
            "recon/certs/recon\\.pem");

    private static final Pattern OWN_PORTS = Pattern.compile("^om\\.client *[=:]", Pattern.MULTILINE);
    private static final Pattern OWN_SETTING =
            Pattern.compile("  <property><name>[^<]*</name><value>[^<]*</value></property>");

    private ClusterFiles() {}

    /** Refuses a directory in which the start would overwrite the file of another program. */
    static void requireUsable(Path directory) throws IOException {
        Path ports = directory.resolve(PORTS);
        if (Files.exists(ports) && Files.size(ports) > 0 && !hasOwnPorts(directory)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s was not written by ozone local, which needs this name; --data-dir chooses another directory",
                    ports);
        }
    }

    /** Refuses a directory that has files, but in which {@code ozone local} has never run. */
    static void requireCluster(Path directory) throws IOException {
        if (Files.isDirectory(directory)
                && !entries(directory).isEmpty()
                && !hasOwnPorts(directory)
                && !(Files.exists(directory.resolve("logs/ozone-local.log"))
                        && data(directory).isEmpty())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s holds files but no cluster of ozone local, so --format has deleted nothing; --data-dir chooses"
                            + " another directory",
                    directory);
        }
    }

    /**
     * Deletes the daemons' data, and the directories that become empty by that. The caller holds the directory's lock.
     * Logs and ports remain, so that an interrupted deletion can be repeated.
     */
    static void deleteData(Path directory) throws IOException {
        for (Path own : data(directory)) {
            try (Stream<Path> paths = Files.walk(own)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
            // A directory that can't be deleted, such as a mount point, does no harm when it is empty.
            Path above = own.getParent();
            while (!above.equals(directory) && above.toFile().delete()) {
                above = above.getParent();
            }
        }
    }

    /** Whether {@code ozone local} may write this site file: it is missing, or has only what a start has written. */
    static boolean isOwnSiteFile(Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        return lines.isEmpty()
                || (lines.stream().anyMatch(line -> line.contains("<name>ozone.scm.block.client.address<"))
                        && lines.stream().filter(OWN_SETTING.asMatchPredicate()).count() == lines.size() - 3);
    }

    /** Every start writes this file before a daemon creates anything. */
    private static boolean hasOwnPorts(Path directory) throws IOException {
        Path ports = directory.resolve(PORTS);
        return Files.isRegularFile(ports)
                && OWN_PORTS
                        .matcher(TextFile.decodeLeniently(Files.readAllBytes(ports)))
                        .find();
    }

    private static List<Path> data(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String path : DATA) {
            find(directory, List.of(path.split("/")), found);
        }
        for (Path own : found) {
            for (Path step = own; !step.equals(directory); step = step.getParent()) {
                if (Files.isSymbolicLink(step)) {
                    throw ErrorCode.INVALID_ARGUMENT.failure(
                            "%s is a symbolic link and may lead to the data of another cluster, so --format has deleted"
                                    + " nothing; remove the link first",
                            step);
                }
            }
        }
        return found;
    }

    private static void find(Path directory, List<String> names, List<Path> found) throws IOException {
        boolean last = names.size() == 1;
        Pattern name = Pattern.compile(last ? "(" + names.get(0) + ")(\\.tmp)?" : names.get(0));
        for (Path entry : entries(directory)) {
            if (!name.matcher(entry.getFileName().toString()).matches()) {
                continue;
            }
            if (last) {
                found.add(entry);
            } else if (Files.isDirectory(entry)) {
                find(entry, names.subList(1, names.size()), found);
            }
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
