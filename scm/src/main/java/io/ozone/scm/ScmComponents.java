package io.ozone.scm;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.raft.LeaderListener;
import io.ozone.scm.background.BlockDeletion;
import io.ozone.scm.background.ContainerCloser;
import io.ozone.scm.background.PipelineCreation;
import io.ozone.scm.background.PipelineReconciler;
import io.ozone.scm.balance.Balancer;
import io.ozone.scm.block.BlockAllocator;
import io.ozone.scm.block.IdFloors;
import io.ozone.scm.block.Locations;
import io.ozone.scm.block.OpenContainers;
import io.ozone.scm.block.SequenceIds;
import io.ozone.scm.block.StripedPipelines;
import io.ozone.scm.block.WritablePipelines;
import io.ozone.scm.health.ClosingProof;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.QuasiClosedCheck;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.node.StopPermits;
import io.ozone.scm.repair.Repairs;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.safemode.UnknownContainers;
import io.ozone.scm.service.AdminService;
import io.ozone.scm.service.BlockService;
import io.ozone.scm.service.ContainerAdmin;
import io.ozone.scm.service.DatanodeService;
import io.ozone.scm.service.Finalization;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.service.OmServices;
import io.ozone.scm.service.PipelineChanges;
import io.ozone.scm.service.RewriteFacts;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ScmLog;
import io.ozone.scm.state.ScmTables;
import io.ozone.scm.topology.Placement;
import io.ozone.scm.topology.RackAwarePlacement;
import io.ozone.scm.topology.Racks;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.VersionFile;
import io.ozone.server.console.HttpConsole;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.ScmInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/**
 * The second half of {@link ScmServer}'s wiring: everything between the Raft log and the gRPC servers. Simulations and
 * benchmarks run it on other logs.
 */
public final class ScmComponents {
    final LeaderGate gate = new LeaderGate();
    final CommandQueues commands;
    final Finalization finalization;
    public final LeaderListener leadership;
    public final AdminService adminService;
    public final DatanodeService datanodeService;
    public final BlockService blockService;

    private final VersionFile version;
    private final Clock clock;
    private final BlockSpace space;
    private final Nodes nodes;
    private final SafeMode safeMode;
    private final BlockDeletion deletion;
    private final ScmConsole page;

