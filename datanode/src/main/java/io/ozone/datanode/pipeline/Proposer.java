package io.ozone.datanode.pipeline;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.ChunkResult;
import io.ozone.raft.EntryQueue;
import io.ozone.raft.OnDemandThread;
import io.ozone.raft.ratis.ReplyMessage;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.NullMarked;

/** Appends entries to the log of one pipeline. Concurrent small blocks of a container share an entry. */
@NullMarked
final class Proposer implements EntryQueue.Log<Proposal, ChunkResult> {
    private static final int BATCH_BYTES = 256 << 10;
    private static final int MOST_QUEUES = 1_000;

    private final RaftServer.Division division;
    private final String pipelineId;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Executor thread = OnDemandThread.named("pipeline-entries");

    /** By container. A queue that is dropped from here still appends its blocks. */
    private final Map<Long, EntryQueue<Proposal, ChunkResult>> smallBlocks = new ConcurrentHashMap<>();

    Proposer(RaftServer.Division division, String pipelineId) {
        this.division = division;
        this.pipelineId = pipelineId;
    }

    /** Returns the log index of the entry that stores the chunk. */
    CompletableFuture<Long> write(Proposal chunk) {
        return chunk.isSmallBlock()
                ? queueOf(chunk.containerId())
                        .add(division.getInfo().getCurrentTerm(), chunk, chunk.draftBytes())
                        .thenApply(ChunkResult::indexOrThrow)
                : propose(chunk);
    }

    private EntryQueue<Proposal, ChunkResult> queueOf(long containerId) {
        if (smallBlocks.size() > MOST_QUEUES) {
            smallBlocks.clear();
        }
        return smallBlocks.computeIfAbsent(containerId, any -> new EntryQueue<>(this, BATCH_BYTES, thread));
    }

    CompletableFuture<Long> propose(Proposal proposal) {
        return submit(proposal, 1).thenApply(results -> results.get(0).indexOrThrow());
    }

    @Override
    public boolean combines(List<Proposal> blocks, Proposal next) {
        return next.joins(blocks);
    }

    /** The term may have changed, because the blocks get their extents only now. */
    @Override
    public CompletableFuture<List<ChunkResult>> append(long term, List<Proposal> blocks) {
        return submit(Proposal.combine(blocks), blocks.size());
    }

    private CompletableFuture<List<ChunkResult>> submit(Proposal proposal, int results) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(division.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(callIds.incrementAndGet())
                .setMessage(proposal)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // Call the division directly, because {@code RaftServer} would add a switch of threads.
            return ((RaftClientAsynchronousProtocol) division)
                    .submitClientRequestAsync(request)
                    .thenApply(reply -> resultsOf(reply, results));
        } catch (IOException | RuntimeException e) {
            // A leader whose log has failed throws IllegalStateException.
            return CompletableFuture.failedFuture(translate(e));
        }
    }

    private List<ChunkResult> resultsOf(RaftClientReply reply, int count) {
        if (!reply.isSuccess()) {
            throw translate(reply.getException());
        }
        return reply.getMessage() instanceof ReplyMessage
                ? ReplyMessage.of(reply)
                : Collections.nCopies(count, ChunkResult.storedAt(reply.getLogIndex()));
    }

    private OzoneException translate(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OzoneException known) {
                return known;
            }
        }
        if (failure instanceof NotLeaderException || failure instanceof LeaderSteppingDownException) {
            return PipelineWrites.notLeader(division, pipelineId);
        }
        if (failure instanceof LeaderNotReadyException || failure instanceof ServerNotReadyException) {
            return ErrorCode.NOT_READY.failure("Pipeline %s is not ready yet: %s", pipelineId, failure.getMessage());
        }
        if (failure instanceof ResourceUnavailableException) {
            return ErrorCode.BUSY.failure(
                    "Pipeline %s has too many pending writes: %s", pipelineId, failure.getMessage());
        }
        return new OzoneException(ErrorCode.IO_ERROR, "Pipeline " + pipelineId + " failed: " + failure, failure);
    }
}
