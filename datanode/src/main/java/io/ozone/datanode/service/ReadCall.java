package io.ozone.datanode.service;

import io.grpc.stub.ServerCallStreamObserver;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.SegmentRows;
import io.ozone.datanode.container.SegmentRuns;
import io.ozone.datanode.container.ShortSegments;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.server.lane.CallData;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.SegmentRunRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Sends a range of a block in runs of about {@link #RUN_BYTES}, as fast as the client takes them. Runs start
 * and end at checksum windows.
 *
 * <p>A healthy replica's bytes are sent without a check: the client verifies them, and must see a flipped bit
 * to report the replica. Bytes of a replica that is known to be damaged are verified here first, because not
 * every client verifies.
 */
final class ReadCall {
    private static final int RUN_BYTES = 1 << 20;

    /** A shorter run is cheaper to copy: it then takes one system call together with its message. */
    private static final int LEAST_FILE_BYTES = 16 << 10;

    private final Container container;
    private final SegmentRows block;
    private final long end;
    private final ServerCallStreamObserver<ReadReply> client;
    private final ClientDelay delay;
    private final LongConsumer suspects;
    private long position;
    private SegmentRows.Segment segment;
    private int chunkIndex;
    private boolean closed;
    private boolean joinsSegments = true;

    private ReadCall(
            Container container,
            SegmentRows block,
            long start,
            long end,
            ServerCallStreamObserver<ReadReply> client,
            ClientDelay delay,
            LongConsumer suspects) {
        this.container = container;
        this.block = block;
        this.position = start;
        this.end = end;
        this.client = client;
        enter(block.at(start));
        this.delay = delay;
        this.suspects = suspects;
    }

    static void start(
            Container container,
            ReadRequest request,
            ServerCallStreamObserver<ReadReply> client,
            ClientDelay delay,
            LongConsumer suspects) {
        SegmentRows block = new SegmentRows(container, request.getBlock());
        long end = request.getOffset() + request.getLength();
        if (request.getOffset() < 0 || request.getLength() < 0 || end < 0) {
            throw ErrorCode.INVALID_RANGE.failure(
                    "Block %s has no range of %d bytes at %d", block, request.getLength(), request.getOffset());
        }
        ReadCall call = new ReadCall(container, block, request.getOffset(), end, client, delay, suspects);
        client.setOnReadyHandler(call::send);
        client.setOnCancelHandler(call::cancelled);
        call.send();
    }

    private synchronized void send() {
        try {
            while (!closed && position < end && client.isReady()) {
                sendRun();
            }
            if (!closed && position >= end) {
                closed = true;
                client.onCompleted();
            }
        } catch (OzoneException e) {
            closed = true;
            Rpc.fail(client, e);
        }
    }

    private synchronized void cancelled() {
        closed = true;
    }

    private void enter(SegmentRows.Segment next) {
        if (block.isLast(next) && end > next.end()) {
            throw ErrorCode.INVALID_RANGE.failure(
                    "Block %s has %d bytes; %d bytes at %d are not in it", block, next.end(), end - position, position);
        }
        segment = next;
        chunkIndex = 0;
    }

    private void sendRun() {
        while (position >= segment.end()) {
            enter(block.after(segment));
        }
        if (joinsSegments && end > segment.end() && ShortSegments.isShort(segment)) {
            joinsSegments = sendJoined();
            return;
        }
        ChunkRow chunk = chunkAt(position - segment.start());
        long chunkStart = segment.start() + chunk.getOffset();
        int length = Math.toIntExact(chunk.getExtent().getLength());
        int window = chunk.getChecksum().getType() == ChecksumType.CHECKSUM_NONE
                        || chunk.getChecksum().getBytesPerChecksum() <= 0
                ? 1
                : chunk.getChecksum().getBytesPerChecksum();
        int wantedFrom = Math.toIntExact(position - chunkStart);
        int wantedTo = Math.toIntExact(Math.min(end - chunkStart, length));
        int from = wantedFrom / window * window;
        int run = Math.max(1, RUN_BYTES / window) * window;
        int to = Math.min(Math.min(length, from + run), (wantedTo + window - 1) / window * window);
        container.volume().noticeClient();
        ReadReply reply = ReadReply.newBuilder()
                .setOffset(chunkStart + from)
                .setChecksum(Checksums.slice(chunk.getChecksum(), from / window, (to - from + window - 1) / window))
                .build();
        try {
            send(reply, chunk.getExtent().getPosition() + from, to - from);
        } catch (IOException e) {
            // The client then reads another replica and reports this one.
            ErrorCode code = DataFile.showsDamage(e) ? ErrorCode.CHECKSUM_MISMATCH : ErrorCode.IO_ERROR;
            throw code.failure("Block %s can't be read at offset %d: %s", block, position, e);
        }
        position = Math.min(end, chunkStart + to);
    }

    /** Returns false after a failure. The segments are then sent one by one, up to the bad one. */
    private boolean sendJoined() {
        Optional<SegmentRuns.Run> known =
                container.isUnhealthy() || container.data().hadDamagedChunk()
                        ? Optional.empty()
                        : SegmentRuns.find(container, block, segment)
                                .filter(run -> run.last().start() < end);
        return known.isPresent() ? sendKnown(known.get()) : sendFromRows();
    }

    private boolean sendKnown(SegmentRuns.Run run) {
        container.volume().noticeClient();
        SegmentRunRow row = run.row();
        try {
            if (row.getExtentsCount() == 1) {
                send(replyFor(row), row.getExtents(0).getPosition(), run.length());
            } else {
                SharedBuffer data = CallData.allocate(run.length());
                SegmentRuns.read(container, row.getExtentsList(), data.bytes());
                CallData.send(client, replyFor(row), data);
            }
        } catch (IOException e) {
            return false;
        }
        enter(run.last());
        position = Math.min(end, segment.end());
        return true;
    }

    private static ReadReply replyFor(SegmentRunRow run) {
        return ReadReply.newBuilder()
                .setOffset(run.getStart())
                .setChecksum(run.getChecksum())
                .build();
    }

    private boolean sendFromRows() {
        ShortSegments run = new ShortSegments(block, segment, Math.min(end, position + RUN_BYTES / 4));
        container.volume().noticeClient();
        SharedBuffer data = CallData.allocate(run.length());
        ReadReply reply;
        try {
            reply = replyFor(run.read(container, data.bytes()));
        } catch (IOException | OzoneException e) {
            data.release();
            return false;
        }
        CallData.send(client, reply, data);
        enter(run.last());
        position = Math.min(end, segment.end());
        return true;
    }

    private void send(ReadReply reply, long at, int length) throws IOException {
        boolean verifies = container.isUnhealthy()
                || (container.data().hadDamagedChunk() && reply.getChecksum().getType() != ChecksumType.CHECKSUM_NONE);
        if (length >= LEAST_FILE_BYTES
                && CallData.takesFiles()
                && !verifies
                && at + length <= container.data().size()) {
            SentRange range = new SentRange(container, at, length, suspects);
            CallData.send(client, reply, range);
            delay.read(range.diskNanos());
            return;
        }
        SharedBuffer data = CallData.allocate(length);
        long start = System.nanoTime();
        container.data().read(at, data.bytes());
        delay.read(System.nanoTime() - start);
        if (verifies) {
            verifyDamaged(data.bytes(), reply.getChecksum());
        }
        CallData.send(client, reply, data);
    }

    private void verifyDamaged(ByteBuffer data, Checksum checksum) {
        if (checksum.getType() == ChecksumType.CHECKSUM_NONE) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure(
                    "Container %d is damaged here, and no checksum says whether block %s is whole; read another"
                            + " replica",
                    container.id(), block);
        }
        Checksums.verify(checksum, data, "block " + block + " of a damaged replica at offset " + position);
    }

    private ChunkRow chunkAt(long offset) {
        while (chunkIndex < segment.row().getChunksCount()) {
            ChunkRow chunk = segment.row().getChunks(chunkIndex);
            if (offset < chunk.getOffset() + chunk.getExtent().getLength()) {
                return chunk;
            }
            chunkIndex++;
        }
        throw ErrorCode.CORRUPT.failure("Block %s has no chunk at offset %d", block, position);
    }
}
