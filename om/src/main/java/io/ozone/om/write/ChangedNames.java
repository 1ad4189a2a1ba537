package io.ozone.om.write;

import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.OmCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The keys that a command names.
 *
 * @param versionId empty = the current version
 * @param vacates the files and directories that the command deletes or renames, besides a single key that it deletes
 */
@NullMarked
public record ChangedNames(String volume, String bucket, String key, String versionId, List<String> vacates) {
    /** Empty = the command is about no key. */
    public static Optional<ChangedNames> of(OmCommand command) {
        return switch (command.getCommandCase()) {
            case CREATE_KEY -> {
                var on = command.getCreateKey();
                yield of(on.getVolume(), on.getBucket(), on.getKey());
            }
            case COMMIT_KEY -> {
                var on = command.getCommitKey();
                yield of(on.getVolume(), on.getBucket(), on.getKey());
            }
            case SYNC_FILE -> {
                var on = command.getSyncFile();
                yield of(on.getVolume(), on.getBucket(), on.getKey());
            }
            case CREATE_MULTIPART_UPLOAD -> {
                var on = command.getCreateMultipartUpload();
                yield of(on.getVolume(), on.getBucket(), on.getKey());
            }
            case COMPLETE_MULTIPART_UPLOAD -> {
                var on = command.getCompleteMultipartUpload();
                yield of(on.getVolume(), on.getBucket(), on.getKey());
            }
            case SET_KEY_TAGS -> {
                var on = command.getSetKeyTags();
                yield ofVersion(on.getVolume(), on.getBucket(), on.getKey(), on.getVersionId());
            }
            case SET_KEY_METADATA -> {
                var on = command.getSetKeyMetadata();
                yield ofVersion(on.getVolume(), on.getBucket(), on.getKey(), on.getVersionId());
            }
            case SET_KEY_LOCK -> {
                var on = command.getSetKeyLock();
                yield ofVersion(on.getVolume(), on.getBucket(), on.getKey(), on.getVersionId());
            }
            case DELETE_KEY -> {
                var on = command.getDeleteKey();
                yield ofVersion(on.getVolume(), on.getBucket(), on.getKey(), on.getVersionId());
            }
            case RENAME_KEY -> {
                var on = command.getRenameKey();
                yield of(on.getVolume(), on.getBucket(), on.getToKey(), List.of(on.getFromKey()));
            }
            case RENAME_PATH -> {
                var on = command.getRenamePath();
                yield of(on.getVolume(), on.getBucket(), on.getToPath(), List.of(on.getFromPath()));
            }
            case APPEND_FILE -> {
                var on = command.getAppendFile();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case TRUNCATE_FILE -> {
                var on = command.getTruncateFile();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case CONCAT_FILES -> {
                var on = command.getConcatFiles();
                yield of(on.getVolume(), on.getBucket(), on.getPath(), on.getSourcePathList());
            }
            case DELETE_PATH -> {
                var on = command.getDeletePath();
                yield of(on.getVolume(), on.getBucket(), on.getPath(), List.of(on.getPath()));
            }
            case DELETE_KEYS -> ofDeletion(command.getDeleteKeys());
            // These commands store no data, but the right to them can depend on which file has the name.
            case CREATE_DIRECTORY -> {
                var on = command.getCreateDirectory();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case SET_ATTRIBUTES -> {
                var on = command.getSetAttributes();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case SET_PATH_TIME -> {
                var on = command.getSetPathTime();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case RECOVER_LEASE -> {
                var on = command.getRecoverLease();
                yield of(on.getVolume(), on.getBucket(), on.getPath());
            }
            case CHANGE_ACL -> {
                var on = command.getChangeAcl();
                yield of(on.getVolume(), on.getBucket(), on.getName());
            }
            default -> Optional.empty();
        };
    }

    private static Optional<ChangedNames> of(String volume, String bucket, String key) {
        return of(volume, bucket, key, List.of());
    }

    private static Optional<ChangedNames> of(String volume, String bucket, String key, List<String> vacates) {
        return Optional.of(new ChangedNames(volume, bucket, key, "", vacates));
    }

    private static Optional<ChangedNames> ofVersion(String volume, String bucket, String key, String versionId) {
        return Optional.of(new ChangedNames(volume, bucket, key, versionId, List.of()));
    }

    private static Optional<ChangedNames> ofDeletion(DeleteKeysCommand delete) {
        List<String> keys = new ArrayList<>(delete.getKeysList());
        delete.getVersionsList().forEach(version -> keys.add(version.getKey()));
        return keys.isEmpty() ? Optional.empty() : of(delete.getVolume(), delete.getBucket(), keys.get(0), keys);
    }

    ChangedNames withKey(String other) {
        return new ChangedNames(volume, bucket, other, versionId, vacates);
    }

    public Stream<String> all() {
        return Stream.concat(Stream.of(key), vacates.stream());
    }

    Optional<Bucket> findBucket(Reader rows) {
        return rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucket));
    }
}
