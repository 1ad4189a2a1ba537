package io.ozone.scm.safemode;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.AdoptContainersReply;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.SafeModeRule;
import io.ozone.wire.scm.SafeModeStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After a start SCM knows its containers from the Raft log, but not where their replicas are. In safe mode it allocates
 * no blocks.
 *
 * <p>It leaves safe mode when enough datanodes have registered, nearly every closed container can be read, and
 * the pipelines that were open at the start work again. An administrator can end safe mode earlier. It returns with
 * the next start, or when {@link UnknownContainers} turn up in a leader's first minutes. Later ones are only reported:
 * one late datanode must not stop all writes.
 */
public final class SafeMode {
    /**
     * @param minDatanodes that must have registered
     * @param minReturning datanodes that suffice when the cluster has had {@code minDatanodes} before
     * @param containerShare of the closed containers with enough known replicas to read them
     * @param healthyShare of the pipelines open at the start that have a leader and a quorum
     * @param reportedShare of the pipelines open at the start that some datanode reports
     * @param createPipelines whether pipelines are created as soon as enough datanodes have registered
     */
    public record Limits(
            boolean enabled,
            int minDatanodes,
            int minReturning,
            double containerShare,
            double healthyShare,
            double reportedShare,
            boolean createPipelines) {}

    private static final Logger LOG = LoggerFactory.getLogger(SafeMode.class);

    /** Time in which datanodes register after a start. */
    private static final long START_NANOS = Duration.ofMinutes(10).toNanos();

    private static final int NAMED_CONTAINERS = 5;

    private final Limits limits;
    private final Nodes nodes;
    private final BlockSpace space;
    private final PipelineWatch watch;
    private final UnknownContainers unknownContainers;
    private final Clock clock;
    private volatile boolean on;
    private volatile boolean overridden;
    private volatile long beganNanos;
    private volatile int neededDatanodes;
    private volatile List<Long> unknown = List.of();
    private volatile List<String> awaited = List.of();
    private volatile ReadableStripes stripes;

    public SafeMode(
            Limits limits,
            Nodes nodes,
            BlockSpace space,
            PipelineWatch watch,
            UnknownContainers unknownContainers,
            Clock clock) {
        this.unknownContainers = unknownContainers;
        this.clock = clock;
        this.limits = limits;
        this.nodes = nodes;
        this.space = space;
        this.watch = watch;
        this.on = limits.enabled;
        this.neededDatanodes = limits.minDatanodes;
        this.stripes = new ReadableStripes(space, nodes, new Roaring64Bitmap());
    }

