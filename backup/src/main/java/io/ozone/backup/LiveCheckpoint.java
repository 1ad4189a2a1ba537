package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.raft.CheckpointFile;
import io.ozone.wire.raft.CheckpointRead;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.raft.NewCheckpoint;
import io.ozone.wire.raft.NewCheckpointRequest;
import java.util.List;

/**
 * A checkpoint at the member that has taken it. That member serves it also after an election, which saves the attempt:
 * another member has other table files, so nothing that was copied would be of use.
 */
record LiveCheckpoint(ClusterCalls cluster, Group group, Channel member, NewCheckpoint taken) {
    static LiveCheckpoint take(ClusterCalls cluster, Group group) {
        return cluster.feed(
                group,
                stub -> new LiveCheckpoint(
                        cluster,
                        group,
                        stub.getChannel(),
                        stub.takeCheckpoint(NewCheckpointRequest.getDefaultInstance())));
    }

    List<CheckpointFile> files() {
        return taken.getFiles().getFilesList();
    }

    long bytes() {
        return files().stream().mapToLong(CheckpointFile::getLength).sum();
    }

    /** The next bytes of a file, at least one. */
    ByteString read(CheckpointFile file, long offset) {
        ByteString data = read(CheckpointRead.newBuilder()
                .setId(taken.getFiles().getId())
                .setFile(file.getName())
                .setOffset(offset)
                .build());
        if (data.isEmpty()) {
            throw ErrorCode.IO_ERROR.failure(
                    "File %s of %s's checkpoint ends at byte %d", file.getName(), group, offset);
        }
        return data;
    }

    private ByteString read(CheckpointRead request) {
        try {
            return LogFeedGrpc.newBlockingStub(member)
                    .withDeadlineAfter(ClusterCalls.ATTEMPT)
                    .readCheckpoint(request)
                    .getData();
        } catch (StatusRuntimeException e) {
            // The member is most often still the leader, and calls to the leader are repeated.
            return cluster.feed(group, stub -> stub.readCheckpoint(request)).getData();
        }
    }
}
