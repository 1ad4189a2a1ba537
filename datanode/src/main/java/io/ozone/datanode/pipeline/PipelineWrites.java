package io.ozone.datanode.pipeline;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.datanode.container.ChunkChanges;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.datanode.BarrierEntry;
import io.ozone.wire.datanode.CloseContainerEntry;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteRequest;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.NullMarked;

/**
 * Checks changes of open containers, and proposes them to the pipelines that this datanode leads.
 *
 * <p>Writes do not use Raft's retry cache: a chunk that is sent again is recognised by its block, offset and
 * checksum, also after a restart.
 */
@NullMarked
public final class PipelineWrites {
    private final Pipelines pipelines;
    private final String selfId;
    private final Volumes volumes;
    private final long smallLimitBytes;
    private final Clock clock;

    PipelineWrites(Pipelines pipelines, String selfId, Volumes volumes, long smallLimitBytes, Clock clock) {
        this.pipelines = pipelines;
        this.selfId = selfId;
        this.volumes = volumes;
        this.smallLimitBytes = smallLimitBytes;
        this.clock = clock;
    }

    /**
     * Writes a chunk through the pipeline. The caller has verified the checksum.
     *
     * @param data is released here
     * @return the log index of the entry that stores it, once that is applied here and stored by a majority
     */
    public CompletableFuture<Long> write(WriteRequest request, SharedBuffer data) {
        try {
            RaftServer.Division division = leader(request.getPipelineId());
            int index = Members.replicaIndex(division);
            if (request.getReplicaIndex() != index || request.hasStripes() != (index > 0 && request.getEndOfBlock())) {
                throw (request.getReplicaIndex() == 0 ? ErrorCode.NOT_IMPLEMENTED : ErrorCode.INVALID_ARGUMENT)
                        .failure(
                                "This datanode takes the shards of index %d of pipeline %s, and the chunk, of index %d, is none; erasure coding takes a client that knows it",
                                index, request.getPipelineId(), request.getReplicaIndex());
            }
            long containerId = request.getBlock().getContainerId();
            Container container = pipelines
                    .stateMachine(request.getPipelineId())
                    .containerOf(containerId, index)
                    .orElseThrow(() -> ErrorCode.CONTAINER_NOT_OPEN.failure(
                            "Container %d is closed; write to a block of an open one", containerId));
            container.requireOpen(request.getPipelineId());
            if (request.getSegment() == 0 && request.getOffset() == 0) {
                ChunkChanges.requireNotDeleted(container, request.getBlock().getLocalId());
            }
            container.volume().requireSpace(data.length());
            return pipelines
                    .stateMachine(request.getPipelineId())
                    .proposer(division)
                    .write(Proposal.chunk(request, data, container, smallLimitBytes, clock.millis()));
        } catch (OzoneException e) {
            return CompletableFuture.failedFuture(explain(e, request.getPipelineId()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Clients give a full pipeline up. One whose leader has no disk takes writes again after the hand-over. */
    private OzoneException explain(OzoneException failure, String pipelineId) {
        boolean handsOver = failure.code() == ErrorCode.DISK_OUT_OF_SPACE
                && volumes.areAllAway()
                && pipelines
                        .division(pipelineId)
                        .filter(division -> division.getGroup().getPeers().size() > 1)
                        .isPresent();
        return handsOver
                ? ErrorCode.NOT_READY.failure(
                        "Datanode %s has no working disk, and hands pipeline %s over", selfId, pipelineId)
                : failure;
    }

    /**
     * Before an erasure-coded container is closed: a member without a shard of it gets an empty replica, which says so.
     */
    public void ensureShards(String pipelineId, long containerId) {
        int index = pipelines.leads(pipelineId)
                        && !pipelines.stateMachine(pipelineId).isHalted()
                ? Members.replicaIndex(leader(pipelineId))
                : 0;
        if (index > 0) {
            pipelines.stateMachine(pipelineId).containerOf(containerId, index);
        }
    }

    /** Closes a container on all members. Fails on a follower. */
    public CompletableFuture<Long> close(String pipelineId, long containerId) {
        CloseContainerEntry.Builder close =
                CloseContainerEntry.newBuilder().setContainerId(containerId).setCreate(true);
        return propose(pipelineId, LogEntry.newBuilder().setCloseContainer(close));
    }

    /** Completes when the open replica has all writes that were acknowledged before. Fails on a follower. */
    public CompletableFuture<Void> barrier(Container container, BarrierEntry barrier) {
        String pipelineId = container.pipelineId();
        return propose(pipelineId, LogEntry.newBuilder().setBarrier(barrier)).thenRun(() -> {
            if (pipelines.stateMachine(pipelineId).snapshot().isCut(container.id())) {
                throw ErrorCode.CONTAINER_NOT_OPEN.failure("Container %d gets no entries here", container.id());
            }
        });
    }

    /** Deletes blocks of an open container on all members. Fails on a follower. */
    public CompletableFuture<Long> delete(String pipelineId, DeleteBlocksEntry blocks) {
        return propose(pipelineId, LogEntry.newBuilder().setDeleteBlocks(blocks));
    }

    /** @throws OzoneException PIPELINE_NOT_FOUND, NOT_LEADER or NOT_READY */
    private RaftServer.Division leader(String pipelineId) {
        if (!volumes.areUpgraded()) {
            throw ClusterVersion.tooOld("datanode " + selfId + " waits for SCM");
        }
        RaftServer.Division division = pipelines
                .division(pipelineId)
                .filter(found -> found.getInfo().isAlive())
                .orElseThrow(() -> ErrorCode.PIPELINE_NOT_FOUND.failure(
                        "Datanode %s is not in pipeline '%s'; ask for another block", selfId, pipelineId));
        PipelineStateMachine stateMachine = pipelines.stateMachine(pipelineId);
        if (stateMachine.isHalted() && division.getInfo().isLeader()) {
            throw stateMachine.halted();
        }
        if (Pipelines.isReadyLeader(division)) {
            return division;
        }
        if (division.getInfo().isLeader()) {
            throw ErrorCode.NOT_READY.failure("Pipeline %s has a new leader that is not ready yet", pipelineId);
        }
        throw notLeader(division, pipelineId);
    }

    static OzoneException notLeader(RaftServer.Division division, String pipelineId) {
        RaftPeerId leader = division.getInfo().getLeaderId();
        RaftPeer peer = leader == null ? null : division.getRaftConf().getPeer(leader);
        String address = peer == null || division.getPeer().getId().equals(leader) ? null : peer.getClientAddress();
        return OzoneException.notLeader(
                "This datanode does not lead pipeline " + pipelineId
                        + (address == null ? ", and it knows no leader" : "; the leader is at " + address),
                address);
    }

    private CompletableFuture<Long> propose(String pipelineId, LogEntry.Builder entry) {
        Proposal proposal = Proposal.of(entry.setTimeMillis(clock.millis()).build());
        RaftServer.Division division = leader(pipelineId);
        return pipelines.stateMachine(pipelineId).proposer(division).propose(proposal);
    }
}
