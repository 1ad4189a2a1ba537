package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SyncFileCommand;
import java.util.Optional;

/**
 * Keeps data out of the rows of directories. File systems don't show such data, and would delete it with a directory
 * that seems empty. Rows that releases before 0.3 stored with data are never deleted as empty.
 *
 * <p>These checks run in admission, because {@code apply} must treat the logs of releases before 0.3 as they did.
 */
final class DirectoryAdmission {
    private DirectoryAdmission() {}

    /** @param rows as they are stored */
    static void check(Reader rows, OmCommand command) {
        switch (command.getCommandCase()) {
            case CREATE_KEY -> {
                CreateKeyCommand create = command.getCreateKey();
                if (create.getLength() > 0 || create.getCommit().getBlocksCount() > 0 || create.hasFile()) {
                    requireFileName(rows, create.getVolume(), create.getBucket(), create.getKey());
                }
            }
            case COMMIT_KEY -> {
                CommitKeyCommand commit = command.getCommitKey();
                if (commit.getBlocksCount() > 0) {
                    requireFileName(rows, commit.getVolume(), commit.getBucket(), commit.getKey());
                }
            }
            case SYNC_FILE -> {
                SyncFileCommand sync = command.getSyncFile();
                requireFileName(rows, sync.getVolume(), sync.getBucket(), sync.getKey());
            }
            case CREATE_MULTIPART_UPLOAD -> {
                CreateMultipartUploadCommand upload = command.getCreateMultipartUpload();
                requireFileName(rows, upload.getVolume(), upload.getBucket(), upload.getKey());
            }
            case COMPLETE_MULTIPART_UPLOAD -> {
                CompleteMultipartUploadCommand upload = command.getCompleteMultipartUpload();
                requireFileName(rows, upload.getVolume(), upload.getBucket(), upload.getKey());
            }
            case RENAME_KEY -> {
                RenameKeyCommand rename = command.getRenameKey();
                requireFileName(rows, rename.getVolume(), rename.getBucket(), rename.getToKey());
            }
            case DELETE_PATH -> {
                DeletePathCommand delete = command.getDeletePath();
                if (!delete.getRecursive()) {
                    tree(rows, delete.getVolume(), delete.getBucket())
                            .ifPresent(bucket -> requireNoData(rows, bucket, delete.getPath()));
                }
            }
            case RENAME_PATH -> {
                RenamePathCommand rename = command.getRenamePath();
                // A repeated call finds its own result at the target, and must get its first reply.
                tree(rows, rename.getVolume(), rename.getBucket())
                        .filter(bucket ->
                                rename.getReplace() && PathEntry.find(rows, bucket, rename.getFromPath()) != null)
                        .ifPresent(bucket -> requireNoData(rows, bucket, rename.getToPath()));
            }
            default -> {
                // Other commands neither store data under a name nor take a directory for empty.
            }
        }
    }

    private static void requireFileName(Reader rows, String volume, String bucket, String key) {
        if (key.endsWith("/") && tree(rows, volume, bucket).isPresent()) {
            throw new Refusal(
                    ErrorCode.NOT_A_FILE,
                    "'" + key + "' names a directory of " + volume + "/" + bucket
                            + ", which can't hold data itself; add a file's name, as in '" + key + "file'");
        }
    }

    private static void requireNoData(Reader rows, Bucket bucket, String path) {
        PathEntry found = PathEntry.find(rows, bucket, path);
        if (found != null && found.isDirectory() && found.key().getLength() > 0) {
            String address = bucket.getVolume() + "/" + bucket.getName() + "/" + found.name();
            // Hadoop's exception for DIRECTORY_NOT_EMPTY has no message, and listings show nothing in this directory.
            throw new Refusal(
                    ErrorCode.NOT_A_DIRECTORY,
                    "Directory '" + path + "' is also a key of " + found.key().getLength() + " bytes. Save them with"
                            + " 'ozone sh key cp " + address + " VOLUME/BUCKET/KEY', then run 'ozone sh key delete "
                            + address + "'");
        }
    }

    private static Optional<Bucket> tree(Reader rows, String volume, String bucket) {
        return rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucket)).filter(Directories::areIn);
    }
}
