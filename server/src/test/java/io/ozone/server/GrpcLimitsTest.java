package io.ozone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class GrpcLimitsTest {
    private static final String HOST = "127.0.0.1";

    /** The server's executor. No task runs until the test runs it. */
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();

    private final List<ManagedChannel> channels = new ArrayList<>();
    private GrpcServer server;

    private static final class Group extends RaftAdminGrpc.RaftAdminImplBase {
        @Override
        public void getGroup(GroupRequest request, StreamObserver<GroupStatus> observer) {
            Rpc.reply(observer, GroupStatus.getDefaultInstance());
        }
    }

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        server.kill();
    }

    /** The server of HTTP/2 speaks first, so a byte shows that it has accepted the connection. */
    @Test
    void connectionsBeyondTheLimitAreClosedUntilOneIsFree() throws IOException {
        open(new GrpcLimits(2, 100));
        try (Socket first = new Socket(HOST, server.port())) {
            assertThat(first.getInputStream().read()).isNotNegative();
            try (Socket second = new Socket(HOST, server.port())) {
                assertThat(second.getInputStream().read()).isNotNegative();
                assertThat(acceptsAConnection()).isFalse();
            }
            await().atMost(Duration.ofMinutes(1)).until(this::acceptsAConnection);
        }
    }

    @Test
    void callsBeyondTheLimitAreRefusedWithoutAThread() throws Exception {
        open(new GrpcLimits(100, 2));
        List<Future<GroupStatus>> admitted = List.of(callAlone(), callAlone());
        await().atMost(Duration.ofMinutes(1)).until(() -> waiting.size() == 2);

        for (int i = 0; i < 10; i++) {
            Future<GroupStatus> refused = callAlone();
            await().pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> refused.isDone() || waiting.size() > 2);
            assertThat(waiting).hasSize(2);
            assertThatThrownBy(refused::get).satisfies(failure -> {
                assertThat(Rpc.fromStatus(failure).code()).isEqualTo(ErrorCode.BUSY);
                assertThat(Rpc.fromStatus(failure)).hasMessageContaining("ozone.grpc.server.calls.max");
            });
        }

        for (Future<GroupStatus> call : admitted) {
            assertThat(isServed(call)).isTrue();
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> isServed(callAlone()));
    }

    @Test
    void cancelledCallsFreeTheirSlots() {
        open(new GrpcLimits(100, 2));
        List<Future<GroupStatus>> calls = List.of(callAlone(), callAlone());
        await().atMost(Duration.ofMinutes(1)).until(() -> waiting.size() == 2);

        calls.forEach(call -> call.cancel(true));

        await().atMost(Duration.ofMinutes(1)).until(() -> isServed(callAlone()));
    }

    @Test
    void theCallsOfOneConnectionWaitAtItsClientAndLeaveSlotsForOthers() throws Exception {
        open(new GrpcLimits(100, 4));
        ManagedChannel greedy = connect();
        List<Future<GroupStatus>> calls =
                new ArrayList<>(Stream.generate(() -> call(greedy)).limit(20).toList());
        await().atMost(Duration.ofMinutes(1)).until(() -> waiting.size() >= 2);

        calls.add(callAlone());

        await().atMost(Duration.ofMinutes(1)).until(() -> waiting.size() >= 3);
        assertThat(waiting).hasSize(3);
        assertThat(calls).noneMatch(Future::isDone);
    }

    private void open(GrpcLimits limits) {
        server = GrpcServer.open(
                "test",
                HOST,
                0,
                waiting::add,
                List.of(new Group()),
                List.of(),
                ServerSecurity.off(),
                Settings.defaults()
                        .with(GrpcLimits.CONNECTIONS, limits.connections())
                        .with(GrpcLimits.CALLS, limits.calls()));
    }

    private boolean acceptsAConnection() throws IOException {
        try (Socket socket = new Socket(HOST, server.port())) {
            return socket.getInputStream().read() >= 0;
        }
    }

    private ManagedChannel connect() {
        ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress(HOST, server.port()))
                .usePlaintext()
                .build();
        channels.add(channel);
        return channel;
    }

    /**
     * Uses a new connection. A client resets a call that is refused before it was sent whole. If the next call waits
     * for that stream, gRPC sends it only with later traffic, and a connection that is limited to one call has none.
     */
    private Future<GroupStatus> callAlone() {
        return call(connect());
    }

    private static Future<GroupStatus> call(ManagedChannel channel) {
        return RaftAdminGrpc.newFutureStub(channel).getGroup(GroupRequest.getDefaultInstance());
    }

    /** Runs the server's tasks until the call has its answer. */
    private boolean isServed(Future<GroupStatus> call) throws InterruptedException {
        while (!call.isDone()) {
            Optional.ofNullable(waiting.poll(10, TimeUnit.MILLISECONDS)).ifPresent(Runnable::run);
        }
        try {
            return call.get() != null;
        } catch (ExecutionException e) {
            return false;
        }
    }
}
