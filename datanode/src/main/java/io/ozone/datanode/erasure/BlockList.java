package io.ozone.datanode.erasure;

import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.Lanes;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Units;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.datanode.ListedBlock;
import io.ozone.wire.scm.ShardSource;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The blocks of another datanode's replica, also the deleted ones, in the order of their local ids and a page at a
 * time. Failures are OzoneExceptions.
 */
public final class BlockList {
    private static final int SECONDS = 30;

    private final Lanes lanes;
    private final ShardSource source;
    private final long containerId;
    private final ListBlocksReply first;
    private ListBlocksReply page;
    private int next;
    private boolean intact = true;

    public BlockList(Lanes lanes, ShardSource source, long containerId) {
        this(lanes, source, containerId, 0, false);
    }

    /** For a caller that relies on the absence of blocks. The source first reads all its rows to count them. */
    public static BlockList counted(Lanes lanes, ShardSource source, long containerId, long fromLocalId) {
        return new BlockList(lanes, source, containerId, fromLocalId, true);
    }

    private BlockList(Lanes lanes, ShardSource source, long containerId, long fromLocalId, boolean countRows) {
        this.lanes = lanes;
        this.source = source;
        this.containerId = containerId;
        load(fromLocalId, countRows);
        this.first = page;
    }

    public static String address(ShardSource source) {
        return Units.format(source.getDatanode().getHost(), source.getDatanode().getReplicationPort());
    }

    private void load(long from, boolean countRows) {
        try {
            page = DatanodeCopiesGrpc.newBlockingStub(lanes.grpc(address(source)))
                    .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
                    .listBlocks(ListBlocksRequest.newBuilder()
                            .setContainerId(containerId)
                            .setReplicaIndex(source.getReplicaIndex())
                            .setFromLocalId(from)
                            .setAll(true)
                            .setCountRows(countRows)
                            .build());
            next = 0;
            intact &= page.getState() == ContainerState.CONTAINER_CLOSED && !page.getLeaving();
        } catch (StatusRuntimeException e) {
            throw Rpc.fromStatus(e, "Datanode " + address(source));
        }
    }

    public ShardSource source() {
        return source;
    }

    /** The list has no block of this deletion or an earlier one. */
    public long deletedTransaction() {
        return first.getDeletedTransaction();
    }

    public long bcsid() {
        return first.getBcsid();
    }

    /** Whether the replica was closed, undamaged and not leaving at each page so far. Then it has lost no block. */
    public boolean isIntact() {
        return intact;
    }

    /** The lowest local id that these lists have next; {@link Long#MAX_VALUE} at their end. */
    public static long lowest(List<BlockList> lists) {
        return lists.stream().mapToLong(BlockList::peek).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Whether two writers were given the id of the block that these lists have next. Its deletion does not count then:
     * a replica that has missed the second writer's chunk has deleted a block that a key may still need.
     */
    public static boolean isContested(List<BlockList> having) {
        return having.stream().anyMatch(list -> list.entry().getContested());
    }

    /** The entry that {@link #peek} names. */
    public ListedBlock entry() {
        return page.getBlocks(next);
    }

    /** {@link Long#MAX_VALUE} at the end. */
    public long peek() {
        return next < page.getBlocksCount() ? page.getBlocks(next).getLocalId() : Long.MAX_VALUE;
    }

    /**
     * Asks again for the next block, which the source has listed and then not found.
     *
     * @throws OzoneException NOT_READY unless the source has deleted it. The list is useless then.
     */
    void requireDeletion() {
        long localId = peek();
        load(localId, false);
        if (peek() != localId || !entry().getDeleted()) {
            throw ErrorCode.NOT_READY.failure("%s has lost block %d since it listed it", address(source), localId);
        }
    }

    public void advance() {
        long last = peek();
        if (++next == page.getBlocksCount() && page.getTruncated()) {
            load(last + 1, false);
        }
    }
}
