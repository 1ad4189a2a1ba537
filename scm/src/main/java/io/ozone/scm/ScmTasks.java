package io.ozone.scm;

import com.google.common.collect.Comparators;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.background.PipelineReconciler;
import io.ozone.scm.balance.Balancer;
import io.ozone.scm.block.OpenContainers;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.Repairs;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Racks;
import io.ozone.server.PeriodicTasks;
import java.time.Duration;
import java.util.List;

/**
 * Schedules SCM's background tasks. Each runs after an interval, and at once when a report changes what it acts on. All
 * run on one thread, so they need no locks between them.
 */
record ScmTasks(Settings settings, PeriodicTasks tasks, LeaderGate gate, BlockSpace space, CommandQueues commands) {
    static final String PIPELINES = "pipelines";
    static final String CONTAINERS = "containers";
    static final String DELETION = "deletion";
    static final String REPAIR = "repair";
    static final String HEARTBEATS = "heartbeats";
    static final String RACKS = "racks";
    private static final Duration RACKS_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SHORTEST_EXPIRY = Duration.ofMillis(100);
    private static final Duration LONGEST_EXPIRY = Duration.ofSeconds(1);

    void expireHeartbeats(Nodes nodes) {
        Duration fifth = settings.get(ScmSettings.HEARTBEAT_INTERVAL).dividedBy(5);
        tasks.add(HEARTBEATS, Comparators.min(Comparators.max(fifth, SHORTEST_EXPIRY), LONGEST_EXPIRY), () -> {
            nodes.tick();
            commands.expire();
        });
    }

    void reconcilePipelines(PipelineReconciler pipelines, SafeMode safeMode) {
        addForLeader(PIPELINES, ScmSettings.NODE_CHECK_INTERVAL, () -> {
            safeMode.evaluate();
            wakeAfterTransitions(CONTAINERS, pipelines::run);
            safeMode.evaluate();
        });
    }

    void closeContainers(ContainerCloser closer, OpenContainers open) {
        addForLeader(
                CONTAINERS,
                ScmSettings.NODE_CHECK_INTERVAL,
                () -> wakeAfterTransitions(PIPELINES, () -> {
                    closer.run();
                    open.fill();
                }));
    }

    void repair(Repairs repairs, RepairStart start, Balancer balancer) {
        addForLeader(REPAIR, ScmSettings.NODE_CHECK_INTERVAL, () -> {
            repairs.datanodes.run();
            boolean more = repairs.containers.run(start.isOpen());
            repairs.service.run();
            balancer.run();
            if (more) {
                tasks.trigger(REPAIR);
            }
        });
    }

    void deleteBlocks(BlockDeletion deletion, SafeMode safeMode) {
        addForLeader(DELETION, ScmSettings.BLOCK_DELETING_INTERVAL, () -> {
            if (!safeMode.isUnconfirmed() && deletion.run()) {
                tasks.trigger(DELETION);
            }
        });
    }

    /** On another thread than the other tasks, because a script can be slow. Followers look racks up, too. */
    void lookUpRacks(PeriodicTasks lookups, Racks racks) {
        lookups.add(RACKS, RACKS_INTERVAL, () -> {
            if (racks.run()) {
                runSoon(tasks);
            }
        });
    }

    static void runSoon(PeriodicTasks tasks) {
        List.of(PIPELINES, CONTAINERS, REPAIR, DELETION).forEach(tasks::trigger);
    }

    private void wakeAfterTransitions(String task, Runnable work) {
        int inTransition = space.inTransition().size();
        work.run();
        if (space.inTransition().size() != inTransition) {
            tasks.trigger(task);
        }
    }

    /** Only the leader sends commands to datanodes. */
    private void addForLeader(String name, Setting<Duration> interval, Runnable work) {
        tasks.add(name, settings.get(interval), () -> {
            if (gate.isOpen()) {
                try {
                    work.run();
                } finally {
                    commands.deliver();
                }
            }
        });
    }
}
