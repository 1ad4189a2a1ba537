package io.ozone.datanode.service;

import com.google.protobuf.ByteString;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.wire.BlockId;
import io.ozone.wire.CallBatch;
import io.ozone.wire.datanode.DamageReport;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.EchoRequest;
import io.ozone.wire.datanode.FindEndRequest;
import io.ozone.wire.datanode.FindLaneRequest;
import io.ozone.wire.datanode.FindOmsRequest;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.security.BlockGrant;
import java.time.Instant;

/** Refuses calls of a secure cluster's clients that have no token of OM for the block. */
public final class BlockTokenCheck implements ServerInterceptor {
    private final SecretKeys keys;
    private final Clock clock;

    public BlockTokenCheck(SecretKeys keys, Clock clock) {
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;
            /** The request of a call that has only one. gRPC runs it when its caller closes the call, however late. */
            private Q waiting;

            @Override
            public void onMessage(Q message) {
                if (admits(message)) {
                    waiting = call.getMethodDescriptor().getType().clientSendsOneMessage() ? message : null;
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                Q request = waiting;
                waiting = null;
                if (request == null ? !refused : admits(request)) {
                    super.onHalfClose();
                }
            }

            private boolean admits(Q message) {
                if (!refused) {
                    try {
                        check(message);
                    } catch (OzoneException e) {
                        refused = true;
                        StatusRuntimeException refusal = Rpc.toStatus(e);
                        call.close(refusal.getStatus(), refusal.getTrailers());
                        super.onCancel();
                    }
                }
                return !refused;
            }
        };
    }

    /** Each call of a batch comes here on its own. */
    private void check(Object message) {
        if (message instanceof WriteRequest request) {
            require(request.getToken(), request.getBlock(), true);
        } else if (message instanceof ReadRequest request) {
            require(request.getToken(), request.getBlock().getId(), false);
        } else if (message instanceof GetBlockRequest request) {
            require(request.getToken(), request.getBlock().getId(), false);
        } else if (message instanceof FindEndRequest request) {
            require(request.getToken(), request.getBlock().getId(), request.getFence());
        } else if (message instanceof DamageReport request) {
            require(request.getToken(), request.getBlock(), false);
        } else if (!(message instanceof EchoRequest
                || message instanceof DatanodeStateRequest
                || message instanceof FindOmsRequest
                || message instanceof CallBatch
                || message instanceof FindLaneRequest)) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s has no rule for its token", message.getClass().getSimpleName());
        }
    }

    /** A token to write also lets its holder read. */
    private void require(ByteString token, BlockId block, boolean write) {
        String name = block.getContainerId() + "/" + block.getLocalId();
        if (token.isEmpty()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The request for block %s has no token: ask OM for the block's location", name);
        }
        BlockGrant grant = keys.verify(Purpose.BLOCK, token, BlockGrant.parser());
        if (grant.getContainerId() != block.getContainerId() || grant.getLocalId() != block.getLocalId()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The token is for block %d/%d and not for %s", grant.getContainerId(), grant.getLocalId(), name);
        }
        if (write && !grant.getWrite()) {
            throw ErrorCode.PERMISSION_DENIED.failure("The token lets its holder read block %s, not write it", name);
        }
        if (grant.getExpiresMillis() <= clock.millis()) {
            throw ErrorCode.BLOCK_TOKEN_EXPIRED.failure(
                    "The token for block %s has expired at %s", name, Instant.ofEpochMilli(grant.getExpiresMillis()));
        }
    }
}
