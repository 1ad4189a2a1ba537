package io.ozone.scm;

import io.ozone.common.settings.Settings;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.background.PipelineReconciler;
import io.ozone.scm.balance.Balancer;
import io.ozone.scm.block.OpenContainers;
import io.ozone.scm.node.Changes;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.Repairs;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.service.AdminService;
import io.ozone.scm.service.DatanodeService;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Racks;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.scm.Heartbeat;
import java.time.Duration;

/**
 * SCM's background tasks. Each runs after an interval, and at once when a report changes what it acts on. All run on
 * one thread, so they need no locks between them.
 */
final class ScmTasks implements DatanodeService.Reports, AdminService.Background {
    static final String PIPELINES = "pipelines";
    static final String CONTAINERS = "containers";
    static final String DELETION = "deletion";
    static final String REPAIR = "repair";
    static final String HEARTBEATS = "heartbeats";
    static final String RACKS = "racks";
    private static final Duration RACKS_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SHORTEST_EXPIRY = Duration.ofMillis(100);
    private static final Duration LONGEST_EXPIRY = Duration.ofSeconds(1);

    private final PeriodicTasks tasks;
    private final LeaderGate gate;
    private final BlockSpace space;
    private final Nodes nodes;
    private final SafeMode safeMode;
    private final PipelineReconciler pipelines;
    private final ContainerCloser containers;
    private final OpenContainers openContainers;
    private final BlockDeletion deletion;
    private final Repairs repairs;
    private final Balancer balancer;
    private final RepairStart repairStart;
    private final CommandQueues commands;

    ScmTasks(
            PeriodicTasks tasks,
            LeaderGate gate,
            BlockSpace space,
            Nodes nodes,
            SafeMode safeMode,
            PipelineReconciler pipelines,
            ContainerCloser containers,
            OpenContainers openContainers,
            BlockDeletion deletion,
            Repairs repairs,
            Balancer balancer,
            RepairStart repairStart,
            CommandQueues commands) {
        this.tasks = tasks;
        this.gate = gate;
        this.space = space;
        this.nodes = nodes;
        this.safeMode = safeMode;
        this.pipelines = pipelines;
        this.containers = containers;
        this.openContainers = openContainers;
        this.deletion = deletion;
        this.repairs = repairs;
        this.balancer = balancer;
        this.repairStart = repairStart;
        this.commands = commands;
    }

    void schedule(Settings settings) {
        Duration check = settings.get(ScmSettings.NODE_CHECK_INTERVAL);
        Duration expiry = settings.get(ScmSettings.HEARTBEAT_INTERVAL).dividedBy(5);
        expiry = expiry.compareTo(SHORTEST_EXPIRY) < 0 ? SHORTEST_EXPIRY : expiry;
        expiry = expiry.compareTo(LONGEST_EXPIRY) > 0 ? LONGEST_EXPIRY : expiry;
        tasks.add(HEARTBEATS, expiry, () -> {
            nodes.tick();
            commands.expire();
        });
        tasks.add(PIPELINES, check, () -> asLeader(this::reconcilePipelines));
        tasks.add(CONTAINERS, check, () -> asLeader(this::closeContainers));
        tasks.add(REPAIR, check, () -> asLeader(this::repair));
        tasks.add(DELETION, settings.get(ScmSettings.BLOCK_DELETING_INTERVAL), () -> asLeader(this::deleteBlocks));
    }

    /** On another thread than the other tasks, because a script can be slow. Followers look racks up, too. */
    void scheduleLookups(PeriodicTasks lookups, Racks racks) {
        lookups.add(RACKS, RACKS_INTERVAL, () -> {
            if (racks.run()) {
                runSoon();
            }
        });
    }

    /** Called when this SCM begins to lead: no task has acted yet on what datanodes reported to the follower. */
    void begin() {
        containers.begin();
        repairs.containers.begin();
        balancer.begin();
        runSoon();
    }

    /** A follower only stores reports. When it begins to lead, all tasks run. */
    @Override
    public void registered(String uuid, Changes changes) {
        if (!gate.isOpen()) {
            return;
        }
        containers.reported(changes.containers());
        repairs.containers.gone(changes.gone());
        repairs.containers.reported(changes.containers());
        deletion.checkAllSoon();
        runSoon();
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, Changes changes) {
        if (!gate.isOpen()) {
            return;
        }
        if (heartbeat.getDeletedTransactionsCount() > 0) {
            deletion.done(heartbeat.getDatanodeUuid(), heartbeat.getDeletedTransactionsList());
            tasks.trigger(DELETION);
        }
        if (changes.pipelines()) {
            tasks.trigger(PIPELINES);
        }
        if (heartbeat.getFailedCopiesCount() > 0 || !changes.gone().isEmpty()) {
            repairs.containers.copyFailed(heartbeat.getDatanodeUuid(), heartbeat.getFailedCopiesList());
            repairs.containers.gone(changes.gone());
            tasks.trigger(REPAIR);
        }
        if (!changes.containers().isEmpty() || heartbeat.getCloseContainersCount() > 0) {
            containers.reported(changes.containers());
            containers.requestClose(heartbeat.getCloseContainersList());
            repairs.containers.reported(changes.containers());
            tasks.trigger(CONTAINERS);
            tasks.trigger(REPAIR);
        }
    }

    @Override
    public void runSoon() {
        tasks.trigger(PIPELINES);
        tasks.trigger(CONTAINERS);
        tasks.trigger(REPAIR);
        tasks.trigger(DELETION);
    }

    private void deleteBlocks() {
        if (!safeMode.isUnconfirmed() && deletion.run()) {
            tasks.trigger(DELETION);
        }
    }

    private void repair() {
        repairs.datanodes.run();
        boolean more = repairs.containers.run(repairStart.isOpen());
        repairs.service.run();
        balancer.run();
        if (more) {
            tasks.trigger(REPAIR);
        }
    }

    private void reconcilePipelines() {
        safeMode.evaluate();
        int inTransition = space.inTransition().size();
        pipelines.run();
        safeMode.evaluate();
        if (space.inTransition().size() != inTransition) {
            tasks.trigger(CONTAINERS);
        }
    }

    private void closeContainers() {
        int inTransition = space.inTransition().size();
        containers.run();
        openContainers.fill();
        if (space.inTransition().size() != inTransition) {
            tasks.trigger(PIPELINES);
        }
    }

    /** Only the leader sends commands to datanodes. */
    private void asLeader(Runnable work) {
        if (gate.isOpen()) {
            try {
                work.run();
            } finally {
                commands.deliver();
            }
        }
    }
}
