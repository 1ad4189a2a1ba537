package io.ozone.om;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.time.Clock;
import io.ozone.om.background.BlockLeaseCleanup;
import io.ozone.om.background.DirectoryDeletion;
import io.ozone.om.background.FollowerExpiry;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.HoldExpiry;
import io.ozone.om.background.KeyDeletion;
import io.ozone.om.background.LifecycleExpiry;
import io.ozone.om.background.OpenKeyCleanup;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.RewritePasses;
import io.ozone.om.background.ScheduledSnapshots;
import io.ozone.om.background.SettledKeyCleanup;
import io.ozone.om.background.SnapshotDeletion;
import io.ozone.om.background.SnapshotRestores;
import io.ozone.om.background.SparseSweep;
import io.ozone.om.background.TaskRuns;
import io.ozone.om.background.TokenCleanup;
import io.ozone.om.background.TrashEmptier;
import io.ozone.om.background.UploadCleanup;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.notification.NotificationCleanup;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.rewrite.Targets;
import io.ozone.raft.GroupClock;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.admin.GroupCalls;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.RewriteConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** OM's periodic background tasks and their intervals. Every OM schedules them; most do nothing unless it leads. */
final class OmTasks {
    static final String KEY_DELETION = "key-deletion";
    static final String HOLD_EXPIRY = "hold-expiry";
    static final String OPEN_KEY_CLEANUP = "open-key-cleanup";
    static final String LEASE_CLEANUP = "lease-cleanup";
    static final String UPLOAD_CLEANUP = "upload-cleanup";
    static final String LIFECYCLE_EXPIRY = "lifecycle-expiry";
    static final String TOKEN_CLEANUP = "token-cleanup";
    static final String NOTIFICATION_CLEANUP = "notification-cleanup";
    static final String TRASH_EMPTIER = "trash-emptier";
    static final String DUE_TASKS = "due-tasks";
    static final String GROUP_CLOCK = "group-clock";
    static final String DIRECTORY_DELETION = "directory-deletion";
    static final String SNAPSHOT_DELETION = "snapshot-deletion";
    static final String SNAPSHOT_RESTORE = "snapshot-restore";
    static final String SETTLED_KEY_CLEANUP = "settled-key-cleanup";
    static final String FOLLOWER_EXPIRY = "follower-expiry";
    static final String SNAPSHOT_SCHEDULE = "snapshot-schedule";
    static final String REWRITE_PASSES = "rewrite-passes";
    static final String SPARSE_SWEEP = "sparse-sweep";

    /** Lifecycles count days, so this excludes only hosts whose clock nobody synchronises. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    private static final Duration NOTIFICATION_CLEANUP_INTERVAL = Duration.ofMinutes(1);
    private static final Duration DIRECTORY_DELETION_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SNAPSHOT_SCHEDULE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration GROUP_CLOCK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SETTLED_CLOCK_INTERVAL = Duration.ofSeconds(10);

    private final PeriodicTasks tasks;
    private final RaftNode<?, ?> node;
    private final GroupCalls group;
    private final GroupClock clock;
    private final ScmCalls scm;
    private final Proposals proposals;
    private final Set<String> keptTargets;
    private final List<TaskRuns> remembered = new ArrayList<>();

    /** @param clock is updated every few seconds with the clocks of the other OMs */
    OmTasks(
            PeriodicTasks tasks,
            RaftNode<?, ?> node,
            GroupCalls group,
            GroupClock clock,
            ScmCalls scm,
            Proposals proposals,
            Set<String> keptTargets) {
        this.tasks = tasks;
        this.node = node;
        this.group = group;
        this.clock = clock;
        this.scm = scm;
        this.proposals = proposals;
        this.keptTargets = keptTargets;
    }

