package io.ozone.simulation.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.rpc.Channels;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.cluster.Ledger.Key;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.WriteRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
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

    /** Sends other bytes for a block of an open container with three copies. */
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
                        .filter(pipeline -> pipeline.getMembersCount() == 3)
                        .forEach(pipeline -> open.put(info.getRow().getId(), pipeline)));
        return open;
    }

    private void write(BlockName block, Pipeline pipeline) {
        cluster.journal.note("a second writer sends a chunk of block %s", block);
        cluster.contested.add(block);
        byte[] bytes = new byte[Plan.oneOf(random, 100, 4096, 8192)];
        random.nextBytes(bytes);
        ByteString data = ByteString.copyFrom(bytes);
        ChecksumType type = Plan.oneOf(
                random, ChecksumType.CHECKSUM_CRC32C, ChecksumType.CHECKSUM_CRC32C, ChecksumType.CHECKSUM_NONE);
        WriteRequest request = WriteRequest.newBuilder()
                .setPipelineId(pipeline.getId())
                .setBlock(BlockId.newBuilder().setContainerId(block.container()).setLocalId(block.local()))
                .setChecksum(Checksums.compute(type, 1024, data.asReadOnlyByteBuffer()))
                .setEndOfBlock(true)
                .setData(data)
                .build();
        for (Datanode member : pipeline.getMembersList()) {
            try {
                var unused = DatanodeDataGrpc.newBlockingStub(
                                channels.to(member.getHost() + ":" + member.getDataPort()))
                        .withDeadlineAfter(10, TimeUnit.SECONDS)
                        .write(request);
                cluster.journal.violation("other bytes for block %s are acknowledged", block);
            } catch (StatusRuntimeException e) {
                cluster.journal.detail("%s refuses it: %s", cluster.datanode(member.getUuid()), e.getMessage());
            }
        }
    }
}
