package io.ozone.server;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.version.ClusterVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The {@code VERSION} file of a storage directory, which records the cluster and node it belongs to. A Java
 * properties file with {@code cTime}, {@code clusterID}, {@code nodeType}, {@code layoutVersion}, and the node's UUID
 * under the key of its type.
 *
 * @param createdMillis when the directory was initialised
 * @param clusterId {@code CID-<uuid>}
 * @param nodeUuid UUID of the node, in text form
 * @param layoutVersion version of the on-disk formats beside the file
 * @param more further properties, such as a volume's {@code storageID}; may be empty
 */
public record VersionFile(
        long createdMillis,
        String clusterId,
        NodeType nodeType,
        String nodeUuid,
        int layoutVersion,
        Map<String, String> more) {
    public static final String NAME = "VERSION";
    private static final String ENTRY = "entry";
    private static final String GROUP = "raftGroup";
    private static final String RESTORE = "restore";
    private static final String UNFINISHED = "unfinished";
    private static final String CLUSTER_ID_PREFIX = "CID-";

    /** Type of the daemon that owns a directory. */
    public enum NodeType {
        SCM("scmUuid", 0),
        OM("omUuid", 1),
        DATANODE("datanodeUuid", 1);

        private final String uuidKey;
        /** The layout of {@link ClusterVersion#FIRST}. Each later cluster version adds one. */
        private final int oldestLayout;

        NodeType(String uuidKey, int oldestLayout) {
            this.uuidKey = uuidKey;
            this.oldestLayout = oldestLayout;
        }
    }

    /** How a peer of OM or SCM joins its group. */
    public enum Entry {
        /** As one of the first members, unless the group exists already. */
        FIRST,
        /** Added by the leader. */
        BOOTSTRAP,
        /** Added by the leader, even when the leader's settings do not list it. */
        FORCED_BOOTSTRAP
    }

    public VersionFile {
        more = Map.copyOf(more);
    }

    /** Creates the content for a directory that is being initialised. */
    public static VersionFile create(long nowMillis, String clusterId, NodeType type, int layoutVersion) {
        return new VersionFile(nowMillis, clusterId, type, UUID.randomUUID().toString(), layoutVersion, Map.of());
    }

    /** The same, for a directory that every supported release can open. */
    public static VersionFile create(long nowMillis, String clusterId, NodeType type) {
        return create(nowMillis, clusterId, type, type.oldestLayout);
    }

    /** The highest cluster version whose data the directory may hold. */
    public int clusterVersion() {
        return layoutVersion - nodeType.oldestLayout + ClusterVersion.FIRST;
    }

    /** Returns a copy whose layout keeps the releases before this cluster version from starting. */
    public VersionFile withClusterVersion(int version) {
        int raised = layoutVersion + Math.max(0, version - clusterVersion());
        return new VersionFile(createdMillis, clusterId, nodeType, nodeUuid, raised, more);
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when a daemon of this release must not start on it */
    public void requireUsable(Path file) {
        ClusterVersion.requireSupported(file + " with layoutVersion " + layoutVersion, clusterVersion());
        if (isRestoreUnfinished()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is from a restore that has not finished: repeat the command with --restore", file);
        }
    }

    /** The id of the Raft group of OM or SCM. Until a restore it depends only on the cluster id. */
    public UUID raftGroup() {
        String name = nodeType.name().toLowerCase(Locale.ROOT) + " " + clusterId;
        return Optional.ofNullable(more.get(GROUP))
                .map(UUID::fromString)
                .orElseGet(() -> UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    public VersionFile withRaftGroup(UUID group) {
        return with(Map.of(GROUP, group.toString()));
    }

    /** Whether a restore has created the directory, and so has made this peer the only founder of its group. */
    public boolean isRestored() {
        return more.containsKey(RESTORE);
    }

    public boolean isRestoreUnfinished() {
        return UNFINISHED.equals(more.get(RESTORE));
    }

    public VersionFile withRestore(boolean finished) {
        return with(Map.of(RESTORE, finished ? "finished" : UNFINISHED));
    }

    /** Changes the file as it is on disk now, and returns its new content. Writes only if there is a change. */
    public static VersionFile update(Path file, NodeType type, UnaryOperator<VersionFile> change) {
        VersionFile before = read(file, type);
        VersionFile after = change.apply(before);
        if (!after.equals(before)) {
            after.write(file);
        }
        return after;
    }

    /** Returns a copy with these further properties. */
    public VersionFile with(Map<String, String> properties) {
        Map<String, String> all = new TreeMap<>(more);
        all.putAll(properties);
        return new VersionFile(createdMillis, clusterId, nodeType, nodeUuid, layoutVersion, all);
    }

    /** Returns a copy for a peer that joins its group in this way. */
    public VersionFile with(Entry entry) {
        return with(Map.of(ENTRY, entry.name()));
    }

    /** @throws io.ozone.common.error.OzoneException CORRUPT when the file has an unknown value */
    public Entry entry() {
        String text = more.getOrDefault(ENTRY, Entry.FIRST.name());
        try {
            return Entry.valueOf(text);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CORRUPT.failure(
                    "The VERSION file of %s %s says %s=%s, which is none of %s",
                    nodeType, nodeUuid, ENTRY, text, List.of(Entry.values()));
        }
    }

    public static String newClusterId() {
        return CLUSTER_ID_PREFIX + UUID.randomUUID();
    }

    /** The {@code VERSION} file of a daemon's metadata directory: {@code <directory>/<daemon>/current/VERSION}. */
    public static Path pathIn(Path metadataDirectory, String daemon) {
        return metadataDirectory.resolve(daemon).resolve("current").resolve(NAME);
    }

    /** Empty when there is no such file. */
    public static Optional<VersionFile> find(Path file, NodeType type) {
        return Files.exists(file) ? Optional.of(read(file, type)) : Optional.empty();
    }

    /**
     * @throws io.ozone.common.error.OzoneException CORRUPT when the file is cut off or lacks something,
     *     CONFIGURATION when it belongs to another kind of daemon, IO_ERROR when it can't be read
     */
    public static VersionFile read(Path file, NodeType type) {
        String text;
        try {
            text = Files.readString(file);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be read: %s", file, IoReason.of(e));
        }
        if (!text.endsWith("\n")) {
            throw corrupt(file, text.isEmpty() ? "it is empty" : "its last line is cut off");
        }
        Map<String, String> values = parse(file, text);
        String found = take(values, "nodeType", file);
        if (!found.equals(type.name())) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s says nodeType=%s, but a %s is started here: give each daemon its own directory",
                    file, found, type);
        }
        String clusterId = take(values, "clusterID", file);
        if (!clusterId.startsWith(CLUSTER_ID_PREFIX)) {
            throw corrupt(file, "clusterID '" + clusterId + "' does not begin with " + CLUSTER_ID_PREFIX);
        }
        long created = parsed(values, "cTime", file, Long::parseLong);
        int layout = parsed(values, "layoutVersion", file, Integer::parseInt);
        String uuid =
                parsed(values, type.uuidKey, file, id -> UUID.fromString(id).toString());
        return new VersionFile(created, clusterId, type, uuid, layout, values);
    }

    /** Replaces the file atomically. The new one is on stable storage when this returns. */
    public void write(Path file) {
        Properties properties = new Properties();
        properties.putAll(more);
        properties.setProperty("cTime", Long.toString(createdMillis));
        properties.setProperty("clusterID", clusterId);
        properties.setProperty("nodeType", nodeType.name());
        properties.setProperty(nodeType.uuidKey, nodeUuid);
        properties.setProperty("layoutVersion", Integer.toString(layoutVersion));
        try {
            DurableFiles.replace(file, text(properties).getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be written: %s", file, IoReason.of(e));
        }
    }

    /**
     * Writes the creation time in place of the current time and time zone, which {@code Properties.store} would
     * write.
     */
    private String text(Properties properties) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        properties.store(out, null);
        StringBuilder text = new StringBuilder("#")
                .append(Instant.ofEpochMilli(createdMillis))
                .append('\n');
        out.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private static Map<String, String> parse(Path file, String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw corrupt(file, e.getMessage());
        }
        Map<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> values.put(name, properties.getProperty(name)));
        return values;
    }

    private static String take(Map<String, String> values, String key, Path file) {
        String value = values.remove(key);
        if (value == null || value.isBlank()) {
            throw corrupt(file, "it has no " + key);
        }
        return value.strip();
    }

    private static <T> T parsed(Map<String, String> values, String key, Path file, Function<String, T> parser) {
        String value = take(values, key, file);
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException e) {
            throw corrupt(file, key + "=" + value + " is not valid");
        }
    }

    private static RuntimeException corrupt(Path file, String reason) {
        return ErrorCode.CORRUPT.failure(
                "%s is damaged: %s. Restore it from a backup; don't initialise again, that would make another cluster",
                file, reason);
    }
}
