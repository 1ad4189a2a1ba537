package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.om.background.KeyDeletion;
import io.ozone.om.background.Proposals;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DeletionBacklogTest {
    private static final int KEYS = 350;
    private static final int BLOCKS_PER_KEY = 100;

    /** The backlog needs four calls to SCM. */
    @Test
    void oneRunDrainsTheBacklogByDefault(@TempDir Path directory) throws InterruptedException {
        int limit = Settings.defaults().get(OmSettings.KEY_DELETION_LIMIT);
        try (Replica om = new Replica(directory.resolve("om.db"));
                FakeScm scm = new FakeScm();
                ScmCalls calls = new ScmCalls(FakeScm.CLUSTER, List.of(scm.address()), Duration.ofMinutes(1))) {
            om.volumeAndBucket("vol1", "bucket");
            for (int i = 0; i < KEYS; i++) {
                Block[] blocks =
                        Stream.generate(() -> om.block(1)).limit(BLOCKS_PER_KEY).toArray(Block[]::new);
                long session = om.open("vol1", "bucket", "key", blocks);
                om.must(Commands.of(Commands.commit("vol1", "bucket", "key", session, blocks)));
                om.must(Commands.delete("vol1", "bucket", "key"));
            }
            long laterMillis = Duration.ofDays(1).toMillis();

            new KeyDeletion(
                            new Proposals(new HeldLog(om, Runnable::run)),
                            calls,
                            () -> laterMillis,
                            Duration.ZERO,
                            limit)
                    .run();

            assertThat(om.rows(OmTables.DELETED)).isEmpty();
            assertThat(scm.deleted).hasSize(KEYS * BLOCKS_PER_KEY);
        }
        assertThat(limit)
                .as("the limit for backlogs that are too long for a test")
                .isEqualTo(Integer.MAX_VALUE);
    }
}
