package io.ozone.datanode.pipeline;

import io.grpc.BindableService;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.Lanes;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.volume.Volumes;
import io.ozone.raft.ratis.ClosingWatch;
import io.ozone.raft.ratis.DurableReplies;
import io.ozone.raft.ratis.MovedHosts;
import io.ozone.raft.ratis.PauseMonitor;
import io.ozone.raft.ratis.PeerAddresses;
import io.ozone.server.ServerSettings;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.PipelineReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All pipelines of this datanode: one Raft server with a Raft group for each. A restart finds the groups on disk.
 * Raft's configuration carries the address of each member's data service, as the peer's client address.
 */
public final class Pipelines implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pipelines.class);

    private static final long HAND_OVER_MILLIS = 2_000;

    private final String selfId;
    private final Volumes volumes;
    private final Containers containers;
    private final PipelineLogs logs;
    private final Clock clock;
    private final PipelineOptions options;
    private final PipelineWrites writes;
    private final LogTies ties;
    private final RaftServer server;
    private final MovedHosts movedHosts;
    private final DurableReplies replies;
    private final Map<String, PipelineStateMachine> stateMachines = new ConcurrentHashMap<>();
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();

    private Pipelines(
            Settings settings,
            Datanode self,
            PipelineLogs logs,
            Volumes volumes,
            Containers containers,
            PipelineEvents events,
            Clock clock,
            Lanes lanes,
            Credentials credentials)
            throws IOException {
        this.selfId = self.getUuid();
        this.volumes = volumes;
        this.containers = containers;
        this.logs = logs;
        this.clock = clock;
        this.options = PipelineOptions.of(settings);
        this.writes = new PipelineWrites(this, selfId, volumes, options.smallLimitBytes(), clock);
        this.ties = new LogTies(this, options.retention().bytes());
        this.replies = new PipelineRpc(lanes);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(selfId))
                .setProperties(RaftTuning.properties(
                        settings,
                        ServerSettings.bindHost(settings, self.getHost()),
                        self.getRatisPort(),
                        logs.directories()))
                .setParameters(replies.parameters(credentials, Role.DATANODE))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachineRegistry(groupId -> stateMachines.computeIfAbsent(
                        groupId.getUuid().toString(),
                        id -> new PipelineStateMachine(id, volumes, containers, events, options, logs)))
                .build();
        PauseMonitor.slowDown(server);
        this.movedHosts = new MovedHosts(server, peer -> lanes.disconnect(peer.getClientAddress()));
    }

    /**
     * Starts the Raft server and the pipelines whose logs are intact.
     *
     * @param self this datanode; its port for Raft must be free and not 0
     * @param credentials of a secure cluster; null = connections between datanodes are plain
     */
    public static Pipelines start(
            Settings settings,
            Datanode self,
            PipelineLogs logs,
            Volumes volumes,
            Containers containers,
            PipelineEvents events,
            Clock clock,
            Lanes lanes,
            Credentials credentials) {
        keepProcess();
        try {
            PipelineOptions options = PipelineOptions.of(settings);
            logs.recover(
                    volumes, events, id -> new PipelineStateMachine(id, volumes, containers, events, options, logs));
            Pipelines pipelines =
                    new Pipelines(settings, self, logs, volumes, containers, events, clock, lanes, credentials);
            pipelines.server.start();
            pipelines.movedHosts.start();
            return pipelines;
        } catch (ExitUtils.ExitException e) {
            throw new OzoneException(
                    ErrorCode.CONFIGURATION,
                    "Raft can't listen on " + Units.format(self.getHost(), self.getRatisPort()) + ": " + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR,
                    "The pipelines in " + logs.directories() + " can't be started: " + IoReason.of(e),
                    e);
        }
    }

    /**
     * Stops Ratis from ending the process when its port is taken. {@code disableSystemExit} also installs Ratis'
     * handler for uncaught exceptions, so the previous one is restored.
     */
    private static void keepProcess() {
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }

    public PipelineWrites writes() {
        return writes;
    }

    public LogTies ties() {
        return ties;
    }

    /** For the lane: takes entries from the leaders. */
    public BindableService appendService() {
        return new AppendService(replies);
    }

    // ---------------------------------------------------------------- membership

    /**
     * Joins a pipeline. Does nothing when this datanode is a member already.
     *
     * @throws OzoneException INVALID_STATE when it was a member and lacks the log of that time
     */
    public void create(Pipeline pipeline) {
        RaftGroupId groupId = groupId(pipeline.getId());
        List<RaftPeer> peers = Members.peers(pipeline, selfId);
        if (division(pipeline.getId()).isPresent()) {
            return;
        }
        if (logs.wasMember(pipeline.getId())
                || !containers.ofPipeline(pipeline.getId()).isEmpty()) {
            // With a new log, this member could vote for a leader that lacks the entries which it has acknowledged.
            throw ErrorCode.INVALID_STATE.failure(
                    "this datanode was a member of pipeline %s before, and can't join it with a new log",
                    pipeline.getId());
        }
        PeerAddresses.update(server, peers);
        LOG.info("Pipeline {} of {} members is created", pipeline.getId(), peers.size());
        request(GroupManagementRequest.newAdd(
                clientId, server.getId(), callIds.incrementAndGet(), RaftGroup.valueOf(groupId, peers)));
        logs.created(pipeline.getId());
    }

    /**
     * Leaves a pipeline: applies the rest of its log, makes its open containers quasi-closed, and deletes the log.
     * Does nothing for an unknown pipeline. When the log can't be applied, it is kept, and the next attempt
     * continues.
     */
    public void remove(String pipelineId) {
        PipelineStateMachine stateMachine = stateMachines.get(pipelineId);
        if (stateMachine == null) {
            return;
        }
        Optional<RaftServer.Division> division = division(pipelineId);
        if (division.isPresent()) {
            stateMachine.ending(division.get().getRaftLog());
            ClosingWatch watch = new ClosingWatch(List.of(division.get()));
            try (watch) {
                request(GroupManagementRequest.newRemove(
                        clientId, server.getId(), callIds.incrementAndGet(), groupId(pipelineId), false, false));
            }
        } else {
            stateMachine.notifyGroupRemove();
        }
        stateMachines.remove(pipelineId);
        LOG.info("Pipeline {} is removed", pipelineId);
    }

    private void request(GroupManagementRequest request) {
        try {
            RaftClientReply reply = server.groupManagement(request);
            if (!reply.isSuccess()) {
                throw ErrorCode.IO_ERROR.failure("%s failed: %s", request, reply.getException());
            }
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, request + " failed: " + e, e);
        }
    }

    /**
     * Whether this datanode has the pipeline, also when Raft has stopped for it and its log is not fully applied.
     */
    public boolean contains(String pipelineId) {
        return stateMachines.containsKey(pipelineId);
    }

    public List<PipelineReport> reports() {
        List<PipelineReport> reports = new ArrayList<>();
        for (RaftGroupId id : server.getGroupIds()) {
            division(id.getUuid().toString())
                    .filter(Pipelines::runs)
                    .ifPresent(division -> reports.add(PipelineReport.newBuilder()
                            .setPipelineId(id.getUuid().toString())
                            .setLeader(isReadyLeader(division))
                            .setTerm(division.getInfo().getCurrentTerm())
                            .build()));
        }
        return reports;
    }

    /** By the id of each running pipeline. */
    public Map<String, Long> appliedIndexes() {
        Map<String, Long> indexes = new HashMap<>();
        // Ratis' own figure throws an exception while a group starts.
        stateMachines.forEach((id, stateMachine) -> division(id)
                .filter(Pipelines::runs)
                .map(any -> stateMachine.getLastAppliedTermIndex())
                .ifPresent(applied -> indexes.put(id, applied.getIndex())));
        return indexes;
    }

    /**
     * Pipelines for which Raft has stopped, and whose logs are not finished. That is so during a removal, after a
     * removal has failed, when Ratis has closed the group after an error, and when the group has no members.
     */
    public List<String> unfinished() {
        return stateMachines.values().stream()
                .filter(PipelineStateMachine::hasLog)
                .map(PipelineStateMachine::pipelineId)
                .filter(id -> division(id).filter(Pipelines::runs).isEmpty() && contains(id))
                .toList();
    }

    /**
     * A group has no members if the process was killed before the log had its first entry. This member then does not
     * vote, so the group may never get a leader. It must not join again with a new log, because it may have voted.
     */
    private static boolean runs(RaftServer.Division division) {
        return division.getInfo().isAlive() && !division.getGroup().getPeers().isEmpty();
    }

    /** See {@link PipelineLogs#kept}. */
    public Set<String> keptLogs() {
        return logs.kept();
    }

    public boolean leads(String pipelineId) {
        return division(pipelineId).map(Pipelines::isReadyLeader).orElse(false);
    }

    /** Transfers leadership to another member, for a planned stop. */
    public void transferLeadership(String pipelineId, String memberUuid, long timeoutMillis) throws IOException {
        RaftClientReply reply = server.transferLeadership(new TransferLeadershipRequest(
                clientId,
                server.getId(),
                groupId(pipelineId),
                callIds.incrementAndGet(),
                RaftPeerId.valueOf(memberUuid),
                timeoutMillis));
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }

    public void handOver() {
        stateMachines.keySet().forEach(this::handOver);
    }

    /** A member that applies no entries or has no disk may follow, but as the leader it would fail every write. */
    public void handOverHalted() {
        stateMachines.forEach((id, stateMachine) -> {
            if (stateMachine.isHalted() || volumes.areAllAway()) {
                handOver(id);
            }
        });
    }

    /** If this datanode leads the pipeline, transfers the leadership to the follower that has answered last. */
    private void handOver(String pipelineId) {
        Optional<String> follower = division(pipelineId).stream()
                .flatMap(division ->
                        division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream())
                .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(info -> info.getId().getId().toStringUtf8());
        try {
            if (follower.isPresent()) {
                transferLeadership(pipelineId, follower.get(), HAND_OVER_MILLIS);
            }
        } catch (IOException e) {
            LOG.info("Pipeline {} keeps its leader for now: {}", pipelineId, e.getMessage());
        }
    }

    // ---------------------------------------------------------------- progress

    /** Looks for dead members. Call it periodically. */
    public void observeMembers() {
        forEachRunning((stateMachine, division) -> stateMachine
                .progress()
                .observe(division, clock.nanos(), options.retention().deadAfter()));
    }

    /** Saves the members' progress, and so may wait for every log's disk. Call it periodically. */
    public void saveProgress() {
        forEachRunning((stateMachine, division) -> stateMachine.saveProgress());
    }

    private void forEachRunning(BiConsumer<PipelineStateMachine, RaftServer.Division> action) {
        stateMachines.forEach((id, stateMachine) -> division(id)
                .filter(found -> found.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING)
                .ifPresent(found -> action.accept(stateMachine, found)));
    }

    /** Last entry that is applied here; 0 for an unknown pipeline. */
    public long appliedIndex(String pipelineId) {
        PipelineStateMachine stateMachine = stateMachines.get(pipelineId);
        return stateMachine == null
                ? 0
                : Math.max(0, stateMachine.getLastAppliedTermIndex().getIndex());
    }

    /** @return pipelines with applied entries after their last snapshot, with the log bytes of those */
    public Map<String, Long> unsaved() {
        Map<String, Long> unsaved = new ConcurrentHashMap<>();
        stateMachines.forEach((id, stateMachine) -> {
            if (appliedIndex(id) > stateMachine.snapshot().index()) {
                unsaved.put(id, stateMachine.snapshot().logBytes());
            }
        });
        return unsaved;
    }

    public void snapshot(String pipelineId) throws IOException {
        RaftClientReply reply = server.snapshotManagement(SnapshotManagementRequest.newCreate(
                clientId, server.getId(), groupId(pipelineId), callIds.incrementAndGet(), 60_000, 1));
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }

    // ---------------------------------------------------------------- end

    /** Simulates a killed process: from here on nothing is applied, saved or acknowledged. */
    public void abandon() {
        stateMachines.values().forEach(PipelineStateMachine::kill);
    }

    @Override
    public void close() {
        movedHosts.close();
        ClosingWatch watch = new ClosingWatch(stateMachines.keySet().stream()
                .flatMap(id -> division(id).stream())
                .toList());
        try (watch) {
            server.close();
        } catch (IOException e) {
            LOG.warn("The Raft server did not stop cleanly", e);
        }
    }

    PipelineStateMachine stateMachine(String pipelineId) {
        return Optional.ofNullable(stateMachines.get(pipelineId))
                .orElseThrow(() ->
                        ErrorCode.PIPELINE_NOT_FOUND.failure("Datanode %s has left pipeline '%s'", selfId, pipelineId));
    }

    Collection<PipelineStateMachine> stateMachines() {
        return stateMachines.values();
    }

    static boolean isReadyLeader(RaftServer.Division division) {
        return division.getInfo().isLeader() && division.getInfo().isLeaderReady();
    }

    Optional<RaftServer.Division> division(String pipelineId) {
        PipelineStateMachine stateMachine = stateMachines.get(pipelineId);
        if (stateMachine == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(server.getDivision(groupId(pipelineId)));
        } catch (IOException e) {
            LOG.debug("Pipeline {} is not there: {}", pipelineId, e.getMessage());
            return Optional.empty();
        }
    }

    private static RaftGroupId groupId(String pipelineId) {
        try {
            return RaftGroupId.valueOf(UUID.fromString(pipelineId));
        } catch (IllegalArgumentException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("'%s' is not a pipeline id: it must be a UUID", pipelineId);
        }
    }
}
