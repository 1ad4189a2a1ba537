package io.ozone.scm.repair;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.scm.ScmSettings;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Placement;
import java.util.function.LongSupplier;

/** The parts of this package, wired. */
public final class Repairs {
    public final ContainerRepair containers;
    public final ServiceChanges service;
    public final KnownDatanodes datanodes;
    public final Moves moves;
    public final RedundancyCheck redundancy;

    /** @param term in which this SCM leads */
    public Repairs(
            Settings settings,
            BlockSpace space,
            Nodes nodes,
            HealthCheck health,
            Placement placement,
            CommandQueues commands,
            Clock clock,
            LongSupplier term) {
        int limit = settings.get(ScmSettings.REPLICATION_LIMIT);
        Copies copies = new Copies(
                nodes,
                placement,
                commands,
                clock,
                settings.isSet(ScmSettings.REPLICATION_LIMIT)
                        ? uuid -> limit
                        : uuid -> Math.max(limit, 2 * nodes.disks(uuid).working()),
                settings.get(ScmSettings.REPLICATION_TIMEOUT),
                settings.get(ScmSettings.REPLICATION_RETRY));
        Removals removals =
                new Removals(nodes, placement, commands, term, settings.get(ScmSettings.REPLICA_DELETION_LIMIT));
        containers = new ContainerRepair(
                space,
                nodes,
                health,
                copies,
                removals,
                new Reconciliations(health, nodes, commands, clock),
                clock,
                settings.get(ScmSettings.REPLICATION_INTERVAL));
        moves = new Moves(space, nodes, health, placement, containers, copies, removals);
        service = new ServiceChanges(
                space,
                nodes,
                new ReleaseCheck(
                        space, nodes, health, containers, removals, settings.get(ScmSettings.MAINTENANCE_MINIMUM)),
                clock);
        redundancy = new RedundancyCheck(space, nodes, health, containers);
        datanodes = new KnownDatanodes(space, nodes);
    }
}
