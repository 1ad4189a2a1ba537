package io.ozone.datanode.heartbeat;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.CodedOutputStream;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Sends registrations and heartbeats in pages, because their reports of containers may not fit into one message. */
final class ReportPages {
    private static final int PAGE_BYTES = Channels.MAX_MESSAGE_BYTES;

    private ReportPages() {}

    /**
     * Always uses pages. An SCM of release 0.2 knows none, and would else count on a datanode that takes no writes.
     *
     * @param timeout for each page
     */
    static ListenableFuture<RegisterReply> register(Channel scm, RegisterRequest request, Duration timeout) {
        List<RegisterRequest> pages =
                new ArrayList<>(List.of(request.toBuilder().clearContainers().build()));
        cut(request.getContainersList())
                .forEach(page -> pages.add(
                        RegisterRequest.newBuilder().addAllContainers(page).build()));
        return send(
                pages,
                ScmDatanodesGrpc.newStub(scm).withDeadlineAfter(timeout.multipliedBy(pages.size()))::registerInPages);
    }

    /** @param held how long SCM may hold the heartbeat open, beside the timeout for each page */
    static ListenableFuture<HeartbeatReply> heartbeat(
            Channel scm, Heartbeat heartbeat, Duration held, Duration timeout) {
        if (heartbeat.getSerializedSize() <= PAGE_BYTES) {
            return ScmDatanodesGrpc.newFutureStub(scm)
                    .withDeadlineAfter(held.plus(timeout))
                    .sendHeartbeat(heartbeat);
        }
        List<Heartbeat> pages =
                new ArrayList<>(List.of(heartbeat.toBuilder().clearContainers().build()));
        cut(heartbeat.getContainersList())
                .forEach(page ->
                        pages.add(Heartbeat.newBuilder().addAllContainers(page).build()));
        return send(
                pages,
                ScmDatanodesGrpc.newStub(scm).withDeadlineAfter(held.plus(timeout.multipliedBy(pages.size())))
                        ::sendHeartbeatInPages);
    }

    private static List<List<ContainerReport>> cut(List<ContainerReport> reports) {
        List<List<ContainerReport>> pages = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < reports.size(); i++) {
            bytes += CodedOutputStream.computeMessageSize(1, reports.get(i));
            if (2 * bytes >= PAGE_BYTES || i == reports.size() - 1) {
                pages.add(reports.subList(first, i + 1));
                first = i + 1;
                bytes = 0;
            }
        }
        return pages;
    }

    private static <Q, A> ListenableFuture<A> send(
            List<Q> pages, Function<StreamObserver<A>, StreamObserver<Q>> method) {
        SettableFuture<A> reply = SettableFuture.create();
        StreamObserver<Q> call = method.apply(new StreamObserver<>() {
            @Override
            public void onNext(A value) {
                reply.set(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.setException(failure);
            }

            @Override
            public void onCompleted() {
                reply.setException(ErrorCode.IO_ERROR.failure("SCM has ended the call without a reply"));
            }
        });
        pages.forEach(call::onNext);
        call.onCompleted();
        return reply;
    }
}
