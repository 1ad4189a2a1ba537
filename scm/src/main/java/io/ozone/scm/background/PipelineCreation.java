package io.ozone.scm.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.safemode.SafeMode;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.scm.PipelineRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Creates missing pipelines. RATIS/THREE while three usable datanodes are below their limit, spread over racks where
 * possible, and one for each datanode that has none. RATIS/ONE for each datanode or, when that is switched off, for one
 * datanode once a client needs it or one with such a pipeline leaves.
 */
public final class PipelineCreation {
    /**
     * @param perDatanode most RATIS/THREE pipelines of one datanode
     * @param total most RATIS/THREE pipelines; 0 = no limit
     * @param racks over which the members of a RATIS/THREE pipeline are spread
     * @param factorOneInAdvance whether each datanode gets a RATIS/ONE pipeline before a client needs it
     */
    public record Limits(int perDatanode, int total, int racks, boolean factorOneInAdvance) {}

    private static final int ONE = 1;
    private static final int THREE = 3;

    private final BlockSpace space;
    private final Nodes nodes;
    private final PipelineWatch watch;
    private final SafeMode safeMode;
    private final Placement placement;
    private final Limits limits;
    private final RandomGenerator random;
    private final AtomicBoolean factorOneWanted = new AtomicBoolean();

    /** @param random draws pipeline ids, and members among equally loaded datanodes */
    public PipelineCreation(
            BlockSpace space,
            Nodes nodes,
            PipelineWatch watch,
            SafeMode safeMode,
            Placement placement,
            Limits limits,
            RandomGenerator random) {
        this.space = space;
        this.nodes = nodes;
        this.watch = watch;
        this.safeMode = safeMode;
        this.placement = placement;
        this.limits = limits;
        this.random = random;
    }

    /** Reports that a client found no pipeline of this factor. */
    public void wanted(int factor) {
        if (factor == ONE) {
            factorOneWanted.set(true);
        }
    }

    /** Creates missing pipelines and returns them. */
    List<PipelineRow> run() {
        List<PipelineRow> created = new ArrayList<>();
        if (!safeMode.mayCreatePipelines()) {
            return created;
        }
        List<Datanode> usable = shuffled(nodes.usable());
        if (!placement.isSettled(usable)) {
            return created;
        }
        Set<String> unfit = nodes.unfitForPipelines();
        usable.removeIf(datanode -> unfit.contains(datanode.getUuid()));
        createThree(usable, created);
        createOne(usable, created);
        return created;
    }

    /**
     * Spread pipelines come first, as if the others were not there: the reconciler closes those that are
     * {@linkplain #isReplaced replaced}. What capacity is then left is used as well, if that is acceptable.
     */
    private void createThree(List<Datanode> usable, List<PipelineRow> created) {
        Map<String, Integer> all = load(THREE, row -> true);
        Map<String, Integer> spread = load(THREE, this::isSpread);
        while (true) {
            List<Datanode> members = members(free(usable, spread), spread, THREE);
            if (members.size() < THREE || !placement.isSpread(members, THREE)) {
                members = members(free(usable, all), all, THREE);
            }
            if (!isAcceptable(members, all) && limits.total == 0 && hasIdle(usable, all)) {
                members = members(usable, all, THREE);
            }
            if (!isAcceptable(members, all)) {
                return;
            }
            created.add(create(members));
            members.forEach(member -> all.merge(member.getUuid(), 1, Integer::sum));
            if (placement.isSpread(members, THREE)) {
                members.forEach(member -> spread.merge(member.getUuid(), 1, Integer::sum));
            }
        }
    }

    /**
     * Two members in one zone can acknowledge a write that the loss of this zone destroys. With zones, such a pipeline
     * is therefore only better than none, as when the datanodes of a zone send heartbeats but fail to create pipelines.
     */
    private boolean isAcceptable(List<Datanode> members, Map<String, Integer> load) {
        return members.size() == THREE && (!hasZones() || load.isEmpty() || placement.isSpread(members, THREE));
    }

    private boolean hasZones() {
        return limits.racks == THREE;
    }

    /** A datanode that came when all others had their pipelines would get no writes. */
    private static boolean hasIdle(List<Datanode> usable, Map<String, Integer> load) {
        return usable.stream().anyMatch(datanode -> !load.containsKey(datanode.getUuid()));
    }

    /** The datanodes that may be members of another RATIS/THREE pipeline. */
    private List<Datanode> free(List<Datanode> usable, Map<String, Integer> load) {
        int total = load.values().stream().mapToInt(Integer::intValue).sum() / THREE;
        return limits.total > 0 && total >= limits.total
                ? List.of()
                : usable.stream()
                        .filter(datanode -> load.getOrDefault(datanode.getUuid(), 0) < limits.perDatanode)
                        .toList();
    }

