package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Block;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.RenamePathCommand;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** File systems don't show data in the row of a directory, and would delete it with the directory. */
@Tag("slow")
class DirectoryDataTest extends OneOmTest {
    private static final String TREE = "tree";
    private static final String NAME = "archive/";

    @BeforeEach
    void createTree() {
        client.submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)).toBuilder());
        client.put(V, TREE, "big", 10);
    }

    @Test
    void noCommandStoresDataUnderTheNameOfADirectory() {
        OpenedKey opened = client.open(OmCaller.opening(V, TREE, NAME).setLength(0));
        Block block = opened.getBlocks(0).getBlock().toBuilder().setLength(10).build();

        assertThat(List.of(
                        Commands.rename(V, TREE, "big", NAME),
                        Commands.of(Commands.open(V, TREE, NAME).setLength(10)),
                        Commands.of(Commands.commit(V, TREE, NAME, opened.getSession(), block)),
                        Commands.sync(V, TREE, NAME, opened.getSession(), block),
                        Commands.of(Commands.upload(V, TREE, NAME)),
                        Commands.of(Commands.complete(V, TREE, NAME, "upload", Commands.part(1, Commands.md5(1))))))
                .allSatisfy(command ->
                        assertThat(client.refused(command.toBuilder())).isEqualTo(ErrorCode.NOT_A_FILE));

        assertThat(client.lookup(V, TREE, "big").getKey().getLength()).isEqualTo(10);
    }

    @Test
    void emptyMarkersAndBucketsWithoutDirectoriesTakeSuchNames() {
        OpenedKey opened = client.open(OmCaller.opening(V, TREE, NAME).setLength(0));
        client.submit(Commands.of(Commands.commit(V, TREE, NAME, opened.getSession())).toBuilder());
        client.submit(delete(false));

        assertThat(client.put(V, B, NAME, 10).getLength()).isEqualTo(10);
    }

    @Test
    void aDirectoryThatAnEarlierReleaseFilledIsNotEmpty() {
        // The leader of a release before 0.3 admits this entry.
        om.node().submit(Commands.rename(V, TREE, "big", NAME)).join();
        client.submit(OmCommand.newBuilder()
                .setCreateDirectory(CreateDirectoryCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("other")));

        assertThat(client.refused(delete(false))).isEqualTo(ErrorCode.NOT_A_DIRECTORY);
        assertThat(client.refused(OmCommand.newBuilder()
                        .setRenamePath(RenamePathCommand.newBuilder()
                                .setVolume(V)
                                .setBucket(TREE)
                                .setFromPath("other")
                                .setToPath("archive")
                                .setReplace(true))))
                .isEqualTo(ErrorCode.NOT_A_DIRECTORY);
        assertThat(client.lookup(V, TREE, NAME).getKey().getLength()).isEqualTo(10);
        client.submit(delete(true));
    }

    private static OmCommand.Builder delete(boolean recursive) {
        return OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("archive")
                        .setRecursive(recursive));
    }
}
