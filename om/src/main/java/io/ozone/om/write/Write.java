package io.ozone.om.write;

import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a command does to which keys, and what it was based on.
 *
 * @param baseGeneration the only generation of the key that the command may change; 0 = any
 */
@NullMarked
record Write(ChangedNames names, Action action, long baseGeneration) {
    sealed interface Action {}

    /** Changes or deletes what has the name now, or stores a part. */
    record Change() implements Action {}

    /** Renames a file to the name, or changes the length of the file that has the name. */
    record Reshape() implements Action {}

    /** Opens a session. The fields are those of {@link Store}. */
    record Open(long directoryId, long order) implements Action {}

    /**
     * Makes written data visible under the name.
     *
     * @param directoryId in which the file must be stored; 0 = any, or {@code apply} checks it
     * @param order the {@link WriterOrder} of the writer; 0 = not known
     * @param createOnly the writer requires an absent key, and {@code apply} has the error that it expects
     */
    record Store(SessionKind kind, long directoryId, long order, boolean createOnly) implements Action {
        boolean createsFile() {
            return kind == SessionKind.NEW_FILE || kind == SessionKind.CLAIMED_FILE;
        }
    }

    /** Writers of keys are checked only against files, so they need not wait for each other. */
    boolean isExclusive() {
        return baseGeneration != 0
                || action instanceof Reshape
                || (action instanceof Store store && store.createsFile());
    }

    /** Whether the rename of a directory above it changes its name. */
    boolean followsDirectory() {
        return action instanceof Store store && store.kind.hasLease();
    }

    /** Empty = the command changes no key. */
    static Optional<Write> of(Reader rows, OmCommand command) {
        long base = command.getBaseGeneration();
        return ChangedNames.of(command).flatMap(names -> switch (command.getCommandCase()) {
            case CREATE_KEY -> ofCreation(command.getCreateKey(), base).map(action -> new Write(names, action, base));
            case COMMIT_KEY -> {
                var commit = command.getCommitKey();
                yield Optional.of(ofSession(
                        rows, names, commit.getSession(), commit.getCondition().getAbsent(), base));
            }
            case SYNC_FILE -> {
                var sync = command.getSyncFile();
                yield Optional.of(ofSession(
                        rows, names, sync.getSession(), sync.getCondition().getAbsent(), base));
            }
            case COMPLETE_MULTIPART_UPLOAD -> Optional.of(ofUpload(rows, names, command));
            case RENAME_KEY, RENAME_PATH, APPEND_FILE, TRUNCATE_FILE, CONCAT_FILES ->
                Optional.of(new Write(names, new Reshape(), base));
            case CREATE_MULTIPART_UPLOAD -> Optional.empty();
            default -> Optional.of(new Write(names, new Change(), base));
        });
    }

    private static Optional<Action> ofCreation(CreateKeyCommand create, long base) {
        long directoryId = create.getFile().getDirectoryId();
        if (create.hasCommit()) {
            return Optional.of(new Store(
                    create.hasFile() ? SessionKind.NEW_FILE : SessionKind.KEY,
                    directoryId,
                    create.getWriterOrder(),
                    create.getCommit().getCondition().getAbsent()));
        }
        return create.hasFile() || base != 0
                ? Optional.of(new Open(directoryId, create.getWriterOrder()))
                : Optional.empty();
    }

    private static Write ofSession(Reader rows, ChangedNames opened, long session, boolean createOnly, long base) {
        String row = Rows.openKey(opened.volume(), opened.bucket(), opened.key(), session);
        return opened.findBucket(rows)
                .filter(Directories::areIn)
                .flatMap(tree -> rows.get(OmTables.OPEN_KEYS, row)
                        .filter(open -> SessionKind.of(open) != SessionKind.PART)
                        .map(open -> new Write(
                                opened.withKey(SyncedFiles.currentName(rows, tree, open, opened.key())),
                                ofSession(open, createOnly),
                                base)))
                .orElseGet(() -> new Write(opened, new Change(), base));
    }

    private static Store ofSession(Key open, boolean createOnly) {
        SessionKind kind = SessionKind.of(open);
        // Apply checks a session that has synced against its own file.
        return new Store(kind, 0, kind.hasSynced() ? 0 : WriterOrder.of(open), createOnly);
    }

    private static Write ofUpload(Reader rows, ChangedNames names, OmCommand command) {
        var complete = command.getCompleteMultipartUpload();
        long base = command.getBaseGeneration();
        return rows.get(
                        OmTables.UPLOADS,
                        Rows.upload(names.volume(), names.bucket(), names.key(), complete.getUploadId()))
                .map(upload -> new Write(
                        names,
                        new Store(
                                upload.getDirectoryId() != 0 ? SessionKind.NEW_FILE : SessionKind.KEY,
                                upload.getDirectoryId(),
                                WriterOrder.ofEntry(upload.getObjectId()),
                                complete.getCondition().getAbsent()),
                        base != 0 ? base : upload.getBaseGeneration()))
                .orElseGet(() -> new Write(names, new Change(), base));
    }
}
