package io.ozone.cluster;

import io.ozone.common.time.Background;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs a log that grows fast in small steps. The kernel would write half a minute of lines at once, and the writes of
 * clients to the same disk would wait for that.
 */
@NullMarked
final class LogWriteBack {
    static final int STEP_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(LogWriteBack.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Path log;
    private long syncedBytes;

    LogWriteBack(Path log) {
        this.log = log;
    }

    /** Runs until the process ends. */
    void start() {
        Background.shared().repetition(INTERVAL, this::syncIfGrown).start(INTERVAL);
    }

    /** Returns whether it has synced the file. */
    boolean syncIfGrown() {
        long bytes = log.toFile().length();
        if (bytes < syncedBytes) {
            // A new file has taken the name.
            syncedBytes = 0;
        }
        if (bytes - syncedBytes < STEP_BYTES) {
            return false;
        }
        syncedBytes = bytes;
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.APPEND)) {
            file.force(false);
            return true;
        } catch (NoSuchFileException e) {
            // It is being rotated.
            return false;
        } catch (IOException e) {
            LOG.warn("{} was not synced, and may lack lines; check its disk: {}", log, e.toString());
            return false;
        }
    }
}
