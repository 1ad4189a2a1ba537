package io.ozone.datanode;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.datanode.DatanodeDisksGrpc;
import io.ozone.wire.datanode.DiskRequest;
import io.ozone.wire.datanode.DiskState;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The gRPC service behind {@code ozone admin disk}. */
@NullMarked
final class DiskService extends DatanodeDisksGrpc.DatanodeDisksImplBase {
    private final String uuid;
    private final Supplier<DiskAdmin> disks;

    /** @param disks throws NOT_READY until the volumes are open */
    DiskService(String uuid, Supplier<DiskAdmin> disks) {
        this.uuid = uuid;
        this.disks = disks;
    }

    @Override
    public void describeDisk(DiskRequest request, StreamObserver<DiskState> observer) {
        answer(request, observer, DiskAdmin::describe);
    }

    @Override
    public void addDisk(DiskRequest request, StreamObserver<DiskState> observer) {
        answer(request, observer, DiskAdmin::add);
    }

    @Override
    public void drainDisk(DiskRequest request, StreamObserver<DiskState> observer) {
        answer(request, observer, DiskAdmin::drain);
    }

    @Override
    public void finishDrain(DiskRequest request, StreamObserver<DiskState> observer) {
        answer(request, observer, DiskAdmin::finishDrain);
    }

    @Override
    public void releaseLostDisk(DiskRequest request, StreamObserver<DiskState> observer) {
        answer(request, observer, DiskAdmin::release);
    }

    private void answer(
            DiskRequest request,
            StreamObserver<DiskState> observer,
            BiFunction<DiskAdmin, DiskRequest, DiskState> step) {
        DiskState state;
        try {
            if (!request.getDatanodeUuid().equals(uuid)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "This is datanode %s, and not %s; 'ozone admin datanode list' shows the datanodes",
                        uuid, request.getDatanodeUuid());
            }
            state = step.apply(disks.get(), request);
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
            return;
        }
        Rpc.reply(observer, state);
    }
}
