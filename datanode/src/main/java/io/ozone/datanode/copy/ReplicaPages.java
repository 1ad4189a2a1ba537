package io.ozone.datanode.copy;

import io.ozone.datanode.container.CommittedBlocks;
import io.ozone.datanode.container.Container;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportedBlock;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocks of a replica in the order of their local ids, as replies of about a megabyte. The ids of deleted blocks
 * follow.
 */
final class ReplicaPages {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int PAGE_IDS = 100_000;

    private final Container container;
    private final CommittedBlocks blocks;
    private final long lastLocalId;

    /** Chunks of the next block that were in earlier pages. */
    private int doneChunks;

    private long nextDeleted;

    /** @param reply without its data, which are the bytes of the chunks */
    record Page(ExportReply reply, List<ChunkRow> chunks, int bytes) {}

    ReplicaPages(Container container, long firstLocalId, long lastLocalId) {
        this.container = container;
        this.blocks = new CommittedBlocks(container, firstLocalId);
        this.lastLocalId = lastLocalId;
    }

    Page next() {
        ExportReply.Builder reply = ExportReply.newBuilder();
        List<ChunkRow> chunks = new ArrayList<>();
        long bytes = 0;
        // Shards may be empty, so the rows count as well.
        long rowBytes = 0;
        while (bytes < PAGE_BYTES
                && rowBytes < PAGE_BYTES
                && blocks.hasNext()
                && blocks.peek().localId() <= lastLocalId) {
            CommittedBlocks.Row row = blocks.peek();
            int first = doneChunks;
            while (doneChunks < row.block().getChunksCount() && bytes < PAGE_BYTES) {
                ChunkRow chunk = row.block().getChunks(doneChunks++);
                chunks.add(chunk);
                bytes += chunk.getExtent().getLength();
            }
            ExportedBlock.Builder block =
                    reply.addBlocksBuilder().setLocalId(row.localId()).setChunks(doneChunks - first);
            if (first == 0) {
                block.setRow(row.block());
                rowBytes += row.block().getSerializedSize();
            }
            if (doneChunks == row.block().getChunksCount()) {
                blocks.next();
                doneChunks = 0;
            }
        }
        if (reply.getBlocksCount() == 0 && lastLocalId == Long.MAX_VALUE) {
            for (long localId : container.deletedBlocks().list(nextDeleted, PAGE_IDS)) {
                reply.addDeletedBlocks(localId);
                nextDeleted = localId + 1;
            }
        }
        container.requirePresent();
        boolean end = reply.getBlocksCount() == 0 && reply.getDeletedBlocksCount() == 0;
        return new Page(reply.setEnd(end).build(), chunks, Math.toIntExact(bytes));
    }
}
