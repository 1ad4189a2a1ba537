package io.ozone.om;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.raft.RaftNode;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * {@code /dbCheckpoint}: OM's store as of now, as a tar archive. It has all names and S3 secrets, and consoles are
 * often open to many, so the page needs a token of its own.
 */
final class CheckpointPage implements HttpConsole.Page {
    private final RaftNode<?, ?> node;
    private final Path directory;
    private final String token;
    private final Semaphore turn = new Semaphore(1);

    /** @param store directory of the store; the checkpoint is made beside it, of hard links */
    CheckpointPage(RaftNode<?, ?> node, Path store, String token) {
        this.node = node;
        this.directory = store.resolveSibling(store.getFileName() + ".export");
        this.token = token;
        try {
            StoreFiles.delete(directory); // of a process that was killed
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be deleted: %s", directory, IoReason.of(e));
        }
    }

    @Override
    public ConsoleResponse answer(HttpConsole.Query query) {
        if (token.isEmpty() || !query.hasBearer(token)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "Set %s, and send it as a bearer token", OmSettings.CHECKPOINT_TOKEN.name());
        }
        if (!turn.tryAcquire()) {
            throw ErrorCode.BUSY.failure("Another checkpoint is being sent; ask again later");
        }
        return new ConsoleResponse(200, "application/x-tar", Map.of(), out -> {
            try {
                send(out);
            } finally {
                turn.release();
            }
        });
    }

    private void send(OutputStream out) throws IOException {
        try {
            node.store().checkpoint(directory);
            OutputStream buffered = new BufferedOutputStream(out, 64 << 10);
            TarArchiveOutputStream tar = new TarArchiveOutputStream(buffered);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (Path file : StoreFiles.children(directory)) {
                tar.putArchiveEntry(entry(file));
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
            tar.finish();
            buffered.flush();
        } finally {
            StoreFiles.delete(directory);
        }
    }

    /** An entry made from the path would have the creation time, in an extended header about which GNU tar warns. */
    private static TarArchiveEntry entry(Path file) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(file.getFileName().toString());
        entry.setSize(Files.size(file));
        entry.setModTime(
                FileTime.from(Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.SECONDS)));
        return entry;
    }
}
