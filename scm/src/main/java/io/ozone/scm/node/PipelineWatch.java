package io.ozone.scm.node;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The health of pipelines, derived from the reports of their members.
 *
 * <p>A member is in one of three conditions:
 * <ul>
 *   <li><i>alive</i>: healthy, and reports the pipeline;
 *   <li><i>gone</i>: stale or dead, has reported that the pipeline failed, has another Raft address, or has heartbeated
 *       for a while without reporting the pipeline;
 *   <li><i>awaited</i>: neither yet, such as for one stale interval after a start of SCM.
 * </ul>
 */
public final class PipelineWatch {
    /**
     * The number of a pipeline's members in each condition, and whether one of them leads.
     *
     * @param leaving members that an administrator takes out of service; each is also in one of the conditions
     * @param needed members for a write: a majority, or all with an erasure code
     */
    public record Health(int alive, int awaited, int gone, int leaving, boolean led, int needed) {
        public boolean complete() {
            return awaited == 0 && gone == 0 && leaving == 0 && led;
        }

        /** Whether the pipeline is to be closed once there is another one. */
        public boolean isToBeReplaced() {
            return gone > 0 || leaving > 0;
        }

        /** Whether enough are alive, so that the pipeline takes writes. */
        public boolean quorum() {
            return alive >= needed;
        }

        /** Whether so many members are gone that the others are too few. */
        public boolean lost() {
            return alive + awaited < needed;
        }
    }

    private enum Condition {
        ALIVE,
        AWAITED,
        GONE
    }

    private record Membership(String pipelineId, String uuid) {}

    /** A datanode that needs longer to apply the log of an ended pipeline is stuck. */
    private static final Duration LONGEST_FINISH = Duration.ofMinutes(10);

    private final Nodes nodes;
    private final long registrationNanos;
    private final long missingNanos;
    private final Map<Membership, Long> missingSince = new ConcurrentHashMap<>();
    private volatile long startNanos;

    /**
     * @param registration how long after {@link #begin} a datanode may take to register
     * @param missing how long a datanode may heartbeat without reporting a pipeline it is a member of
     */
    public PipelineWatch(Nodes nodes, Duration registration, Duration missing) {
        this.nodes = nodes;
        this.registrationNanos = registration.toNanos();
        this.missingNanos = missing.toNanos();
        begin();
    }

    /** Called when this SCM begins to lead: gives datanodes time to register. */
    public void begin() {
        startNanos = nodes.watchedNanos();
        missingSince.clear();
    }

    public Health health(PipelineRow pipeline) {
        int alive = 0;
        int awaited = 0;
        int gone = 0;
        int leaving = 0;
        for (Datanode member : pipeline.getMembersList()) {
            switch (condition(pipeline, member)) {
                case ALIVE -> alive++;
                case AWAITED -> awaited++;
                case GONE -> gone++;
            }
            if (nodes.operationalState(member.getUuid()) != OperationalState.IN_SERVICE) {
                leaving++;
            }
        }
        if (Schemes.isStriped(pipeline.getReplication())) {
            // Each member is a group of its own.
            boolean allLead = pipeline.getMembersList().stream()
                    .allMatch(member ->
                            nodes.leader(pipeline.getId(), List.of(member)).isPresent());
            return new Health(alive, awaited, gone, leaving, allLead, pipeline.getMembersCount());
        }
        boolean led = nodes.leader(pipeline.getId(), pipeline.getMembersList()).isPresent();
        return new Health(alive, awaited, gone, leaving, led, pipeline.getMembersCount() / 2 + 1);
    }

    /** Forgets a removed pipeline. */
    public void forget(PipelineRow pipeline) {
        pipeline.getMembersList()
                .forEach(member -> missingSince.remove(new Membership(pipeline.getId(), member.getUuid())));
    }

