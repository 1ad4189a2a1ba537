package io.ozone.datanode.copy;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ContentChecksum;
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.datanode.ListedBlock;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Sends replicas, single blocks and lists of blocks to other datanodes. It answers NOT_READY until {@link #serve}. */
public final class ExportService extends DatanodeCopiesGrpc.DatanodeCopiesImplBase {
    private static final int BLOCKS_IN_REPLY = 10_000;

    private final String selfUuid;
    private final DiskPaces paces;
    private volatile Containers containers;

    public ExportService(String selfUuid, DiskPaces paces) {
        this.selfUuid = selfUuid;
        this.paces = paces;
    }

    public void serve(Containers all) {
        containers = all;
    }

    @Override
    public void export(ExportRequest request, StreamObserver<ExportReply> replies) {
        try {
            ExportCall.start(opened(), request, selfUuid, paces, (ServerCallStreamObserver<ExportReply>) replies);
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    @Override
    public void listBlocks(ListBlocksRequest request, StreamObserver<ListBlocksReply> replies) {
        try {
            Rpc.reply(replies, list(opened().get(request.getContainerId(), request.getReplicaIndex()), request));
        } catch (OzoneException e) {
            Rpc.fail(replies, e);
        }
    }

    private ListBlocksReply list(Container container, ListBlocksRequest request) {
        if (!request.getAll() && container.isUnhealthy() && container.replicaIndex() > 0) {
            // A repair would leave out the blocks that it has lost.
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged here", container.id());
        }
        if (container.isOpen()) {
            throw ErrorCode.INVALID_STATE.failure("Container %d is open here; close it first", container.id());
        }
        if (request.getCountRows()) {
            containers.countRows(container);
        }

        // Before the rows: a block that a deletion has removed here must not look as if it had survived that one.
        ContainerStats stats = container.stats();
        NavigableMap<Long, ListedBlock> listed = new TreeMap<>();
        CommittedBlocks blocks = new CommittedBlocks(container, request.getFromLocalId());
        while (listed.size() <= BLOCKS_IN_REPLY && blocks.hasNext()) {
            CommittedBlocks.Row row = blocks.next();
            listed.put(
                    row.localId(),
                    ListedBlock.newBuilder()
                            .setLocalId(row.localId())
                            .setHash(ContentChecksum.ofBlock(row.localId(), row.block()))
                            .setContested(row.block().getContested())
                            .build());
        }
        if (request.getAll()) {
            // After the rows, so that a block that is deleted meanwhile is in one of the two.
            for (long localId : container.deletedBlocks().list(request.getFromLocalId(), BLOCKS_IN_REPLY + 1)) {
                listed.putIfAbsent(
                        localId,
                        ListedBlock.newBuilder()
                                .setLocalId(localId)
                                .setDeleted(true)
                                .build());
            }
            stats.getLostBlocksList().stream()
                    .filter(localId -> localId >= request.getFromLocalId())
                    .forEach(localId -> listed.putIfAbsent(
                            localId,
                            ListedBlock.newBuilder()
                                    .setLocalId(localId)
                                    .setLost(true)
                                    .build()));
        }
        ListBlocksReply reply = ListBlocksReply.newBuilder()
                .setDeletedTransaction(stats.getDeletedTransaction())
                .setDataChecksum(stats.getDataChecksum())
                .setBcsid(stats.getBcsid())
                .setState(container.state().reported())
                .setLeaving(container.isLeaving())
                .addAllBlocks(listed.values().stream().limit(BLOCKS_IN_REPLY).toList())
                .setTruncated(listed.size() > BLOCKS_IN_REPLY)
                .build();
        container.requirePresent();
        return reply;
    }

    private Containers opened() {
        Containers all = containers;
        if (all == null) {
            throw ErrorCode.NOT_READY.failure("This datanode has not opened its volumes yet");
        }
        return all;
    }
}
