package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.datanode.ExpectedDisks;
import io.ozone.datanode.volume.MountPoints;
import io.ozone.raft.storage.MemberMark;
import io.ozone.server.DurableFiles;
import io.ozone.server.VersionFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A node's directories. They have the layout of separate daemons that share {@code ozone.metadata.dirs}.
 *
 * @param data one on each disk
 */
public record NodeDirectories(Path metadata, List<Path> data) {
    /** The file at a mount point that identifies the disk. */
    public static final String DISK_ID = ".ozone-disk";

    private static final String METADATA = "metadata";
    private static final String VOLUME = "hdds";
    private static final String CONF = "conf";
    private static final String LOCK = "node.lock";
    private static final String FIRST_START = "first-start";
    private static final Set<String> OF_NO_CLUSTER = Set.of(CONF, LOCK, FIRST_START, DISK_ID, "lost+found");

    /**
     * Finds the metadata in the data directory that has it, so that the order of the directories may change.
     *
     * @param ownMetadata a directory for the metadata alone
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the directories are not those of one node
     */
    public static NodeDirectories of(List<Path> given, Optional<Path> ownMetadata) {
        List<Path> data = given.stream().map(NodeDirectories::absolute).toList();
        if (data.isEmpty() || data.stream().distinct().count() < data.size()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--data-dir must name each disk once, but it names %s", data);
        }
        List<Path> used = withoutRetired(data, ownMetadata)
                .map(directory -> directory.resolve(METADATA))
                .filter(directory -> hasFiles(directory, OF_NO_CLUSTER))
                .toList();
        Path metadata = ownMetadata
                .map(NodeDirectories::absolute)
                .or(() -> used.stream().findFirst())
                .orElse(data.get(0).resolve(METADATA));
        used.stream().filter(other -> !other.equals(metadata)).findAny().ifPresent(other -> {
            throw ErrorCode.CONFIGURATION.failure(
                    "A node has one directory of metadata, but there is %s besides %s. Move the one away that this"
                            + " node did not use last",
                    other, metadata);
        });
        NodeDirectories directories = new NodeDirectories(metadata, data);
        directories.requireMetadataForData();
        return directories;
    }

    /** The given directories that hold metadata. Unlike {@link #of}, accepts that some disks are not mounted yet. */
    public static List<Path> withMetadata(List<Path> data, Optional<Path> ownMetadata) {
        return Stream.concat(
                        ownMetadata.stream().filter(directory -> hasFiles(directory, OF_NO_CLUSTER)),
                        withoutRetired(data, ownMetadata)
                                .filter(directory -> hasFiles(directory.resolve(METADATA), OF_NO_CLUSTER)))
                .toList();
    }

    /** A retired disk may not answer, and an added one has no metadata. */
    private static Stream<Path> withoutRetired(List<Path> given, Optional<Path> ownMetadata) {
        List<Path> used = inUse(given, ownMetadata).stream()
                .map(NodeDirectories::absolute)
                .toList();
        return given.stream().filter(directory -> used.contains(absolute(directory)));
    }

    /** The data directories after {@code ozone admin disk}. Accepts that some disks are not mounted yet. */
    public static List<Path> inUse(List<Path> given, Optional<Path> ownMetadata) {
        List<Path> data = given.stream().map(NodeDirectories::absolute).toList();
        return Stream.concat(ownMetadata.stream(), data.stream().map(directory -> directory.resolve(METADATA)))
                .filter(directory -> hasFiles(directory, OF_NO_CLUSTER))
                .findFirst()
                .map(directory -> ExpectedDisks.read(directory, data).directories())
                .orElse(given);
    }

    /** Names the disks that are not mounted. The node may wait for its peers long before its datanode could tell. */
    public List<String> warnings() {
        return warnings(MountPoints::of);
    }

    List<String> warnings(Function<Path, Optional<String>> mountOf) {
        ExpectedDisks expected = ExpectedDisks.read(metadata, data);
        List<Path> disks = expected.directories();
        List<Path> onRoot = disks.stream()
                .filter(disk -> mountOf.apply(disk).equals(Optional.of("/")))
                .toList();
        // Nothing is recorded of a disk that was never mounted.
        Stream<String> suspects = onRoot.stream()
                .filter(disk -> onRoot.size() < disks.size()
                        && Files.notExists(disk.resolve(VOLUME))
                        && !expected.absent().contains(disk))
                .map(disk -> ("This node has no disk mounted for %1$s, which is on the root file system. If that is a"
                                + " mistake, run 'ozone admin disk retire %1$s', mount the disk, and run 'ozone admin"
                                + " disk add %1$s'")
                        .formatted(disk));
        return Stream.concat(expected.warnings("node").stream(), suspects).toList();
    }

    /** The data directories that don't exist. */
    List<Path> missing() {
        return data.stream().filter(Files::notExists).toList();
    }

    private static Path absolute(Path path) {
        if (path.toString().contains(",") || path.toString().contains("${")) {
            throw ErrorCode.INVALID_ARGUMENT.failure("The directory %s can't be used: it has ',' or '${'", path);
        }
        return path.toAbsolutePath().normalize();
    }

