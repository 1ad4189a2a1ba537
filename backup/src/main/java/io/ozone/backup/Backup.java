package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.om.home.Homes;
import io.ozone.server.OpenParts;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.ReleaseHoldCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes a backup of SCM and of all OM groups. Each group has its own hold and threads, so one that is down delays no
 * other.
 */
public final class Backup implements AutoCloseable {
    private final Settings settings;
    private final Archive archive;
    private final Steps steps;
    private final Clock clock;
    private final Map<String, ServiceBackup> others = new ConcurrentHashMap<>();

    /** Null while it starts. */
    private volatile @Nullable ServiceBackup root;

    private volatile boolean closed;

    /** Returns when this process has the backup's hold, and copies the logs. */
    public Backup(Settings settings, Archive archive, Steps steps) throws InterruptedException {
        this(settings, archive, steps, Clock.SYSTEM);
    }

    Backup(Settings settings, Archive archive, Steps steps, Clock clock) throws InterruptedException {
        this.settings = settings;
        this.archive = archive;
        this.steps = steps;
        this.clock = clock;
        ServiceBackup.Subject subject = new ServiceBackup.Subject(
                Homes.ROOT,
                settings.follow(OmEndpoints::namedOrLocal),
                Optional.empty(),
                () -> root == null ? 0 : earliestOfOthers(ServiceBackup::completeMillis),
                this::sharedMillis);
        root = new ServiceBackup(settings, subject, archive, steps, clock);
    }

    /** Deletes the holds of a stopped backup. The root's goes last, so that a failed command can be repeated. */
    public static void release(Settings settings, String id) {
        try (OpenParts parts = new OpenParts()) {
            ClusterCalls root = parts.add(new ClusterCalls(settings));
            BackupStatus status = root.statusOfRoot();
            List<ClusterCalls> holders = new ArrayList<>();
            for (OmGroup group : status.getGroups().getOthersList()) {
                ClusterCalls other = parts.add(new ClusterCalls(settings, group::getAddressesList));
                if (hasHold(other, group, id)) {
                    holders.add(other);
                }
            }
            // The root refuses while a process writes the backup, which may have lost only another group's lease.
            boolean isWritten = status.getHoldsList().stream()
                    .anyMatch(hold -> hold.getId().equals(id) && hold.getWriterUntilMillis() > status.getTimeMillis());
            holders.add(isWritten ? 0 : holders.size(), root);
            holders.forEach(holder -> holder.om(stub ->
                    stub.releaseHold(ReleaseHoldCommand.newBuilder().setId(id).build())));
        }
    }

    /** A group that has never had a bucket holds no block, so it need not answer. */
    private static boolean hasHold(ClusterCalls calls, OmGroup group, String id) {
        try {
            return calls.status().getHoldsList().stream()
                    .anyMatch(hold -> hold.getId().equals(id));
        } catch (OzoneException e) {
            if (group.getUsed()) {
                throw e.code()
                        .failure(
                                "No hold is released, because OM group %s does not answer: %s",
                                group.getName(), e.getMessage());
            }
            return false;
        }
    }

    private ServiceBackup root() {
        return Optional.ofNullable(root).orElseThrow();
    }

    /** Keeps adding checkpoints and deleting old ones, until {@link #close}. */
    public void keepCurrent(boolean beginFull) {
        root().keepCurrent(beginFull);
        root().repeatRarely(
                        "new groups",
                        () -> forEachOther(group -> {
                            if (!others.containsKey(group)) {
                                begin(group).keepCurrent(beginFull);
                            }
                        }));
    }

    /**
     * Brings the backup up to date.
     *
     * @param full add checkpoints that share no file with the earlier ones
     * @return the time of the newest state that can be restored, in milliseconds
     */
    public synchronized long update(boolean full) {
        long millis = root().update(full);
        forEachOther(group -> Optional.ofNullable(others.get(group))
                .orElseGet(() -> begin(group))
                .update(full));
        root().noteProgress();
        return Math.min(millis, earliestOfOthers(ServiceBackup::completeMillis));
    }

    /** A failure is thrown after the last group. */
    private void forEachOther(Consumer<String> work) {
        List<OzoneException> failures = new ArrayList<>();
        for (String group : Archive.otherGroups(root().info())) {
            try {
                work.accept(group);
            } catch (OzoneException e) {
                failures.add(new OzoneException(e.code(), "In OM group " + group + ": " + e.getMessage(), e));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private ServiceBackup begin(String group) {
        // The group gets buckets after its first checkpoint, and a restored root must then know of it.
        root().storeInfo();
        ServiceBackup.Subject subject = new ServiceBackup.Subject(
                group,
                () -> Homes.findGroup(root().info().getGroups(), group)
                        .orElseThrow()
                        .getAddressesList(),
                Optional.of(root().info()),
                () -> Long.MAX_VALUE,
                this::sharedMillis);
        try {
            others.put(group, new ServiceBackup(settings, subject, archive, steps, clock));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopped();
        }
        if (closed) {
            closeOthers();
        }
        return Optional.ofNullable(others.get(group)).orElseThrow(Backup::stopped);
    }

    private static OzoneException stopped() {
        return ErrorCode.NOT_READY.failure("The backup was stopped");
    }

    /**
     * By the files, because a full destination needs its expiry before any group is current again. A group that has
     * never had a bucket fits any time of the others.
     */
    private long sharedMillis() {
        List<String> used = root().info().getGroups().getOthersList().stream()
                .filter(OmGroup::getUsed)
                .map(OmGroup::getName)
                .toList();
        return used.isEmpty()
                ? Long.MAX_VALUE
                : used.stream().mapToLong(this::storedMillis).reduce(storedMillis(Homes.ROOT), Math::min);
    }

    /** A group without a checkpoint has no time to keep. If its files can't be listed, all times are kept. */
    private long storedMillis(String group) {
        try {
            return archive.ofGroup(group).histories(Group.OM).stream()
                    .filter(history -> !history.checkpoints().isEmpty())
                    .mapToLong(History::endMillis)
                    .max()
                    .orElse(Long.MAX_VALUE);
        } catch (OzoneException e) {
            return 0;
        }
    }

    /** 0 while a group has no backup. */
    private long earliestOfOthers(ToLongFunction<ServiceBackup> millis) {
        return Archive.otherGroups(root().info()).stream()
                .map(others::get)
                .mapToLong(backup -> backup == null ? 0 : millis.applyAsLong(backup))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The time up to which all groups can be restored; 0 while one of them waits for a checkpoint. */
    public long restorableMillis() {
        return Math.min(root().restorableMillis(), earliestOfOthers(ServiceBackup::restorableMillis));
    }

    /**
     * The backup has all that was acknowledged before this time. {@link #restorableMillis} alone does not show that,
     * because a group's time stands still in the future after its clocks were ahead.
     */
    public long completeMillis() {
        return Math.min(root().completeMillis(), earliestOfOthers(ServiceBackup::completeMillis));
    }

    private void closeOthers() {
        try (OpenParts parts = new OpenParts()) {
            List.copyOf(others.keySet())
                    .forEach(group -> Optional.ofNullable(others.remove(group)).ifPresent(parts::add));
        }
    }

    /** The root's hold is given back last, because the next process begins with it. */
    @Override
    public void close() {
        closed = true;
        try (ServiceBackup _ = root()) {
            closeOthers();
        }
    }
}