    private Condition condition(PipelineRow pipeline, Datanode member) {
        Optional<Datanode> current = nodes.datanode(member.getUuid());
        if (current.isEmpty()) {
            return nodes.watchedNanos() - startNanos < registrationNanos ? Condition.AWAITED : Condition.GONE;
        }
        boolean moved = pipeline.getMembersCount() > 1 && !sameRaftAddress(current.get(), member);
        if (!nodes.healthy(member.getUuid())
                || moved
                || nodes.failures(pipeline.getId()).containsKey(member.getUuid())) {
            return Condition.GONE;
        }
        if (nodes.pipeline(member.getUuid(), pipeline.getId()).isPresent()) {
            missingSince.remove(new Membership(pipeline.getId(), member.getUuid()));
            return Condition.ALIVE;
        }
        return lacks(pipeline.getId(), member.getUuid()) ? Condition.GONE : Condition.AWAITED;
    }

    /**
     * Whether a healthy member has heartbeated for a while without reporting the pipeline. The time is measured up to
     * its last heartbeat, which may be older than the pipeline.
     */
    public boolean lacks(String pipelineId, String uuid) {
        if (!nodes.healthy(uuid) || nodes.pipeline(uuid, pipelineId).isPresent()) {
            return false;
        }
        long since = missingSince.computeIfAbsent(new Membership(pipelineId, uuid), key -> nodes.watchedNanos());
        return nodes.heardNanos(uuid).orElse(since) - since >= missingNanos;
    }

    /**
     * Whether a member has ended the pipeline without writing a replica. With a failed disk it may have replicas that
     * it can't report, and with an unfinished log replicas that it has not made yet. Its own replica may also be unused
     * beside a copy of another member's.
     */
    public boolean wroteNothing(String pipelineId, long containerId, String uuid) {
        // One heartbeat can bring back a disk and its replicas, after the caller has listed the replicas.
        return lacks(pipelineId, uuid)
                && nodes.holdsBetweenReports(
                        uuid,
                        () -> !hasOwnReplica(containerId, uuid)
                                && !nodes.disks(uuid).anyFailed()
                                && !nodes.hasUnappliedLog(uuid, pipelineId)
                                && !nodes.disks(uuid).keepUnusedReplica(containerId));
    }

    private boolean hasOwnReplica(long containerId, String uuid) {
        ContainerReport replica = nodes.replicas(containerId).get(uuid);
        return replica != null
                && (replica.getOrigin().isEmpty() || replica.getOrigin().equals(uuid));
    }

    /** Whether most members are known to have no replica, so that no write to the container was acknowledged. */
    public boolean provesUnwritten(PipelineRow pipeline, long containerId, List<String> membersWithoutReplica) {
        long proven = membersWithoutReplica.stream()
                .filter(uuid -> wroteNothing(pipeline.getId(), containerId, uuid))
                .count();
        return proven > pipeline.getMembersCount() / 2;
    }

    /**
     * Whether only the logs of a member that {@link #lacks} the pipeline keep it from {@link #wroteNothing}, and that
     * should pass. A failed disk or a kept log may be thrown away, and then the member proves nothing.
     */
    public boolean mayReportAllSoon(String pipelineId, String uuid) {
        long now = nodes.watchedNanos();
        long since = missingSince.getOrDefault(new Membership(pipelineId, uuid), now);
        return !nodes.disks(uuid).anyFailed()
                && !nodes.keptLogs(uuid).contains(pipelineId)
                && nodes.hasUnappliedLog(uuid, pipelineId)
                && (!nodes.hasReportedLogs(uuid) || now - since < LONGEST_FINISH.toNanos());
    }

    /** Whether a member has ended the pipeline, and is no longer expected to apply the rest of its log. */
    public boolean isStuckInLog(String pipelineId, String uuid) {
        return nodes.hasUnappliedLog(uuid, pipelineId)
                && lacks(pipelineId, uuid)
                && !mayReportAllSoon(pipelineId, uuid);
    }

    private static boolean sameRaftAddress(Datanode a, Datanode b) {
        return a.getHost().equals(b.getHost()) && a.getRatisPort() == b.getRatisPort();
    }
}
