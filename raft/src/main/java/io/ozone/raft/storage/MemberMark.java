package io.ozone.raft.storage;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file beside the log that records that this peer is or was a member of its group. A removed peer's log may not
 * show it.
 */
public record MemberMark(Path file) {
    public static MemberMark in(Path raftDirectory) {
        return new MemberMark(raftDirectory.resolve("member"));
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Creates the file. It is on stable storage when this returns. */
    public void create() {
        if (exists()) {
            return;
        }
        try {
            PrivateDirectories.createMissing(file.getParent());
            Files.createFile(file);
            syncOrDelete();
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, "%s can't be created: %s".formatted(file, e), e);
        }
    }

    /** The next attempt must not take the file for durable. */
    private void syncOrDelete() throws IOException {
        try {
            StoreFiles.sync(file.getParent());
        } catch (IOException e) {
            Files.delete(file);
            throw e;
        }
    }
}
