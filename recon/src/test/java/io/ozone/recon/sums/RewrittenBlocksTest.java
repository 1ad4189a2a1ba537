package io.ozone.recon.sums;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.recon.CopyProgress;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rewriter moves blocks from container 7 to container 8. */
class RewrittenBlocksTest {
    private final Disk disk = new Disk(new MemoryStore());
    private SummingStore recon = new SummingStore(disk);

    /** Each step of the first count is tried, and a restart in it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 8, 9, 10, 11, 100})
    void aForwardedBlockCountsOnlyInItsNewContainer(int stepsOfCount) {
        write(tx -> List.of("a", "b").forEach(name -> putKey(tx, name, block(7, 1))));
        for (int step = 0; step < stepsOfCount; step++) {
            recon.countMore(1000);
        }
        recon = new SummingStore(disk);
        write(tx -> forward(tx, 1, 2));

        NamespaceView view = view();
        assertThat(view.inContainer(7).getCount()).isZero();
        assertThat(view.holders(7, "", 10)).isEmpty();
        assertThat(view.inContainer(8).getCount()).isEqualTo(1);
        assertThat(view.holders(8, "", 10)).map(NamespaceView.Holder::row).containsExactly("7/1");
        assertThat(view.holdersOf(7, "", 10, block(7, 1)::equals)).hasSize(2);

        write(tx -> {
            List.of("/v/b/a", "/v/b/b").forEach(row -> tx.delete(OmTables.KEYS, row));
            tx.delete(OmTables.SHARED_BLOCKS, "7/1");
        });
        assertThat(view().inContainer(8).getCount()).isZero();
        assertThat(view().page(SumTables.TOTALS, SumTables.forwardedFrom(7), "", 1))
                .isEmpty();
    }

    @Test
    void keysThatStillHaveABlockInTheOldContainerAreCountedAndListed() {
        write(tx -> {
            putKey(tx, "gone", block(7, 1), block(7, 2));
            putKey(tx, "half", block(7, 3), block(7, 4));
            putKey(tx, "stays", block(7, 5));
            List.of(1, 2, 3).forEach(localId -> forward(tx, localId, 1));
        });

        NamespaceView view = view();
        assertThat(view.inContainer(7).getCount()).isEqualTo(2);
        assertThat(view.inContainer(7).getBytes()).isEqualTo(200);
        List<NamespaceView.Holder> first = view.holders(7, "", 1);
        assertThat(first).map(NamespaceView.Holder::row).containsExactly("/v/b/half");
        assertThat(view.holders(7, first.getFirst().position(), 10))
                .map(NamespaceView.Holder::row)
                .containsExactly("/v/b/stays");
    }

    @Test
    void aCompleteCountEndsAtTheTableThatEarlierReleasesExpect() {
        view();

        CopyProgress progress =
                disk.reader().get(SumTables.PROGRESS, SumTables.PROGRESS_ROW).orElseThrow();
        assertThat(progress.getCountedTables()).isEqualTo(9);
        assertThat(progress.getCountedRow()).isEmpty();
    }

    /** The sizes of striped blocks don't add up, so stored totals need the blocks without a mark sized together. */
    @Test
    void aDeletedBlockIsSizedByItsOwnReplication() {
        Replication code = Schemes.parse("rs-3-2");
        write(tx -> tx.put(
                OmTables.DELETED,
                "/v/b/k/1",
                DeletedBlocks.newBuilder()
                        .setReplication(code)
                        .addBlocks(block(7, 1).toBuilder().setLength(1 << 20))
                        .addBlocks(block(7, 2).toBuilder().setLength(1 << 20))
                        .addBlocks(block(7, 3).toBuilder().setReplication(Schemes.THREE_COPIES))
                        .build()));

        assertThat(view().total(Source.DELETED_KEYS).getReplicatedBytes())
                .isEqualTo(Schemes.storedBytes(2 << 20, code) + 300);
    }

    private static Block block(long container, long localId) {
        return Block.newBuilder()
                .setId(BlockId.newBuilder().setContainerId(container).setLocalId(localId))
                .setLength(100)
                .build();
    }

    private static void putKey(Tx tx, String name, Block... blocks) {
        tx.put(
                OmTables.BUCKETS,
                "/v/b",
                Bucket.newBuilder().setVolume("v").setName("b").build());
        tx.put(
                OmTables.KEYS,
                "/v/b/" + name,
                Key.newBuilder().addAllBlocks(List.of(blocks)).build());
    }

    private static void forward(Tx tx, long localId, int rows) {
        tx.put(
                OmTables.SHARED_BLOCKS,
                "7/" + localId,
                SharedBlock.newBuilder()
                        .setLive(rows)
                        .setForward(block(8, localId))
                        .build());
    }

    private void write(Consumer<Tx> change) {
        Tx tx = recon.begin();
        change.accept(tx);
        recon.commit(tx, new Applied(1, recon.applied().index() + 1));
        recon.publish();
    }

    private NamespaceView view() {
        return recon.countMore(1000) ? view() : new NamespaceView(recon.reader());
    }
}
