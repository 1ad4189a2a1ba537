package io.ozone.server.rpc;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.ozone.common.tls.ConnectionWatch;
import io.ozone.server.GrpcLimits;
import io.ozone.server.security.ServerSecurity;
import java.util.Optional;

/**
 * Closes connections beyond a limit before their TLS handshake. gRPC's public hook, the transport filter, sees a
 * connection only after the handshake, so it would not count clients that connect and stay silent.
 */
final class ConnectionLimit implements ProtocolNegotiator {
    private final ProtocolNegotiator protocol;
    private final Optional<ConnectionWatch> watch;
    private final Slots slots;

    ConnectionLimit(String server, int limit, ServerSecurity security) {
        this.protocol = security.tls()
                .map(InternalProtocolNegotiators::serverTls)
                .orElseGet(InternalProtocolNegotiators::serverPlaintext);
        this.watch = security.connectionWatch();
        this.slots = new Slots(server, limit, "connections", GrpcLimits.CONNECTIONS);
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                if (slots.tryTake()) {
                    var unused = context.channel().closeFuture().addListener(closed -> slots.release());
                    watch.ifPresent(present -> context.pipeline().addFirst(new WatchedConnection(present)));
                    context.pipeline().replace(this, null, protocol.newHandler(grpc));
                } else {
                    var unused = context.close();
                }
            }
        };
    }

    @Override
    public AsciiString scheme() {
        return protocol.scheme();
    }

    @Override
    public void close() {
        protocol.close();
    }
}
