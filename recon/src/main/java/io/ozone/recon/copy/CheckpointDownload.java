package io.ozone.recon.copy;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.server.DurableFiles;
import io.ozone.wire.raft.CheckpointFile;
import io.ozone.wire.raft.CheckpointFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Fetches the files of a checkpoint to stable storage, except for those that an interrupted download has left. Until
 * all are here, each synced table file has its identity in its name. The next checkpoint of the same OM shares most of
 * these files. Another OM has other files with the same names, but with other identities.
 */
@NullMarked
final class CheckpointDownload {
    private static final Pattern FILE_NAME = Pattern.compile("\\w[\\w.-]*");

    private final OmFeed feed;
    private final CheckpointFiles checkpoint;
    private final Path target;
    private final Backlog backlog;
    private final Consumer<String> progress;
    private final long totalBytes;
    private long fetchedBytes;

    /** @param progress told how far it is */
    CheckpointDownload(
            OmFeed feed, CheckpointFiles checkpoint, Path target, Backlog backlog, Consumer<String> progress) {
        this.feed = feed;
        this.checkpoint = checkpoint;
        this.target = target;
        this.backlog = backlog;
        this.progress = progress;
        this.totalBytes = bytesOf(checkpoint.getFilesList());
    }

    void run() throws IOException, OmFeed.UnavailableException {
        PrivateDirectories.create(target);
        List<CheckpointFile> missing = dropAllButReusable();
        fetchedBytes = totalBytes - bytesOf(missing);
        requireSpace();
        for (CheckpointFile file : missing) {
            fetch(file);
            Files.move(target.resolve(file.getName()), whenFetched(file));
        }
        for (CheckpointFile file : checkpoint.getFilesList()) {
            Files.move(whenFetched(file), target.resolve(file.getName()));
        }
        DurableFiles.syncDirectory(target);
    }

    /** Returns the files that must be fetched. */
    private List<CheckpointFile> dropAllButReusable() throws IOException {
        Set<Path> unwanted = new HashSet<>(StoreFiles.children(target));
        List<CheckpointFile> missing = new ArrayList<>();
        for (CheckpointFile file : checkpoint.getFilesList()) {
            if (!FILE_NAME.matcher(file.getName()).matches()) {
                throw new IOException("OM's checkpoint has a file '" + file.getName() + "', which no store has");
            }
            if (file.getIdentity() == 0 || !unwanted.remove(whenFetched(file))) {
                missing.add(file);
            }
        }
        for (Path file : unwanted) {
            StoreFiles.delete(file);
        }
        return missing;
    }

    private Path whenFetched(CheckpointFile file) {
        return target.resolve(file.getName() + "@" + Long.toHexString(file.getIdentity()));
    }

    private void fetch(CheckpointFile file) throws IOException, OmFeed.UnavailableException {
        try (FileOutputStream out =
                new FileOutputStream(target.resolve(file.getName()).toFile())) {
            for (long offset = 0; offset < file.getLength(); ) {
                progress.accept("Recon is fetching the namespace: %s of %s"
                        .formatted(Units.formatSize(fetchedBytes), Units.formatSize(totalBytes)));
                ByteString data = feed.read(checkpoint.getId(), file.getName(), offset);
                if (data.isEmpty()) {
                    throw new IOException("File " + file.getName() + " of OM's checkpoint ends at byte " + offset);
                }
                data.writeTo(out);
                offset += data.size();
                fetchedBytes += data.size();
                backlog.extend();
            }
            out.getFD().sync();
        }
    }

    private static long bytesOf(List<CheckpointFile> files) {
        return files.stream().mapToLong(CheckpointFile::getLength).sum();
    }

    /** The sums take about as much again, and other daemons may have their logs on this disk. */
    private void requireSpace() {
        long free = target.toFile().getUsableSpace() + fetchedBytes;
        if (free < 2 * totalBytes) {
            throw ErrorCode.DISK_OUT_OF_SPACE.failure(
                    "A copy of the namespace needs %s in %s, where %s are free",
                    Units.formatSize(2 * totalBytes), target.getParent(), Units.formatSize(free));
        }
    }
}
