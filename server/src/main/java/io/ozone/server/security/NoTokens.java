package io.ozone.server.security;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import java.util.function.Predicate;

/** Refuses callers with a delegation token, for methods whose results would outlive the token. */
public final class NoTokens implements ServerInterceptor {
    private final Predicate<MethodDescriptor<?, ?>> guarded;

    public NoTokens(Predicate<MethodDescriptor<?, ?>> guarded) {
        this.guarded = guarded;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!guarded.test(call.getMethodDescriptor())
                || Identity.ofCall().map(Identity::delegationId).orElse("").isEmpty()) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = Rpc.toStatus(ErrorCode.PERMISSION_DENIED.failure(
                "A token can't make this call, because its result would outlive the token. Run the command on the host of"
                        + " an OM without OZONE_TOKEN_FILE, or sign in with Kerberos"));
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }
}
