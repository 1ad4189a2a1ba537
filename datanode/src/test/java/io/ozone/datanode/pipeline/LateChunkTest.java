package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.wire.datanode.DeleteBlocksEntry;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LateChunkTest extends OneMemberPipeline {
    @ParameterizedTest
    @ValueSource(ints = {SMALL, LARGE})
    void aChunkThatArrivesAgainAfterTheDeletionDoesNotBringItsBlockBack(int length) {
        startDeletion(length).join();

        assertThatThrownBy(() -> write(length)).hasMessageContaining("is deleted");

        assertThat(container().report().getKeyCount()).isEqualTo(1);
        write(length + 1);
        assertThat(container().report().getKeyCount()).isEqualTo(2);
    }

    @Test
    void aChunkThatArrivesAgainDuringTheDeletionDoesNotBringItsBlockBack() {
        assertThatThrownBy(repeatDuringDeletion()::join).hasMessageContaining("is deleted");
        assertThat(container().stats().getUsedBytes()).isEqualTo(LARGE);

        kill();
        start("a");
        await().until(() -> pipelines.leads(id));
        assertThat(container().report().getKeyCount()).isEqualTo(1);
        assertThat(container().stats().getUsedBytes()).isEqualTo(LARGE);
    }

    private CompletableFuture<Long> repeatDuringDeletion() {
        CompletableFuture<Long> deletion;
        CompletableFuture<Long> repetition;
        // The deletion needs this lock to be applied.
        synchronized (container()) {
            deletion = startDeletion(SMALL);
            repetition = startWrite(block(SMALL), 0, SMALL, true);
        }
        deletion.join();
        return repetition;
    }

    private CompletableFuture<Long> startDeletion(long localId) {
        return pipelines
                .writes()
                .delete(
                        id,
                        DeleteBlocksEntry.newBuilder()
                                .setContainerId(1)
                                .setTransactionId(1)
                                .addLocalIds(localId)
                                .build());
    }
}
