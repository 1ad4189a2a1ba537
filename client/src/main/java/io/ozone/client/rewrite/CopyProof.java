package io.ozone.client.rewrite;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.client.datanode.Datanodes;
import io.ozone.client.read.BlockReader;
import io.ozone.client.read.ReadRetries;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Proves that a copy can take the place of its source: each replica, and each shard, gives the source's bytes. An
 * acknowledgement proves less, since it needs only two of three replicas, and says nothing about the parity's values.
 */
record CopyProof(Datanodes datanodes, Pace pace) {
    private static final int STEP_BYTES = 1 << 20;

    /** @throws OzoneException unless all of the block's replicas or shards give these bytes */
    void require(BlockLocation block, HashCode sha256) {
        Pipeline pipeline = block.getPipeline();
        if (pipeline.getMembersCount() < pipeline.getReplication().getFactor()) {
            throw ErrorCode.NO_PIPELINE.failure("Block %s lacks replicas", Datanodes.name(block));
        }
        for (List<Integer> members :
                readings(pipeline.getReplication(), block.getBlock().getLength())) {
            BlockLocation part =
                    block.toBuilder().setPipeline(only(pipeline, members)).build();
            if (!read(part).equals(sha256)) {
                throw ErrorCode.CHECKSUM_MISMATCH.failure(
                        "Block %s at %s differs from the bytes that were copied",
                        Datanodes.name(part),
                        part.getPipeline().getMembersList().stream()
                                .map(Datanodes::address)
                                .toList());
            }
        }
    }

    /** Sets of members, counted from 1, that each give the whole block. A reader of a set needs all its bytes. */
    static List<List<Integer>> readings(Replication replication, long length) {
        if (!Schemes.isStriped(replication)) {
            return IntStream.rangeClosed(1, replication.getFactor())
                    .mapToObj(List::of)
                    .toList();
        }
        StripeLayout layout = new StripeLayout(replication.getCode(), length);
        int data = layout.code().getData();
        List<List<Integer>> readings = new ArrayList<>();
        readings.add(IntStream.rangeClosed(1, data).boxed().toList());
        // Parity is read only in place of shards that have bytes. After a failure, a reader resumes in any stripe.
        int replaced = (int) IntStream.rangeClosed(1, layout.code().getParity())
                .filter(index -> layout.cellLength(layout.stripes() - 1, index) > 0)
                .count();
        for (int first = data + 1; first <= layout.indexes(); first += replaced) {
            int last = Math.min(first + replaced - 1, layout.indexes());
            readings.add(IntStream.concat(
                            IntStream.rangeClosed(replaced + 1, data), IntStream.rangeClosed(last - replaced + 1, last))
                    .boxed()
                    .toList());
        }
        return readings;
    }

    private static Pipeline only(Pipeline pipeline, List<Integer> members) {
        Pipeline.Builder part =
                pipeline.toBuilder().clearMembers().clearReplicaIndexes().clearReliable();
        for (int member : members) {
            if (Schemes.isStriped(pipeline.getReplication())) {
                part.addMembers(pipeline.getMembers(
                                pipeline.getReplicaIndexesList().indexOf(member)))
                        .addReplicaIndexes(member);
            } else {
                part.addMembers(pipeline.getMembers(member - 1));
            }
        }
        return part.build();
    }

    private HashCode read(BlockLocation location) {
        Hasher hash = Hashing.sha256().newHasher();
        BlockReader reader = new BlockReader(
                datanodes,
                new ReadRetries(datanodes, location, UnaryOperator.identity()),
                0,
                location.getBlock().getLength());
        try {
            long sinceStep = 0;
            for (ByteBuffer bytes = reader.next(); bytes != null; bytes = reader.next()) {
                sinceStep += bytes.remaining();
                hash.putBytes(bytes);
                if (sinceStep >= STEP_BYTES) {
                    sinceStep = 0;
                    pace.after(0);
                }
            }
            pace.after(0);
            return hash.hash();
        } finally {
            reader.close();
        }
    }
}
