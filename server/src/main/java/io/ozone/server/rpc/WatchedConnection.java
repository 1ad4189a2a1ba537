package io.ozone.server.rpc;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.ozone.common.tls.ConnectionWatch;
import javax.net.ssl.SSLSession;

/** Puts a gRPC connection under a {@link ConnectionWatch}. It must be the first handler of the connection. */
final class WatchedConnection extends ChannelInboundHandlerAdapter {
    private final ConnectionWatch watch;
    private boolean foundTls;

    WatchedConnection(ConnectionWatch watch) {
        this.watch = watch;
    }

    /** gRPC adds its TLS handler after this handler, but before the handshake's first bytes are read. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        SslHandler tls = foundTls ? null : context.pipeline().get(SslHandler.class);
        if (tls != null) {
            foundTls = true;
            var unused = tls.handshakeFuture().addListener(handshake -> {
                if (handshake.isSuccess()) {
                    watch(context, tls.engine().getSession());
                }
            });
        }
        context.fireChannelRead(bytes);
    }

    /** Closing the channel makes gRPC send GOAWAY and wait for open calls. Closing the context bypasses gRPC. */
    private void watch(ChannelHandlerContext context, SSLSession session) {
        Channel channel = context.channel();
        Runnable stop = watch.watch(
                session,
                () -> {
                    var unused = channel.close();
                },
                () -> {
                    var unused = context.close();
                });
        var unused = channel.closeFuture().addListener(closed -> stop.run());
    }
}
