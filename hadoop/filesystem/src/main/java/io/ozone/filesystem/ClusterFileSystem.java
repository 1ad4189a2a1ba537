package io.ozone.filesystem;

import io.ozone.client.ClientSettings;
import io.ozone.client.FileEntry;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.common.acl.Trash;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.wire.om.Modes;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.BulkDelete;
import org.apache.hadoop.fs.CommonPathCapabilities;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FsServerDefaults;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathFilter;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.token.Token;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.functional.RemoteIterators;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the calls of Hadoop's programs. What Hadoop leaves open is as in HDFS, but a file appears only when its
 * writer closes or syncs it.
 */
public abstract class ClusterFileSystem extends SnapshotCalls implements Recoverable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFileSystem.class);

    private static final short USUAL_COPIES = 3;

    private final String scheme;
    private final Function<String, Mount> mounts;
    private final OpenFiles openFiles = new OpenFiles();
    private URI uri;
    private Location top;
    private Path workingDirectory;
    private String user;
    private TemporaryDirectory temporary;
    /** Bytes that one task of a job should read. */
    private long blockSize;

    private boolean isSecure;
    private String service;
    private ProgramUser caller;
    private Connection connection;
    private OzoneClient client;
    private FileDefaults defaults;
    private volatile boolean verifies = true;
    private volatile Namespace namespace;

    /** @param mounts what an authority means */
    protected ClusterFileSystem(String scheme, Function<String, Mount> mounts) {
        this.scheme = scheme;
        this.mounts = mounts;
    }

    @Override
    public void initialize(URI name, Configuration configuration) throws IOException {
        super.initialize(name, configuration);
        setConf(configuration);
        String authority = name.getAuthority() == null ? "" : name.getAuthority();
        uri = URI.create(scheme + "://" + (authority.isEmpty() ? "/" : authority));
        Mount mount = mounts.apply(authority);
        top = mount.top();
        Failures.translate(name, () -> {
            Settings settings = ClientConfiguration.settings(configuration, mount.om());
            caller = ProgramUser.current(settings);
            connection = Connection.open(settings, caller);
            client = connection.as(caller);
            namespace =
                    new Namespace(client, settings.get(ClientSettings.DEFAULT_BUCKET_LAYOUT), top.isRoot(), openFiles);
            defaults = new FileDefaults(client, settings);
            user = Trash.directoryName(client.user());
            isSecure = client.signsIn() || settings.get(SecuritySettings.ENABLED);
            service = ProgramUser.service(settings);
            temporary = TemporaryDirectory.of(user, settings.get(ClientSettings.SHARED_TMP));
            blockSize = settings.get(ClientSettings.BLOCK_SIZE);
            return null;
        });
        workingDirectory = getHomeDirectory();
    }

    /** Commits the files that are still open. Throws when one of them can't be stored. */
    @Override
    public void close() throws IOException {
        // Hadoop's close deletes what is to be deleted on exit, which includes files that were just committed.
        try (Closeable inherited = super::close) {
            openFiles.close();
        } finally {
            synchronized (this) {
                if (namespace != null) {
                    namespace = null;
                    connection.close();
                }
            }
        }
    }

    // ------------------------------------------------------------ names

    @Override
    public String getScheme() {
        return scheme;
    }

    @Override
    public URI getUri() {
        return uri;
    }

    /** {@code ofs://host} and {@code ofs://host:9862} are the same. Programs that get a URI get it as it was given. */
    @Override
    protected URI canonicalizeUri(URI name) {
        return name.getHost() == null || name.getPort() >= 0
                ? name
                : URI.create(scheme + "://" + name.getHost() + ":" + ClientSettings.DEFAULT_OM_PORT);
    }

    /** By which jobs find the token that they have to bring; null when the cluster is not secure and needs none. */
    @Override
    public String getCanonicalServiceName() {
        return isSecure ? service : null;
    }

    /** A token by which the tasks of a job sign in. Null when the cluster is not secure. */
    @Override
    public Token<?> getDelegationToken(String renewer) throws IOException {
        return isSecure
                ? call(
                        pathOf(top),
                        (names, path, at) ->
                                ClusterToken.of(client.createToken("", renewer == null ? "" : renewer), service))
                : null;
    }

    @Override
    public void setWorkingDirectory(Path directory) {
        workingDirectory = makeQualified(directory);
    }

    @Override
    public Path getWorkingDirectory() {
        return workingDirectory;
    }

    @Override
    public Path getHomeDirectory() {
        return new Path("/user/" + user).makeQualified(uri, null);
    }

    /** In the bucket of the path, since nothing is renamed to another bucket. */
    @Override
    public Path getTrashRoot(Path path) {
        Location at = locate(path);
        return at.isRoot() || at.isVolume() ? super.getTrashRoot(path) : pathOf(TrashRoots.of(at, user));
    }

    @Override
    public Collection<FileStatus> getTrashRoots(boolean allUsers) {
        List<FileStatus> roots = new ArrayList<>();
        try {
            call(pathOf(top), (names, path, at) -> {
                for (Location root : TrashRoots.in(names, top, allUsers ? "" : user)) {
                    roots.add(new EntryStatus(pathOf(root), names.get(root), blockSize));
                }
                return null;
            });
        } catch (IOException e) {
            LOG.warn("The trash of some buckets of {} can't be found", uri, e);
        }
        return roots;
    }

    // ------------------------------------------------------------ files

    @Override
    public FSDataInputStream open(Path file, int bufferSize) throws IOException {
        statistics.incrementReadOps(1);
        return call(file, (names, path, at) -> {
            KeyInfo found = names.file(at);
            OzoneBucket bucket =
                    verifies ? names.bucket(at) : connection.unverified(caller).bucket(at.volume(), at.bucket());
            return new FSDataInputStream(new FileInput(path, bucket, found, statistics));
        });
    }

    /** Hadoop's own method first asks for the default replication, which no {@code create} uses. */
    @Override
    public FSDataOutputStream create(Path file, boolean overwrite) throws IOException {
        return create(file, overwrite, getConf().getInt("io.file.buffer.size", 4096), USUAL_COPIES, blockSize);
    }

    @Override
    public FSDataOutputStream create(
            Path file,
            FsPermission permission,
            boolean overwrite,
            int bufferSize,
            short replication,
            long wantedBlockSize,
            Progressable progress)
            throws IOException {
        return create(
                file,
                masked(permission, FsPermission.getFileDefault()),
                true,
                overwrite ? Set.of(CreateFlag.OVERWRITE) : Set.of());
    }

    @Override
    public FSDataOutputStream createNonRecursive(
            Path file,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long wantedBlockSize,
            Progressable progress)
            throws IOException {
        return create(file, masked(permission, FsPermission.getFileDefault()), false, flags);
    }

    @Override
    public FSDataOutputStream create(
            Path file,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long wantedBlockSize,
            Progressable progress,
            Options.ChecksumOpt checksums)
            throws IOException {
        return create(file, masked(permission, FsPermission.getFileDefault()), true, flags);
    }

    /** For {@code FileContext}, which has applied its own umask. */
    @Override
    @SuppressWarnings("deprecation")
    protected FSDataOutputStream primitiveCreate(
            Path file,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long wantedBlockSize,
            Progressable progress,
            Options.ChecksumOpt checksums)
            throws IOException {
        CreateFlag.validate(file, exists(file), flags);
        return create(file, permission, true, flags);
    }

    private FSDataOutputStream create(Path file, FsPermission permission, boolean createParents, Set<CreateFlag> flags)
            throws IOException {
        if (flags.contains(CreateFlag.APPEND) && (!flags.contains(CreateFlag.CREATE) || exists(file))) {
            return append(file);
        }
        statistics.incrementWriteOps(1);
        return call(file, (names, path, at) -> {
            KeyOutputStream stream = names.createFile(
                    at,
                    modes(permission, masked(null, FsPermission.getDirDefault())),
                    createParents,
                    flags.contains(CreateFlag.OVERWRITE));
            return new FSDataOutputStream(FileOutput.of(path, at, stream, openFiles), statistics);
        });
    }

    private FsPermission masked(FsPermission given, FsPermission otherwise) {
        return (given == null ? otherwise : given).applyUMask(FsPermission.getUMask(getConf()));
    }

    Modes modesOfUpload(FsPermission permission) {
        return modes(masked(permission, FsPermission.getFileDefault()), masked(null, FsPermission.getDirDefault()));
    }

    /** The owner can always write in the directories that are created on the way. */
    private static Modes modes(FsPermission own, FsPermission parents) {
        return Modes.newBuilder()
                .setOwn(own.toShort())
                .setParents(parents.toShort() | 0300)
                .build();
    }

    /**
     * Takes a file from the program that writes it. It keeps what that program has synced. Programs call this by its
     * name, or as Hadoop's {@code LeaseRecoverable}, which Hadoop before 3.3.6 doesn't have.
     */
    public boolean recoverLease(Path file) throws IOException {
        return call(file, (names, path, at) -> {
            names.recoverLease(at);
            return true;
        });
    }

    /** Whether no program is writing the file. */
    public boolean isFileClosed(Path file) throws IOException {
        return call(file, (names, path, at) -> names.isClosed(at));
    }

    @Override
    public FSDataOutputStream append(Path file, int bufferSize, Progressable progress) throws IOException {
        statistics.incrementWriteOps(1);
        return call(file, (names, path, at) -> {
            KeyOutputStream stream = names.filesWith(at).append(at.path());
            return new FSDataOutputStream(
                    FileOutput.of(path, at, stream, openFiles).visible(), statistics, stream.start());
        });
    }

    /** Always true: the file has its new length at once. */
    @Override
    public boolean truncate(Path file, long length) throws IOException {
        statistics.incrementWriteOps(1);
        run(file, (names, at) -> names.filesWith(at).truncate(at.path(), length));
        return true;
    }

    @Override
    public void concat(Path file, Path[] others) throws IOException {
        statistics.incrementWriteOps(1);
        List<Location> sources = Stream.of(others).map(this::locate).toList();
        run(file, (names, at) -> {
            if (!sources.stream().allMatch(at::isInSameBucketAs)) {
                throw new IOException("Only files of its own bucket can be concatenated to " + file);
            }
            names.filesWith(at)
                    .concat(at.path(), sources.stream().map(Location::path).toList());
        });
    }

    @Override
    public BlockLocation[] getFileBlockLocations(FileStatus file, long start, long length) throws IOException {
        if (file == null) {
            return null;
        }
        if (start < 0 || length < 0) {
            throw new IllegalArgumentException("There is no range of " + length + " bytes from byte " + start);
        }
        if (file.isDirectory() || file.getLen() <= start) {
            return new BlockLocation[0];
        }
        return call(
                file.getPath(),
                (names, path, at) -> BlockPlaces.of(names.file(at).locations(), start, length));
    }

    /** Null when there is none that other file systems could give as well. */
    @Override
    public FileChecksum getFileChecksum(Path file, long length) throws IOException {
        if (length < 0) {
            throw new IllegalArgumentException("A checksum can't cover " + length + " bytes");
        }
        return FileChecksums.hdfsUsesItsDefault(getConf()) ? null : checksum(file, length);
    }

    @Override
    public FileChecksum getFileChecksum(Path file) throws IOException {
        return checksum(file, Long.MAX_VALUE);
    }

    private FileChecksum checksum(Path file, long length) throws IOException {
        return call(file, (names, path, at) -> {
            KeyInfo found = names.file(at);
            return found.isEncrypted() || !FileChecksums.areComparable(getConf())
                    ? null
                    : FileChecksums.of(names.bucket(at), found, Math.min(length, found.length()));
        });
    }

    @Override
    public FileUploaderBuilder createMultipartUploader(Path base) {
        return new FileUploaderBuilder(this, makeQualified(base));
    }

    @Override
    public BulkDelete createBulkDelete(Path base) {
        return FilesDeletion.below(this, makeQualified(base));
    }

    /** Whether the namespace is read-only, which HDFS calls safe mode. */
    public boolean isInSafeMode() throws IOException {
        return call(pathOf(top), (names, path, at) -> names.isReadOnly());
    }

    /** Makes the whole namespace read-only, or writable again. */
    public void setSafeMode(boolean on) throws IOException {
        call(pathOf(top), (names, path, at) -> {
            names.setReadOnly(on);
            return null;
        });
    }

    // ------------------------------------------------------------ directories

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        statistics.incrementReadOps(1);
        return call(path, (names, qualified, at) -> {
            FileEntry entry = names.get(at);
            long modifiedMillis =
                    SnapshotDirectories.createdMillis(names, qualified, at).orElse(entry.modifiedMillis());
            return new EntryStatus(qualified, entry, blockSize, modifiedMillis);
        });
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        List<FileStatus> all = new ArrayList<>();
        RemoteIterators.foreach(list(path), all::add);
        return all.toArray(FileStatus[]::new);
    }

    @Override
    public RemoteIterator<FileStatus> listStatusIterator(Path path) throws IOException {
        return RemoteIterators.typeCastingRemoteIterator(list(path));
    }

    @Override
    protected RemoteIterator<LocatedFileStatus> listLocatedStatus(Path path, PathFilter filter) throws IOException {
        return RemoteIterators.filteringRemoteIterator(
                list(path, true, this::locatedStatus), status -> filter.accept(status.getPath()));
    }

    private RemoteIterator<EntryStatus> list(Path path) throws IOException {
        return list(path, false, this::status);
    }

    private <T> RemoteIterator<T> list(Path path, boolean located, BiFunction<Path, FileEntry, T> status)
            throws IOException {
        statistics.incrementReadOps(1);
        return call(path, (names, qualified, at) -> new DirectoryIterator<>(names, at, qualified, located, status));
    }

    private EntryStatus status(Path path, FileEntry entry) {
        return new EntryStatus(path, entry, blockSize);
    }

    private LocatedFileStatus locatedStatus(Path path, FileEntry entry) {
        return new LocatedEntryStatus(
                status(path, entry), entry.isDirectory() ? null : BlockPlaces.of(entry.locations(), 0, entry.length()));
    }

    @Override
    public ContentSummary getContentSummary(Path path) throws IOException {
        statistics.incrementReadOps(1);
        return call(path, (names, qualified, at) -> {
            FileEntry entry = names.get(at);
            return new Totals(names, at, name -> temporary.locate("/" + name))
                    .of(entry)
                    .erasureCodingPolicy(status(qualified, entry).codeName())
                    .build();
        });
    }

    @Override
    public boolean mkdirs(Path directory, FsPermission permission) throws IOException {
        return primitiveMkdir(directory, masked(permission, FsPermission.getDirDefault()));
    }

    @Override
    @SuppressWarnings("deprecation")
    protected boolean primitiveMkdir(Path directory, FsPermission permission) throws IOException {
        statistics.incrementWriteOps(1);
        return call(directory, (names, path, at) -> {
            names.createDirectory(at, modes(permission, permission));
            return true;
        });
    }

    @Override
    public boolean rename(Path source, Path target) throws IOException {
        statistics.incrementWriteOps(1);
        Location to = locate(target);
        return call(
                source, (names, path, from) -> Renaming.rename(names, from, SnapshotDirectories.resolve(names, to)));
    }

    /** In one step: programs that look at the target meanwhile see the old file or the new one. */
    @Override
    @SuppressWarnings("deprecation")
    public void rename(Path source, Path target, Options.Rename... options) throws IOException {
        statistics.incrementWriteOps(1);
        Location to = locate(target);
        boolean replace = Arrays.asList(options).contains(Options.Rename.OVERWRITE);
        call(source, (names, path, from) -> {
            if (from.equals(to)) {
                throw ErrorCode.KEY_ALREADY_EXISTS.failure("%s can't be renamed to itself", from);
            }
            names.rename(from, SnapshotDirectories.resolve(names, to), replace);
            return null;
        });
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        statistics.incrementWriteOps(1);
        return call(path, (names, qualified, at) -> {
            try {
                if (at.isRoot()) {
                    // As in HDFS. Volumes must be deleted one by one.
                    return false;
                }
                if (at.equals(top)) {
                    names.empty(at, recursive);
                    return true;
                }
                names.delete(at, recursive);
                return true;
            } catch (OzoneException e) {
                if (Namespace.isMissing(e)) {
                    return false;
                }
                throw e;
            }
        });
    }

    // ------------------------------------------------------------ properties

    @Override
    @SuppressWarnings("deprecation")
    public long getDefaultBlockSize() {
        return blockSize;
    }

    @Override
    @SuppressWarnings("deprecation")
    public short getDefaultReplication() {
        return getDefaultReplication(pathOf(top));
    }

    /** Hadoop allows no IOException here, so the call that follows reports a failure. */
    @Override
    public short getDefaultReplication(Path file) {
        try {
            return call(file == null ? pathOf(top) : file, (names, path, at) -> defaults.copies(at));
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("The replication of {} is unknown", file, e);
            return USUAL_COPIES;
        }
    }

    @Override
    @SuppressWarnings("deprecation")
    public FsServerDefaults getServerDefaults() throws IOException {
        return getServerDefaults(pathOf(top));
    }

    @Override
    public FsServerDefaults getServerDefaults(Path file) throws IOException {
        return defaults.all(getDefaultReplication(file), getConf().getInt("io.file.buffer.size", 4096), isSecure);
    }

    /** For the files that are opened afterwards. */
    @Override
    public void setVerifyChecksum(boolean verify) {
        verifies = verify;
    }

    /** Every answer is current already. */
    @Override
    public void msync() {}

    @Override
    public boolean hasPathCapability(Path path, String capability) throws IOException {
        return switch (capability.toLowerCase(Locale.ROOT)) {
            case CommonPathCapabilities.ETAGS_AVAILABLE,
                    CommonPathCapabilities.ABORTABLE_STREAM,
                    CommonPathCapabilities.FS_CHECKSUMS,
                    CommonPathCapabilities.FS_APPEND,
                    CommonPathCapabilities.FS_CONCAT,
                    CommonPathCapabilities.FS_TRUNCATE,
                    CommonPathCapabilities.FS_PERMISSIONS,
                    CommonPathCapabilities.FS_XATTRS,
                    CommonPathCapabilities.FS_SNAPSHOTS,
                    CommonPathCapabilities.ETAGS_PRESERVED_IN_RENAME,
                    CommonPathCapabilities.FS_MULTIPART_UPLOADER -> true;
            case CommonPathCapabilities.LEASE_RECOVERABLE -> Recoverable.class.getInterfaces().length > 0;
            default -> super.hasPathCapability(path, capability);
        };
    }

    // ------------------------------------------------------------ calls

    @Override
    <T> T call(Path given, Call<T> call) throws IOException {
        Namespace open = namespace;
        if (open == null) {
            throw new IOException("The file system " + uri + " is closed");
        }
        Path path = makeQualified(given);
        return Failures.translate(path, () -> call.run(open, path, SnapshotDirectories.resolve(open, locate(path))));
    }

    Location locate(Path path) {
        String names = makeQualified(path).toUri().getPath();
        return top.isRoot() ? temporary.locate(names) : top.resolve(names);
    }

    private Path pathOf(Location at) {
        return makeQualified(new Path(null, null, top.isRoot() ? temporary.pathOf(at) : "/" + at.path()));
    }
}
