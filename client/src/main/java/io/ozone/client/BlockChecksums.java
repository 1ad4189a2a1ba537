package io.ozone.client;

import io.grpc.StatusRuntimeException;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Asks datanodes for the stored checksums of blocks, without reading the data. */
final class BlockChecksums {
    private final Datanodes datanodes;

    BlockChecksums(Datanodes datanodes) {
        this.datanodes = datanodes;
    }

    List<DataChecksum> of(List<BlockLocation> blocks) {
        List<DataChecksum> all = new ArrayList<>();
        for (BlockLocation block : blocks) {
            for (ChunkRow chunk : chunks(block)) {
                all.add(new DataChecksum(chunk.getExtent().getLength(), chunk.getChecksum()));
            }
        }
        return all;
    }

    /** In the order of the block's bytes. */
    private List<ChunkRow> chunks(BlockLocation block) {
        Replication replication = block.getPipeline().getReplication();
        if (!Schemes.isStriped(replication)) {
            return row(block, 0, block.getBlock().getLength()).getChunksList();
        }
        StripeLayout layout =
                new StripeLayout(replication.getCode(), block.getBlock().getLength());
        // The cells of a stripe have the same offset in their shards, and the sort is stable.
        return IntStream.rangeClosed(1, layout.code().getData())
                .boxed()
                .flatMap(index -> row(block, index, layout.shardLength(index)).getChunksList().stream())
                .sorted(Comparator.comparingLong(ChunkRow::getOffset))
                .toList();
    }

    /** From the first replica of this index that has the whole length. */
    private BlockRow row(BlockLocation block, int index, long length) {
        long container = block.getBlock().getId().getContainerId();
        long local = block.getBlock().getId().getLocalId();
        OzoneException failure = ErrorCode.BLOCK_NOT_FOUND.failure("Block %d/%d has no replicas", container, local);
        for (Datanode replica : datanodes.readOrder(block, index)) {
            String address = Datanodes.address(replica);
            try {
                BlockRow row = DatanodeDataGrpc.newBlockingStub(datanodes.channel(address))
                        .withDeadlineAfter(datanodes.readOptions().timeout().toNanos(), TimeUnit.NANOSECONDS)
                        .getBlock(GetBlockRequest.newBuilder()
                                .setBlock(block.getBlock())
                                .setToken(block.getToken())
                                .setReplicaIndex(index)
                                .build())
                        .getBlock();
                if (row.getLength() == length) {
                    return row;
                }
                failure = ErrorCode.BLOCK_NOT_COMMITTED.failure(
                        "Datanode %s has %d of the %d bytes of block %d/%d",
                        address, row.getLength(), length, container, local);
            } catch (StatusRuntimeException e) {
                failure = new DatanodeException(address, Rpc.fromStatus(e));
            }
        }
        throw failure;
    }
}
