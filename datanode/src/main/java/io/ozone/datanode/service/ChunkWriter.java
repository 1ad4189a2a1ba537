package io.ozone.datanode.service;

import io.ozone.common.block.Segments;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Channels;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.server.lane.CallData;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.util.concurrent.CompletableFuture;

/** Checks a chunk and proposes it to its pipeline, within the byte budget. */
final class ChunkWriter {
    /** A chunk with its checksums and envelope must fit into a log entry. */
    static final int MAX_CHUNK_BYTES = 4 << 20;

    private final Pipelines pipelines;
    private final ByteBudget budget;
    private final ClientDelay delay;

    ChunkWriter(Pipelines pipelines, ByteBudget budget, ClientDelay delay) {
        this.pipelines = pipelines;
        this.budget = budget;
        this.delay = delay;
    }

    /**
     * @param admitted runs when the budget has admitted the chunk and the pipeline has given it its place in
     *     the log. A small block may still wait for its entry, but no chunk of its segment follows it
     * @return the reply once a majority has stored the chunk
     */
    CompletableFuture<WriteReply> write(WriteRequest request, Runnable admitted) {
        SharedBuffer data = CallData.take(request);
        try {
            check(request, data);
        } catch (OzoneException e) {
            return CompletableFuture.failedFuture(e);
        }
        long bytes = data.length();
        CompletableFuture<WriteReply> reply = new CompletableFuture<>();
        long start = System.nanoTime();
        budget.acquire(bytes, () -> {
            pipelines.writes().write(request, data).whenComplete((index, failure) -> {
                budget.release(bytes);
                if (failure != null) {
                    reply.completeExceptionally(failure);
                } else {
                    delay.wrote(System.nanoTime() - start);
                    reply.complete(WriteReply.newBuilder()
                            .setAcknowledged(request.getOffset() + bytes)
                            .setIndex(index)
                            .build());
                }
            });
            // Admit the next chunk only now: it must follow this one in the log.
            admitted.run();
        });
        return reply;
    }

    private static void check(WriteRequest request, SharedBuffer data) {
        BlockId block = request.getBlock();

        if (block.getContainerId() <= 0 || block.getLocalId() <= 0) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "There is no block %d/%d: ids are above 0", block.getContainerId(), block.getLocalId());
        }
        if (!Segments.isValid(block.getLocalId(), request.getSegment())
                || Long.signum(request.getSegmentStart()) != Integer.signum(request.getSegment())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Block %d/%d can't have a segment %d at offset %d",
                    block.getContainerId(), block.getLocalId(), request.getSegment(), request.getSegmentStart());
        }
        if (request.getOffset() < 0) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A chunk can't start at offset %d", request.getOffset());
        }
        if (data.length() == 0 && !request.getEndOfBlock()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A chunk without data must end its block");
        }
        if (data.length() > MAX_CHUNK_BYTES) {
            throw ErrorCode.ENTITY_TOO_LARGE.failure(
                    "A chunk of %d bytes is too large; send up to %d at a time (messages go up to %d)",
                    data.length(), MAX_CHUNK_BYTES, Channels.MAX_MESSAGE_BYTES);
        }
        if (data.length() > 0) {
            Checksums.verify(
                    request.getChecksum(),
                    data.bytes(),
                    "block " + block.getContainerId() + "/" + block.getLocalId() + " at offset " + request.getOffset());
        }
    }
}
