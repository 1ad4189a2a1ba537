package io.ozone.raft.ratis;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * Gives the requests of one group's leaders to Ratis, one at a time.
 *
 * <p>Ratis checks an append's term under its lock, but changes the log afterwards. A vote in between could elect a
 * leader that lacks an acknowledged entry. So votes, elections and snapshots also hold this object's lock. It is taken
 * before Ratis' lock.
 *
 * <p>The log's flush index belongs to the replaced entries until a truncation has run, so it can't tell whether cached
 * entries are on disk. The log writes in order. A request that writes nothing therefore neither confirms nor commits
 * entries before the last write has ended.
 *
 * <p>Ratis' own queue for appends must be switched off. It can run an append twice when two arrive at once, and after
 * one failure it fails all later appends.
 */
public final class FollowerAppends {
    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);

    synchronized CompletableFuture<AppendEntriesReplyProto> add(
            RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
        TermIndex before = log.getLastEntryTermIndex();
        TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
        long commitLimit = isWritten() || !log.contains(last) ? last.getIndex() : RaftLog.INVALID_LOG_INDEX;
        CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(limitCommit(request, commitLimit));
        if (!Objects.equals(before, log.getLastEntryTermIndex())) {
            lastWrite = reply;
            return reply;
        }
        CompletableFuture<?> earlier = lastWrite;
        return reply.thenCompose(
                result -> result.getResult() == AppendResult.SUCCESS ? earlier.thenApply(written -> result) : reply);
    }

    /** Without a previous entry, Ratis would commit this member's entry 0, which may differ from the leader's. */
    CompletableFuture<AppendEntriesReplyProto> heartbeat(RaftServer server, AppendEntriesRequestProto request)
            throws IOException {
        if (request.hasPreviousLog()) {
            synchronized (this) {
                if (isWritten()) {
                    return server.appendEntriesAsync(request);
                }
            }
        }
        return server.appendEntriesAsync(limitCommit(request, RaftLog.INVALID_LOG_INDEX));
    }

    /**
     * Prepares the log for a snapshot's installation, which drops queued writes and can't handle a log that reaches
     * beyond the snapshot. A deposed leader's entries are removed, because Ratis would send them to other members
     * later. A log that has the snapshot's last entry is committed up to it, so that Ratis installs nothing.
     */
    public synchronized void prepareFor(TermIndex snapshot, RaftLog log) throws IOException {
        TermIndex own = log.getTermIndex(snapshot.getIndex());
        if (own != null && !own.equals(snapshot) && own.getIndex() > log.getLastCommittedIndex()) {
            lastWrite = log.truncate(own.getIndex());
        }
        IOUtils.getFromFuture(lastWrite, () -> "the last write of the log", TimeDuration.ONE_MINUTE);
        if (snapshot.equals(own)) {
            log.updateCommitIndex(snapshot.getIndex(), snapshot.getTerm(), false);
        }
    }

    /** Whether the last write has succeeded. */
    synchronized boolean isWritten() {
        return lastWrite.isDone() && !lastWrite.isCompletedExceptionally();
    }

    private static AppendEntriesRequestProto limitCommit(AppendEntriesRequestProto request, long limit) {
        return request.getLeaderCommit() <= limit
                ? request
                : request.toBuilder().setLeaderCommit(limit).build();
    }
}
