package io.ozone.common.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Tls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The connections of one client or daemon: one channel for each peer, opened on first use and kept.
 *
 * <p>A server in the same process is reached without a socket: gRPC's in-process transport passes the immutable
 * messages by reference. The service and its interceptors are the same. In a secure cluster, that needs
 * {@link LocalCalls}.
 */
public final class Channels implements AutoCloseable {
    /** Larger than the largest chunk with its checksums and envelope. */
    public static final int MAX_MESSAGE_BYTES = 20 << 20;

    private static final Set<String> LOCAL_SERVERS = ConcurrentHashMap.newKeySet();

    static {
        NameResolverRegistry.getDefaultRegistry().register(new HostResolver());
    }

    private final Map<String, Connection> connections = new ConcurrentHashMap<>();
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();

    /** Null = connections are plain. */
    private final SslContext tls;

    private final Credentials credentials;
    private final Optional<LocalCalls> localCalls;

    private volatile boolean closed;

    /** Of a cluster without security. */
    public Channels() {
        this(null);
    }

    /** @param credentials null = those of a cluster without security */
    public Channels(Credentials credentials) {
        tls = credentials == null ? null : Tls.forClient(credentials);
        this.credentials = credentials;
        localCalls = Optional.ofNullable(credentials).map(LocalCalls::new);
    }

    /** Returns the TLS context of these connections, or null when they are plain. */
    public SslContext tls() {
        return tls;
    }

    /** Returns the credentials of these connections, or null when they are plain. */
    public Credentials credentials() {
        return credentials;
    }

    /** Called by a server that also serves in-process under {@code address} (host:port). */
    public static void localServerStarted(String address) {
        LOCAL_SERVERS.add(address);
    }

    public static void localServerStopped(String address) {
        LOCAL_SERVERS.remove(address);
    }

    /** The channel to a server. Does not wait for the connection. */
    public ManagedChannel to(String address) {
        Connection connection = connections.get(address);
        if (connection != null && isCurrent(connection, address)) {
            return connection.channel;
        }
        if (closed) {
            throw new IllegalStateException("these channels are closed");
        }
        return connections.compute(address, this::reconnect).channel;
    }

    /** As {@link #to}, for a caller that has another peer to go to: calls fail while this peer is silent. */
    public Channel unlessSilent(String address) {
        return ClientInterceptors.intercept(to(address), watch(address).calls);
    }

    public Liveness liveness(String address) {
        return watch(address).liveness;
    }

    private Watch watch(String address) {
        Watch known = watches.get(address);
        return known != null ? known : watches.computeIfAbsent(address, this::newWatch);
    }

    private Watch newWatch(String address) {
        String host = address.substring(0, address.lastIndexOf(':') + 1);
        Liveness liveness = new Liveness(address, () -> probe(address), after(Liveness.TICK), () -> suspectAllOn(host));
        return new Watch(host, liveness, new StalledCalls(liveness, after(Liveness.POLL)));
    }

    /** A request then waits for a silent machine once, and not for each of its daemons. */
    private void suspectAllOn(String host) {
        watches.values().stream().filter(watch -> watch.host.equals(host)).forEach(watch -> watch.liveness.suspect());
    }

    private CompletableFuture<Void> probe(String address) {
        try {
            return closed || reachesInProcess(address)
                    ? CompletableFuture.completedFuture(null)
                    : Probe.send(to(address));
        } catch (RuntimeException e) {
            CompletableFuture<Void> failed = new CompletableFuture<>();
            failed.completeExceptionally(e);
            return failed;
        }
    }

    private static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run);
    }

    /** Closes the connection to a peer, so that the next call opens a new one at once. */
    public void forget(String address) {
        Connection connection = connections.remove(address);
        if (connection != null) {
            connection.channel.shutdown();
        }
    }

    @Override
    public void close() {
        closed = true;

        connections.values().forEach(connection -> connection.channel.shutdownNow());
        connections.clear();
    }

    private Connection reconnect(String address, Connection known) {
        if (known != null) {
            if (isCurrent(known, address)) {
                return known;
            }
            // Running calls finish on the old channel.
            known.channel.shutdown();
        }
        boolean inProcess = reachesInProcess(address);
        return new Connection(inProcess ? openInProcess(address) : openSocket(address), inProcess);
    }

    /** A channel for one call that needs no socket; empty if the call needs one. */
    public Optional<Channel> inProcess(String address, MethodDescriptor<?, ?> method) {
        if (reachesInProcess(address)) {
            return Optional.of(to(address));
        }
        return closed ? Optional.empty() : localCalls.flatMap(calls -> calls.to(address, method));
    }

    private boolean reachesInProcess(String address) {
        return tls == null && LOCAL_SERVERS.contains(address);
    }

    /** A server in this process may start after the first call to its address, or stop. */
    private boolean isCurrent(Connection connection, String address) {
        return connection.inProcess == reachesInProcess(address) && !connection.channel.isShutdown();
    }

    static ManagedChannel openInProcess(String address) {
        return InProcessChannelBuilder.forName(address)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .intercept(new RequestTrace.Sender())
                .directExecutor()
                .build();
    }

    private ManagedChannel openSocket(String address) {
        ReconnectOnCall reconnect = new ReconnectOnCall();
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(HostResolver.target(address));
        if (tls == null) {
            builder.usePlaintext();
        } else {
            builder.sslContext(tls).intercept(new CallIdentity(credentials, () -> reconnect.channel.enterIdle()));
        }
        ManagedChannel channel = builder.intercept(reconnect, new RequestTrace.Sender())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .flowControlWindow(8 << 20)
                .keepAliveTime(30, TimeUnit.SECONDS)
                .keepAliveTimeout(10, TimeUnit.SECONDS)
                .disableRetry()
                .build();
        reconnect.channel = channel;
        return channel;
    }

    /**
     * Retries a lost connection whenever there is a call. By default gRPC backs off for up to minutes, and would not
     * notice for as long that a peer is back. Callers pause between attempts themselves.
     */
    private static final class ReconnectOnCall implements ClientInterceptor {
        private volatile ManagedChannel channel;

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            ManagedChannel lost = channel;
            if (lost != null && lost.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
                lost.resetConnectBackoff();
            }
            return next.newCall(method, options);
        }
    }

    private record Watch(String host, Liveness liveness, StalledCalls calls) {}

    private record Connection(ManagedChannel channel, boolean inProcess) {}
}
