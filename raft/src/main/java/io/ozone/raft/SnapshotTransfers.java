package io.ozone.raft;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Lets a member receive one snapshot at a time. Ratis would keep the files of each broken transfer, take the chunks of
 * one transfer for those of another, and replace a snapshot while it is being installed.
 */
final class SnapshotTransfers {
    private String current = "";

    synchronized InstallSnapshotReplyProto receive(InstallSnapshotRequestProto request, RaftServer.Division member)
            throws IOException {
        // Ratis refuses a deposed leader itself, and tells it the term.
        if (request.getLeaderTerm() >= member.getInfo().getCurrentTerm()) {
            admit(request.getSnapshotChunk(), member);
        }
        return member.getRaftServer().installSnapshot(request);
    }

    private void admit(SnapshotChunkProto chunk, RaftServer.Division member) throws IOException {
        if (chunk.getRequestIndex() > 0) {
            if (!chunk.getRequestId().equals(current)) {
                throw new IOException("the transfer " + chunk.getRequestId() + " was replaced by another");
            }
            return;
        }
        long received = member.getRaftLog().getSnapshotIndex();
        SnapshotInfo installed = member.getStateMachine().getLatestSnapshot();
        if (received > (installed == null ? -1 : installed.getIndex())
                && chunk.getTermIndex().getIndex() > received) {
            throw new IOException("the snapshot at " + received + " is still being installed");
        }
        current = "";
        Path receiving =
                member.getStateMachine().getStateMachineStorage().getTmpDir().toPath();
        for (Path broken : StoreFiles.children(receiving)) {
            StoreFiles.delete(broken);
        }
        current = chunk.getRequestId();
    }
}
