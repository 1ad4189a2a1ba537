package io.ozone.client.write;

import io.ozone.wire.BlockLocation;
import io.ozone.wire.datanode.WriteRequest;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** What the writer of a segment needs of its key's write session. */
@NullMarked
public interface BlockSupply {
    /** For messages. */
    String key();

    /** What all chunks of the segment have in common. */
    WriteRequest.Builder request(Segment segment);

    /**
     * An unused block outside the pipelines and containers that failed.
     *
     * @param reuseFailed whether to allow those again when OM has no other block
     * @param recovered ends the wait for another block early
     */
    BlockLocation nextBlock(boolean reuseFailed, BooleanSupplier recovered);

    void excludePipeline(String pipelineId);

    void excludeDatanode(String uuid);

    void excludeContainer(long containerId);
}
