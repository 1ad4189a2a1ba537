package io.ozone.client;

import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Datanode;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An rs-3-2-1024k pipeline that counts cells and committed bytes, and discards the data. */
final class FakeStripedPipeline extends FakePipeline {
    static final int DATA = 3;
    static final int SHARDS = 5;
    static final int CELL_BYTES = 1 << 20;

    private record Shard(BlockId block, int index) {}

    private final List<Datanode> outsiders;
    private final Map<Shard, Integer> cells = new HashMap<>();
    private final Map<Shard, Long> committedBlockLengths = new HashMap<>();

    /** @param outsiders further members that are not fake datanodes; they get the last replica indexes */
    FakeStripedPipeline(String id, List<FakeDatanode> members, Datanode... outsiders) {
        super(id, members);
        this.outsiders = List.of(outsiders);
    }

    @Override
    Pipeline row() {
        ErasureCode.Builder code =
                ErasureCode.newBuilder().setData(DATA).setParity(SHARDS - DATA).setCellBytes(CELL_BYTES);
        return super.row().toBuilder()
                .addAllMembers(outsiders)
                .addAllReplicaIndexes(IntStream.rangeClosed(1, SHARDS).boxed().toList())
                .setReplication(Replication.newBuilder()
                        .setType(ReplicationType.EC)
                        .setFactor(SHARDS)
                        .setCode(code))
                .build();
    }

    /** Counts the blocks of which the first member has received at least so many cells. */
    synchronized long blocksWithStripes(int stripes) {
        return cells.entrySet().stream()
                .filter(shard -> shard.getKey().index() == 1 && shard.getValue() >= stripes)
                .count();
    }

    @Override
    synchronized boolean hasCommitted(Block block) {
        return IntStream.rangeClosed(1, SHARDS)
                .mapToLong(index -> committedBlockLengths.getOrDefault(new Shard(block.getId(), index), 0L))
                .allMatch(length -> length == block.getLength());
    }

    @Override
    synchronized WriteReply apply(WriteRequest request) {
        Shard shard = new Shard(request.getBlock(), request.getReplicaIndex());
        cells.merge(shard, 1, Integer::sum);
        if (request.getEndOfBlock()) {
            committedBlockLengths.merge(shard, request.getStripes().getLength(), Long::sum);
        }
        return WriteReply.newBuilder()
                .setAcknowledged(request.getOffset() + request.getData().size())
                .build();
    }
}
