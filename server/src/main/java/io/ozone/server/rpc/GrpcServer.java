package io.ozone.server.rpc;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.rpc.LocalCalls;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.GrpcLimits;
import io.ozone.server.ServerSettings;
import io.ozone.server.security.ServerSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * A gRPC server of a daemon. It listens on a socket, and serves callers in the same process without one. In a secure
 * cluster it does so only after {@link #serveLocally}. All calls pass the same interceptors.
 */
public final class GrpcServer implements AutoCloseable {
    private static final int ATTEMPTS = 10;
    /** A client that connects and stays silent holds one of the limited connections for this long. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(30);

    private final String name;
    private final Server server;
    private final Server local;
    private final String address;
    private final ServerSecurity security;
    private volatile Runnable stopServingLocally = () -> {};

    private GrpcServer(String name, Server server, Server local, String address, ServerSecurity security) {
        this.name = name;
        this.server = server;
        this.local = local;
        this.address = address;
        this.security = security;
    }

    /**
     * @param name for messages, with the setting of its address: {@code OM client service (ozone.om.address)}
     * @param host at which peers reach the server; it listens there unless {@link ServerSettings#BIND_HOST} is set
     * @param port 0 = a free port outside the range of outgoing connections; see {@link #port}
     * @param executor runs the calls; services that never block pass a direct executor
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the port is taken
     */
    public static GrpcServer open(
            String name,
            String host,
            int port,
            Executor executor,
            List<? extends BindableService> services,
            List<? extends ServerInterceptor> interceptors) {
        return open(name, host, port, executor, services, interceptors, ServerSecurity.off());
    }

    /** As the other method, for a daemon that may belong to a secure cluster. */
    public static GrpcServer open(
            String name,
            String host,
            int port,
            Executor executor,
            List<? extends BindableService> services,
            List<? extends ServerInterceptor> interceptors,
            ServerSecurity security) {
        return open(name, host, port, executor, services, interceptors, security, Settings.defaults());
    }

    /** @param settings with the {@link GrpcLimits} of the socket; callers in the same process have none */
    public static GrpcServer open(
            String name,
            String host,
            int port,
            Executor executor,
            List<? extends BindableService> services,
            List<? extends ServerInterceptor> interceptors,
            ServerSecurity security,
            Settings settings) {
        GrpcLimits limits = GrpcLimits.of(settings);
        String bindHost = ServerSettings.bindHost(settings, host);
        CallLimit calls = new CallLimit(name, limits.calls(), executor);
        Server server = listen(name, bindHost, port, actualPort -> {
            ServerCredentials connections =
                    InternalNettyServerCredentials.create(new ConnectionLimit(name, limits.connections(), security));
            NettyServerBuilder builder = NettyServerBuilder.forAddress(
                            new InetSocketAddress(bindHost, actualPort), connections)
                    .executor(Runnable::run)
                    .callExecutor(calls)
                    .maxConcurrentCallsPerConnection(limits.callsPerConnection())
                    .handshakeTimeout(HANDSHAKE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .maxInboundMessageSize(Channels.MAX_MESSAGE_BYTES)
                    .flowControlWindow(8 << 20)
                    .permitKeepAliveTime(10, TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true);

            services.forEach(service ->
                    builder.addService(ServedBatch.bind(service, security, interceptors, calls::admitsBatch)));
            return builder.intercept(calls).build();
        });
        String address = Units.format(host, server.getPort());
        InProcessServerBuilder localBuilder = InProcessServerBuilder.forName(address)
                .executor(executor)
                .maxInboundMessageSize(Channels.MAX_MESSAGE_BYTES);
        services.forEach(
                service -> localBuilder.addService(ServedBatch.bind(service, security, interceptors, count -> true)));
        Server local = localBuilder.build();
        try {
            local.start();
        } catch (IOException e) {
            server.shutdownNow();
            throw ErrorCode.CONFIGURATION.failure("The %s is already open at %s in this process", name, address);
        }
        if (!security.isOn()) {
            Channels.localServerStarted(address);
        }
        return new GrpcServer(name, server, local, address, security);
    }

    /** Lets the daemons of this process call without TLS. Embedded clusters don't, so that they test it. */
    public void serveLocally() {
        if (security.isOn()) {
            stopServingLocally = LocalCalls.serve(address, security.credentials());
        }
    }

    /** Another process may take a free port before this one listens; then the next one is tried. */
    static Server listen(String name, String host, int port, IntFunction<Server> build) {
        for (int attempt = 1; ; attempt++) {
            int actualPort = port == 0 ? FreePort.on(host) : port;
            try {
                return build.apply(actualPort).start();
            } catch (IOException e) {
                if (port != 0 || attempt == ATTEMPTS) {
                    throw ErrorCode.CONFIGURATION.failure(
                            "The %s can't listen on %s:%d: %s", name, host, actualPort, rootMessage(e));
                }
            }
        }
    }

    public int port() {
        return server.getPort();
    }

    /** host:port as callers use it. */
    public String address() {
        return address;
    }

    /** Rejects new calls, gives running ones a short time to finish, and then cancels them. */
    @Override
    public void close() {
        Channels.localServerStopped(address);
        stopServingLocally.run();
        server.shutdown();
        local.shutdown();
        try {
            if (!server.awaitTermination(2, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
            local.shutdownNow();
            server.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            server.shutdownNow();
            local.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    /** Cancels every call at once, as a killed process would. */
    public void kill() {
        Channels.localServerStopped(address);
        stopServingLocally.run();
        server.shutdownNow();
        local.shutdownNow();
        try {
            // Wait, so that the port is free when this method returns.
            server.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return name + " at " + address;
    }

    private static String rootMessage(Throwable e) {
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage();
    }
}
