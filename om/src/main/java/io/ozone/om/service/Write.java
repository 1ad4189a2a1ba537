package io.ozone.om.service;

import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The key that a command changes, and what the command was based on. A number that is 0 is not checked. */
final class Write {
    final String volume;
    final String bucket;
    String key;
    boolean hasLease;
    Runnable checkRights = () -> {};
    /** Where modes count: the first name that the command may create, and whose owner it then decides. */
    String createdName = "";

    final String versionId;

    long directoryId;
    long order;
    long baseGeneration;
    boolean storesFile;
    boolean createOnly;
    boolean opensOnly;
    /** The files and directories that the command deletes or renames, besides a single key that it deletes. */
    List<String> vacates = List.of();

    Write(String volume, String bucket, String key) {
        this(volume, bucket, key, "");
    }

    Write(String volume, String bucket, String key, String versionId) {
        this.volume = volume;
        this.bucket = bucket;
        this.key = key;
        this.versionId = versionId;
    }

    String row() {
        return Rows.key(volume, bucket, key);
    }

    Optional<Bucket> findBucket(Reader rows) {
        return rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucket));
    }

    /** Writers of keys are checked only against files, so they need not wait for each other. */
    boolean isExclusive() {
        return storesFile || baseGeneration != 0;
    }

    /** Null = the command changes no key. */
    static Write of(Reader rows, OmCommand command) {
        Write write = switch (command.getCommandCase()) {
            case CREATE_KEY -> ofCreation(command);
            case COMMIT_KEY -> {
                var commit = command.getCommitKey();
                yield ofSession(
                        rows, new Write(commit.getVolume(), commit.getBucket(), commit.getKey()), commit.getSession());
            }
            case SYNC_FILE -> {
                var sync = command.getSyncFile();
                yield ofSession(rows, new Write(sync.getVolume(), sync.getBucket(), sync.getKey()), sync.getSession());
            }
            case COMPLETE_MULTIPART_UPLOAD -> {
                var complete = command.getCompleteMultipartUpload();
                yield ofUpload(
                        rows,
                        new Write(complete.getVolume(), complete.getBucket(), complete.getKey()),
                        complete.getUploadId());
            }
            default -> ofChange(command);
        };
        if (write != null && command.getBaseGeneration() != 0) {
            write.baseGeneration = command.getBaseGeneration();
        }
        if (write != null) {
            write.createOnly = isCreateOnly(command);
        }
        return write;
    }

    private static Write ofChange(OmCommand command) {
        return switch (command.getCommandCase()) {
            case SET_KEY_TAGS -> {
                var set = command.getSetKeyTags();
                yield new Write(set.getVolume(), set.getBucket(), set.getKey(), set.getVersionId());
            }
            case SET_KEY_METADATA -> {
                var set = command.getSetKeyMetadata();
                yield new Write(set.getVolume(), set.getBucket(), set.getKey(), set.getVersionId());
            }
            case SET_KEY_LOCK -> {
                var set = command.getSetKeyLock();
                yield new Write(set.getVolume(), set.getBucket(), set.getKey(), set.getVersionId());
            }
            case DELETE_KEY -> {
                var delete = command.getDeleteKey();
                yield new Write(delete.getVolume(), delete.getBucket(), delete.getKey(), delete.getVersionId());
            }
            case RENAME_KEY -> {
                var rename = command.getRenameKey();
                yield ofRename(
                        new Write(rename.getVolume(), rename.getBucket(), rename.getToKey()), rename.getFromKey());
            }
            case RENAME_PATH -> {
                var rename = command.getRenamePath();
                yield ofRename(
                        new Write(rename.getVolume(), rename.getBucket(), rename.getToPath()), rename.getFromPath());
            }
            case APPEND_FILE -> {
                var append = command.getAppendFile();
                yield ofReopening(new Write(append.getVolume(), append.getBucket(), append.getPath()), List.of());
            }
            case TRUNCATE_FILE -> {
                var truncate = command.getTruncateFile();
                yield ofReopening(new Write(truncate.getVolume(), truncate.getBucket(), truncate.getPath()), List.of());
            }
            case CONCAT_FILES -> {
                var concat = command.getConcatFiles();
                yield ofReopening(
                        new Write(concat.getVolume(), concat.getBucket(), concat.getPath()),
                        concat.getSourcePathList());
            }
            case DELETE_PATH -> {
                var delete = command.getDeletePath();
                yield ofDeletion(delete.getVolume(), delete.getBucket(), List.of(delete.getPath()));
            }
            case DELETE_KEYS -> {
                var delete = command.getDeleteKeys();
                List<String> keys = new ArrayList<>(delete.getKeysList());
                delete.getVersionsList().forEach(version -> keys.add(version.getKey()));
                yield keys.isEmpty() ? null : ofDeletion(delete.getVolume(), delete.getBucket(), keys);
            }
            default -> ofMode(command);
        };
    }

    /** These commands store no data, but the right to them can depend on which file has the name. */
    private static Write ofMode(OmCommand command) {
        return switch (command.getCommandCase()) {
            case CREATE_DIRECTORY -> {
                var on = command.getCreateDirectory();
                yield new Write(on.getVolume(), on.getBucket(), on.getPath());
            }
            case SET_ATTRIBUTES -> {
                var on = command.getSetAttributes();
                yield new Write(on.getVolume(), on.getBucket(), on.getPath());
            }
            case SET_PATH_TIME -> {
                var on = command.getSetPathTime();
                yield new Write(on.getVolume(), on.getBucket(), on.getPath());
            }
            case RECOVER_LEASE -> {
                var on = command.getRecoverLease();
                yield new Write(on.getVolume(), on.getBucket(), on.getPath());
            }
            case CHANGE_ACL -> {
                var on = command.getChangeAcl();
                yield new Write(on.getVolume(), on.getBucket(), on.getName());
            }
            default -> null;
        };
    }

    private static Write ofRename(Write target, String from) {
        return ofReopening(target, List.of(from));
    }

    private static Write ofReopening(Write target, List<String> sources) {
        target.storesFile = true;
        target.vacates = sources;
        return target;
    }

    private static Write ofDeletion(String volume, String bucket, List<String> names) {
        Write write = new Write(volume, bucket, names.get(0));
        write.vacates = names;
        return write;
    }

    private static Write ofCreation(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        if (!create.hasCommit() && !create.hasFile() && command.getBaseGeneration() == 0) {
            return null;
        }
        Write write = new Write(create.getVolume(), create.getBucket(), create.getKey());
        write.directoryId = create.getFile().getDirectoryId();
        write.order = create.getWriterOrder();
        write.storesFile = create.hasCommit() && create.hasFile();
        write.opensOnly = !create.hasCommit();
        return write;
    }

    /** A writer that requires an absent key replaces nothing, and {@code apply} has the error that it expects. */
    private static boolean isCreateOnly(OmCommand command) {
        return command.getCreateKey().getCommit().getCondition().getAbsent()
                || command.getCommitKey().getCondition().getAbsent()
                || command.getSyncFile().getCondition().getAbsent()
                || command.getCompleteMultipartUpload().getCondition().getAbsent();
    }

    private static Write ofSession(Reader rows, Write write, long session) {
        Bucket tree = write.findBucket(rows).filter(Directories::areIn).orElse(null);
        Key open = tree == null
                ? null
                : rows.get(OmTables.OPEN_KEYS, Rows.openKey(write.volume, write.bucket, write.key, session))
                        .orElse(null);
        // A part replaces no key.
        if (open == null || open.getPartNumber() > 0) {
            return write;
        }
        write.hasLease = open.getLease() != 0;
        write.key = SyncedFiles.currentName(rows, tree, open, write.key);
        // Apply checks a session that has synced against its own file.
        if (open.getWriter() == 0) {
            write.storesFile = open.getDirectoryId() != 0;
            write.order = WriterOrder.of(open);
        }
        return write;
    }

    private static Write ofUpload(Reader rows, Write write, String uploadId) {
        Optional<Upload> found =
                rows.get(OmTables.UPLOADS, Rows.upload(write.volume, write.bucket, write.key, uploadId));
        found.ifPresent(upload -> {
            write.order = WriterOrder.ofEntry(upload.getObjectId());
            write.baseGeneration = upload.getBaseGeneration();
            write.directoryId = upload.getDirectoryId();
            write.storesFile = upload.getDirectoryId() != 0;
        });
        return write;
    }
}
