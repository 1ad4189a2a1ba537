package io.ozone.backup;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.ozone.backup.History.CheckpointName;
import io.ozone.server.DurableFiles;
import io.ozone.wire.backup.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Exists in a store while that is a complete checkpoint plus only entries of its log. The store knows its last entry,
 * so a replay can continue there, unless it must stop earlier than the interrupted one.
 */
final class ReplayMark {
    private final Path directory;
    private final Path file;
    private final String checkpoint;

    ReplayMark(Path directory, Archive archive, CheckpointName name, Manifest manifest) {
        this.directory = directory;
        file = directory.resolve("replaying");
        checkpoint = archive.hash(ByteString.copyFromUtf8(name.toString()).concat(manifest.toByteString())) + " ";
    }

    boolean allows(long untilMillis) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        Long earlier = text.startsWith(checkpoint) ? Longs.tryParse(text.substring(checkpoint.length())) : null;
        return earlier != null && earlier <= untilMillis;
    }

    void write(long untilMillis) throws IOException {
        DurableFiles.replace(file, (checkpoint + untilMillis).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Called before anything but the log changes the store. */
    void delete() throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFiles.syncDirectory(directory);
        }
    }
}
