package io.ozone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.datanode.StripeLoans;
import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Block;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GrowingBlocksTest {
    private static final int SEGMENT = 32 << 10;

    private final FakeCluster cluster = new FakeCluster(
            Settings.defaults().with(ClientSettings.CHUNK_SIZE, "12KB").with(ClientSettings.WRITE_RETENTION, "64KB"));
    private final byte[] data = FakeCluster.bytes(10 * SEGMENT, 1);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private List<Block> write() throws IOException {
        cluster.stream("k", data, 5_000);
        assertThat(cluster.read("k")).isEqualTo(data);
        return cluster.om.key("k").getBlocksList();
    }

    @Test
    void blocksReachExactlyTheirSize() throws IOException {
        cluster.om.blockSize = 150_000;
        assertThat(write())
                .noneMatch(Block::getOpenEnded)
                .extracting(Block::getLength)
                .containsExactly(150_000L, 150_000L, 27_680L);
    }

    @Test
    void beforeFinalizationEachSegmentIsABlock() throws IOException {
        cluster.om.blocksGrow = false;
        assertThat(write()).hasSize(10).noneMatch(block -> block.getOpenEnded() || block.getLaterSegments() > 0);
    }

    @Test
    void aFailedSegmentEndsItsBlockAndTakesTheNextOneAlong() throws IOException {
        AtomicBoolean failed = new AtomicBoolean();
        FakePipeline.Faults once = (request, applied) -> {
            if (request.getSegment() == 3 && request.getEndOfBlock() && !failed.getAndSet(true)) {
                throw ErrorCode.CONTAINER_NOT_OPEN.failure("closed");
            }
        };
        cluster.first.suffer(once);
        cluster.second.suffer(once);
        List<Block> blocks = write();
        assertThat(blocks).extracting(Block::getLength).containsExactly(3L * SEGMENT, 7L * SEGMENT);
        assertThat(blocks).extracting(Block::getOpenEnded).containsExactly(true, false);
    }

    @Test
    void syncsShareABlockUntilItHasAllItsSegments() throws IOException {
        try (KeyOutputStream out = cluster.bucket.put("k", PutOptions.DEFAULT)) {
            for (int i = 0; i < Segments.MAX + 2; i++) {
                out.write(data[i]);
                if (i < 3) {
                    out.sync();
                } else {
                    out.sealBlock();
                }
            }
        }
        assertThat(cluster.om.commands.stream().flatMap(command -> command.getSyncFile().getBlocksList().stream()))
                .allMatch(Block::getOpenEnded)
                .extracting(Block::getLength)
                .containsExactly(1L, 2L, 3L);
        assertThat(cluster.om.key("k").getBlocksList())
                .extracting(Block::getLength)
                .containsExactly((long) Segments.MAX, 2L);
        assertThat(cluster.read("k")).isEqualTo(Arrays.copyOf(data, Segments.MAX + 2));
    }

    @Test
    void aStreamGoesWithoutALoanThatNobodyRepays() throws IOException {
        StripeLoans loans = new StripeLoans(10, Duration.ofMillis(1));
        assertThat(loans.borrow(50)).isEqualTo(10);
        assertThat(loans.borrow(1)).isZero();
        loans.repay(10);
        assertThat(loans.borrow(4)).isEqualTo(4);
    }
}
