package io.ozone.cluster.node;

import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.ClusterCalls;
import io.ozone.backup.Group;
import io.ozone.backup.Steps;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.om.BackupStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the backup in a peer. All peers may do so with one destination: the backup's hold lets one of them write, and
 * the others wait until it stops. A failure is only logged, because the status reports an overdue backup.
 */
final class NodeBackup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBackup.class);
    private static final Duration TIME_TO_BEGIN = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofSeconds(20);
    private static final Duration STOPPING = Duration.ofSeconds(10);

    private final Settings settings;
    private final Supplier<Archive> destination;
    private final String name;
    private final long startNanos = System.nanoTime();
    private final Thread thread;

    /**
     * @param name of the destination, as in the backup's hold
     * @param destination opens the backup's files; it may fail for as long as they are unreachable
     */
    NodeBackup(Settings settings, String name, Supplier<Archive> destination) {
        this.name = name;
        this.settings = settings;
        this.destination = destination;
        thread = DaemonThreads.factory("node-backup").newThread(this::run);
        thread.start();
    }

    /** The destination, once the backup has had time to begin. An attempt may also hang, and then logs nothing. */
    Optional<String> due() {
        return Optional.of(name).filter(any -> System.nanoTime() - startNanos > TIME_TO_BEGIN.toNanos());
    }

    private void run() {
        String lastFailure = "";
        try {
            while (true) {
                try (Archive archive = destination.get()) {
                    writeIfFree(archive);
                } catch (RuntimeException e) {
                    if (!lastFailure.equals(String.valueOf(e.getMessage())) && !thread.isInterrupted()) {
                        lastFailure = String.valueOf(e.getMessage());
                        LOG.warn("This node does not write the backup now: {}", lastFailure);
                    }
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // close() was called
        }
    }

    private void writeIfFree(Archive archive) throws InterruptedException {
        if (isWritten(archive)) {
            return;
        }
        try (Backup backup = new Backup(settings, archive, Steps.QUIET)) {
            LOG.info("This node writes the backup in {}", archive);
            backup.keepCurrent(false);
            thread.join();
        }
    }

    private boolean isWritten(Archive archive) {
        try (ClusterCalls cluster = new ClusterCalls(settings)) {
            BackupStatus status = cluster.status();
            Optional<BackupInfo> info = archive.findInfo(archive.histories(Group.OM));
            if (info.isEmpty()) {
                requireNoEarlierBackup(archive, status);
            }
            return status.getHoldsList().stream()
                    .anyMatch(hold -> info.map(BackupInfo::getId).equals(Optional.of(hold.getId()))
                            && hold.getWriterUntilMillis() > status.getTimeMillis());
        }
    }

    /** A second backup would fill the disk below a mount point, and later write into the first without its hold. */
    private static void requireNoEarlierBackup(Archive archive, BackupStatus status) {
        status.getHoldsList().stream()
                .filter(hold ->
                        hold.getBackedUpMillis() > 0 && hold.getDestination().equals(archive.toString()))
                .findAny()
                .ifPresent(hold -> {
                    throw ErrorCode.CONFIGURATION.failure(
                            "%s is empty here, although a backup was written there. Mount the directory that all peers"
                                    + " share. If that backup is lost, run 'ozone backup release %s'",
                            archive, hold.getId());
                });
    }

    /** Waits briefly, so that the hold is handed back while this node's OM still runs. */
    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join(STOPPING.toMillis());
    }
}
