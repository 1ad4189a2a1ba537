package io.ozone.datanode;

import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tells status commands that this datanode runs, and how far it is. */
@NullMarked
final class StateService extends DatanodeStatesGrpc.DatanodeStatesImplBase {
    private final Supplier<DatanodeState> state;

    StateService(Supplier<DatanodeState> state) {
        this.state = state;
    }

    @Override
    public void getDatanodeState(DatanodeStateRequest request, StreamObserver<DatanodeState> observer) {
        try {
            Rpc.reply(observer, state.get());
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }
}