    /**
     * @param lookups runs what may wait for a script or a name service
     * @param random draws pipeline ids and members
     */
    public ScmComponents(
            Settings settings,
            Clock clock,
            VersionFile version,
            ScmLog log,
            PeriodicTasks tasks,
            PeriodicTasks lookups,
            RandomGenerator random) {
        this.version = version;
        this.clock = clock;
        Duration timeout = settings.get(ScmSettings.REQUEST_TIMEOUT);
        Duration stale = settings.get(ScmSettings.STALE_NODE_INTERVAL);
        Duration heartbeat = settings.get(ScmSettings.HEARTBEAT_INTERVAL);

        // Replicated state, and what datanodes report
        space = new BlockSpace(log, timeout);
        nodes = new Nodes(clock, stale, settings.get(ScmSettings.DEAD_NODE_INTERVAL), space::datanodes);
        Racks racks = new Racks(settings, nodes, clock, () -> lookups.trigger(ScmTasks.RACKS));
        PipelineWatch watch = new PipelineWatch(nodes, stale, settings.get(ScmSettings.PIPELINE_MISSING_TIMEOUT));
        commands = new CommandQueues(clock, settings.get(ScmSettings.COMMAND_RESEND_INTERVAL), heartbeat);
        SequenceIds ids = new SequenceIds(
                log,
                new IdFloors(space, nodes.reportedIds(), clock),
                settings.get(ScmSettings.SEQUENCE_ID_BATCH_SIZE),
                timeout);
        safeMode = new SafeMode(
                safeModeLimits(settings), nodes, space, watch, new UnknownContainers(space, nodes, ids), clock);

        // Blocks

        WritablePipelines pipelines = new WritablePipelines(space, nodes, watch);
        OpenContainers containers = new OpenContainers(
                space, ids, openContainers(settings, nodes), () -> tasks.trigger(ScmTasks.CONTAINERS));
        Locations locations = new Locations(space, nodes, pipelines);

        // Health of containers
        Placement placement =
                new RackAwarePlacement(nodes, racks, settings.get(ScmSettings.PLACEMENT_RACKS), clock, random);
        ClosingProof proof = new ClosingProof(watch);
        HealthCheck health = new HealthCheck(
                space,
                nodes,
                watch,
                placement,
                settings.get(ScmSettings.MAINTENANCE_MINIMUM),
                new QuasiClosedCheck(
                        nodes,
                        proof,
                        settings.get(ScmSettings.STUCK_BEST_COPIES),
                        settings.get(ScmSettings.STUCK_OTHER_COPIES)));
        Repairs repairs = new Repairs(settings, space, nodes, health, placement, commands, clock, gate::term);

        // Background
        PipelineCreation creation =
                new PipelineCreation(space, nodes, watch, safeMode, placement, pipelineLimits(settings), random);
        StripedPipelines striped = new StripedPipelines(
                space,
                nodes,
                pipelines,
                placement,
                settings.get(ScmSettings.EC_PIPELINES),
                random,
                () -> tasks.trigger(ScmTasks.PIPELINES));
        PipelineReconciler reconciler = new PipelineReconciler(
                space,
                nodes,
                watch,
                commands,
                pipelines,
                creation,
                striped,
                clock,
                settings.get(ScmSettings.PIPELINE_ALLOCATED_TIMEOUT),
                settings.get(ScmSettings.PIPELINE_DESTROY_TIMEOUT));
        ContainerCloser closer = new ContainerCloser(
                space, nodes, health, proof, watch, commands, settings.get(ScmSettings.UNKNOWN_CONTAINER_ACTION), (long)
                        (settings.get(ScmSettings.CONTAINER_SIZE) * settings.get(ScmSettings.CLOSE_THRESHOLD)));
        deletion = new BlockDeletion(
                log,
                ids,
                space,
                nodes,
                commands,
                clock,
                settings.get(ScmSettings.BLOCK_DELETING_INTERVAL),
                settings.get(ScmSettings.DELETIONS_IN_MEMORY),
                repairs.containers::isCopied);
        Balancer balancer = new Balancer(settings, space, nodes, repairs.moves, clock);
        RepairStart repairStart = new RepairStart(safeMode, nodes, clock, settings.get(ScmSettings.SAFE_MODE_WAIT));
        ScmTasks background = new ScmTasks(settings, tasks, gate, space, commands);
        background.expireHeartbeats(nodes);
        background.reconcilePipelines(reconciler, safeMode);
        background.closeContainers(closer, containers);
        background.repair(repairs, repairStart, balancer);
        background.deleteBlocks(deletion, safeMode);
        background.lookUpRacks(lookups, racks);
        Runnable runSoon = () -> ScmTasks.runSoon(tasks);
        finalization = new Finalization(gate, space, nodes, settings.get(ScmSettings.INITIAL_VERSION));
        leadership = new Leadership(
                gate,
                space,
                List.of(
                        finalization::beginNewCluster,
                        ids::reset,
                        containers::clear,
                        watch::begin,
                        safeMode::begin,
                        deletion::begin),
                // No task has acted yet on what datanodes reported to the follower.
                List.of(closer::begin, repairs.containers::begin, balancer::begin, runSoon),
                List.of(pipelines::clear, commands::clear));

        // Services
        BlockAllocator allocator = new BlockAllocator(pipelines, striped, containers, ids, nodes, factor -> {
            creation.wanted(factor);
            tasks.trigger(ScmTasks.PIPELINES);
        });
        OmServices services = new OmServices(version.clusterId(), log, space, timeout, clock);
        adminService = new AdminService(
                gate,
                this::info,
                new AdminService.Parts(
                        nodes,
                        new PipelineChanges(space, nodes, creation, striped, pipelines),
                        new ContainerAdmin(space, nodes, closer, repairs.containers, safeMode),
                        repairs.service,
                        repairs.redundancy,
                        new StopPermits(nodes, clock),
                        balancer,
                        deletion,
                        finalization,
                        services,
                        runSoon));
        page = new ScmConsole(adminService, nodes, safeMode, gate, clock);
        datanodeService = new DatanodeService(
                version.clusterId(),
                version.nodeUuid(),
                heartbeat,
                nodes,
                uuid -> log.reader().get(ScmTables.NODES, uuid).map(NodeRow::getDatanode),
                racks,
                commands,
                new ReportRouting(tasks, gate, closer, repairs.containers, deletion),
                gate::term,
                finalization);
        blockService = new BlockService(
                gate,
                safeMode,
                allocator,
                locations,
                deletion,
                services,
                finalization,
                () -> tasks.trigger(ScmTasks.DELETION),
                this::info,
                this::reportedSpace,
                space::version,
                new RewriteFacts(
                        space,
                        nodes,
                        health,
                        striped,
                        repairs.containers::status,
                        clock,
                        settings.get(ScmSettings.CONTAINER_SIZE) / 4,
                        settings.get(ScmSettings.SPARSE_AGE)));
    }

