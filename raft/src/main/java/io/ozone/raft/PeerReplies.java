package io.ozone.raft;

import io.ozone.raft.ratis.DurableReplies;
import io.ozone.raft.ratis.FollowerAppends;
import io.ozone.raft.ratis.LogPins;
import io.ozone.raft.snapshot.Holdings;
import io.ozone.raft.snapshot.SnapshotTransfers;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * {@link DurableReplies} for groups that also serve linearizable reads.
 *
 * <p><b>Votes.</b> A vote also promises that no other leader still serves reads by its lease. Ratis refuses a
 * pre-vote while it hears from a leader, but not the vote itself, which may come much later. So this class delays the
 * vote until the old leader's lease has expired. A leader that transfers leadership votes without delay, so the
 * transfer does not wait for the others.
 *
 * <p><b>Refusals.</b> Ratis renews a leader's lease from the time of any request that gets a reply, even if the reply
 * says that the leader is deposed. So such a reply waits until that lease has expired.
 *
 * <p><b>Read index.</b> The commit index that a follower asks for is valid only while this peer leads: see {@link
 * RaftNode#confirmLeadership}.
 */
final class PeerReplies extends DurableReplies {
    private final RaftOptions options;
    private final Senders senders;
    private final Staging staging;
    private final LogPins pins;
    private final Runnable makeSpace;
    private final SnapshotTransfers snapshots = new SnapshotTransfers();
    private volatile RaftServer.Division division;
    private volatile Supplier<CompletableFuture<Void>> confirmLeadership;
    private final AtomicReference<LeaderContact> lastContact = new AtomicReference<>();

    /** The last request of the latest leader, which that leader may count for its lease. */
    private record LeaderContact(Object leader, long term, long nanos) {}

    /** @param makeSpace runs when a snapshot begins to arrive */
    PeerReplies(RaftOptions options, Runnable makeSpace) throws IOException {
        this.makeSpace = makeSpace;
        this.options = options;
        this.senders = new Senders(options.self());
        this.staging = new Staging(options);
        this.pins = new LogPins(() -> LogPins.leavesSpace(options.logDirectory()));
    }

    LogPins pins() {
        return pins;
    }

    Senders senders() {
        return senders;
    }

    Staging staging() {
        return staging;
    }

    @Override
    protected LogAppender appender(RaftServer.Division member, LeaderState leader, FollowerInfo follower) {
        return senders.appender(member, leader, follower, pins, options.lane());
    }

    /**
     * Sets the group's division. Called before the server starts.
     *
     * @param leadership see {@link RaftNode#confirmLeadership}
     */
    void of(RaftServer.Division member, Supplier<CompletableFuture<Void>> leadership) {
        division = member;
        confirmLeadership = leadership;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (arguments != null) {
            requireOwn(arguments[0]);
            if (arguments[0] instanceof ReadIndexRequestProto request && Holdings.isQuestion(request)) {
                return CompletableFuture.completedFuture(
                        snapshots.offer(division).toAnswer());
            }
        }
        if (method.getName().equals("readIndexAsync") && division.getInfo().isLeader()) {
            return readIndex((ReadIndexRequestProto) arguments[0]);
        }
        if (method.getName().equals("installSnapshot")) {
            return installSnapshot((InstallSnapshotRequestProto) arguments[0]);
        }
        return super.invoke(proxy, method, arguments);
    }

    /** For entries that have not come by Ratis' transport. */
    CompletableFuture<AppendEntriesReplyProto> appendFromLane(AppendEntriesRequestProto request) throws IOException {
        requireOwn(request);
        return append(request);
    }

    private InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        if (request.getSnapshotChunk().getRequestIndex() == 0
                && request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
            // The disk must hold a second store, and the installation deletes the log anyway.
            makeSpace.run();
        }
        FollowerAppends appends = appendsOf(division);
        synchronized (appends) {
            // The earlier chunks of a current leader have made this member a follower.
            if (request.getSnapshotChunk().getDone()
                    && request.getLeaderTerm() == division.getInfo().getCurrentTerm()) {
                appends.prepareFor(TermIndex.valueOf(request.getSnapshotChunk().getTermIndex()), division.getRaftLog());
            }
            InstallSnapshotRequestProto adopted =
                    SnapshotMembership.adopt(request, division, new StoredMembership(options));
            try {
                return snapshots.receive(adopted, division);
            } catch (IOException e) {
                SnapshotMembership.storeAgain(adopted, division);
                throw e;
            }
        }
    }

    /**
     * Ratis answers a request for any id. A peer at another member's former address would then vote and acknowledge
     * entries for that member, and mix two groups' logs.
     */
    private void requireOwn(Object request) throws IOException {
        RaftRpcRequestProto header = request instanceof AppendEntriesRequestProto append
                ? append.getServerRequest()
                : request instanceof RequestVoteRequestProto vote
                        ? vote.getServerRequest()
                        : request instanceof InstallSnapshotRequestProto snapshot ? snapshot.getServerRequest() : null;
        if (header == null) {
            return;
        }
        String addressee = header.getReplyId().toStringUtf8();
        Peer self = options.self();
        if (!addressee.equals(self.id())) {
            throw new IOException(
                    "the request is for peer %s, but %s runs at %s".formatted(addressee, self.id(), self.address()));
        }
        senders.requireKnown(header, division);
        staging.admit(request);
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        lastContact.accumulateAndGet(
                new LeaderContact(
                        request.getServerRequest().getRequestorId(), request.getLeaderTerm(), System.nanoTime()),
                (last, next) -> last != null && last.term() > next.term() ? last : next);
        snapshots.dropIfOvertaken(division);
        return super.append(staging.prolong(request, division)).thenCompose(this::delayRefusal);
    }

    private CompletableFuture<AppendEntriesReplyProto> delayRefusal(AppendEntriesReplyProto reply) {
        return reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER
                ? new CompletableFuture<AppendEntriesReplyProto>()
                        .completeOnTimeout(reply, RatisProperties.lease(options).toNanos(), TimeUnit.NANOSECONDS)
                : CompletableFuture.completedFuture(reply);
    }

    private CompletableFuture<ReadIndexReplyProto> readIndex(ReadIndexRequestProto request) {
        return confirmLeadership.get().thenCompose(done -> {
            try {
                return server().readIndexAsync(request);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply = staging.vote(division, appendsOf(division), () -> super.vote(request));
        if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
            waitOutLease(request.getServerRequest().getRequestorId());
        }
        return reply;
    }

    private void waitOutLease(Object candidate) throws IOException {
        LeaderContact last = lastContact.get();
        if (last == null || last.leader().equals(candidate)) {
            return;
        }
        long rest = last.nanos() + RatisProperties.lease(options).toNanos() - System.nanoTime();
        try {
            TimeUnit.NANOSECONDS.sleep(rest);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before a vote was sent");
        }
    }
}
