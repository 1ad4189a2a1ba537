package io.ozone.client.write;

import io.ozone.client.datanode.Datanodes;
import io.ozone.client.datanode.WriteOptions;
import io.ozone.client.write.SegmentTransfer.Chunk;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Cells;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Departures;
import io.ozone.common.rpc.Liveness;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Datanode;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Cuts a segment into stripes, computes their parity, and sends each datanode of the pipeline its shard. The segment is
 * committed when all shards are, also the empty ones. So any closed replica knows every segment that a key can have.
 */
final class StripeTransfer implements SegmentTransfer {
    /** The shards have a log each, and none lags behind an acknowledged block. */
    private static final long BCSID = 1;

    private final BlockSupply session;
    private final Datanodes datanodes;
    private final WriteOptions options;
    private final Segment segment;
    private final ErasureCode code;
    private final Coder coder;
    private final boolean mayMove;
    private final Departures departures;

    /** In the order of their replica indexes. */
    private final List<Shard> shards = new ArrayList<>();

    /** The one that was used last. */
    private Shard current;

    private long sentStripes;

    private static final class Shard {
        final Datanode datanode;
        final int index;
        final CRC32C checksum = new CRC32C();

        /** Of the chunks without a reply. */
        final Queue<Long> ends = new ArrayDeque<>();

        DataCall<WriteRequest, WriteReply> call;

        Shard(Datanode datanode, int index) {
            this.datanode = datanode;
            this.index = index;
        }
    }

    StripeTransfer(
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
        this.mayMove = mayMove;
        this.departures = departures;
        Pipeline pipeline = segment.location().getPipeline();
        this.code = pipeline.getReplication().getCode();
        List<Integer> indexes = IntStream.rangeClosed(1, code.getData() + code.getParity())
                .boxed()
                .toList();
        this.coder =
                Coder.of(code, indexes.subList(0, code.getData()), indexes.subList(code.getData(), indexes.size()));
        indexes.forEach(index -> shards.add(
                new Shard(pipeline.getMembers(pipeline.getReplicaIndexesList().indexOf(index)), index)));
        current = shards.get(0);
    }

    @Override
    public void send(List<Chunk> chunks) {
        if (sentStripes == 0) {
            // No datanode should store a shard of a block that can't be completed.
            for (Shard shard : shards) {
                current = shard;
                datanodes.leaveIfSilent(address(), mayLeave(address()));
            }
        }
        Chunk newest = chunks.get(chunks.size() - 1);
        StripeLayout layout = new StripeLayout(code, newest.end());
        long complete = newest.last() ? layout.stripes() : layout.stripeAt(newest.end());
        for (; sentStripes < complete; sentStripes++) {
            takeReplies(Math.max(1, options.window() / StripeLayout.stripeBytes(code)));
            try (Cells cells = new Cells(shards.size(), layout.width(sentStripes))) {
                List<ByteBuffer> data = cells.bytes(0, code.getData());
                for (int index = 1; index <= data.size(); index++) {
                    fill(data.get(index - 1).duplicate(), chunks, layout.cellStart(sentStripes, index));
                }
                coder.compute(data, cells.bytes(code.getData(), shards.size()));
                send(layout, cells, newest.last() && sentStripes == complete - 1);
            }
        }
    }

    private BooleanSupplier mayLeave(String address) {
        return () -> mayMove && departures.mayLeave(address);
    }

    private static void fill(ByteBuffer cell, List<Chunk> chunks, long start) {
        for (Chunk chunk : chunks) {
            long next = start + cell.position();
            if (cell.hasRemaining() && next < chunk.end()) {
                cell.put(chunk.data().bytes().slice((int) (next - chunk.offset()), (int)
                        Math.min(cell.remaining(), chunk.end() - next)));
            }
        }
        Cells.pad(cell);
    }

    private void send(StripeLayout layout, Cells cells, boolean last) {
        // Repairs are checked by the checksums, so there always are some.
        ChecksumType type = options.checksumType() == ChecksumType.CHECKSUM_NONE
                ? ChecksumType.CHECKSUM_CRC32C
                : options.checksumType();
        List<SharedBuffer> data = shards.stream()
                .map(shard -> cells.get(shard.index - 1).first(layout.cellLength(sentStripes, shard.index)))
                .toList();
        List<Checksum> checksums = data.stream()
                .map(cell -> Checksums.compute(type, options.bytesPerChecksum(), cell.bytes()))
                .toList();
        Stripes.Builder whole = Stripes.newBuilder().setLength(layout.length());
        for (Shard shard : shards) {
            shard.checksum.update(checksums.get(shard.index - 1).getValues().toByteArray());
            whole.addShardChecksums((int) shard.checksum.getValue());
        }
        WriteRequest.Builder request = session.request(segment).setOffset(layout.shardOffset(sentStripes));
        if (last) {
            request.setEndOfBlock(true).setStripes(whole);
        }
        for (Shard shard : shards) {
            current = shard;
            SharedBuffer cell = data.get(shard.index - 1);
            if (shard.call == null) {
                shard.call = datanodes.write(address(), last, cell.length(), mayLeave(address()));
            }
            shard.call.send(
                    request.setReplicaIndex(shard.index)
                            .setChecksum(checksums.get(shard.index - 1))
                            .build(),
                    cell,
                    last);
            shard.ends.add(request.getOffset() + cell.length());
        }
    }

    /** Takes those that have come, and waits until at most so many stripes are unacknowledged. */
    private void takeReplies(long stripes) {
        for (Shard shard : shards) {
            current = shard;
            while (shard.ends.size() > stripes || !shard.ends.isEmpty() && shard.call.arrives(0)) {
                if (shard.call.take().message().getAcknowledged() < shard.ends.remove()) {
                    throw ErrorCode.IO_ERROR.failure("Datanode %s acknowledged less than it was sent", address());
                }
            }
        }
    }

    @Override
    public long awaitCommit(List<Chunk> chunks) {
        takeReplies(0);
        shards.forEach(shard -> shard.call.finish());
        return BCSID;
    }

    @Override
    public String address() {
        return Datanodes.address(current.datanode);
    }

    @Override
    public boolean recover(OzoneException failure, List<Chunk> chunks) {
        // A rack goes silent as a whole, and the writer should not find its datanodes one by one.
        for (Shard shard : shards) {
            Liveness liveness = datanodes.liveness(Datanodes.address(shard.datanode));
            liveness.suspect();
            if (liveness.isSilent()) {
                departures.recordIfSilent(Datanodes.address(shard.datanode));
                session.excludeDatanode(shard.datanode.getUuid());
            }
        }
        switch (failure.code()) {
            case UNREACHABLE, TIMEOUT, NOT_READY, DISK_OUT_OF_SPACE ->
                session.excludeDatanode(current.datanode.getUuid());
            default -> session.excludePipeline(segment.location().getPipeline().getId());
        }
        return false;
    }

    @Override
    public void cancel() {
        shards.stream().map(shard -> shard.call).filter(Objects::nonNull).forEach(DataCall::close);
    }
}
