package io.ozone.scm.block;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.Zones;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.RewriteConditions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses and creates the pipelines of erasure codes. They are made when clients use the code.
 *
 * <p>Such a pipeline takes no write without one of its members, and a datanode is stale only after minutes. So one that
 * a client could not write to is avoided for all clients until its next heartbeat, and a pipeline without it is made.
 */
public final class StripedPipelines {
    /** Times the wanted number, with those that avoid some datanode. */
    private static final int MOST_TO_WANTED = 3;

    private final BlockSpace space;
    private final Nodes nodes;
    private final WritablePipelines writable;
    private final Placement placement;
    private final int minimum;
    private final RandomGenerator random;
    private final Runnable runSoon;

    private final Suspects suspects;

    /** For each code in use since the last run, what a request has excluded: the latest one that found no pipeline. */
    private final Map<Replication, Set<String>> demand = new ConcurrentHashMap<>();

    /** @param minimum pipelines of each code that is in use */
    public StripedPipelines(
            BlockSpace space,
            Nodes nodes,
            WritablePipelines writable,
            Placement placement,
            int minimum,
            RandomGenerator random,
            Runnable runSoon) {
        this.space = space;
        this.nodes = nodes;
        this.suspects = new Suspects(nodes);
        this.writable = writable;
        this.placement = placement;
        this.minimum = minimum;
        this.random = random;
        this.runSoon = runSoon;
    }

    /**
     * For any thread. Empty = the request may fall back, and has to.
     *
     * @param barred datanodes that are well, and that this request must not use
     */
    List<Pipeline> candidates(AllocateBlocksRequest request, Set<String> barred) {
        Replication code = request.getReplication();
        Set<String> excluded = new HashSet<>(request.getExcludeDatanodesList());
        excluded.addAll(request.getExcludePipelinesList());
        excluded.addAll(barred);
        Set<String> avoided = new HashSet<>(suspects.with(request.getExcludeDatanodesList()));
        avoided.addAll(excluded);
        if (request.getMayFallBack()
                && (!suffice(code, fit(avoided).toList()) || suspectsZone(request))
                && expected().size() >= code.getFactor()) {
            return List.of();
        }
        Set<String> without = countFit(avoided) >= code.getFactor() ? avoided : excluded;
        // Only a writer that can neither fall back nor wait gets a pipeline that depends on one zone.
        boolean needsSafety = request.getMayFallBack() || request.getLeavesRoom();
        if (needsSafety
                && countFit(without) >= code.getFactor()
                && !suffice(code, fit(without).toList())) {
            throw ErrorCode.NO_PIPELINE.failure(
                    "%s would not survive the loss of a zone, because some zone has too few datanodes that take writes. Start those that are away, free space, or add datanodes",
                    Schemes.name(code));
        }
        List<Pipeline> found = writable.of(code).stream()
                .filter(pipeline -> !needsSafety || suffice(code, pipeline.getMembersList()))
                .filter(pipeline -> avoids(pipeline.getId(), pipeline.getMembersList(), without))
                .toList();
        if (!found.isEmpty()) {
            demand.putIfAbsent(code, without);
            return found;
        }
        demand.put(code, without);
        runSoon.run();
        long fit = countFit(Set.of());
        if (fit < code.getFactor() && !nodes.awaitsMore()) {
            throw tooFew(code);
        }
        throw ErrorCode.NO_PIPELINE.failure(
                "There is no pipeline for %s yet: it needs %d datanodes, and %d take writes",
                Schemes.name(code), code.getFactor(), countFit(without));
    }

    /** A writer must not wait for each datanode of a silent zone in turn. */
    private boolean suspectsZone(AllocateBlocksRequest request) {
        List<Datanode> failed = request.getExcludeDatanodesList().stream()
                .distinct()
                .filter(nodes::healthy)
                .flatMap(uuid -> nodes.datanode(uuid).stream())
                .toList();
        return placement.countByZone(failed).stream().anyMatch(count -> count > 1);
    }

    /** The numbers of datanodes by which OM decides what the rewriter can do. */
    public RewriteConditions.Builder count() {
        List<Datanode> takers = fit(suspects.with(List.of()))
                .filter(datanode -> !nodes.disks(datanode.getUuid()).areNearlyFull())
                .toList();
        List<String> expected = expected();
        // One that has not registered with this leader counts as being in any zone.
        List<Datanode> located =
                expected.stream().flatMap(uuid -> nodes.datanode(uuid).stream()).toList();
        return RewriteConditions.newBuilder()
                .setDatanodes(inService().size())
                .setWritableDatanodes(takers.size())
                .addAllWritableInZones(placement.countByZone(takers))
                .setExpectedDatanodes(expected.size())
                .addAllExpectedInZones(placement.countByZone(located));
    }

    /** Those that take writes or are only away. A full cluster must not fall back, which takes even more space. */
    private List<String> expected() {
        Set<String> full = nodes.usable().stream()
                .map(Datanode::getUuid)
                .filter(uuid -> !nodes.disks(uuid).haveRoom(0))
                .map(nodes::name)
                .collect(Collectors.toSet());
        return inService().stream()
                .filter(uuid -> !full.contains(nodes.name(uuid)))
                .toList();
    }

    /** One UUID for each name, because a machine with new disks has a new UUID at its old address. */
    private Collection<String> inService() {
        return space.datanodes().keySet().stream()
                .filter(uuid ->
                        nodes.operationalState(uuid) == OperationalState.IN_SERVICE || nodes.isInMaintenance(uuid))
                .collect(Collectors.toMap(nodes::name, uuid -> uuid, (one, other) -> nodes.healthy(one) ? one : other))
                .values();
    }

