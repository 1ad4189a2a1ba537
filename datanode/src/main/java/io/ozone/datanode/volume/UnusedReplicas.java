package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, beside the datanode's identity, of which containers each disk keeps an unused replica. SCM does not miss
 * these when the disk is gone. Each such disk has a file, named by its storage id, with one container id in a line.
 */
@NullMarked
public final class UnusedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedReplicas.class);

    private final Path directory;

    UnusedReplicas(Path directory) {
        this.directory = directory;
    }

    /** A failure is only logged, so that a datanode with a full disk works. The next change or start tries again. */
    public void record(Volume volume, List<Long> containerIds) {
        Path file = directory.resolve(volume.storageId());
        try {
            // A disk that has failed at the start has not shown all its replicas.
            Stream<Long> earlier = volume.isFailed() ? parse(file).stream() : Stream.empty();
            String text = Stream.concat(earlier, containerIds.stream())
                    .distinct()
                    .map(id -> id + "\n")
                    .collect(Collectors.joining());
            if (text.isEmpty()) {
                forget(volume.storageId());
            } else {
                DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            LOG.warn("{} can't be written, so a loss of the unused replicas on {} may go unnoticed", file, volume, e);
        }
    }

    /** @throws io.ozone.common.error.OzoneException IO_ERROR when the record exists and can't be read */
    List<Long> read(String storageId) {
        Path file = directory.resolve(storageId);
        try {
            return parse(file);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "%s can't be read (%s). It names the containers of which the lost disk may hold blocks. Make it"
                            + " readable, or delete it to give these blocks up",
                    file, IoReason.of(e));
        }
    }

    private static List<Long> parse(Path file) throws IOException {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                    .map(Long::valueOf)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (NumberFormatException e) {
            throw new IOException("a line is no container id", e);
        }
    }

    void forget(String storageId) throws IOException {
        if (Files.deleteIfExists(directory.resolve(storageId))) {
            DurableFiles.syncDirectory(directory);
        }
    }
}
