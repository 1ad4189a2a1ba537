package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import io.ozone.wire.raft.CheckpointFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Collectors;

/**
 * Fetches a live checkpoint to stable storage. A complete table file waits under the name of its identity until all
 * files are there, so an attempt with a later checkpoint fetches only what has changed.
 */
final class StoreDownload {
    private StoreDownload() {}

    /** @param store is replaced */
    static void run(LiveCheckpoint checkpoint, Path fetched, Path store, StepProgress progress) throws IOException {
        StoreFiles.delete(store);
        DurableFiles.createDirectories(store);
        CheckpointDirectory.prepare(
                fetched,
                checkpoint.files().stream()
                        .filter(file -> file.getIdentity() != 0)
                        .map(StoreDownload::waitingName)
                        .collect(Collectors.toSet()),
                checkpoint.bytes());
        Parallel.forEachFile(checkpoint.files(), file -> {
            Path path = CheckpointDirectory.fileIn(fetched, waitingName(file));
            if (!Files.exists(path) || Files.size(path) != file.getLength()) {
                fetch(checkpoint, file, path);
            }
            progress.add(file.getLength());
        });
        for (CheckpointFile file : checkpoint.files()) {
            Files.move(fetched.resolve(waitingName(file)), CheckpointDirectory.fileIn(store, file.getName()));
        }
        DurableFiles.syncDirectory(store);
    }

    private static String waitingName(CheckpointFile file) {
        return Long.toHexString(file.getIdentity()) + "-" + file.getName();
    }

    private static void fetch(LiveCheckpoint checkpoint, CheckpointFile file, Path path) throws IOException {
        Path partial = path.resolveSibling(path.getFileName() + ".tmp");
        try (FileOutputStream out = new FileOutputStream(partial.toFile())) {
            for (long offset = 0; offset < file.getLength(); ) {
                ByteString data = checkpoint.read(file, offset);
                data.writeTo(out);
                offset += data.size();
            }
            out.getFD().sync();
        }
        Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
    }
}
