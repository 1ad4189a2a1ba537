package io.ozone.server.security;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import java.util.Optional;
import java.util.Set;

/** Narrows the {@link AccessRules} of a service for one server. Without security it admits every caller. */
public final class AdministratorsOnly implements ServerInterceptor {
    private final Set<String> administrators;

    public AdministratorsOnly(Settings settings) {
        administrators = Set.copyOf(settings.get(SecuritySettings.ADMINISTRATORS));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<Identity> refused = Identity.ofCall().filter(caller -> !caller.isAdministrator(administrators));
        if (refused.isEmpty()) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = Rpc.toStatus(ErrorCode.PERMISSION_DENIED.failure(
                "%s is for administrators here; the caller is %s",
                call.getMethodDescriptor().getFullMethodName(), refused.get()));
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }
}
