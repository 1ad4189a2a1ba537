package io.ozone.client;

import io.grpc.StatusRuntimeException;
import io.ozone.client.datanode.Datanodes;
import io.ozone.client.read.BlockReader;
import io.ozone.client.read.ReadRetries;
import io.ozone.client.read.ReplicaReader;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Asks datanodes for the stored checksums of one block. It reads data only in place of a shard that fails. */
final class BlockChecksums {
    private final Datanodes datanodes;
    private final BlockLocation block;
    private final ReadRetries retries;

    /** @param relocate asks OM for the current replicas of a block */
    BlockChecksums(Datanodes datanodes, BlockLocation block, UnaryOperator<BlockLocation> relocate) {
        this.datanodes = datanodes;
        this.block = block;
        this.retries = new ReadRetries(datanodes, block, relocate);
    }

    /** In the order of the block's bytes. */
    List<DataChecksum> read() {
        // A rewrite can give the block another form between two rounds.
        Supplier<List<DataChecksum>> fromRows = retries.run(location -> {
            if (!Schemes.isStriped(location.getPipeline().getReplication())) {
                BlockRow row = row(location, 0, block.getBlock().getLength());
                return () -> ofChunks(row);
            }
            StripeLayout layout = new StripeLayout(
                    location.getPipeline().getReplication().getCode(),
                    location.getBlock().getLength());
            Map<Integer, BlockRow> shards = shards(location, layout);
            return () -> ofCells(layout, shards);
        });
        return fromRows.get();
    }

    /** The stored block is longer after its file was truncated. */
    private List<DataChecksum> ofChunks(BlockRow row) {
        List<DataChecksum> chunks = new ArrayList<>();
        for (ChunkRow chunk : row.getChunksList()) {
            long rest = block.getBlock().getLength() - chunk.getOffset();
            if (rest > 0) {
                chunks.add(
                        rest >= chunk.getExtent().getLength()
                                ? stored(chunk)
                                : computed(chunk.getOffset(), (int) rest, chunk.getChecksum()));
            }
        }
        return chunks;
    }

    private static DataChecksum stored(ChunkRow chunk) {
        return new DataChecksum(chunk.getExtent().getLength(), chunk.getChecksum());
    }

    private List<DataChecksum> ofCells(StripeLayout layout, Map<Integer, BlockRow> shards) {
        Checksum kind = shards.values().iterator().next().getChunks(0).getChecksum();
        List<DataChecksum> cells = new ArrayList<>();
        for (int stripe = 0; stripe < layout.stripes(); stripe++) {
            for (int index = 1; index <= layout.code().getData() && layout.cellLength(stripe, index) > 0; index++) {
                long start = layout.cellStart(stripe, index);
                int length = (int) Math.min(
                        layout.cellLength(stripe, index), block.getBlock().getLength() - start);
                if (length > 0) {
                    cells.add(
                            shards.containsKey(index) && length == layout.cellLength(stripe, index)
                                    ? stored(shards.get(index).getChunks(stripe))
                                    : computed(start, length, kind));
                }
            }
        }
        return cells;
    }

    /** By index, those with data that answer. When none does, one with parity, which tells the kind of checksum. */
    private Map<Integer, BlockRow> shards(BlockLocation location, StripeLayout layout) {
        Map<Integer, BlockRow> shards = new HashMap<>();
        for (int index = 1;
                index <= (shards.isEmpty() ? layout.indexes() : layout.code().getData());
                index++) {
            try {
                if (layout.shardLength(index) > 0) {
                    shards.put(index, row(location, index, layout.shardLength(index)));
                }
            } catch (OzoneException e) {
                if (ReplicaReader.concernsAll(e) || index == layout.indexes()) {
                    throw e;
                }
            }
        }
        return shards;
    }

    private DataChecksum computed(long start, int length, Checksum kind) {
        ByteBuffer cell = ByteBuffer.allocate(length);
        BlockReader reader = new BlockReader(datanodes, retries, start, start + length);
        try {
            while (cell.hasRemaining()) {
                cell.put(reader.next());
            }
        } finally {
            reader.close();
        }
        return new DataChecksum(length, Checksums.compute(kind.getType(), kind.getBytesPerChecksum(), cell.flip()));
    }

    /** From the first replica of this index that has the whole length. */
    private BlockRow row(BlockLocation location, int index, long length) {
        long container = location.getBlock().getId().getContainerId();
        long local = location.getBlock().getId().getLocalId();
        OzoneException failure = ErrorCode.BLOCK_NOT_FOUND.failure("Block %d/%d has no replicas", container, local);
        for (Datanode replica : datanodes.readOrder(location, index)) {
            String address = Datanodes.address(replica);
            try {
                BlockRow row = DatanodeDataGrpc.newBlockingStub(datanodes.channel(address, retries.mayLeave(address)))
                        .withDeadlineAfter(datanodes.readOptions().timeout().toNanos(), TimeUnit.NANOSECONDS)
                        .getBlock(GetBlockRequest.newBuilder()
                                .setBlock(location.getBlock())
                                .setToken(location.getToken())
                                .setReplicaIndex(index)
                                .build())
                        .getBlock();
                if (row.getLength() == length || (index == 0 && row.getLength() > length)) {
                    return row;
                }
                failure = ErrorCode.BLOCK_NOT_COMMITTED.failure(
                        "Datanode %s has %d of the %d bytes of block %d/%d",
                        address, row.getLength(), length, container, local);
            } catch (StatusRuntimeException e) {
                failure = new DatanodeException(address, Rpc.fromStatus(e));
            }
            retries.failed(address, failure);
        }
        throw failure;
    }
}
