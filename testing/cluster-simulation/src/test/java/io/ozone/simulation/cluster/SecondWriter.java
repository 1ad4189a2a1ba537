package io.ozone.simulation.cluster;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.ozone.common.block.Segments;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.rpc.Channels;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.cluster.Ledger.Key;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A client that was given the id of an acknowledged block, as by a restored SCM of an earlier release. */
final class SecondWriter {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Random random;
    private final Channels channels = new Channels();

    SecondWriter(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.random = cluster.random;
    }

    /** Sends other bytes for a block of an open container. */
    void write() {
        Map<Long, Pipeline> open = openContainers();
        List<Key> keys = new ArrayList<>(ledger.keys());
        Collections.shuffle(keys, random);
        for (Key key : keys) {
            if (key.busy || key.pending != null || key.value.blocks == null) {
                continue;
            }
            for (BlockName block : key.value.blocks) {
                if (open.containsKey(block.container())) {
                    key.busy = true;
                    write(block, open.get(block.container()));
                    key.busy = false;
                    return;
                }
            }
        }
    }

    private Map<Long, Pipeline> openContainers() {
        Map<Long, Pipeline> open = new HashMap<>();
        List<Pipeline> pipelines = cluster.pipelines();
        cluster.containers()
                .forEach(info -> pipelines.stream()
                        .filter(pipeline ->
                                pipeline.getId().equals(info.getRow().getPipelineId()))
                        .forEach(pipeline -> open.put(info.getRow().getId(), pipeline)));
        return open;
    }

    private void write(BlockName block, Pipeline pipeline) {
        boolean continues = random.nextBoolean();
        cluster.journal.note("a second writer %s block %s", continues ? "continues" : "repeats", block);
        cluster.contested.add(new BlockName(block.container(), Segments.blockOf(block.local())));
        for (Datanode member : pipeline.getMembersList()) {
            // An index has no other members that would know of a shard which it has lost.
            new Census(cluster, id -> id == block.container())
                    .copies(block).stream()
                            .filter(copy -> copy.replica().index == 0
                                    || (copy.replica().served
                                            && copy.replica().datanode.uuid.equals(member.getUuid())))
                            .findFirst()
                            .ifPresent(copy -> send(member, block, chunks(block, pipeline, copy, continues)));
        }
    }

    /** Other bytes for the segment, or a next segment that begins at its last byte and repeats its first chunk. */
    private List<WriteRequest> chunks(BlockName block, Pipeline pipeline, Census.Copy copy, boolean continues) {
        byte[] bytes = new byte[Plan.oneOf(random, 100, 4096, 8192)];
        random.nextBytes(bytes);
        ByteString data = ByteString.copyFrom(bytes);
        ChecksumType type = Plan.oneOf(
                random, ChecksumType.CHECKSUM_CRC32C, ChecksumType.CHECKSUM_CRC32C, ChecksumType.CHECKSUM_NONE);
        WriteRequest.Builder chunk = WriteRequest.newBuilder()
                .setPipelineId(pipeline.getId())
                .setBlock(BlockId.newBuilder()
                        .setContainerId(block.container())
                        .setLocalId(Segments.blockOf(block.local())))
                .setSegment(Segments.numberOf(block.local()))
                .setSegmentStart(copy.row().getStart())
                .setReplicaIndex(copy.replica().index)
                .setChecksum(Checksums.compute(type, 1024, data.asReadOnlyByteBuffer()))
                .setData(data);
        List<WriteRequest> chunks = new ArrayList<>();
        if (continues && copy.row().getLength() > 1) {
            chunk.setSegment(chunk.getSegment() + 1)
                    .setSegmentStart(copy.row().getStart() + copy.row().getLength() - 1);
            chunks.addAll(List.of(chunk.build(), chunk.build()));
            chunk.setOffset(Plan.oneOf(random, 0, bytes.length, bytes.length));
        }
        if (!continues && copy.row().getLength() > 1 && random.nextInt(3) == 0) {
            // An empty last chunk, which would cut the segment short.
            chunk.setOffset(copy.row().getLength() - 1)
                    .clearData()
                    .setChecksum(Checksums.compute(type, 1024, ByteString.EMPTY.asReadOnlyByteBuffer()));
        }
        if (copy.row().hasStripes()) {
            chunk.setStripes(copy.row().getStripes());
        }
        chunks.add(chunk.setEndOfBlock(true).build());
        return chunks;
    }

    private void send(Datanode member, BlockName block, List<WriteRequest> chunks) {
        CompletableFuture<String> refusal = new CompletableFuture<>();
        StreamObserver<WriteRequest> call = DatanodeDataGrpc.newStub(
                        channels.to(member.getHost() + ":" + member.getDataPort()))
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .writeStream(new StreamObserver<>() {
                    @Override
                    public void onNext(WriteReply reply) {}

                    @Override
                    public void onError(Throwable failure) {
                        refusal.complete(String.valueOf(failure.getMessage()));
                    }

                    @Override
                    public void onCompleted() {
                        refusal.complete(null);
                    }
                });
        chunks.forEach(call::onNext);
        call.onCompleted();
        if (refusal.join() == null) {
            cluster.journal.violation("other bytes for block %s are acknowledged", block);
        } else {
            if (refusal.join().contains("write another block")) {
                cluster.journal.count("refused second writers");
            }
            cluster.journal.detail("%s refuses it: %s", cluster.datanode(member.getUuid()), refusal.join());
        }
    }
}
