package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.om.OmSettings;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.console.Ages;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.DeletionHold;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the backup of one OM group, and with the root's that of SCM. The constructor wires its components in
 * reading order.
 *
 * <p>Each log has its own thread, and so has the hold, so that copying a large checkpoint causes no gap.
 */
final class ServiceBackup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceBackup.class);
    private static final int THREADS = 5;
    private static final int INTERVALS_PER_RENEWAL = 10;
    private static final int RENEWALS_PER_LEASE = 3;
    private static final String CHECKPOINTS = "checkpoints";

    private final OpenParts parts = new OpenParts();
    private final Map<Group, LogCopier> logs = new EnumMap<>(Group.class);
    private final Map<Group, CheckpointCopier> checkpoints = new EnumMap<>(Group.class);
    private final Set<Group> toExpire = EnumSet.noneOf(Group.class);
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
    private final Subject subject;
    private final Duration interval;
    private final Duration checkpointInterval;
    private final Hold hold;
    private final Expiry expiry;
    private final PeriodicTasks tasks;

    /**
     * @param group the OM group's name
     * @param ofRoot empty for the root itself
     * @param othersMillis the earliest {@link #completeMillis} of the other groups, for which the root reports too
     * @param sharedMillis see {@link Expiry}
     */
    record Subject(
            String group,
            Supplier<List<String>> oms,
            Optional<BackupInfo> ofRoot,
            LongSupplier othersMillis,
            LongSupplier sharedMillis) {}

    /** Returns when this process has the backup's hold, and copies the logs. */
    ServiceBackup(Settings settings, Subject subject, Archive whole, Steps steps, Clock clock)
            throws InterruptedException {
        this.subject = subject;
        settings.check(BackupSettings.ALL);
        interval = settings.get(BackupSettings.INTERVAL);
        checkpointInterval = settings.get(BackupSettings.CHECKPOINT_INTERVAL);
        if (interval.isZero()) {
            throw ErrorCode.CONFIGURATION.failure("%s must be longer than 0", BackupSettings.INTERVAL.name());
        }
        Duration renewal = interval.multipliedBy(INTERVALS_PER_RENEWAL);
        try {
            Archive archive = whole.ofGroup(subject.group);
            ClusterCalls cluster = parts.add(new ClusterCalls(settings, subject.oms));
            toExpire.addAll(subject.ofRoot.isEmpty() ? List.of(Group.values()) : List.of(Group.OM));
            Map<Group, List<History>> histories = new EnumMap<>(Group.class);
            toExpire.forEach(group -> histories.put(group, archive.histories(group)));
            Optional<BackupInfo> stored = histories.values().stream()
                    .flatMap(ofGroup -> archive.findInfo(ofGroup).stream())
                    .findFirst();
            hold = new Hold(
                    cluster,
                    info(settings, archive, stored, statusOf(cluster)),
                    whole.toString(),
                    settings.get(BackupSettings.OVERDUE_AFTER),
                    renewal.multipliedBy(RENEWALS_PER_LEASE));
            parts.add(hold::finish);
            expiry = new Expiry(archive, hold, subject.sharedMillis);
            tasks = parts.add(new PeriodicTasks("backup", THREADS, clock, parts.add(new Metrics())));
            histories.forEach((group, ofGroup) -> {
                LogCopier log = new LogCopier(group, cluster, archive, hold, clock, ofGroup);
                logs.put(group, log);
                checkpoints.put(group, new CheckpointCopier(group, cluster, archive, hold, log, steps));
                repeat("log of " + group, interval, log::copy);
            });
            hold.acquire(steps);
            repeat("hold", renewal, this::report);
            checkpoints.values().forEach(CheckpointCopier::load);
        } catch (RuntimeException | InterruptedException e) {
            parts.close();
            throw e;
        }
    }

    /** Other OMs may have got the addresses of a group. */
    private BackupStatus statusOf(ClusterCalls cluster) {
        if (subject.ofRoot.isEmpty()) {
            return cluster.statusOfRoot();
        }
        BackupStatus status = cluster.status();
        if (status.getGroups().getFamily() != subject.ofRoot.get().getGroups().getFamily()
                || !status.getGroups().getName().equals(subject.group)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The OMs at %s are not group %s", String.join(",", subject.oms.get()), subject.group);
        }
        return status;
    }

    private BackupInfo info(Settings settings, Archive archive, Optional<BackupInfo> stored, BackupStatus status) {
        BackupInfo.Builder info = stored.map(BackupInfo::toBuilder)
                .orElseGet(() -> BackupInfo.newBuilder()
                        .setId(newId(archive, status))
                        .setClusterId(status.getClusterId())
                        .setOmService(status.getService()));
        Hold.requireSameService(info.build(), status);
        if (stored.isEmpty() || settings.isSet(BackupSettings.KEEP)) {
            info.setKeepMillis(settings.get(BackupSettings.KEEP).toMillis());
        }
        subject.ofRoot.ifPresent(root -> info.setId(root.getId()).setKeepMillis(root.getKeepMillis()));
        if (info.getKeepMillis() + checkpointInterval.toMillis() > status.getLongestHoldMillis()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "To keep %s, a backup needs deleted blocks for %s more, but OM holds them for at most %s. Keep less, or raise %s",
                    Ages.of(Duration.ofMillis(info.getKeepMillis())),
                    Ages.of(checkpointInterval),
                    Ages.of(Duration.ofMillis(status.getLongestHoldMillis())),
                    OmSettings.LONGEST_HOLD.name());
        }
        return info.setLongestHoldMillis(status.getLongestHoldMillis()).build();
    }

    /**
     * The same after a crash before the first checkpoint, which would otherwise leave a second hold. But never that of
     * a backup that was moved away from this place.
     */
    private static String newId(Archive archive, BackupStatus status) {
        Set<String> taken = status.getHoldsList().stream()
                .filter(hold -> hold.getBackedUpMillis() > 0)
                .map(DeletionHold::getId)
                .collect(Collectors.toSet());
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> archive.hash(ByteString.copyFromUtf8(status.getClusterId() + archive + number))
                        .substring(0, 12))
                .filter(id -> !taken.contains(id))
                .findFirst()
                .orElseThrow();
    }

    BackupInfo info() {
        return hold.info();
    }

    /** Returns when a file of the backup has all that {@link #info} had at the call. */
    void storeInfo() {
        hold.renew();
        Objects.requireNonNull(logs.get(Group.OM)).copy();
    }

    /** Keeps adding checkpoints and deleting old ones, until {@link #close}. */
    void keepCurrent(boolean beginFull) {
        AtomicBoolean full = new AtomicBoolean(beginFull);
        repeatRarely(CHECKPOINTS, () -> {
            update(full.get());
            full.set(false);
        });
    }

    /** Now, and then as often as the hold is renewed. */
    void repeatRarely(String name, Runnable work) {
        repeat(name, interval.multipliedBy(INTERVALS_PER_RENEWAL), work);
        tasks.trigger(name);
    }

    /**
     * Brings the backup up to date.
     *
     * @param full add checkpoints that share no file with the earlier ones
     * @return the time of the newest state that can be restored, in milliseconds
     */
    synchronized long update(boolean full) {
        try {
            copy(full);
        } catch (OzoneException e) {
            // The destination may be full, also of the pieces of files that this attempt has not completed.
            toExpire.addAll(checkpoints.keySet());
            try {
                expire();
            } catch (OzoneException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        expire();

        long millis = completeMillis();
        if (millis == 0) {
            throw ErrorCode.NOT_READY.failure(
                    "A log had a gap just now, so the backup needs another checkpoint; repeat the command");
        }
        noteProgress();
        return millis;
    }

    private void copy(boolean full) {
        copyLogs();
        checkpoints.forEach((group, copier) -> {
            if (full || copier.isDue(checkpointInterval)) {
                copier.copy(full);
                toExpire.add(group);
                LOG.info("The backup has a new checkpoint of {}{}", group, where());
            }
        });
    }

    /** In a full destination, the logs take precedence over a checkpoint that does not fit. */
    private void copyLogs() {
        try {
            logs.values().forEach(LogCopier::copy);
        } catch (OzoneException e) {
            try {
                if (e.code() == ErrorCode.IO_ERROR) {
                    checkpoints.values().forEach(CheckpointCopier::discardAttempts);
                }
            } catch (OzoneException second) {
                // A destination that is unreachable, and not full, keeps the attempts.
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private void expire() {
        for (Group group : List.copyOf(toExpire)) {
            expiry.run(group);
            toExpire.remove(group);
            report();
        }
    }

    /** The time up to which OM and SCM can be restored; 0 while one of them waits for a checkpoint. */
    long restorableMillis() {
        return checkpoints.values().stream()
                .mapToLong(CheckpointCopier::restorableMillis)
                .min()
                .orElse(0);
    }

    /** As {@link Backup#completeMillis}. */
    long completeMillis() {
        long caughtUp = logs.values().stream()
                .mapToLong(LogCopier::caughtUpMillis)
                .min()
                .orElse(0);
        return Math.min(caughtUp, restorableMillis());
    }

    /** For the next renewal of the hold. */
    void noteProgress() {
        hold.backedUp(Math.min(completeMillis(), subject.othersMillis.getAsLong()));
    }

    private void report() {
        noteProgress();
        hold.renew();
    }

    /** A backup outlives outages of the cluster and of its destination. OM reports when it is overdue. */
    private void repeat(String name, Duration every, Runnable work) {
        tasks.add(name, every, () -> {
            try {
                work.run();
                if (lastFailures.remove(name) != null) {
                    LOG.info("The backup's task '{}'{} works again", name, where());
                }
            } catch (OzoneException e) {
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(lastFailures.put(name, reason))) {
                    LOG.warn("The backup's task '{}'{} has failed, and is repeated: {}", name, where(), reason);
                }
            }
        });
    }

    private String where() {
        return subject.ofRoot.isEmpty() ? "" : " in group " + subject.group;
    }

    @Override
    public void close() {
        parts.close();
    }
}
