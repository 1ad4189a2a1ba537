package io.ozone.raft.admin;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.ratis.StagedChange;
import io.ozone.wire.raft.AddPeerRequest;
import io.ozone.wire.raft.FurtherGroup;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc.RaftAdminImplBase;
import io.ozone.wire.raft.RemovePeerRequest;
import io.ozone.wire.raft.TransferLeadershipRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service for administrators and for peers that want to join. It answers before the node is started, because
 * other peers wait to learn that this one has no log.
 */
public final class RaftAdminService extends RaftAdminImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftAdminService.class);

    private final String clusterId;
    private final Peer self;
    private final Function<Peer, Optional<String>> endpointOf;
    private final Clock clock;
    private final RunningAddition addition;
    /** Runs changes of the group on a thread of their own, because they wait for a majority. */
    private final ThreadPoolExecutor changes;

    private volatile RaftNode<?, ?> node;
    private volatile Supplier<List<FurtherGroup>> furtherGroups = List::of;

    /**
     * @param endpointOf host:port of this service at a peer; empty when this peer's settings do not list the peer
     */
    public RaftAdminService(String clusterId, Peer self, Function<Peer, Optional<String>> endpointOf) {
        this(clusterId, self, endpointOf, Clock.SYSTEM);
    }

    RaftAdminService(String clusterId, Peer self, Function<Peer, Optional<String>> endpointOf, Clock clock) {
        this.clusterId = clusterId;
        this.self = self;
        this.endpointOf = endpointOf;
        this.clock = clock;
        addition = new RunningAddition(clock);
        changes = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "raft-admin");
            thread.setDaemon(true);
            return thread;
        });
        changes.allowCoreThreadTimeOut(true);
    }

    /** Sets the started node, which answers all later calls. */
    public void serve(RaftNode<?, ?> started) {
        node = started;
    }

    /** Whoever looks at this group's members then also finds those of the other groups. */
    public void name(Supplier<List<FurtherGroup>> groups) {
        furtherGroups = groups;
    }

    /** host:port of this service at the leader; empty when the leader is not known. */
    public Optional<String> leaderAddress() {
        RaftNode<?, ?> current = node;
        return current == null ? Optional.empty() : current.leader().flatMap(endpointOf);
    }

    @Override
    public void getGroup(GroupRequest request, StreamObserver<GroupStatus> observer) {
        try {
            Rpc.reply(
                    observer,
                    status().toBuilder()
                            .addAllFurtherGroups(furtherGroups.get())
                            .build());
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }

    @Override
    public void addPeer(AddPeerRequest request, StreamObserver<GroupStatus> observer) {
        Peer peer = new Peer(request.getPeer().getId(), request.getPeer().getRaftAddress());
        addition.askedBy(peer);
        change(observer, () -> {
            if (!request.getClusterId().equals(clusterId)) {
                throw ErrorCode.WRONG_CLUSTER.failure(
                        "Peer %s at %s belongs to cluster %s, this group to %s: correct its settings, or give it empty"
                                + " directories and bootstrap it",
                        peer.id(), peer.address(), request.getClusterId(), clusterId);
            }
            if (peer.id().isEmpty() || peer.address().isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("A peer is added by its id and its Raft address");
            }
            if (!request.getForce() && endpointOf.apply(peer).isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "Peer %s at %s is not among the nodes that the leader's settings list: add it there and start"
                                + " the leader again, or use --force",
                        peer.id(), peer.address());
            }
            RaftNode<?, ?> leader = leader();
            requireFit(peer, request, leader);
            addition.run(peer, () -> leader.addPeer(peer, request.getEmpty()));
            LOG.info("Peer {} at {} is a member of the group", peer.id(), peer.address());
        });
    }

    private static void requireFit(Peer peer, AddPeerRequest request, RaftNode<?, ?> leader) {
        if (!ClusterVersion.supports(request.getVersions(), leader.version())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Peer %s at %s supports cluster version %s, but version %d is active: start it with the leader's release",
                    peer.id(), peer.address(), ClusterVersion.range(request.getVersions()), leader.version());
        }
        if (!request.getGroupId().isEmpty()
                && !request.getGroupId().equals(leader.groupId().toString())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Peer %s at %s is of another Raft group than the leader, because of a restore. Move the peer's"
                            + " directories aside, and bootstrap it",
                    peer.id(), peer.address());
        }
    }

    @Override
    public void removePeer(RemovePeerRequest request, StreamObserver<GroupStatus> observer) {
        addition.removalAskedFor(request.getPeerId());
        change(observer, () -> {
            RaftNode<?, ?> leader = leader();
            leader.requireNotRefused();
            try {
                leader.removePeer(request.getPeerId());
            } finally {
                // Proves that this leader is current. A joining peer also relies on the answer "not a member".
                leader.commitEmptyEntry().join();
            }
            LOG.info("Peer {} is no longer a member of the group", request.getPeerId());
        });
    }

    @Override
    public void transferLeadership(TransferLeadershipRequest request, StreamObserver<GroupStatus> observer) {
        change(observer, () -> {
            RaftNode<?, ?> leader = leader();
            if (request.getPeerId().isEmpty()) {
                leader.transferLeadership();
            } else if (!request.getPeerId().equals(self.id())) {
                leader.transferLeadership(request.getPeerId());
            }
        });
    }

    private RaftNode<?, ?> leader() {
        RaftNode<?, ?> current = node;
        if (current == null) {
            throw ErrorCode.NOT_READY.failure("Peer %s is not a part of its group yet", self.id());
        }
        if (!current.isLeader()) {
            throw OzoneException.notLeader(
                    "Peer %s does not lead the group".formatted(self.id()),
                    leaderAddress().orElse(null));
        }
        return current;
    }

    private void change(StreamObserver<GroupStatus> observer, Runnable work) {
        Context call = Context.current();
        try {
            if (addition.staysAbandonedAfter(() -> StagedChange.cancel(node.division()))) {
                // Ratis has no other way to cancel a change of members that is in the log.
                LOG.warn("Peer {} steps down to end the addition of a peer that no longer asks for it", self.id());
                node.membership().stepDown();
            }
            changes.execute(() -> answer(observer, () -> {
                // Its caller has repeated it or given up, and it could undo a later change.
                if (call.isCancelled()) {
                    throw ErrorCode.TIMEOUT.failure("The request has waited too long for an earlier change");
                }
                work.run();
                return status();
            }));
        } catch (RejectedExecutionException e) {
            Rpc.fail(observer, ErrorCode.NOT_READY.failure("Peer %s is stopping; ask another", self.id()));
        } catch (OzoneException e) {
            Rpc.fail(observer, e);
        }
    }

    private void answer(StreamObserver<GroupStatus> observer, Supplier<GroupStatus> work) {
        try {
            Rpc.reply(observer, work.get());
        } catch (RuntimeException e) {
            LOG.info("A change of the group failed: {}", e.getMessage());
            Rpc.fail(observer, e);
        }
    }

    private GroupStatus status() {
        GroupStatus.Builder status = GroupStatus.newBuilder()
                .setClusterId(clusterId)
                .setSelf(toWire(self))
                .setAppliedIndex(-1)
                .setVersions(ClusterVersion.report(0))
                .setTimeMillis(clock.millis());
        RaftNode<?, ?> current = node;
        if (current != null) {
            status.setLeaderId(current.leaderId().orElse(""))
                    .setTerm(current.term())
                    .setAppliedIndex(current.store().applied().index())
                    .setHasLog(current.hasLog())
                    .setVersions(ClusterVersion.report(current.version()))
                    .setGroupId(current.groupId().toString());
            current.peers().forEach(peer -> status.addPeers(toWire(peer)));
            current.peers().forEach(peer -> endpointOf.apply(peer).ifPresent(status::addEndpoints));
        }
        return status.build();
    }

    static GroupPeer toWire(Peer peer) {
        return GroupPeer.newBuilder()
                .setId(peer.id())
                .setRaftAddress(peer.address())
                .build();
    }

    @Override
    public void close() {
        changes.shutdownNow();
    }
}
