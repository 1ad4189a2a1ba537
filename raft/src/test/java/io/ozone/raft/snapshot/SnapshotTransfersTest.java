package io.ozone.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.ozone.raft.TestGroup;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One real member. The test acts as its leader. */
class SnapshotTransfersTest {
    @TempDir
    Path root;

    private final SnapshotTransfers transfers = new SnapshotTransfers();
    private TestGroup group;
    private RaftServer.Division member;

    @BeforeEach
    void start() {
        group = new TestGroup(root, 3, options -> options);
        member = group.start("p1").division();
    }

    @AfterEach
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void stop() {
        group.killAll();
    }

    @Test
    void aNewTransferEndsTheOneBeforeUnlessItsLeaderIsDeposed() throws IOException {
        assertThat(send(2, "broken", 0)).isEqualTo(InstallSnapshotResult.SUCCESS);
        assertThat(send(2, "next", 0)).isEqualTo(InstallSnapshotResult.SUCCESS);
        assertThat(send(1, "deposed", 0)).isEqualTo(InstallSnapshotResult.NOT_LEADER);

        Path receiving = root.resolve("p1/db.receiving");
        assertThat(StoreFiles.children(receiving)).isEqualTo(List.of(receiving.resolve("snapshot-next")));
        assertThatIOException().isThrownBy(() -> send(2, "broken", 1)).withMessageContaining("replaced");
        assertThat(send(2, "next", 1)).isEqualTo(InstallSnapshotResult.SUCCESS);
    }

    @Test
    void aLaterSnapshotWaitsUntilTheLastIsInstalled() throws IOException {
        member.getRaftLog().updateSnapshotIndex(50);

        try {
            assertThatIOException().isThrownBy(() -> send(2, "next", 0)).withMessageContaining("still being installed");
        } finally {
            // Ratis would not close before it has applied entry 50.
            sendSnapshotWithoutFiles();
        }
    }

    @Test
    void aMemberThatCannotInstallASnapshotStops() throws IOException {
        sendSnapshotWithoutFiles();

        assertThat(group.failures.get(0)).hasMessageContaining("no snapshot after");
    }

    private void sendSnapshotWithoutFiles() throws IOException {
        InstallSnapshotRequestProto.Builder request = request(2, "empty", 0);
        request.getSnapshotChunkBuilder().setDone(true);
        member.getRaftServer().installSnapshot(request.build());
        await().atMost(TestGroup.TIMEOUT).until(() -> !group.failures.isEmpty());
    }

    private InstallSnapshotResult send(long term, String transfer, int chunk) throws IOException {
        return transfers.receive(request(term, transfer, chunk).build(), member).getResult();
    }

    private InstallSnapshotRequestProto.Builder request(long term, String transfer, int chunk) {
        InstallSnapshotRequestProto.Builder request =
                InstallSnapshotRequestProto.newBuilder().setLeaderTerm(term);
        request.getServerRequestBuilder()
                .setRequestorId(ByteString.copyFromUtf8("p2"))
                .setReplyId(ByteString.copyFromUtf8("p1"))
                .getRaftGroupIdBuilder()
                .setId(member.getMemberId().getGroupId().toByteString());
        request.getSnapshotChunkBuilder()
                .setRequestId(transfer)
                .setRequestIndex(chunk)
                .getTermIndexBuilder()
                .setTerm(1)
                .setIndex(100);
        return request;
    }
}