    /**
     * The least loaded datanodes that are on enough racks, or on as many as there are. Fewer than {@code factor} when
     * there are not so many.
     */
    private List<Datanode> members(List<Datanode> free, Map<String, Integer> load, int factor) {
        List<Datanode> sorted = free.stream()
                .sorted(Comparator.comparingInt(datanode -> load.getOrDefault(datanode.getUuid(), 0)))
                .toList();
        List<Datanode> members = new ArrayList<>();
        List<Datanode> skipped = new ArrayList<>();
        Set<String> racks = new HashSet<>();
        for (Datanode datanode : sorted) {
            boolean mayShareRack = members.size() - racks.size() < factor - limits.racks;
            (racks.add(datanode.getLocation()) || mayShareRack ? members : skipped).add(datanode);
        }
        return Stream.concat(members.stream(), skipped.stream()).limit(factor).toList();
    }

    /** Creates one pipeline more than the limits allow; empty when there are too few usable datanodes. */
    public Optional<PipelineRow> createExtra(int factor) {
        List<Datanode> members = members(shuffled(nodes.usable()), load(factor, row -> true), factor);
        return members.size() < factor ? Optional.empty() : Optional.of(create(members));
    }

    private List<Datanode> shuffled(List<Datanode> datanodes) {
        List<Datanode> shuffled = new ArrayList<>(datanodes);
        Collections.shuffle(shuffled, new java.util.Random(random.nextLong()));
        return shuffled;
    }

    private boolean isSpread(PipelineRow row) {
        return placement.isSpread(
                row.getMembersList().stream()
                        .map(member -> nodes.datanode(member.getUuid()).orElse(member))
                        .toList(),
                row.getReplication().getFactor());
    }

    /** Whether the members are on too few zones, or on too few racks with one member beyond its limit of pipelines. */
    boolean isReplaced(PipelineRow row) {
        if (Schemes.isStriped(row.getReplication()) || isSpread(row)) {
            return false;
        }
        Map<String, Integer> load = load(row.getReplication().getFactor(), other -> true);
        return hasZones()
                || row.getMembersList().stream()
                        .anyMatch(member -> load.getOrDefault(member.getUuid(), 0) > limits.perDatanode);
    }

    private void createOne(List<Datanode> usable, List<PipelineRow> created) {
        boolean wanted = factorOneWanted.getAndSet(false) | hasOneToReplace();
        Map<String, Integer> load = load(ONE, row -> true);
        List<Datanode> without = usable.stream()
                .filter(datanode -> !load.containsKey(datanode.getUuid()))
                .toList();
        if (limits.factorOneInAdvance) {
            without.forEach(datanode -> created.add(create(List.of(datanode))));
        } else if (wanted && load.isEmpty() && !without.isEmpty()) {
            created.add(create(without.subList(0, 1)));
        }
    }

    /** Whether the datanode of a RATIS/ONE pipeline is leaving or gone: its containers wait for another one. */
    private boolean hasOneToReplace() {
        return space.pipelines().stream()
                .filter(row -> row.getReplication().getFactor() == ONE)
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .anyMatch(row -> watch.health(row).isToBeReplaced());
    }

    private PipelineRow create(List<Datanode> members) {
        PipelineRow row = PipelineRow.newBuilder()
                .setId(new UUID(random.nextLong(), random.nextLong()).toString())
                .setReplication(
                        Replication.newBuilder().setType(ReplicationType.RATIS).setFactor(members.size()))
                .addAllMembers(members)
                .build();
        space.createPipeline(row);
        return space.pipeline(row.getId()).orElseThrow();
    }

    /** Number of pipelines by datanode. Pipelines with a lost member don't count, because they are to be replaced. */
    private Map<String, Integer> load(int factor, Predicate<PipelineRow> counts) {
        Map<String, Integer> load = new HashMap<>();
        space.pipelines().stream()
                .filter(row -> row.getReplication().getFactor() == factor && !Schemes.isStriped(row.getReplication()))
                .filter(row -> row.getState() != PipelineState.PIPELINE_CLOSED)
                .filter(row -> row.getState() == PipelineState.PIPELINE_ALLOCATED
                        || !watch.health(row).isToBeReplaced())
                .filter(counts)
                .forEach(row -> row.getMembersList().forEach(member -> load.merge(member.getUuid(), 1, Integer::sum)));
        return load;
    }
}
