package io.ozone.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.ozone.server.DurableFiles;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.StoredFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Makes a directory equal to a checkpoint of the backup, on stable storage.
 *
 * <p>It keeps no record of its progress. A piece's name has the keyed hash of its content, so local bytes with that
 * hash need no fetch. That holds after a kill or a power failure, and for the files of another checkpoint.
 */
final class CheckpointFetch {
    private CheckpointFetch() {}

    static void run(Archive archive, Manifest manifest, Path directory, String step, Steps steps) throws IOException {
        List<StoredFile> files = manifest.getFilesList();
        long total = files.stream().mapToLong(StoredFile::getLength).sum();
        CheckpointDirectory.prepare(
                directory, files.stream().map(StoredFile::getName).collect(Collectors.toSet()), total);
        StepProgress progress = new StepProgress(steps, step, total);
        Parallel.forEachFile(files, file -> {
            Path path = CheckpointDirectory.fileIn(directory, file.getName());
            try {
                fetch(archive, file, path, progress);
            } catch (IOException e) {
                // After a failed sync, the bytes could be read from memory and still be missing on the disk.
                Files.deleteIfExists(path);
                throw e;
            }
        });
        DurableFiles.syncDirectory(directory);
    }

    private static void fetch(Archive archive, StoredFile file, Path path, StepProgress progress) throws IOException {
        try (FileChannel local =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long offset = 0;
            for (String name : file.getPiecesList()) {
                ByteString piece = read(local, offset, Math.min(local.size(), file.getLength()));
                if (!archive.hash(piece).equals(Archive.hashOfPiece(name))) {
                    piece = archive.readFile(name);
                    ByteBuffer bytes = piece.asReadOnlyByteBuffer().slice();
                    while (bytes.hasRemaining()) {
                        local.write(bytes, offset + bytes.position());
                    }
                }
                offset += piece.size();
                progress.add(piece.size());
            }
            local.truncate(offset);
            local.force(true);
        }
    }

    private static ByteString read(FileChannel local, long offset, long end) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(end - offset, 0, Archive.PIECE_BYTES));
        for (int count = 0; count >= 0 && bytes.hasRemaining(); ) {
            count = local.read(bytes, offset + bytes.position());
        }
        return UnsafeByteOperations.unsafeWrap(bytes.array(), 0, bytes.position());
    }
}