    /** Why this SCM allocates no blocks now; empty = it does. */
    Optional<String> notReady() {
        if (!gate.isOpen()) {
            return Optional.of("does not lead");
        }
        return safeMode.on() ? Optional.of("in safe mode: " + safeMode.missing()) : Optional.empty();
    }

    void describe(HttpConsole console, Metrics metrics) {
        page.describe(console);
        DeletionFigures deletions = new DeletionFigures(gate, deletion, clock);
        deletions.describe(metrics);
        console.fact("Containers", () -> page.onLeader(space.containers().countExisting()))
                .fact("Deletions in progress", () -> page.onLeader(deletions.transactions()));
        metrics.gauge(
                "ozone.scm.leader", "Is 1 while this SCM is the leader, and 0 otherwise.", () -> gate.isOpen() ? 1 : 0);
        metrics.gauge(
                "ozone.scm.safemode",
                "Is 1 while this SCM is in safe mode, and 0 otherwise.",
                () -> safeMode.on() ? 1 : 0);
        metrics.gauge(
                "ozone.scm.datanodes",
                "Shows the number of datanodes that this SCM knows, including stale and dead ones.",
                nodes::countKnown);
        metrics.gauge(
                "ozone.scm.datanodes.duplicate",
                "Shows the number of datanode processes that SCM refuses because a live datanode has the same UUID.",
                nodes::countDuplicates);
        metrics.gauge(
                "ozone.scm.datanodes.healthy",
                "Shows the number of healthy datanodes, which are those that send heartbeats on time.",
                nodes::countHealthy);
        metrics.gauge(
                "ozone.scm.pipelines",
                "Shows the number of pipelines that SCM knows.",
                () -> space.pipelines().size());
        metrics.gauge(
                "ozone.scm.containers",
                "Shows the number of containers that SCM knows, without the deleted ones.",
                () -> space.containers().countExisting());
    }

    private ScmInfo info() {
        return ScmInfo.newBuilder()
                .setClusterId(version.clusterId())
                .setScmId(version.nodeUuid())
                .setSafeMode(safeMode.on())
                .setLeader(gate.isOpen())
                .build();
    }

    /** One absent datanode must not fail clients, so a partial sum is given once the cluster can take writes. */
    private Space reportedSpace() {
        List<DatanodeInfo> all = nodes.describe();
        Space sum = Space.of(all);
        if (!Space.isKnown(all) && (safeMode.on() || sum.remaining() == 0)) {
            throw ErrorCode.NOT_READY.failure(
                    "Some datanodes have not reported their space since SCM started; try again later");
        }
        return sum;
    }

    private static SafeMode.Limits safeModeLimits(Settings settings) {
        int datanodes = settings.get(ScmSettings.SAFE_MODE_DATANODES);
        return new SafeMode.Limits(
                settings.get(ScmSettings.SAFE_MODE),
                datanodes,
                // Three datanodes form the first pipeline, and a majority of them keeps it writing.
                settings.isSet(ScmSettings.SAFE_MODE_DATANODES) ? datanodes : datanodes / 2 + 1,
                settings.get(ScmSettings.SAFE_MODE_CONTAINERS),
                settings.get(ScmSettings.SAFE_MODE_HEALTHY_PIPELINES),
                settings.get(ScmSettings.SAFE_MODE_REPORTED_PIPELINES),
                settings.get(ScmSettings.SAFE_MODE_PIPELINE_CREATION));
    }

    private static PipelineCreation.Limits pipelineLimits(Settings settings) {
        return new PipelineCreation.Limits(
                settings.get(ScmSettings.DATANODE_PIPELINE_LIMIT),
                settings.get(ScmSettings.PIPELINE_LIMIT),
                settings.get(ScmSettings.PLACEMENT_RACKS),
                settings.get(ScmSettings.CREATE_FACTOR_ONE));
    }

    /** A container is on one disk of each member, so a datanode's pipelines together need one for each of its disks. */
    private static ToIntFunction<PipelineRow> openContainers(Settings settings, Nodes nodes) {
        int count = settings.get(ScmSettings.OWNER_CONTAINER_COUNT);
        int pipelines = Math.max(1, settings.get(ScmSettings.DATANODE_PIPELINE_LIMIT));
        return settings.isSet(ScmSettings.OWNER_CONTAINER_COUNT)
                ? pipeline -> count
                : pipeline -> pipeline.getMembersList().stream()
                        .mapToInt(member -> (nodes.disks(member.getUuid()).working() + pipelines - 1) / pipelines)
                        .reduce(count, Math::max);
    }
}
