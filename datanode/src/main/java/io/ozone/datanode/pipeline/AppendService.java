package io.ozone.datanode.pipeline;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Rpc;
import io.ozone.raft.ratis.DurableReplies;
import io.ozone.server.lane.CallData;
import io.ozone.wire.datanode.AppendReply;
import io.ozone.wire.datanode.AppendRequest;
import io.ozone.wire.datanode.DatanodePipelinesGrpc;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/** Takes what an {@link AppendStream} sends, and gives it to Ratis as if its own transport had brought it. */
final class AppendService extends DatanodePipelinesGrpc.DatanodePipelinesImplBase {
    private final DurableReplies server;

    AppendService(DurableReplies server) {
        this.server = server;
    }

    @Override
    public StreamObserver<AppendRequest> append(StreamObserver<AppendReply> replies) {
        // Without a handler, gRPC throws when a reply follows a cancelled call.
        ((ServerCallStreamObserver<AppendReply>) replies).setOnCancelHandler(() -> {});
        return new Call(replies);
    }

    private CompletableFuture<AppendReply> append(AppendRequest request, SharedBuffer chunk) {
        try {
            return server.append(withChunk(
                            AppendEntriesRequestProto.parseFrom(
                                    request.getRaft().toByteArray()),
                            chunk))
                    .thenApply(reply -> {
                        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                            // It is on the disk. After any other result, a write may still be queued.
                            chunk.release();
                        }
                        return AppendReply.newBuilder()
                                .setRaft(UnsafeByteOperations.unsafeWrap(reply.toByteArray()))
                                .build();
                    });
        } catch (IOException | OzoneException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static AppendEntriesRequestProto withChunk(AppendEntriesRequestProto request, SharedBuffer chunk) {
        int last = request.getEntriesCount() - 1;
        for (int i = 0; i <= last; i++) {
            if (LogProtoUtils.isStateMachineDataEmpty(request.getEntries(i)) != (i == last && chunk.length() > 0)) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "Entry %d and the request's data don't belong together",
                        request.getEntries(i).getIndex());
            }
        }
        if (chunk.length() == 0) {
            return request;
        }
        LogEntryProto.Builder entry = request.getEntries(last).toBuilder();
        WriteChunk described = RaftBytes.bodyOf(request.getEntries(last)).getWriteChunk();
        Checksums.verify(described.getChecksum(), chunk.bytes(), "entry " + entry.getIndex());
        entry.getStateMachineLogEntryBuilder()
                .getStateMachineEntryBuilder()
                .clear()
                .setStateMachineData(RaftBytes.of(chunk.bytes()));
        return request.toBuilder().setEntries(last, entry).build();
    }

    private final class Call implements StreamObserver<AppendRequest> {
        private final StreamObserver<AppendReply> replies;

        /** Completes when all requests so far are answered, with whether the call goes on. */
        private CompletableFuture<Boolean> answered = CompletableFuture.completedFuture(true);

        Call(StreamObserver<AppendReply> replies) {
            this.replies = replies;
        }

        @Override
        public void onNext(AppendRequest request) {
            CompletableFuture<AppendReply> reply = append(request, CallData.take(request));
            answered = answered.thenCompose(
                    open -> open ? reply.handle(this::answer) : CompletableFuture.completedFuture(false));
        }

        private boolean answer(AppendReply reply, Throwable failure) {
            if (failure == null) {
                replies.onNext(reply);
            } else {
                Rpc.fail(
                        replies,
                        ErrorCode.IO_ERROR.failure(
                                "The entries were not appended: %s",
                                Rpc.unwrap(failure).getMessage()));
            }
            return failure == null;
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
            answered = answered.thenApply(open -> {
                if (open) {
                    replies.onCompleted();
                }
                return false;
            });
        }
    }
}