    /** Called when this SCM begins to lead, after its state is loaded: remembers what must work again. */
    public void begin() {
        beganNanos = clock.nanos();
        neededDatanodes = space.datanodes().size() < limits.minDatanodes ? limits.minDatanodes : limits.minReturning;
        unknown = List.of();
        if (on) {
            stripes = new ReadableStripes(
                    space, nodes, space.containers().striped().copy());
        }
        awaited = space.pipelines().stream()
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN
                        && row.getReplication().equals(Schemes.THREE_COPIES))
                .map(PipelineRow::getId)
                .toList();
    }

    public boolean on() {
        return on || isUnconfirmed();
    }

    /** Whether SCM was restored, and waits for an administrator to confirm that. */
    public boolean isUnconfirmed() {
        return space.restoredMillis() > 0;
    }

    /**
     * @throws io.ozone.common.error.OzoneException SCM_IN_SAFE_MODE with the rules that are not met, or
     *     NOT_ENOUGH_DATANODES when only datanodes are missing and none has registered for a while
     */
    public void requireOff() {
        if (!on()) {
            return;
        }
        boolean onlyDatanodes = !isUnconfirmed()
                && !datanodes().getPassed()
                && Stream.of(
                                containers(),
                                stripedContainers(),
                                healthyPipelines(),
                                reportedPipelines(),
                                knownContainers())
                        .allMatch(SafeModeRule::getPassed);
        if (onlyDatanodes && !nodes.awaitsMore()) {
            throw ErrorCode.NOT_ENOUGH_DATANODES.failure(
                    "SCM is in safe mode: %s. Start more datanodes, or set hdds.scm.safemode.min.datanode of SCM to as many"
                            + " as there are; 'ozone admin safemode exit' ends it until the next start",
                    missing());
        }
        throw ErrorCode.SCM_IN_SAFE_MODE.failure("SCM is in safe mode: %s", missing());
    }

    /** Describes the rules that are not met. */
    public String missing() {
        return String.join(
                "; ",
                rules().stream()
                        .filter(rule -> !rule.getPassed())
                        .map(rule -> rule.getName() + ": " + rule.getDetail())
                        .toList());
    }

    /** Whether pipelines may be created. In safe mode this needs enough registered datanodes to choose from. */
    public boolean mayCreatePipelines() {
        return !on || (limits.createPipelines && nodes.registered() >= neededDatanodes);
    }

    /** Leaves safe mode when all rules pass; true when this call did. */
    public boolean evaluate() {
        stripes.check();
        noticeUnknown();
        if (!on || !rules().stream().allMatch(SafeModeRule::getPassed)) {
            return false;
        }
        on = false;
        LOG.info("SCM leaves safe mode: {} datanodes have registered", nodes.registered());
        return true;
    }

    private void noticeUnknown() {
        boolean first = unknown.isEmpty();
        unknown = unknownContainers.find();
        if (first && !unknown.isEmpty()) {
            LOG.error("{}", knownContainers().getDetail());
            on |= limits.enabled && !overridden && clock.nanos() - beganNanos < START_NANOS;
        }
    }

    /** See {@link UnknownContainers#adopt}. */
    public AdoptContainersReply adopt(AdoptContainersRequest request, Consumer<Collection<ContainerReport>> adopted) {
        return unknownContainers.adopt(request, adopted);
    }

    /** Leaves safe mode whatever the rules say. */
    public SafeModeStatus exit() {
        if (isUnconfirmed()) {
            throw ErrorCode.INVALID_STATE.failure("%s", confirmation().getDetail());
        }
        if (on) {
            LOG.warn("An administrator ends safe mode although rules are not met: {}", missing());
        }
        overridden = true;
        on = false;
        return status();
    }

    public SafeModeStatus status() {
        return SafeModeStatus.newBuilder().setOn(on()).addAllRules(rules()).build();
    }

    private List<SafeModeRule> rules() {
        Stream<SafeModeRule> always = Stream.of(
                datanodes(),
                containers(),
                stripedContainers(),
                healthyPipelines(),
                reportedPipelines(),
                knownContainers());
        return (isUnconfirmed() ? Stream.concat(always, Stream.of(confirmation())) : always).toList();
    }

    private static SafeModeRule confirmation() {
        return rule(
                "RestoreSafeModeRule",
                false,
                "SCM was restored from a backup; check the cluster, and run 'ozone admin restore confirm'");
    }

    private SafeModeRule knownContainers() {
        List<Long> ids = unknown;
        return rule(
                "UnknownContainerSafeModeRule",
                ids.isEmpty(),
                ids.isEmpty()
                        ? "SCM knows all containers that datanodes report"
                        : ("datanodes have %d containers that SCM does not know, such as %s, so its data is older than theirs. If it was"
                                        + " restored from a backup, restart the datanodes and run 'ozone admin container adopt'; otherwise stop it and start it with"
                                        + " its current directories")
                                .formatted(ids.size(), ids.subList(0, Math.min(NAMED_CONTAINERS, ids.size()))));
    }

    private SafeModeRule datanodes() {
        int registered = nodes.registered();
        return rule(
                "DataNodeSafeModeRule",
                registered >= neededDatanodes,
                "%d datanodes have registered, %d are needed".formatted(registered, neededDatanodes));
    }

    private SafeModeRule containers() {
        Roaring64Bitmap closed = space.containers().filled().copy();
        closed.andNot(space.containers().striped().copy());
        if (space.containers().highestFactor() > 1
                || space.pipelines().stream().anyMatch(row -> row.getMembersCount() > 1)) {
            // Such a cluster must write without any one datanode, also the one from which it has grown.
            closed.andNot(space.containers().single().copy());
        }
        return share(
                "RatisContainerSafeModeRule",
                Roaring64Bitmap.andCardinality(closed, nodes.containers().copy()),
                closed.getLongCardinality(),
                limits.containerShare,
                "closed containers have a known replica");
    }

    private SafeModeRule stripedContainers() {
        ReadableStripes now = stripes;
        return share(
                "ECContainerSafeModeRule",
                now.readable(),
                now.total(),
                limits.containerShare,
                "erasure-coded containers have enough known indexes");
    }

    private SafeModeRule healthyPipelines() {
        return pipelines(
                "HealthyPipelineSafeModeRule",
                row -> {
                    PipelineWatch.Health health = watch.health(row);
                    return health.led() && health.quorum();
                },
                limits.healthyShare,
                "pipelines work");
    }

    private SafeModeRule reportedPipelines() {
        return pipelines(
                "OneReplicaPipelineSafeModeRule",
                row -> row.getMembersList().stream()
                        .anyMatch(member ->
                                nodes.pipeline(member.getUuid(), row.getId()).isPresent()),
                limits.reportedShare,
                "pipelines are reported by a datanode");
    }

    /** Checks the pipelines that were open at the start, except those closed since. */
    private SafeModeRule pipelines(String name, Predicate<PipelineRow> passes, double share, String what) {
        List<PipelineRow> open = awaited.stream()
                .map(space::pipeline)
                .flatMap(Optional::stream)
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .toList();
        return share(name, open.stream().filter(passes).count(), open.size(), share, what);
    }

    private static SafeModeRule share(String name, long count, long total, double share, String what) {
        long needed = (long) Math.ceil(share * total);
        return rule(name, count >= needed, "%d of %d %s, %d are needed".formatted(count, total, what, needed));
    }

    private static SafeModeRule rule(String name, boolean passed, String detail) {
        return SafeModeRule.newBuilder()
                .setName(name)
                .setPassed(passed)
                .setDetail(detail)
                .build();
    }
}
