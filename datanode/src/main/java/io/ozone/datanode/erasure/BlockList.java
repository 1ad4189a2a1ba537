package io.ozone.datanode.erasure;

import io.grpc.StatusRuntimeException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Units;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.scm.ShardSource;
import java.util.concurrent.TimeUnit;

/**
 * The local ids of the blocks of another datanode's replica, in order, a page at a time. Failures are OzoneExceptions.
 */
final class BlockList {
    private static final int SECONDS = 30;

    private final Channels channels;
    private final ShardSource source;
    private final long containerId;
    private final long deletedTransaction;
    private ListBlocksReply page;
    private int next;

    BlockList(Channels channels, ShardSource source, long containerId) {
        this.channels = channels;
        this.source = source;
        this.containerId = containerId;
        load(0);
        this.deletedTransaction = page.getDeletedTransaction();
    }

    static String address(ShardSource source) {
        return Units.format(source.getDatanode().getHost(), source.getDatanode().getReplicationPort());
    }

    private void load(long from) {
        try {
            page = DatanodeCopiesGrpc.newBlockingStub(channels.to(address(source)))
                    .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
                    .listBlocks(ListBlocksRequest.newBuilder()
                            .setContainerId(containerId)
                            .setReplicaIndex(source.getReplicaIndex())
                            .setFromLocalId(from)
                            .build());
            next = 0;
        } catch (StatusRuntimeException e) {
            throw Rpc.fromStatus(e, "Datanode " + address(source));
        }
    }

    ShardSource source() {
        return source;
    }

    /** The list has no block of this deletion or an earlier one. */
    long deletedTransaction() {
        return deletedTransaction;
    }

    /** {@link Long#MAX_VALUE} at the end. */
    long peek() {
        return next < page.getBlocksCount() ? page.getBlocks(next).getLocalId() : Long.MAX_VALUE;
    }

    void advance() {
        long last = peek();
        if (++next == page.getBlocksCount() && page.getTruncated()) {
            load(last + 1);
        }
    }
}
