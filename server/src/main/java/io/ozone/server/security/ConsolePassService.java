package io.ozone.server.security;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.signin.ConsolePasses;
import io.ozone.wire.security.ConsolePass;
import io.ozone.wire.security.ConsoleRequest;
import io.ozone.wire.security.ConsolesGrpc;

/** Signs passes to consoles. {@link AccessRules} admits only administrators to it. */
public final class ConsolePassService extends ConsolesGrpc.ConsolesImplBase {
    private final ServerSecurity security;

    public ConsolePassService(ServerSecurity security) {
        this.security = security;
    }

    @Override
    public void signPass(ConsoleRequest request, StreamObserver<ConsolePass> observer) {
        try {
            Identity caller = Identity.ofCall()
                    .orElseThrow(() -> ErrorCode.INVALID_STATE.failure(
                            "This cluster is not secure, so its consoles need no pass"));
            Rpc.reply(observer, ConsolePasses.sign(security.credentials(), request, caller.nameFor("")));
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }
}
