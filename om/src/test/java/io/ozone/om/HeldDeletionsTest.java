package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.version.ClusterVersion;
import io.ozone.om.background.KeyDeletion;
import io.ozone.om.background.Proposals;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.OmCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link KeyDeletion} reads and frees when the hold of a backup moves. */
@NullMarked
class HeldDeletionsTest {
    private static final String V = "vol1";
    private static final String B = "bucket";
    private static final Duration UNUSED_DELAY = Duration.ofMinutes(10);

    @AutoClose
    private final Replica om;

    @AutoClose
    private final FakeScm scm = new FakeScm();

    @AutoClose
    private final ScmCalls calls = new ScmCalls(FakeScm.CLUSTER, List.of(scm.address()), FakeScm.DEADLINE);

    private final CountingLog log;
    private final KeyDeletion deletion;
    private long millis = Duration.ofDays(1).toMillis();

    HeldDeletionsTest(@TempDir Path directory) {
        om = new Replica(directory.resolve("om.db"));
        om.volumeAndBucket(V, B);
        log = new CountingLog(om);
        deletion = new KeyDeletion(new Proposals(log), calls, () -> millis, UNUSED_DELAY, Integer.MAX_VALUE);
        holdFrom(millis);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void aRunReadsOnlyTheRowsThatItFreesAndOneMore(int rows) throws InterruptedException {
        long firstMillis = millis + 1;
        List<BlockId> blocks = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            blocks.add(delete("key" + (9_999 - i), ClusterVersion.LATEST));
        }
        deletion.run();
        holdFrom(firstMillis + 10);
        log.read.clear();

        deletion.run();

        assertThat(scm.deleted).containsExactlyInAnyOrderElementsOf(blocks.subList(0, 10));
        assertThat(log.read.count(OmTables.DELETED)).isEqualTo(11);
        assertThat(log.readIntoCache.count(OmTables.DELETED)).isZero();
    }

    @Test
    void rowsOfVersionThreeKeepTheirNamesAndAreFreedBehindHeldRows() throws InterruptedException {
        BlockId first = delete("z", ClusterVersion.BACKUPS);
        String firstRow = "/vol1/bucket/z/" + om.index();
        BlockId second = delete("a", ClusterVersion.BACKUPS);
        long secondMillis = millis;
        BlockId third = delete("m", ClusterVersion.LATEST);
        delete("b", ClusterVersion.LATEST);
        long lastMillis = millis;
        assertThat(om.rows(OmTables.DELETED)).contains(firstRow);

        holdFrom(secondMillis);
        deletion.run();
        assertThat(scm.deleted).containsExactly(first);

        holdFrom(lastMillis);
        deletion.run();
        assertThat(scm.deleted).containsExactlyInAnyOrder(first, second, third);
        assertThat(om.rows(OmTables.DELETED)).hasSize(1);
    }

    @Test
    void anUnusedBlockHoldsUpNoLaterRowAndIsFreedAfterItsDelay() throws InterruptedException {
        Block unused = om.block(1).toBuilder().clearBcsid().build();
        apply(Commands.abort(V, B, "open", om.open(V, B, "open", unused)), ClusterVersion.LATEST);
        BlockId used = delete("used", ClusterVersion.LATEST);
        delete("held", ClusterVersion.LATEST);
        holdFrom(millis);

        deletion.run();
        assertThat(scm.deleted).containsExactly(used);

        millis += UNUSED_DELAY.toMillis();
        deletion.run();
        assertThat(scm.deleted).containsExactlyInAnyOrder(used, unused.getId());
    }

    private BlockId delete(String key, int version) {
        Block block = om.block(1).toBuilder().setBcsid(1).build();
        om.must(Commands.of(Commands.commit(V, B, key, om.open(V, B, key, block), block)));
        apply(Commands.delete(V, B, key), version);
        return block.getId();
    }

    private void holdFrom(long fromMillis) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getHoldDeletionsBuilder().getHoldBuilder().setId("backup").setFromMillis(fromMillis);
        assertThat(om.applyAt(new Stamp(om.index() + 1, millis), command.build())
                        .getError())
                .isEmpty();
    }

    private void apply(OmCommand command, int version) {
        assertThat(om.applyAt(new Stamp(om.index() + 1, ++millis, version), command)
                        .getError())
                .isEmpty();
    }
}
