package io.ozone.scm.repair;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Says what clients would suffer if some datanodes stopped, and how many more datanodes could then fail. It only reads,
 * and no deletion depends on it.
 *
 * <p>The cost follows the datanodes that are missing: a healthy container on running datanodes has all its replicas.
 */
@NullMarked
public final class RedundancyCheck {
    /** The containers that are nearest to loss decide the count, and a dead rack leaves millions of findings. */
    private static final int FINDINGS_PER_LEVEL = 1_000;

    /** The replicas of about twenty full nodes. A call for more would keep the leader busy for minutes. */
    private static final long MOST_CONTAINERS = 2_000_000;

    private static final int PIPELINE_SIZE = 3;

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final ContainerRepair repair;

    RedundancyCheck(BlockSpace space, Nodes nodes, HealthCheck health, ContainerRepair repair) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.repair = repair;
    }

    /** @throws io.ozone.common.error.OzoneException NOT_READY while a new leader checks the containers */
    public synchronized Redundancy of(RedundancyRequest request) {
        if (!repair.hasCheckedAll()) {
            throw ErrorCode.NOT_READY.failure("SCM has not checked all containers since it began to lead");
        }
        return new Run(Set.copyOf(request.getAwayList()), Set.copyOf(request.getLeavingList())).result();
    }

    private final class Run {
        private final Set<String> away;
        private final Set<String> leaving;
        private final List<Harm> harms = new ArrayList<>();
        /** The containers that could not be read, by whether waiting would not help. */
        private final Map<Boolean, Roaring64Bitmap> unreadable = new TreeMap<>();

        private int spare = Integer.MAX_VALUE;
        private String limit = "";

        Run(Set<String> away, Set<String> leaving) {
            this.away = away;
            this.leaving = leaving;
        }

        Redundancy result() {
            checkWrites();
            lower(space.containers().lowestSpare(), "the replicas of the data");
            if (!space.containers().single().isEmpty()) {
                lower(0, "the keys with a single replica");
            }
            suspects().forEach((long id) -> space.container(id).ifPresent(this::checkReads));
            unreadable.forEach((lasting, ids) -> harm(
                    "reads",
                    lasting,
                    "%,d containers can't be read%s, such as container %d"
                            .formatted(
                                    ids.getLongCardinality(),
                                    lasting ? " because they have no other replica" : "",
                                    ids.first())));
            return Redundancy.newBuilder()
                    .setSpare(spare)
                    .setLimit(limit)
                    .addAllHarms(harms)
                    .setNeededDatanodes(space.containers().highestFactor())
                    .build();
        }

        /** Repair counts on a datanode until it is dead, so what depends on it is not reported as lost before. */
        private boolean runs(String uuid) {
            return !nodes.isDead(uuid);
        }

        private boolean stays(String uuid) {
            return nodes.healthy(uuid) && !away.contains(uuid) && !leaving.contains(uuid);
        }

        private long leavingOf(Collection<String> uuids) {
            return count(uuids, uuid -> runs(uuid) && leaving.contains(uuid));
        }

        private void lower(long failures, String what) {
            if (failures < spare) {
                spare = (int) failures;
                limit = what;
            }
        }

        private void harm(String subject, boolean lasting, String text) {
            harms.add(Harm.newBuilder()
                    .setSubject(subject + (lasting ? ", lasting" : ""))
                    .setText(text)
                    .setLasting(lasting)
                    .build());
        }

        private Stream<PipelineRow> pipelines() {
            return space.pipelines().stream()
                    .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN
                            || row.getState() == PipelineState.PIPELINE_DORMANT);
        }

        /** The members that take part in a pipeline. */
        private List<String> members(PipelineRow pipeline) {
            return pipeline.getMembersList().stream()
                    .map(Datanode::getUuid)
                    .filter(uuid -> nodes.pipeline(uuid, pipeline.getId()).isPresent()
                            && !nodes.failures(pipeline.getId()).containsKey(uuid))
                    .toList();
        }

        private void checkWrites() {
            List<String> usable = nodes.usable().stream().map(Datanode::getUuid).toList();
            lower(Math.max(0, count(usable, this::stays) - 1), "the number of datanodes");
            checkPipelines(usable);
            int width = space.containers().highestFactor();
            boolean hasStripes = !space.containers().striped().isEmpty()
                    || pipelines().anyMatch(row -> Schemes.isStriped(row.getReplication()));
            // At later versions, such writes fall back to three replicas.
            if (hasStripes && space.version() < ClusterVersion.REWRITING) {
                long left = count(usable, this::stays);
                lower(left - width, "the writes with an erasure code");
                if (left < width && count(usable, this::runs) >= width && leavingOf(usable) > 0) {
                    long expected = count(nodes.expected(), uuid -> !leaving.contains(uuid));
                    harm(
                            "stripes",
                            expected < width,
                            "writes with an erasure code fail, because they need %d datanodes".formatted(width));
                }
            }
        }

        /** The latest acknowledged writes are only on a majority, so even one pipeline limits the count. */
        private void checkPipelines(List<String> usable) {
            int majority = PIPELINE_SIZE / 2 + 1;
            List<List<String>> all = pipelines()
                    .filter(row -> !Schemes.isStriped(row.getReplication()) && row.getMembersCount() == PIPELINE_SIZE)
                    .map(this::members)
                    .toList();
            all.forEach(members -> lower(count(members, this::stays) - majority, "the pipelines that take writes"));
            List<List<String>> working = all.stream()
                    .filter(members -> count(members, this::runs) >= majority)
                    .toList();
            List<List<String>> halted = working.stream()
                    .filter(members -> count(members, this::stays) < majority && leavingOf(members) > 0)
                    .toList();
            if (!halted.isEmpty()) {
                harm(
                        "pipelines",
                        halted.stream().allMatch(members -> leavingOf(members) >= majority),
                        "%d of %d pipelines lack a majority for writes".formatted(halted.size(), working.size()));
            } else if (working.isEmpty()
                    && leavingOf(usable) > 0
                    && count(usable, this::runs) >= PIPELINE_SIZE
                    && count(usable, this::stays) < PIPELINE_SIZE) {
                lower(0, "the pipelines that take writes");
                harm("pipelines", false, "SCM can't create a pipeline for writes");
            }
        }

        private Roaring64Bitmap suspects() {
            Roaring64Bitmap ids = new Roaring64Bitmap();
            repair.nearestToLoss(FINDINGS_PER_LEVEL).forEach(ids::addLong);
            space.inTransition().forEach(ids::addLong);
            pipelines().forEach(row -> space.containersOf(row.getId()).forEach(ids::addLong));
            for (String uuid : nodes.uuids()) {
                // The containers of a dead datanode are among the findings, unless it is expected back.
                if (!stays(uuid) && (!nodes.isDead(uuid) || nodes.isInMaintenance(uuid))) {
                    nodes.containersOf(uuid).forEach(ids::addLong);
                    if (ids.getLongCardinality() > MOST_CONTAINERS) {
                        throw ErrorCode.NOT_READY.failure(
                                "The missing datanodes have more than %,d containers, which SCM does not check",
                                MOST_CONTAINERS);
                    }
                }
            }
            return ids;
        }

        private void checkReads(ContainerRow row) {
            List<Replica> replicas = health.replicas(row.getId());
            Optional<PipelineRow> pipeline = space.unclosedPipeline(row.getPipelineId());
            if (row.getSuppressed() || !mayHaveBlocks(row, replicas)) {
                return;
            }
            Replication replication = row.getReplication();
            int needed = Math.max(1, replication.getCode().getData());
            long before;
            long after;
            long own;
            if (pipeline.isPresent()) {
                // The reports of open replicas lag behind the writes.
                before = count(members(pipeline.get()), this::runs);
                after = count(members(pipeline.get()), this::stays);
                own = leavingOf(members(pipeline.get()));
            } else {
                List<Replica> intact = intact(row, replicas);
                before = Replica.count(replication, intact.stream().filter(replica -> runs(replica.uuid())));
                after = Replica.count(replication, intact.stream().filter(replica -> stays(replica.uuid())));
                own = leavingOf(intact.stream().map(Replica::uuid).toList());
            }
            if (before < needed) {
                return;
            }
            lower(
                    after - needed,
                    replication.getFactor() == 1 ? "the keys with a single replica" : "container " + row.getId());
            if (after < needed && own > 0) {
                boolean lasting = replication.getFactor() - own < needed;
                unreadable
                        .computeIfAbsent(lasting, any -> new Roaring64Bitmap())
                        .addLong(row.getId());
            }
        }
    }

    private static boolean mayHaveBlocks(ContainerRow row, List<Replica> replicas) {
        return switch (row.getState()) {
            case CONTAINER_DELETING, CONTAINER_DELETED -> false;
            case CONTAINER_OPEN, CONTAINER_CLOSING -> !replicas.isEmpty();
            default -> replicas.stream().anyMatch(Replica::hasBlocks);
        };
    }

    /** Without an erasure code, only a replica with the latest blocks serves all reads. */
    private static List<Replica> intact(ContainerRow row, List<Replica> replicas) {
        List<Replica> readable = replicas.stream()
                .filter(replica -> replica.isOnline() && !replica.isDamaged())
                .toList();
        long highest = readable.stream()
                .mapToLong(replica -> replica.report().getBcsid())
                .max()
                .orElse(0);
        long wanted = row.getState() == ContainerState.CONTAINER_CLOSED ? Math.min(highest, row.getBcsid()) : highest;
        return readable.stream()
                .filter(replica -> replica.index() > 0 || replica.report().getBcsid() >= wanted)
                .toList();
    }

    private static long count(Collection<String> uuids, Predicate<String> condition) {
        return uuids.stream().filter(condition).count();
    }
}
