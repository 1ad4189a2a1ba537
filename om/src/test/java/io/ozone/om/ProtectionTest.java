package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.rewrite.Rewrite;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ContinueRewritePassCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RewritePass;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No key of a single node keeps its one replica when the cluster has grown. */
class ProtectionTest {
    private static final String V = "vol0";
    private static final String B = "bucket";

    private Replica replica;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.must(Commands.of(Commands.volume(V)));
        noteDefault(Commands.ONE);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void aBucketThatHasGotItsOwnReplicationIsProtectedToo() {
        replica.must(Commands.of(Commands.bucket(V, B).setReplication(Commands.CODE)));
        put("old", Commands.ONE, replica.block(5));

        noteDefault(Commands.THREE);
        finishPass();

        assertThat(rows().values()).map(Key::getReplication).containsExactly(Commands.THREE);
    }

    @Test
    void aKeyThatIsRenamedBehindThePassIsFound() {
        replica.must(Commands.of(Commands.bucket(V, B)));
        put("m", Commands.THREE, replica.block(5));
        put("z", Commands.ONE, replica.block(5));
        noteDefault(Commands.THREE);
        readOneRow();

        replica.must(Commands.rename(V, B, "z", "a"));
        finishPass();

        assertThat(rows().values()).map(Key::getReplication).containsOnly(Commands.THREE);
    }

    @Test
    void aNewerFileThatTakesOverOlderBlocksIsConverted() {
        replica.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        put("old", Commands.ONE, replica.block(5));
        noteDefault(Commands.THREE);
        put("new", Commands.THREE);
        OmCommand.Builder concat = OmCommand.newBuilder();
        concat.getConcatFilesBuilder().setVolume(V).setBucket(B).setPath("new").addSourcePath("old");

        replica.must(concat.build());

        assertThat(rows().values()).singleElement().satisfies(joined -> {
            assertThat(joined.getReplication()).isEqualTo(Commands.THREE);
            assertThat(joined.getBlocks(0).getReplication()).isEqualTo(Commands.ONE);
            assertThat(joined.getBlocks(0).getConverting()).isTrue();
        });
        assertThat(replica.violations()).isEmpty();
    }

    @Test
    void aFileWhoseCodeWaitsForASnapshotGetsThreeReplicas() {
        replica.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        put("old", Commands.ONE, replica.block(5));
        replica.must(Commands.snapshot(V, B, "before"));
        replica.must(Commands.renamePath(V, B, "old", "renamed"));

        noteDefault(Commands.CODE);
        finishPass();

        assertThat(rows().entrySet())
                .filteredOn(row -> KeyRows.isLive(row.getKey()))
                .singleElement()
                .satisfies(row -> {
                    Key file = row.getValue();
                    Rewrite needed = Rewrite.of(replica.reader(), row.getKey(), file, file.getBlocks(0));
                    assertThat(needed.target()).contains(Commands.THREE);
                    assertThat(needed.settled().getConverting()).isTrue();
                });
    }

    private void put(String name, Replication replication, Block... blocks) {
        replica.must(Commands.of(Commands.open(V, B, name, blocks)
                .setReplication(replication)
                .setCommit(Commands.commit(V, B, name, 0, blocks))));
    }

    private void noteDefault(Replication replication) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getNoteDefaultReplicationBuilder().setReplication(replication);
        replica.must(command.build());
    }

    private void readOneRow() {
        RewritePass pass =
                replica.reader().get(OmTables.REWRITE_PASSES, Passes.PROTECT).orElseThrow();
        ContinueRewritePassCommand.Builder page = ContinueRewritePassCommand.newBuilder()
                .setName(pass.getName())
                .setNumber(pass.getNumber())
                .setSteps(pass.getSteps());
        KeyRows.walk(replica.reader(), null, pass.getPosition(), (name, row) -> false)
                .ifPresent(name -> page.addRows(name).setPosition(name));
        replica.must(OmCommand.newBuilder().setContinueRewritePass(page).build());
    }

    private void finishPass() {
        for (int rows = 0; !Passes.running(replica.reader()).isEmpty(); rows++) {
            assertThat(rows).isLessThan(100);
            readOneRow();
        }
    }

    private Map<KeyRow, Key> rows() {
        Map<KeyRow, Key> rows = new HashMap<>();
        KeyRows.walk(replica.reader(), null, KeyRow.getDefaultInstance(), (name, row) -> rows.put(name, row) == null);
        return rows;
    }
}
