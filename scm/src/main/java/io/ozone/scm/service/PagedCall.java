package io.ozone.scm.service;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import java.util.function.BiConsumer;

/** Merges the pages of one long message. A call that breaks has no effect, so half a report never passes for all. */
final class PagedCall<Q extends Message, A> implements StreamObserver<Q> {
    /** About three million replicas of one datanode. */
    private static final int MAX_BYTES = 256 << 20;

    private final Message.Builder whole;
    private final StreamObserver<A> replies;
    private final BiConsumer<Q, StreamObserver<A>> method;
    private long bytes;

    PagedCall(Q empty, StreamObserver<A> replies, BiConsumer<Q, StreamObserver<A>> method) {
        this.whole = empty.toBuilder();
        this.replies = replies;
        this.method = method;
    }

    @Override
    public void onNext(Q page) {
        if (bytes > MAX_BYTES) {
            return;
        }
        bytes += page.getSerializedSize();
        whole.mergeFrom(page);
        if (bytes > MAX_BYTES) {
            whole.clear();
            Rpc.fail(
                    replies,
                    ErrorCode.ENTITY_TOO_LARGE.failure(
                            "A report can have %d bytes; divide this datanode's disks among several datanodes",
                            MAX_BYTES));
        }
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    @SuppressWarnings("unchecked")
    public void onCompleted() {
        if (bytes <= MAX_BYTES) {
            method.accept((Q) whole.build(), replies);
        }
    }
}
