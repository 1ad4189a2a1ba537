package io.ozone.client.write;

import io.ozone.client.datanode.Datanodes;
import io.ozone.client.datanode.WriteOptions;
import io.ozone.client.write.SegmentTransfer.Chunk;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.rpc.CallBatcher;
import io.ozone.common.rpc.Departures;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.util.List;

/**
 * Sends a segment to the leader of its pipeline.
 *
 * <p>When the datanode does not lead, does not answer or is not ready, it goes on at another member ({@link
 * PipelineRoute}). Acknowledged chunks are in the pipeline's log, so it sends only the later ones. A chunk may arrive
 * twice, with the same offset and length.
 *
 * <p>The reply to the last chunk commits the segment, and its log index is the BCSID. If that reply is lost, the
 * datanode recognises the repeated chunks by their checksums and answers with the same index. BLOCK_ALREADY_COMMITTED
 * means that the block has other bytes, so the data is written to another block.
 */
final class PipelineTransfer implements SegmentTransfer {
    private final BlockSupply session;
    private final Datanodes datanodes;
    private final WriteOptions options;
    private final Segment segment;
    private final PipelineRoute route;

    /** Null between two attempts. */
    private DataCall<WriteRequest, WriteReply> attempt;

    private String address;

    /** Chunks that the pipeline has acknowledged, over all attempts. */
    private int acknowledged;

    /** These, and those that this attempt has sent. */
    private int sent;

    private long bcsid;

    PipelineTransfer(
            BlockSupply session,
            Datanodes datanodes,
            WriteOptions options,
            Segment segment,
            boolean mayMove,
            Departures departures) {
        this.session = session;
        this.datanodes = datanodes;
        this.options = options;
        this.segment = segment;
        this.route = new PipelineRoute(
                datanodes, segment.location().getPipeline(), options.leaderTimeout(), mayMove, departures);
    }

    @Override
    public void send(List<Chunk> chunks) {
        Chunk newest = chunks.get(chunks.size() - 1);
        if (sent == 0 && isSmallBlock(newest)) {
            address = route.next();
            accept(newest, datanodes.writeSmall(address, request(newest), newest.data(), route.mayLeave()));
            sent++;
        }
        while (sent < chunks.size()) {
            if (attempt == null) {
                open(newest);
            }
            if (acknowledged < sent && attempt.arrives(0)) {
                takeReply(chunks);
            } else {
                send(chunks.get(sent));
            }
        }
        while (acknowledged < sent
                && newest.end() - chunks.get(acknowledged).offset()
                        > options.window() - newest.data().length()) {
            takeReply(chunks);
        }
    }

    private boolean isSmallBlock(Chunk chunk) {
        return segment.number() == 0
                && chunk.offset() == 0
                && chunk.last()
                && chunk.end() <= CallBatcher.LARGEST_REQUEST_BYTES;
    }

    private void open(Chunk newest) {
        address = route.next();
        attempt = datanodes.write(address, newest.offset() == 0 && newest.last(), newest.end(), route.mayLeave());
    }

    private void send(Chunk chunk) {
        attempt.send(request(chunk), chunk.data(), chunk.last());
        sent++;
    }

    private WriteRequest request(Chunk chunk) {
        return session.request(segment)
                .setOffset(chunk.offset())
                .setChecksum(Checksums.compute(
                        options.checksumType(),
                        options.bytesPerChecksum(),
                        chunk.data().bytes()))
                .setEndOfBlock(chunk.last())
                .build();
    }

    private void takeReply(List<Chunk> chunks) {
        Chunk chunk = chunks.get(acknowledged);
        accept(chunk, attempt.take().message());
        if (chunk.last()) {
            attempt.finish();
            attempt = null;
        }
    }

    private void accept(Chunk chunk, WriteReply reply) {
        if (reply.getAcknowledged() < chunk.end()) {
            throw ErrorCode.IO_ERROR.failure(
                    "Datanode %s acknowledged %d of %d bytes", address, reply.getAcknowledged(), chunk.end());
        }
        acknowledged++;
        route.succeeded();
        if (chunk.last()) {
            bcsid = reply.getIndex();
        }
    }

    @Override
    public long awaitCommit(List<Chunk> chunks) {
        while (acknowledged < chunks.size()) {
            takeReply(chunks);
        }
        return bcsid;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean recover(OzoneException failure, List<Chunk> chunks) {
        if (failure.code() == ErrorCode.BLOCK_ALREADY_COMMITTED) {
            return false;
        }
        boolean again = switch (failure.code()) {
            case NOT_LEADER, NOT_READY, BUSY, UNREACHABLE, TIMEOUT, IO_ERROR -> route.shouldRetry(address, failure);
            default -> false;
        };
        if (!again) {
            session.excludePipeline(segment.location().getPipeline().getId());
        }
        return again;
    }

    @Override
    public void cancel() {
        if (attempt != null) {
            attempt.close();
            attempt = null;
        }
        sent = acknowledged;
    }
}
