package io.ozone.datanode.copy;

import io.grpc.stub.ServerCallStreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.server.lane.CallData;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.datanode.ExportedReplica;

/** Sends the blocks of a closed replica, as fast as the receiver takes them. */
final class ExportCall {
    private final Container container;
    private final ExportedReplica replica;
    private final DiskPaces paces;
    private final ServerCallStreamObserver<ExportReply> receiver;
    private final ChunkReader reader;
    private final ReplicaPages pages;
    private final ExportRequest request;
    private boolean begun;
    private boolean closed;

    private ExportCall(
            Containers containers,
            Container container,
            ExportRequest request,
            String selfUuid,
            DiskPaces paces,
            ServerCallStreamObserver<ExportReply> receiver) {
        this.container = container;
        this.replica = describe(container, request, selfUuid);
        this.request = request;
        this.paces = paces;
        this.receiver = receiver;
        this.reader = new ChunkReader(containers, container);
        this.pages = new ReplicaPages(
                container, request.getFromLocalId(), request.getOneBlock() ? request.getFromLocalId() : Long.MAX_VALUE);
    }

    /** @throws OzoneException CONTAINER_NOT_FOUND, CONTAINER_UNHEALTHY, INVALID_STATE */
    static void start(
            Containers containers,
            ExportRequest request,
            String selfUuid,
            DiskPaces paces,
            ServerCallStreamObserver<ExportReply> receiver) {
        Container container = containers.get(request.getContainerId(), request.getReplicaIndex());
        if (request.getOneBlock()) {
            containers.expectBlock(container, request.getFromLocalId());
        } else {
            // A copy counts its own rows, and would hide the loss.
            containers.countRows(container);
        }
        container.beginExport();
        ExportCall call;
        try {
            call = new ExportCall(containers, container, request, selfUuid, paces, receiver);
        } catch (RuntimeException e) {
            container.endExport();
            throw e;
        }
        receiver.setOnReadyHandler(call::send);
        receiver.setOnCancelHandler(call::close);
        call.send();
    }

    private static ExportedReplica describe(Container container, ExportRequest request, String selfUuid) {
        if (container.isUnhealthy() && !request.getOneBlock()) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("Container %d is damaged here", container.id());
        }
        if (!container.state().isSealed() && !container.isUnhealthy()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d is %s; only a closed one can be copied", container.id(), container.state());
        }
        if (container.stats().getBcsid() < request.getBcsid()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Container %d lacks blocks here: it is at commit %d, not %d",
                    container.id(), container.stats().getBcsid(), request.getBcsid());
        }
        ExportedReplica replica = container.describe();
        return replica.getOrigin().isEmpty()
                ? replica.toBuilder().setOrigin(selfUuid).build()
                : replica;
    }

    private synchronized void send() {
        try {
            while (!closed && receiver.isReady()) {
                if (!sendNext()) {
                    close();
                    receiver.onCompleted();
                }
            }
        } catch (OzoneException e) {
            close();
            Rpc.fail(receiver, e);
        }
    }

    private synchronized void close() {
        if (!closed) {
            closed = true;
            container.endExport();
        }
    }

    /** Returns whether more replies follow. */
    private boolean sendNext() {
        if (!begun) {
            begun = true;
            receiver.onNext(ExportReply.newBuilder().setReplica(replica).build());
            return true;
        }
        ReplicaPages.Page page = pages.next();
        paces.of(container.volume())
                .await(page.bytes(), !request.getUrgent() && container.volume().servesClients());
        SharedBuffer data = CallData.allocate(page.bytes());
        reader.read(page.chunks(), data.bytes());
        CallData.send(receiver, page.reply(), data);
        return !page.reply().getEnd();
    }
}