    void schedule(Settings settings, FileRecovery recovery, Executor listThreads, Metrics metrics) {
        GroupTime time = new GroupTime(
                Clock.SYSTEM, () -> group.majorityConfirmsTime(Clock.SYSTEM, node.peers(), CLOCK_TOLERANCE));
        KeyDeletion deletion = new KeyDeletion(
                proposals,
                scm,
                clock::millis,
                settings.get(OmSettings.UNUSED_BLOCK_DELAY),
                settings.get(OmSettings.KEY_DELETION_LIMIT));
        deletion.describe(metrics);
        tasks.add(KEY_DELETION, settings.get(OmSettings.KEY_DELETION_INTERVAL), deletion);
        HoldExpiry holds = new HoldExpiry(proposals, time, settings.get(OmSettings.LONGEST_HOLD));
        holds.describe(metrics, clock::millis);
        tasks.add(HOLD_EXPIRY, settings.get(OmSettings.KEY_DELETION_INTERVAL), holds);
        MirrorGauges.describe(metrics, proposals, clock::millis);
        Duration lease = settings.get(OmSettings.BLOCK_LEASE_EXPIRE);
        tasks.add(
                LEASE_CLEANUP,
                lease,
                new BlockLeaseCleanup(proposals, clock::millis, lease, settings.get(OmSettings.REWRITE_LEASE)));
        long leastStriped = settings.get(OmSettings.LEAST_STRIPED);
        tasks.add(
                REWRITE_PASSES,
                DIRECTORY_DELETION_INTERVAL,
                new RewritePasses(
                        proposals,
                        clock::millis,
                        OmSettings.defaultReplication(settings),
                        leastStriped,
                        target -> holds(scm, cluster -> Targets.isWritable(target, cluster))));
        add(
                new TaskRuns(proposals, time, SPARSE_SWEEP, settings.get(OmSettings.SWEEP_INTERVAL)),
                runs -> new SparseSweep(proposals, scm));
        tasks.add(DIRECTORY_DELETION, DIRECTORY_DELETION_INTERVAL, new DirectoryDeletion(proposals));
        tasks.add(SNAPSHOT_DELETION, DIRECTORY_DELETION_INTERVAL, new SnapshotDeletion(proposals));
        tasks.add(SETTLED_KEY_CLEANUP, DIRECTORY_DELETION_INTERVAL, new SettledKeyCleanup(proposals));
        tasks.add(SNAPSHOT_RESTORE, DIRECTORY_DELETION_INTERVAL, new SnapshotRestores(proposals));
        tasks.add(
                SNAPSHOT_SCHEDULE,
                SNAPSHOT_SCHEDULE_INTERVAL,
                new ScheduledSnapshots(
                        proposals, command -> recovery.withSyncedEnds(command, listThreads), clock::millis));
        tasks.add(
                FOLLOWER_EXPIRY,
                SNAPSHOT_SCHEDULE_INTERVAL,
                new FollowerExpiry(proposals, clock::millis, settings.get(OmSettings.MIRROR_HELD_LIMIT)));
        add(
                new TaskRuns(proposals, time, OPEN_KEY_CLEANUP, settings.get(OmSettings.OPEN_KEY_CLEANUP_INTERVAL)),
                runs -> new OpenKeyCleanup(
                        proposals,
                        recovery,
                        time,
                        settings.get(OmSettings.OPEN_KEY_EXPIRE),
                        settings.get(OmSettings.OPEN_KEY_CLEANUP_LIMIT),
                        runs));
        add(
                new TaskRuns(proposals, time, UPLOAD_CLEANUP, settings.get(OmSettings.UPLOAD_CLEANUP_INTERVAL)),
                runs -> new UploadCleanup(proposals, time, settings.get(OmSettings.UPLOAD_EXPIRE), runs));
        add(
                new TaskRuns(proposals, time, TOKEN_CLEANUP, settings.get(TokenSettings.CLEANUP_INTERVAL)),
                runs -> new TokenCleanup(proposals, time, runs));
        tasks.add(
                GROUP_CLOCK,
                () -> clock.isSettled() ? SETTLED_CLOCK_INTERVAL : GROUP_CLOCK_INTERVAL,
                this::updateClock);
        tasks.trigger(GROUP_CLOCK);
        tasks.add(NOTIFICATION_CLEANUP, NOTIFICATION_CLEANUP_INTERVAL, new NotificationCleanup(proposals, keptTargets));
        double trashMinutes = settings.get(OmSettings.TRASH_INTERVAL);
        if (trashMinutes > 0) {
            double checkpoint = settings.get(OmSettings.TRASH_CHECKPOINT_INTERVAL);
            add(
                    new TaskRuns(
                            proposals,
                            time,
                            TRASH_EMPTIER,
                            minutes(checkpoint > 0 ? Math.min(checkpoint, trashMinutes) : trashMinutes)),
                    runs -> new TrashEmptier(proposals, time, minutes(trashMinutes), runs));
        }
        if (settings.get(OmSettings.LIFECYCLE_ENABLED)) {
            Supplier<Replication> code = InfrequentAccess.code(
                    settings, () -> scm.rewriteConditions().join().getDatanodes());
            add(
                    new TaskRuns(proposals, time, LIFECYCLE_EXPIRY, settings.get(OmSettings.LIFECYCLE_INTERVAL)),
                    runs -> new LifecycleExpiry(
                            proposals,
                            time,
                            settings.get(OmSettings.LIFECYCLE_BATCH),
                            runs,
                            () -> toInfrequentAccess(code, scm, leastStriped)));
        }
        tasks.add(DUE_TASKS, TaskRuns.CHECK_INTERVAL, this::triggerDue);
    }

    private void add(TaskRuns runs, Function<TaskRuns, PeriodicTasks.Task> create) {
        PeriodicTasks.Task task = create.apply(runs);
        if (runs.interval().compareTo(TaskRuns.CHECK_INTERVAL) <= 0) {
            tasks.add(runs.name(), runs.interval(), task);
        } else {
            tasks.add(runs.name(), runs.interval(), () -> runs.run(task));
            remembered.add(runs);
        }
    }

    /** Empty while the cluster is too small for the code, or SCM can't tell. Quotas would count a false saving. */
    private static Optional<Conversion> toInfrequentAccess(
            Supplier<Replication> code, ScmCalls scm, long leastStriped) {
        try {
            return Optional.of(new Conversion(code.get(), leastStriped))
                    .filter(conversion -> holds(
                            scm,
                            cluster -> Targets.findRefusal(conversion.target(), cluster)
                                    .isEmpty()));
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    /** False while SCM does not answer, which the rewriter's status then reports. */
    private static boolean holds(ScmCalls scm, Predicate<RewriteConditions> test) {
        return scm.rewriteConditions()
                .thenApply(test::test)
                .exceptionally(failure -> false)
                .join();
    }

    private void triggerDue() {
        remembered.stream()
                .filter(runs -> runs.isDue(clock.millis()))
                .map(TaskRuns::name)
                .forEach(tasks::trigger);
    }

    private static Duration minutes(double minutes) {
        return Duration.ofMillis(Math.max(1, Math.round(minutes * 60_000)));
    }

    private void updateClock() {
        List<Peer> members = node.peers();
        clock.update(() -> group.clocksOf(members), members.size());
    }
}
