package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.wire.datanode.DeleteBlocksEntry;
import org.junit.jupiter.api.Test;

class LateChunkTest extends OneMemberPipeline {
    @Test
    void aChunkThatArrivesAgainAfterTheDeletionDoesNotBringItsBlockBack() {
        pipelines
                .delete(
                        id,
                        DeleteBlocksEntry.newBuilder()
                                .setContainerId(1)
                                .setTransactionId(1)
                                .addLocalIds(SMALL)
                                .build())
                .join();

        assertThatThrownBy(() -> write(SMALL)).hasMessageContaining("is deleted");

        assertThat(container().report().getKeyCount()).isEqualTo(1);
        write(SMALL + 1);
        assertThat(container().report().getKeyCount()).isEqualTo(2);
    }
}