    private OzoneException tooFew(Replication code) {
        return ErrorCode.NOT_ENOUGH_DATANODES.failure(
                "%s needs %d datanodes, and %d are healthy, in service, have room and know erasure coding. Start more, or choose another replication",
                Schemes.name(code), code.getFactor(), countFit(Set.of()));
    }

    /** Whether there is a datanode for each shard, in a layout that survives the loss of any zone. */
    private boolean suffice(Replication code, List<Datanode> datanodes) {
        return Zones.suffice(code, datanodes.size(), placement.countByZone(datanodes));
    }

    private long countFit(Set<String> excluded) {
        return fit(excluded).count();
    }

    private Stream<Datanode> fit(Set<String> excluded) {
        return nodes.usable().stream()
                .filter(datanode ->
                        nodes.disks(datanode.getUuid()).haveRoom(0) && !excluded.contains(datanode.getUuid()));
    }

    /** @param excluded ids of pipelines and datanodes */
    private static boolean avoids(String id, List<Datanode> members, Set<String> excluded) {
        return !excluded.contains(id) && members.stream().noneMatch(member -> excluded.contains(member.getUuid()));
    }

    /** Why an open pipeline with all its members is to be closed. */
    public Optional<String> findFault(PipelineRow row, PipelineWatch.Health health) {
        if (health.leaving() > 0) {
            return Optional.of("has a member that leaves service");
        }
        List<Datanode> members = writable.describe(row).getMembersList();
        if (health.complete()
                && members.stream()
                        .anyMatch(member -> !nodes.disks(member.getUuid()).haveRoom(0))) {
            return Optional.of("has a member without room");
        }
        Placement racks = placement.of(row.getReplication());
        boolean replaced = !racks.isSpread(members, members.size())
                && suspects.with(List.of()).isEmpty()
                && writable.of(row.getReplication()).stream()
                        .anyMatch(other -> racks.isSpread(other.getMembersList(), members.size()));
        return replaced ? Optional.of("has too many members on one rack") : Optional.empty();
    }

    /** Creates missing pipelines and returns them. */
    public List<PipelineRow> run() {
        List<PipelineRow> created = new ArrayList<>();
        for (Replication code : List.copyOf(demand.keySet())) {
            Set<String> excluded = new HashSet<>(demand.remove(code));
            excluded.addAll(nodes.unfitForPipelines());
            List<PipelineRow> kept = kept(code);
            int wanted = Math.max(minimum, nodes.usable().size() / code.getFactor() + 1);
            boolean canBeSafe = suffice(code, fit(excluded).toList());
            boolean served = kept.stream()
                    .anyMatch(row -> avoids(row.getId(), row.getMembersList(), excluded)
                            && (!canBeSafe
                                    || suffice(code, writable.describe(row).getMembersList())));
            boolean full = kept.size() >= MOST_TO_WANTED * wanted;
            if (placement.isSettled(nodes.usable())
                    && (!served || kept.size() < wanted || !full && hasIdle(kept, excluded))) {
                create(code, excluded).ifPresent(row -> {
                    created.add(row);
                    if (full) {
                        space.setPipelineState(kept.get(0).getId(), PipelineState.PIPELINE_CLOSED);
                    }
                });
            }
        }
        return created;
    }

    /** The oldest first. */
    private List<PipelineRow> kept(Replication code) {
        return space.pipelines().stream()
                .filter(row -> row.getReplication().equals(code) && row.getState() != PipelineState.PIPELINE_CLOSED)
                .sorted(Comparator.comparing(PipelineRow::getCreatedMillis).thenComparing(PipelineRow::getId))
                .toList();
    }

    private static Set<String> members(List<PipelineRow> pipelines) {
        return pipelines.stream()
                .flatMap(row -> row.getMembersList().stream())
                .map(Datanode::getUuid)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether a datanode would get no writes. */
    private boolean hasIdle(List<PipelineRow> kept, Set<String> excluded) {
        Set<String> busy = members(kept);
        return fit(excluded).anyMatch(datanode -> !busy.contains(datanode.getUuid()));
    }

    /** For an administrator. */
    public PipelineRow create(Replication code) {
        return create(code, Set.of()).orElseThrow(() -> tooFew(code));
    }

    /** Datanodes without a pipeline come first, as far as the racks allow. */
    private Optional<PipelineRow> create(Replication code, Set<String> excluded) {
        Placement racks = placement.of(code);
        Set<String> busy = members(kept(code));
        busy.addAll(excluded);
        List<Datanode> members = new ArrayList<>(racks.choose(code.getFactor(), List.of(), busy, 0));
        while (!racks.isSpread(members, code.getFactor())) {
            members.remove(members.size() - 1);
        }
        Set<String> taken = new HashSet<>(excluded);
        members.forEach(member -> taken.add(member.getUuid()));
        members.addAll(racks.choose(code.getFactor() - members.size(), members, taken, 0));
        if (members.size() < code.getFactor()) {
            return Optional.empty();
        }
        // Readers ask the first ones only.
        Collections.shuffle(members, new Random(random.nextLong()));
        PipelineRow row = PipelineRow.newBuilder()
                .setId(new UUID(random.nextLong(), random.nextLong()).toString())
                .setReplication(code)
                .addAllMembers(members)
                .build();
        space.createPipeline(row);
        return space.pipeline(row.getId());
    }
}
