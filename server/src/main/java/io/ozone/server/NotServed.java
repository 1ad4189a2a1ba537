package io.ozone.server;

import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;

/**
 * Stands in for a service while its daemon starts, and sends callers on to the other members. Without it, gRPC would
 * answer that the methods are not implemented, and no caller tries again after that.
 */
public record NotServed(ServiceDescriptor service, String reason) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
        service.getMethods().forEach(method -> refuse(definition, method));
        return definition.build();
    }

    private <Q, R> void refuse(ServerServiceDefinition.Builder definition, MethodDescriptor<Q, R> method) {
        definition.addMethod(method, (call, headers) -> {
            StatusRuntimeException refusal = Rpc.toStatus(OzoneException.notLeader(reason, null));
            call.close(refusal.getStatus(), refusal.getTrailers());
            return new ServerCall.Listener<Q>() {};
        });
    }
}