    /** The disk with the metadata may only be unmounted. A node that began anew would make that metadata useless. */
    private void requireMetadataForData() {
        if (!hasFiles(metadata, OF_NO_CLUSTER) && !volumes().isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "There are blocks in %s, but no metadata in %s. Mount the disk with the metadata, and name it in"
                            + " --data-dir or --metadata-dir. If it is lost, rename these directories of blocks, start"
                            + " the node again, and keep them until 'ozone admin container report' shows no loss",
                    volumes(), metadata);
        }
    }

    private List<Path> volumes() {
        return data.stream()
                .map(directory -> directory.resolve(VOLUME))
                .filter(volume -> hasFiles(volume, Set.of()))
                .toList();
    }

    /** Whether no daemon has stored anything here, not even a certificate. */
    public boolean isEmpty() {
        return !hasFiles(metadata, OF_NO_CLUSTER) && volumes().isEmpty();
    }

    /** @return whether the node has never been up with these directories, however often it was killed on the way */
    boolean beginStart() {
        Path mark = metadata.resolve(FIRST_START);
        try {
            if (isEmpty()) {
                DurableFiles.replace(mark, new byte[0]);
            }
        } catch (IOException e) {
            throw unusable(metadata, e);
        }
        return Files.exists(mark);
    }

    void endStart() {
        try {
            if (Files.deleteIfExists(metadata.resolve(FIRST_START))) {
                DurableFiles.syncDirectory(metadata);
            }
        } catch (IOException e) {
            throw unusable(metadata, e);
        }
    }

    boolean hasScm() {
        return VersionFile.find(VersionFile.pathIn(metadata, "scm"), VersionFile.NodeType.SCM)
                .isPresent();
    }

    /** The Raft group of this node's SCM; empty unless the SCM has become a member, and has its store and its log. */
    Optional<UUID> findScmGroup() {
        return VersionFile.find(VersionFile.pathIn(metadata, "scm"), VersionFile.NodeType.SCM)
                .filter(version -> !version.isRestoreUnfinished())
                .filter(version -> MemberMark.in(metadata.resolve("scm-ratis")).exists())
                .filter(version ->
                        Stream.of("scm.db", "scm-ratis").allMatch(name -> hasFiles(metadata.resolve(name), Set.of())))
                .map(VersionFile::raftGroup);
    }

    Optional<String> findClusterId() {
        return VersionFile.find(VersionFile.pathIn(metadata, "scm"), VersionFile.NodeType.SCM)
                .or(() -> VersionFile.find(VersionFile.pathIn(metadata, "om"), VersionFile.NodeType.OM))
                .map(VersionFile::clusterId);
    }

    /** The name from {@code --host}, or else the peer that has used these directories. */
    Optional<String> findName(Peers peers, Optional<String> given) {
        Optional<String> known = omId();
        return given.or(() -> peers.hosts().stream()
                .filter(peer -> known.equals(Optional.of(Peers.id(peer))))
                .findAny());
    }

    /** The id of this node's OM, if the list lacks it. */
    Optional<String> findUnlistedOm(Peers peers) {
        return omId().filter(id -> findName(peers, Optional.empty()).isEmpty());
    }

    void requireOwner(Peers peers, String self) {
        Optional<String> known = omId();
        if (hasScm() && !(peers.has(self) && known.orElse(Peers.id(self)).equals(Peers.id(self)))) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s belongs to the peer %s, but this node is %s and its peers are %s. A peer keeps its name:"
                            + " correct --peers or --host. A removed peer starts without its name in --peers while"
                            + " the others run",
                    metadata, known.orElse("of another name"), self, peers);
        }
    }

    /** See {@link CurrentPeers}. */
    Path peersFile() {
        return configuration().resolve("peers");
    }

    /** The node id with which this node's OM was initialised. */
    private Optional<String> omId() {
        return VersionFile.find(VersionFile.pathIn(metadata, "om"), VersionFile.NodeType.OM)
                .map(version -> version.more().get("nodeId"));
    }

    /** Holds the settings for commands on this host. */
    Path configuration() {
        return metadata.resolve(CONF);
    }

    /** Closing the result frees the directories for another process. */
    AutoCloseable lock() {
        try {
            DurableFiles.createDirectories(metadata);
            FileChannel file =
                    FileChannel.open(metadata.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw ErrorCode.CONFIGURATION.failure("Another node runs on %s; stop it first", metadata);
            }
            return file;
        } catch (IOException e) {
            throw unusable(metadata, e);
        }
    }

    /**
     * A directory that can't be read is not empty. A crash may leave a temporary file, or a directory without files.
     */
    private static boolean hasFiles(Path directory, Set<String> ignored) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (!ignored.contains(name)
                        && !name.endsWith(".tmp")
                        && (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) || hasFiles(file, Set.of()))) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    private static RuntimeException unusable(Path directory, IOException failure) {
        return ErrorCode.IO_ERROR.failure(
                "User %s can't use %s: %s. Correct its permissions, or leave a failed disk out of --data-dir",
                System.getProperty("user.name"), directory, IoReason.of(failure));
    }
}
