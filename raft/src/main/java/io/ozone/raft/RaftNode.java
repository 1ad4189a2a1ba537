package io.ozone.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Schema;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.lane.AppendCall;
import io.ozone.raft.ratis.ClosingWatch;
import io.ozone.raft.ratis.MovedHosts;
import io.ozone.raft.ratis.RatisErrors;
import io.ozone.raft.ratis.ReadLease;
import io.ozone.raft.ratis.ReplyMessage;
import io.ozone.raft.state.CallId;
import io.ozone.raft.state.Epochs;
import io.ozone.raft.state.Replica;
import io.ozone.raft.state.ReplicatedState;
import io.ozone.raft.state.StateDigest;
import io.ozone.raft.state.Submitted;
import io.ozone.raft.storage.LogMarker;
import io.ozone.raft.storage.ShutdownState;
import io.ozone.wire.datanode.AppendReply;
import io.ozone.wire.datanode.AppendRequest;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.raft.GroupStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One peer of a Raft group with its replica. OM and SCM use replication through this class only.
 *
 * <p><b>Writes.</b> The leader's service prepares a command: it authorises the call, allocates ids and calls other
 * services. It then {@link #submit}s the command. When a majority has the command on stable storage, every replica
 * applies exactly the submitted command, and the caller gets the reply of {@link ReplicatedState#apply} on this peer.
 *
 * <p><b>Reads.</b> Wait for {@link #readBarrier}, then read {@link #store}.
 *
 * <p><b>Threads.</b> An entry is stamped and appended under one lock, so that stamps grow with the
 * log index. Ratis takes a lock there anyway. Futures complete on the thread that applies commands, so callbacks must
 * be short and must not wait for another command. Entries are applied, and snapshots installed, on Ratis'
 * updater thread; see {@link StoreStateMachine}.
 *
 * <p>Requests go directly to Ratis' local division. Ratis' server in front of it would switch the thread on each
 * call, and the lock orders the requests already.
 *
 * @param <C> commands, which go into the log
 * @param <R> their replies
 */
public final class RaftNode<C extends MessageLite, R extends MessageLite> implements CommandLog<C, R>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    /** Short, because the other peers may be shutting down as well. */
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMillis(1_500);

    private static final RaftClientRequest.Type BARRIER = RaftClientRequest.readRequestType(false, false, true);

    private final RaftOptions options;
    private final Replica<C, R, ReplicatedStore> replica;
    private final ShutdownState shutdown;
    private final LeaderEvents leaderEvents;
    private final RaftServer server;
    private final LogMarker marker;
    private final MovedHosts movedHosts;
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol front;
    private final ReadLease lease;
    private final Membership membership;
    private final PeerReplies replies;
    private final long ownId = ThreadLocalRandom.current().nextLong();
    private final ClientId ownClient;
    private final AtomicLong ownCalls = new AtomicLong();
    private final Submissions<C, R> submissions;
    private final Object appendOrder = new Object();
    private final Object closing = new Object();
    private boolean closed;
    private volatile Supplier<Optional<OzoneException>> refusal = Optional::empty;

    RaftNode(
            RaftOptions options,
            Replica<C, R, ReplicatedStore> replica,
            ShutdownState shutdown,
            LeaderEvents leaderEvents,
            RaftServer server,
            LogMarker marker,
            PeerReplies replies)
            throws IOException {
        this.options = options;
        this.replica = replica;
        this.shutdown = shutdown;
        this.leaderEvents = leaderEvents;
        this.server = server;
        this.marker = marker;
        this.movedHosts = new MovedHosts(
                server, peer -> options.lane().disconnect(peer.getId().toString()));
        this.replies = replies;
        this.division = server.getDivision(RaftStart.groupId(options));
        this.front = (RaftClientAsynchronousProtocol) division;
        this.lease = new ReadLease(division);
        this.ownClient = ClientId.valueOf(new UUID(CallId.NODE, ownId));
        this.membership = new Membership(server, division, ownClient, this::appendEmptyQuietly);
        this.submissions = new Submissions<>(this, replica, options);
    }

    /**
     * Opens the replica and starts this peer. Returns before there is a leader; until then, calls that need one fail
     * with NOT_LEADER or NOT_READY.
     *
     * @throws io.ozone.common.error.OzoneException when a directory or the port cannot be used
     */
    public static <C extends MessageLite, R extends MessageLite> RaftNode<C, R> start(
            RaftOptions options,
            Parser<C> commands,
            Parser<R> replies,
            ReplicatedState<C, R> state,
            Schema schema,
            ReplicatedStoreOptions storeOptions,
            LeaderListener listener) {
        return RaftStart.start(
                options, new Replica<>(commands, replies, state, Epochs.addTo(schema)), storeOptions, listener);
    }

    @Override
    public CompletableFuture<R> submit(ByteString clientId, long callId, C command) {
        if (clientId.isEmpty()) {
            return submit(command);
        }
        if (clientId.size() != CallId.CLIENT_BYTES) {
            return CompletableFuture.failedFuture(ErrorCode.INVALID_ARGUMENT.failure(
                    "a client id has %d bytes, not %d", CallId.CLIENT_BYTES, clientId.size()));
        }
        return submissions.submit(CallId.read(clientId.asReadOnlyByteBuffer(), callId), command);
    }

    @Override
    public Optional<R> findReply(ByteString clientId, long callId) {
        return clientId.size() == CallId.CLIENT_BYTES
                ? replica.findReply(CallId.read(clientId.asReadOnlyByteBuffer(), callId))
                : Optional.empty();
    }

    @Override
    public CompletableFuture<R> submit(C command) {
        return submissions.submit(nextOwnCall(), command);
    }

    private CallId nextOwnCall() {
        return new CallId(CallId.NODE, ownId, ownCalls.incrementAndGet());
    }

    /** @param reason while it is present, this peer refuses commands and changes of members as the leader */
    public void refuseCommands(Supplier<Optional<OzoneException>> reason) {
        refusal = reason;
    }

    /** The group's latest applied epoch. Its number is 0 when there is none. */
    public Epoch epoch() {
        return Epochs.current(store().reader());
    }

    /** Replicates an epoch. It has no effect when the group has reached its number already. */
    public CompletableFuture<Void> begin(Epoch epoch) {
        return replicate(Epochs.toCall(epoch));
    }

    /** The last epochs of the incarnations that this group has replaced. */
    public List<Epoch> predecessors() {
        return Epochs.predecessors(store().reader());
    }

    /** Replicates one of {@link #predecessors}. */
    public CompletableFuture<Void> addPredecessor(Epoch last) {
        return replicate(Epochs.toPredecessorCall(last));
    }

    /** Whether the group's witness has refused it, and has not accepted it since. */
    public boolean isRefused() {
        return Epochs.isRefused(store().reader());
    }

    /** Replicates {@link #isRefused} to the members that have no later epoch, until the incarnation's next epoch. */
    public CompletableFuture<Void> recordRefusal(Epoch refused) {
        return replicate(Epochs.toRefusalCall(refused));
    }

    private CompletableFuture<Void> replicate(CallId call) {
        return outcome(appendEntry(call, CommandMessage.empty()), response -> null);
    }

    private void appendEmptyQuietly() {
        appendEmptyEntry().exceptionally(e -> {
            LOG.debug("An empty entry could not be appended to the log", e);
            return null;
        });
    }

    private CompletableFuture<RaftClientReply> appendEmptyEntry() {
        return appendEntry(nextOwnCall(), CommandMessage.empty());
    }

    /** Appends the commands as one entry of this term. */
    <T> CompletableFuture<T> append(long term, List<Submitted<C>> commands, Function<List<R>, T> result) {
        CallId call = commands.size() == 1 ? commands.get(0).call() : nextOwnCall();
        return outcome(
                appendEntry(call, CommandMessage.of(term, commands)),
                response -> result.apply(ReplyMessage.of(response)));
    }

    private CompletableFuture<RaftClientReply> appendEntry(CallId call, CommandMessage entry) {
        try {
            ClientId client = ClientId.valueOf(new UUID(call.clientHigh(), call.clientLow()));
            RaftClientRequest request = request(client, call.call(), RaftClientRequest.writeRequestType(), entry);
            synchronized (appendOrder) {
                return front.submitClientRequestAsync(request);
            }
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private RaftClientRequest request(ClientId client, long callId, RaftClientRequest.Type type, Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(callId)
                .setType(type)
                .setMessage(message)
                .build();
    }

    /** Uses a new future, so that callers get the {@link OzoneException} itself and not a wrapper around it. */
    private <T> CompletableFuture<T> outcome(
            CompletableFuture<RaftClientReply> reply, Function<RaftClientReply, T> onSuccess) {
        CompletableFuture<T> result = new CompletableFuture<>();
        reply.whenComplete((response, failure) -> {
            if (shutdown.killed()) {
                result.completeExceptionally(
                        RatisErrors.notLeader(options.self().id(), null));
            } else if (failure != null) {
                result.completeExceptionally(translate(failure));
            } else if (!response.isSuccess()) {
                result.completeExceptionally(translate(response.getException()));
            } else {
                result.complete(onSuccess.apply(response));
            }
        });
        return result;
    }

    private OzoneException translate(Throwable failure) {
        return RatisErrors.translate(options.self().id(), failure);
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        DivisionInfo info = division.getInfo();
        if (!info.isLeader() || !info.isLeaderReady()) {
            return CompletableFuture.failedFuture(notReadyLeader());
        }
        return lease.isHeld() ? askRatis() : commitEmptyEntry();
    }

    /** The error for a call that this peer got while it was not the ready leader. */
    OzoneException notReadyLeader() {
        String id = options.self().id();
        return division.getInfo().isLeader() && !isHalted()
                ? ErrorCode.NOT_READY.failure("peer %s is not ready to lead yet, ask again", id)
                : RatisErrors.notLeader(
                        id, leaderId().filter(leader -> !leader.equals(id)).orElse(null));
    }

    boolean isHalted() {
        return shutdown.halted();
    }

    @Override
    public long lastNumber() {
        return replica.lastNumber();
    }

    @Override
    public CompletableFuture<Void> followerReadBarrier() {
        return division.getInfo().isLeader() ? readBarrier() : askRatis();
    }

    private CompletableFuture<Void> askRatis() {
        RaftClientRequest request = request(ownClient, ownCalls.incrementAndGet(), BARRIER, Message.EMPTY);
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = front.submitClientRequestAsync(request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(translate(e));
        }
        // Ratis also counts the entries that a stopped replica has skipped as applied.
        return outcome(
                reply.thenCompose(response -> shutdown.halted()
                        ? CompletableFuture.failedFuture(
                                RatisErrors.notLeader(options.self().id(), null))
                        : CompletableFuture.completedFuture(response)),
                response -> null);
    }

    /** Completes when this peer is known to have led after the call. Without a lease that takes a log entry. */
    CompletableFuture<Void> confirmLeadership() {
        return lease.isHeld() ? CompletableFuture.completedFuture(null) : commitEmptyEntry();
    }

    /**
     * Completes when this peer has led after the call, and has applied everything committed before. Ratis' own check
     * would ask the others, but accepts an old answer for the same commit index, however long ago it came ({@code
     * ReadIndexHeartbeats.ackedCommitIndex}).
     */
    public CompletableFuture<Void> commitEmptyEntry() {
        return outcome(appendEmptyEntry(), response -> null);
    }

    @Override
    public ReplicatedStore store() {
        return replica.store();
    }

    @Override
    public boolean isLeader() {
        DivisionInfo info = division.getInfo();
        return !shutdown.halted() && info.isAlive() && info.isLeader() && info.isLeaderReady();
    }

    @Override
    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Override
    public Optional<String> leaderId() {
        return Optional.ofNullable(division.getInfo().getLeaderId()).map(Object::toString);
    }

    @Override
    public CompletableFuture<Void> awaitLeaderChange() {
        CompletableFuture<Void> change =
                leaderEvents.change(); // subscribe before the check, so that no event is missed
        boolean another =
                leaderId().filter(id -> !id.equals(options.self().id())).isPresent();
        return isLeader() || another || shutdown.halted() ? CompletableFuture.completedFuture(null) : change;
    }

    @Override
    public int version() {
        return replica.version();
    }

    public UUID groupId() {
        return options.groupId();
    }

    /** The time with which this peer would stamp a command now. */
    public long timeMillis() {
        return Math.max(replica.lastTimeMillis(), options.clock().millis());
    }

    @Override
    public Optional<StampLead> stampLead() {
        return Optional.of(
                        new StampLead(replica.lastTimeMillis(), options.clock().millis()))
                .filter(lead -> lead.millis() > 0);
    }

    @Override
    public void advanceStamp() {
        ((StoreStateMachine<?, ?>) division().getStateMachine()).advanceStamp();
    }

    /** The time of the latest applied command, or an earlier time. */
    public long appliedMillis() {
        return replica.lastTimeMillis();
    }

    /**
     * Why the group must not activate a cluster version yet; empty = every member supports it.
     *
     * @param others the statuses of the other peers that answer
     */
    public Optional<String> findMemberWithout(int version, List<GroupStatus> others) {
        return peers().stream()
                .filter(peer -> !peer.id().equals(self().id()))
                .filter(peer -> others.stream()
                        .noneMatch(status -> status.getSelf().getId().equals(peer.id())
                                && ClusterVersion.supports(status.getVersions(), version)))
                .findFirst()
                .map(peer -> "member %s at %s does not answer, or does not support cluster version %d"
                        .formatted(peer.id(), peer.address(), version));
    }

    /** The leader with its address; empty when it is not known. */
    public Optional<Peer> leader() {
        return leaderId().flatMap(this::member);
    }

    private Optional<Peer> member(String id) {
        return peers().stream().filter(peer -> peer.id().equals(id)).findFirst();
    }

    /** This peer. */
    public Peer self() {
        return options.self();
    }

    /** The members, as far as this peer knows. */
    public List<Peer> peers() {
        return membership.peers();
    }

    /** Whether this peer is one of {@link #peers}. Otherwise it waits to be added, or was removed. */
    public boolean isMember() {
        return member(self().id()).isPresent();
    }

    /** Whether this peer has log entries of the group, or a store with their effects. */
    public boolean hasLog() {
        return store().applied().index() >= 0 || division.getRaftLog().getLastEntryTermIndex() != null;
    }

    /** Transfers leadership. Only on the leader; returns when the other peer leads. */
    public void transferLeadership(String peerId) {
        membership.transferLeadership(peerId, Membership.TIMEOUT);
    }

    /**
     * Transfers leadership to the most up-to-date peer that accepts it. Only on the leader; returns when that peer
     * leads.
     */
    public void transferLeadership() {
        membership.transferLeadership(Membership.TIMEOUT);
    }

    /**
     * Transfers leadership before a planned stop, so that clients need not wait for an election. Does nothing on a
     * follower or when there is no other peer.
     */
    public void handOver() {
        if (!isLeader() || peers().size() == 1) {
            return;
        }
        try {
            membership.transferLeadership(TRANSFER_TIMEOUT);
        } catch (OzoneException e) {
            LOG.info("Peer {} stops without transferring leadership: {}", self().id(), e.getMessage());
        }
    }

    /**
     * Adds a peer that was started without being listed as a member. Only on the leader; returns when the peer has
     * caught up and votes. It replaces a member with the same address; a member with the same id gets the new
     * address.
     *
     * @param empty the peer has no log, so it does not know its earlier votes; a member with this id is removed first
     */
    public void addPeer(Peer peer, boolean empty) {
        requireNotRefused();
        membership.add(peer, empty);
    }

    public void requireNotRefused() {
        Optional<OzoneException> refused = refusal.get();
        if (refused.isPresent() && isLeader()) {
            throw refused.get();
        }
    }

    /** Lets these peers lead this one from their addresses, whatever the configuration says. See {@link Senders}. */
    public void expect(List<Peer> peers) {
        senders().expect(peers);
    }

    /**
     * Removes a peer. Only on the leader, which can't remove itself. The owner of the removed peer must then close
     * it.
     */
    public void removePeer(String peerId) {
        requireNotRefused();
        membership.remove(peerId);
    }

    /**
     * Takes a snapshot: brings this replica to stable storage and purges the log up to there, except for the kept
     * entries.
     *
     * @return the last index that is on stable storage
     */
    public long snapshot() {
        return membership.snapshot();
    }

    /** Fingerprint of all rows, see {@link StateDigest}. */
    public String digest() {
        return StateDigest.of(store().reader(), replica.schema());
    }

    public RaftServer.Division division() {
        return division;
    }

    public Membership membership() {
        return membership;
    }

    Senders senders() {
        return replies.senders();
    }

    public Staging staging() {
        return replies.staging();
    }

    ReadLease lease() {
        return lease;
    }

    /**
     * Serves the call in which a leader sends its entries on the lane.
     *
     * @param stored is told the number of entries of each request that this replica confirms
     */
    public StreamObserver<AppendRequest> receiveEntries(StreamObserver<AppendReply> answers, IntConsumer stored) {
        return new AppendCall(
                answers,
                (entries, carrier) -> replies.appendFromLane(entries).thenApply(reply -> {
                    stored.accept(reply.getResult() == AppendResult.SUCCESS ? entries.getEntriesCount() : 0);
                    return reply;
                }));
    }

    /** Stops this replica as after a failure. */
    public void halt(OzoneException reason) {
        shutdown.fail(reason.getMessage(), reason);
    }

    /** The failure that stopped this replica; empty when it runs or was closed. */
    public Optional<Throwable> failure() {
        return shutdown.failure();
    }

    /** Closes the Raft server, brings the replica to stable storage and frees all resources. */
    @Override
    public void close() {
        shutdown.request(ShutdownState.Requested.CLOSE);
        closeServer();
        leaderEvents.close();
    }

    void followMovedHosts() {
        movedHosts.start();
    }

    /** Closes the server and the store, or waits until another thread has closed them. */
    void closeServer() {
        synchronized (closing) {
            if (!closed) {
                closed = true;
                closeAll();
            }
        }
    }

    private void closeAll() {
        ClosingWatch watch = new ClosingWatch(List.of(division));
        movedHosts.close();
        try (watch) {
            server.close();
            marker.close();
            shutdown.awaitStoreClosed();
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR,
                    "closing peer %s: %s".formatted(options.self().id(), e),
                    e);
        }
    }

    /**
     * Simulates a killed process: no call is answered any more, rows in memory are lost, and the port is free.
     * Entries that the log's writer already has may still become durable without a reply, as under a real kill.
     */
    public void kill() {
        shutdown.request(ShutdownState.Requested.KILL);
        leaderEvents.kill();
        replica.store().abandon();
        closeServer();
    }
}
