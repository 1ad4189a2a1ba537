package io.ozone.client;

import io.ozone.common.checksum.KeyEtags;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.PageMarker;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.ConcatFilesCommand;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.DirectoryList;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListDirectoryQuery;
import io.ozone.wire.om.Modes;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RecoverLeaseCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetPathTimeCommand;
import io.ozone.wire.om.TruncateFileCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The files and directories of a bucket with the layout FILE_SYSTEM_OPTIMIZED. Thread-safe.
 *
 * <p>A path has names separated by single slashes, and none at its begin or end. The empty path is the bucket itself. A
 * file is also the key of that name: {@link OzoneBucket#get(String)} and {@link OzoneBucket#lookup(String)} read it.
 *
 * <p>Renaming and deleting a directory takes the same time for any number of files in it.
 */
public final class BucketFiles {
    private static final int RECOVERY_ATTEMPTS = 10;

    private final OmCalls om;
    private final SharedState shared;
    private final String volume;
    private final String bucket;
    private final Optional<Modes> modes;

    BucketFiles(OmCalls om, SharedState shared, String volume, String bucket) {
        this(om, shared, volume, bucket, Optional.empty());
    }

    private BucketFiles(OmCalls om, SharedState shared, String volume, String bucket, Optional<Modes> modes) {
        this.modes = modes;
        this.om = om;
        this.shared = shared;
        this.volume = volume;
        this.bucket = bucket;
    }

    /** Whether a call has failed because OM is of an earlier release, or its upgrade is not finalized. */
    public static boolean needsUpgrade(OzoneException failure) {
        return failure.code() == ErrorCode.NOT_IMPLEMENTED || failure.code() == ErrorCode.NOT_FINALIZED;
    }

    /**
     * The same files, of which new ones get a mode.
     *
     * @param own of a new file or directory, such as {@code 0644}
     * @param parents of the missing directories above it
     */
    public BucketFiles withModes(int own, int parents) {
        return new BucketFiles(
                om,
                shared,
                volume,
                bucket,
                Optional.of(Modes.newBuilder().setOwn(own).setParents(parents).build()));
    }

    /** The owner, group, mode and extended attributes of a file or directory. */
    public PathAttributes attributes(String path) {
        return new PathAttributes(om, volume, bucket, path);
    }

    /** @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND */
    public FileEntry get(String path) {
        Key found = om.query(OmQuery.newBuilder()
                        .setGetPath(GetPathQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setPath(path)))
                .getKey()
                .getKey();
        return entry(nameOf(path), found);
    }

    /**
     * What is in a directory, in the order of the names; for a file, the file itself.
     *
     * @param startAfter {@link FilePage#next} of the previous page; empty = from the start
     * @param limit 0 = the server's page size
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND
     */
    public FilePage list(String path, String startAfter, int limit) {
        return list(path, startAfter, limit, false);
    }

    /** As {@link #list}, with the places of the files' blocks. Its pages may be shorter. */
    public FilePage listWithLocations(String path, String startAfter, int limit) {
        return list(path, startAfter, limit, true);
    }

    private FilePage list(String path, String startAfter, int limit, boolean locations) {
        PageMarker marker = PageMarker.parse(path, startAfter);
        OmAnswer answer = om.query(OmQuery.newBuilder()
                .setSnapshotNumber(marker.snapshotNumber())
                .setListDirectory(ListDirectoryQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setStartAfter(marker.name())
                        .setLimit(limit)
                        .setLocations(locations)));
        DirectoryList list = answer.getDirectory();
        List<FileEntry> entries = list.getEntriesList().stream()
                .map(found -> entry(nameOf(found.getName()), found.getKey(), found.getLocationsList()))
                .toList();
        String next = list.getTruncated()
                ? list.getEntries(list.getEntriesCount() - 1).getName()
                : "";
        return new FilePage(entries, list.getIsFile(), new PageMarker(next, answer.getSnapshotNumber()).text());
    }

    /**
     * Creates a directory and the missing ones above it. Does nothing when it exists.
     *
     * @throws io.ozone.common.error.OzoneException KEY_ALREADY_EXISTS when it is a file, NOT_A_DIRECTORY when one above
     *     it is
     */
    public FileEntry createDirectory(String path) {
        return entry(nameOf(path), submitDirectory(path, modes));
    }

    private Key submitDirectory(String path, Optional<Modes> modes) {
        CreateDirectoryCommand.Builder command = CreateDirectoryCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setPath(path);
        modes.ifPresent(command::setModes);
        return om.submit(OmCommand.newBuilder().setCreateDirectory(command)).getKey();
    }

    /**
     * Starts to write a file, which appears when the stream is closed; see {@link OzoneBucket#put(String, PutOptions)}.
     * Closing it fails when its directory was deleted meanwhile, even if another directory has that path
     * now. It also fails when a writer that began later has synced or closed the file (ATOMIC_WRITE_CONFLICT),
     * and when a file of this path was deleted or renamed meanwhile (SESSION_NOT_FOUND).
     *
     * @param createParents creates missing directories now; else the parent directory must exist (KEY_NOT_FOUND)
     * @param replace else there must be no such file, and no live writer of it (KEY_ALREADY_EXISTS)
     * @throws io.ozone.common.error.OzoneException also NOT_A_FILE when it is a directory, NOT_A_DIRECTORY
     */
    public KeyOutputStream create(String path, PutOptions options, boolean createParents, boolean replace) {
        PutOptions chosen = shared.replication().apply(options, om, volume, bucket);
        FileCreation.Builder file =
                FileCreation.newBuilder().setCreateParents(createParents).setReplace(replace);
        modes.ifPresent(file::setModes);
        return withLease(lease -> KeySession.openFile(
                om, volume, bucket, path, chosen, file.setLease(lease).build()));
    }

    /**
     * Continues a file at its end, in a new block.
     *
     * @throws OzoneException KEY_NOT_FOUND; INVALID_STATE while it has a live writer
     */
    public KeyOutputStream append(String path) {
        return withLease(lease -> KeySession.append(
                om,
                AppendFileCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setLease(lease)
                        .build()));
    }

    private KeyOutputStream withLease(LongFunction<KeySession> open) {
        LeaseRenewer leases = shared.fileLeases();
        long lease = leases.acquire(om);
        try {
            KeySession session = open.apply(lease);
            leases.watch(lease, session);
            return new KeyOutputStream(session, shared.datanodes());
        } catch (RuntimeException | Error e) {
            leases.release(lease);
            throw e;
        }
    }

    /** Fails as {@link #append} does, and with INVALID_RANGE when the file is shorter. */
    public void truncate(String path, long length) {
        om.submit(OmCommand.newBuilder()
                .setTruncateFile(TruncateFileCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setLength(length)));
    }

    /** Moves the bytes of up to 1,000 closed files to the end of a file, and deletes those files, in one step. */
    public void concat(String path, List<String> sources) {
        om.submit(OmCommand.newBuilder()
                .setConcatFiles(ConcatFilesCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .addAllSourcePath(sources)));
    }

    /**
     * As {@link OzoneBucket#createUpload}, for a file. Creates missing directories now. The upload's completion fails
     * in the same cases as the close of a stream of {@link #create}, and when its directory was renamed.
     */
    public BegunUpload createUpload(String path, UploadOptions options) {
        long directoryId = createParentOf(path);
        return new MultipartUploads(om, shared, volume, bucket).create(path, options, directoryId, modes);
    }

    /** Returns the id of the directory. */
    private long createParentOf(String path) {
        FileCreation.Builder file =
                FileCreation.newBuilder().setCreateParents(true).setReplace(true);
        // Only the leader knows the order in which writers begin.
        OmAnswer checked = om.queryLeader(OmQuery.newBuilder()
                .setCheckFile(CheckFileQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setFile(file)));
        String parent = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        Key directory = checked.getKey().getName().equals(parent + "/")
                ? checked.getKey().getKey()
                : submitDirectory(
                        parent,
                        modes.map(given ->
                                given.toBuilder().setOwn(given.getParents()).build()));
        return directory.getDirectoryId();
    }

    /**
     * Renames a file, or a directory with all that is in it. The new parent directory must exist.
     *
     * @param replace whether it may take the place of a file, or of an empty directory, of its kind
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, KEY_ALREADY_EXISTS, DIRECTORY_NOT_EMPTY,
     *     NOT_A_DIRECTORY; INVALID_ARGUMENT when a directory would lie in itself
     */
    public void rename(String from, String to, boolean replace) {
        om.submit(OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setFromPath(from)
                        .setToPath(to)
                        .setReplace(replace)));
    }

    /**
     * @param recursive else a directory must be empty (DIRECTORY_NOT_EMPTY)
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND
     */
    public void delete(String path, boolean recursive) {
        om.submit(OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setRecursive(recursive)));
    }

    /** @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND */
    public void setModified(String path, long millis) {
        om.submit(OmCommand.newBuilder()
                .setSetPathTime(SetPathTimeCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setModifiedMillis(millis)));
    }

    /**
     * Takes a file from a program that writes it, for good, as that program has died or must not write any more. The
     * file keeps the bytes of the last {@link KeyOutputStream#sync}.
     *
     * @return the file
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NOT_A_FILE
     */
    public FileEntry recoverLease(String path) {
        return recoverLease(path, false);
    }

    /** @param force also when the datanodes can't prove the file's length, which can lose synced bytes */
    public FileEntry recoverLease(String path, boolean force) {
        RecoverLeaseCommand.Builder command = RecoverLeaseCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setPath(path)
                .setForce(force);
        for (int attempt = 1; ; attempt++) {
            try {
                return entry(
                        nameOf(path),
                        om.submit(OmCommand.newBuilder().setRecoverLease(command))
                                .getKey());
            } catch (OzoneException e) {
                // The writer has begun another block meanwhile.
                if (e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT || attempt == RECOVERY_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static String nameOf(String path) {
        int end = path.endsWith("/") ? path.length() - 1 : path.length();
        return path.substring(path.lastIndexOf('/', end - 1) + 1, end);
    }

    private static FileEntry entry(String name, Key found) {
        return entry(name, found, List.of());
    }

    private static FileEntry entry(String name, Key found, List<BlockLocation> locations) {
        return new FileEntry(
                name,
                found.getDirectoryId() != 0,
                found.getLength(),
                found.getCreatedMillis(),
                found.getAttributes().getEntriesMillis() == 0
                        ? found.getModifiedMillis()
                        : found.getAttributes().getEntriesMillis(),
                found.getOwner(),
                found.getReplication(),
                KeyEtags.of(found),
                found.getUpdateId(),
                found.getWriter() != 0,
                locations,
                found.getAttributes(),
                found.hasEncryption());
    }
}
