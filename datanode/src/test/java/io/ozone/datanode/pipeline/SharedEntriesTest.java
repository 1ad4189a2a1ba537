package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.common.batch.Burst;
import io.ozone.wire.datanode.Extent;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small blocks that share an entry of the log. */
@Tag("slow")
class SharedEntriesTest extends OneMemberPipeline {
    private final List<CompletableFuture<Long>> writes = new ArrayList<>();

    @Test
    void aRestartAppliesTheSharedEntryAgain() throws IOException {
        writeTogetherAndLoseTheirBytes();

        kill();
        start("a");
        await().until(() -> pipelines.leads(id));

        assertStored(10, 20, 30);
    }

    @Test
    void finishingTheLogAppliesTheSharedEntry() throws IOException {
        writeTogetherAndLoseTheirBytes();

        restartWithoutApplying();
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
        assertStored(10, 20, 30);
    }

    @Test
    void aRefusalAffectsOnlyItsBlock() throws IOException {
        Burst.run(() -> {
            begin(10);
            writes.add(startWrite(block(SMALL), 0, 7, true));
            begin(20);
        });

        assertThatThrownBy(writes.remove(1)::join).hasMessageContaining("other bytes");
        assertThat(Set.copyOf(indexes())).hasSize(1);
        assertStored(10, 20);
        assertThat(container().stats().getDeletedBytes()).isEqualTo(7);
    }

    @Test
    void aRepetitionThatMeetsItsFirstAttemptIsStoredOnce() throws IOException {
        Burst.run(() -> begin(10, 20, 10, 30));

        long first = writes.get(0).join();
        assertThat(indexes()).containsExactly(first, first, first, first + 1);
        assertStored(10, 20, 30);
    }

    @Test
    void otherContainersAndLargeBlocksGetTheirOwnEntries() throws IOException {
        Burst.run(() -> {
            begin(10, LARGE + 1);
            writes.add(startWrite(block(20).toBuilder().setContainerId(2).build(), 0, 20, true));
        });

        assertThat(indexes()).doesNotHaveDuplicates();
        assertStored(10, LARGE + 1);
    }

    private void writeTogetherAndLoseTheirBytes() throws IOException {
        long before = Files.size(dataFile);
        Burst.run(() -> begin(10, 20, 30));
        assertThat(Set.copyOf(indexes())).hasSize(1);
        try (FileChannel file = FileChannel.open(dataFile, StandardOpenOption.WRITE)) {
            file.truncate(before);
        }
    }

    private void begin(int... lengths) {
        for (int length : lengths) {
            writes.add(startWrite(block(length), 0, length, true));
        }
    }

    private List<Long> indexes() {
        return writes.stream().map(CompletableFuture::join).toList();
    }

    /** Besides the two blocks that each test begins with. */
    private void assertStored(int... lengths) throws IOException {
        for (int length : lengths) {
            Extent extent = container().block(block(length), 0).getChunks(0).getExtent();
            assertThat(ByteString.copyFrom(container().data().read(extent.getPosition(), length)))
                    .isEqualTo(data(length));
        }
        assertThat(container().stats().getBlockCount()).isEqualTo(2L + lengths.length);
    }
}
