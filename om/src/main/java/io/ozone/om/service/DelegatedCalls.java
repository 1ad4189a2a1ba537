package io.ozone.om.service;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.om.home.Homes;
import io.ozone.raft.CommandLog;
import io.ozone.server.security.Identity;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.util.Map;

/** Refuses the calls of users whose delegation token has ended, though their access token is still valid. */
public final class DelegatedCalls implements ServerInterceptor {
    private final CommandLog<?, ?> node;
    private final DelegationTokens tokens;
    private final Map<String, String> addressOfPeer;

    /** @param addressOfPeer as in {@link OmService} */
    public DelegatedCalls(CommandLog<?, ?> node, DelegationTokens tokens, Map<String, String> addressOfPeer) {
        this.node = node;
        this.tokens = tokens;
        this.addressOfPeer = addressOfPeer;
    }

    /** Another group than the root has to ask for the token's row, and only {@link OmService} can wait for that. */
    private boolean isCheckedByService(ServerCall<?, ?> call) {
        return OzoneManagerGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())
                && !Homes.stateOf(node.store().reader()).getName().equals(Homes.ROOT);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String id = Identity.ofCall().map(Identity::delegationId).orElse("");
        if (id.isEmpty() || isCheckedByService(call)) {
            return next.startCall(call, headers);
        }
        if (tokens.find(id).isPresent()) {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                /** gRPC runs the call only now, and its caller can delay that until the token has ended. */
                @Override
                public void onHalfClose() {
                    if (tokens.find(id).isPresent()) {
                        super.onHalfClose();
                    } else {
                        StatusRuntimeException ended = Rpc.toStatus(DelegationTokens.ended(id));
                        call.close(ended.getStatus(), ended.getTrailers());
                    }
                }
            };
        }
        // A follower may not have heard of a new token yet.
        StatusRuntimeException refusal = Rpc.toStatus(
                node.isLeader()
                        ? DelegationTokens.ended(id)
                        : OmService.named(
                                OzoneException.notLeader(
                                        "This OM is not the leader",
                                        node.leaderId().orElse(null)),
                                node,
                                addressOfPeer));
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }
}
