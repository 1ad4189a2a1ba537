package io.ozone.cluster.node;

import io.ozone.backup.Restore;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import io.ozone.server.ServerSettings;
import io.ozone.server.security.ServerSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An OM that is restored beside the node's own, so that a restore that fails or refuses has changed nothing. Its store
 * outlasts an interruption, so that the next attempt does not fetch it again.
 */
final class StagedOm {
    private static final String STORE = "om.db";

    private final Path metadata;
    private final Path directory;

    StagedOm(Path metadata) {
        this.metadata = metadata;
        // A node ignores names with this ending.
        this.directory = metadata.resolve("restore.tmp");
    }

    /** Returns the time of the restored state, in milliseconds. */
    long restore(Settings node, NodeRestore.Request request) {
        try {
            // The keys of an earlier attempt may be those of another backup.
            for (Path left : StoreFiles.children(directory)) {
                if (!left.endsWith(STORE)) {
                    StoreFiles.delete(left);
                }
            }
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be cleared: %s", directory, IoReason.of(e));
        }
        Settings staged = node.with(ServerSettings.METADATA_DIRS.name(), directory.toString());
        return new Restore(staged, request.backup().get(), request.force(), request.steps())
                .stagedOm(request.untilMillis());
    }

    /** The directory with the VERSION file moves last. Keys that the node still has are at least as new. */
    void moveIntoPlace() {
        try {
            Path keys = directory.resolve(ServerSecurity.SEALING_KEYS);
            if (Files.exists(keys) && Files.notExists(metadata.resolve(ServerSecurity.SEALING_KEYS))) {
                DurableFiles.replaceSecret(metadata.resolve(ServerSecurity.SEALING_KEYS), Files.readAllBytes(keys));
            }
            for (String name : List.of(STORE, "om")) {
                Files.move(directory.resolve(name), metadata.resolve(name));
                DurableFiles.syncDirectory(metadata);
            }
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The restored OM can't be moved to %s: %s", metadata, IoReason.of(e));
        }
    }

    /** A sentence with a leading blank; empty when nothing was fetched. */
    String describe() {
        return Files.exists(directory.resolve(STORE))
                ? " The next attempt uses the files in %s; delete them if you give the restore up.".formatted(directory)
                : "";
    }

    void delete() {
        try {
            StoreFiles.delete(directory);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be deleted: %s", directory, IoReason.of(e));
        }
    }
}
