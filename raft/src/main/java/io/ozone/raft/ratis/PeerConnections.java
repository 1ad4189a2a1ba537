package io.ozone.raft.ratis;

import io.ozone.common.tls.ConnectionWatch;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;

/**
 * Sets up TLS for the connections to a Raft port, and puts them under a {@link ConnectionWatch}. Ratis has its own copy
 * of gRPC and Netty, so it can't share this code with the other servers.
 *
 * <p>Ratis' clients resume TLS sessions, and a resumed session has the certificate of its first connection. A peer
 * would then return with its expired certificate. So each connection gets its own TLS context, which knows no session.
 */
final class PeerConnections implements ProtocolNegotiator {
    private final GrpcTlsConfig config;
    private final ConnectionWatch watch;

    PeerConnections(GrpcTlsConfig config, ConnectionWatch watch) {
        this.config = config;
        this.watch = watch;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                SslContext tls = GrpcUtil.buildSslContextForServer(config);
                var unused = context.channel().closeFuture().addListener(closed -> ReferenceCountUtil.release(tls));
                context.pipeline()
                        .addFirst(new Watched())
                        .replace(
                                this,
                                null,
                                InternalProtocolNegotiators.serverTls(tls).newHandler(grpc));
            }
        };
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("https");
    }

    @Override
    public void close() {}

    private final class Watched extends ChannelInboundHandlerAdapter {
        private boolean foundTls;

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

        /**
         * A leader's stream of entries would outlast a GOAWAY, so a connection is replaced by closing it. Waiting for
         * the expiry instead would cut a pipeline's lane and its fallback at the same moment.
         */
        private void watch(ChannelHandlerContext context, SSLSession session) {
            // Closing the first handler's context bypasses gRPC, which would wait for open calls.
            Runnable close = () -> {
                var unused = context.close();
            };
            Runnable stop = watch.watch(session, close, close);
            var unused = context.channel().closeFuture().addListener(closed -> stop.run());
        }
    }
}
