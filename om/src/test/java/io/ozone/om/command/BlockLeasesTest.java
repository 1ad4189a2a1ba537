package io.ozone.om.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.CreateKeyCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockLeasesTest {
    private static final String V = "vol1";
    private static final String B = "bucket1";

    private Replica om;
    private Block first;
    private Block second;
    private long lease;

    @BeforeEach
    void leaseTwoBlocks(@TempDir Path directory) {
        om = new Replica(directory.resolve("om.db"));
        om.volumeAndBucket(V, B);
        first = om.block(10);
        second = om.block(20);
        lease = om.must(Commands.lease(V, B, first, second)).getOpenedKey().getSession();
    }

    @AfterEach
    void close() {
        assertThat(om.violations()).isEmpty();
        om.close();
    }

    private CreateKeyCommand.Builder put(String key, Block... blocks) {
        return Commands.open(V, B, key).setLease(lease).setCommit(Commands.commit(V, B, key, 0, blocks));
    }

    @Test
    void aLeaseWhoseBlocksAreAllInKeysLeavesNothing() {
        om.must(Commands.of(put("one", first)));
        om.must(Commands.of(put("two", second)));
        assertThat(om.reader().contains(OmTables.BLOCK_LEASES, lease)).isFalse();
        om.must(Commands.endLease(lease));

        assertThat(om.key(V, B, "two").orElseThrow().getBlocksList()).containsExactly(second);
        assertThat(om.bucket(V, B).getUsedBytes()).isEqualTo(90);
        assertThat(om.freed()).isEmpty();
    }

    @Test
    void itsEndFreesWhatNoKeyHasTakenAndNoKeyTakesThatAfterwards() {
        om.must(Commands.of(put("one", first)));
        CreateKeyCommand.Builder refused = put("one", second);
        refused.getCommitBuilder().setCondition(Commands.ifAbsent());
        assertThat(om.refused(Commands.of(refused))).isEqualTo(ErrorCode.KEY_ALREADY_EXISTS);

        om.must(Commands.endLease(lease));

        assertThat(om.freed()).containsExactly(second);
        assertThat(om.refused(Commands.of(put("late", second)))).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
    }

    @Test
    void aBlockIsTakenOnceByItsHolderForItsReplication() {
        om.must(Commands.of(put("one", first)));

        assertThat(List.of(
                        Commands.of(put("again", first)),
                        Commands.of(put("twice", second, second)),
                        Commands.of(put("foreign", om.block(5))),
                        Commands.of(put("single", second).setReplication(Commands.ONE)),
                        Commands.of(put("stolen", second)).toBuilder()
                                .setCaller(Caller.newBuilder().setClientId(ByteString.copyFromUtf8("other")))
                                .build()))
                .extracting(om::refused)
                .containsOnly(ErrorCode.SESSION_NOT_FOUND);
    }
}
