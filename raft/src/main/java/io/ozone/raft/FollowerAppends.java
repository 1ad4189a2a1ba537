package io.ozone.raft;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Gives the entries of one group's leaders to Ratis, whose log takes one append at a time.
 *
 * <p>A leader sends entries again after a lost connection, and Ratis confirms them at once if its cache has them. The
 * log's flush index can't tell whether they are on disk: it belongs to the replaced entries until a truncation has run.
 * The log writes in order, so a confirmation waits for the last request that has changed the log.
 *
 * <p>Ratis' own queue for appends must be switched off. It can run an append twice when two arrive at once, and after
 * one failure it fails all later appends.
 */
public final class FollowerAppends {
    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);

    synchronized CompletableFuture<AppendEntriesReplyProto> add(
            RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
        TermIndex before = log.getLastEntryTermIndex();
        CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(request);
        if (!Objects.equals(before, log.getLastEntryTermIndex())) {
            lastWrite = reply;
            return reply;
        }
        CompletableFuture<?> earlier = lastWrite;
        return reply.thenCompose(
                result -> result.getResult() == AppendResult.SUCCESS ? earlier.thenApply(written -> result) : reply);
    }

    /**
     * Runs a request that may begin a later term, between two appends. Ratis checks an append's term under its lock,
     * but changes the log afterwards. A vote in between could elect a leader that lacks an acknowledged entry.
     */
    synchronized <T> T changeTerm(CheckedSupplier<T, IOException> request) throws IOException {
        return request.get();
    }
}
