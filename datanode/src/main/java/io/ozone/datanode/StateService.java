package io.ozone.datanode;

import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.datanode.FindOmsRequest;
import io.ozone.wire.datanode.OmAddresses;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tells status commands that this datanode runs, and how far it is. Tells clients where its node's OMs are. */
@NullMarked
final class StateService extends DatanodeStatesGrpc.DatanodeStatesImplBase {
    private final Supplier<DatanodeState> state;
    private final Supplier<List<String>> oms;

    StateService(Supplier<DatanodeState> state, Supplier<List<String>> oms) {
        this.state = state;
        this.oms = oms;
    }

    @Override
    public void findOms(FindOmsRequest request, StreamObserver<OmAddresses> observer) {
        Rpc.reply(observer, OmAddresses.newBuilder().addAllAddresses(oms.get()).build());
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
