package io.ozone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GrpcServerTest {
    private static final String HOST = "127.0.0.1";

    /** Sockets of another process that is a moment faster. */
    private final List<ServerSocket> others = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (ServerSocket other : others) {
            other.close();
        }
    }

    private Server server(int port, int lost) {
        try {
            if (others.size() < lost) {
                others.add(new ServerSocket(port, 1, InetAddress.getByName(HOST)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return NettyServerBuilder.forAddress(new InetSocketAddress(HOST, port)).build();
    }

    @Test
    void aFreePortThatAnotherProcessTakesIsReplaced() {
        Server server = GrpcServer.listen("test", HOST, 0, port -> server(port, 2));
        assertThat(others).hasSize(2).noneMatch(other -> other.getLocalPort() == server.getPort());
        server.shutdownNow();
    }

    @Test
    void aConfiguredPortIsNotReplaced() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            assertThatThrownBy(() -> GrpcServer.listen("test", HOST, taken.getLocalPort(), port -> server(port, 0)))
                    .isInstanceOf(OzoneException.class)
                    .hasMessageContaining("The test can't listen on 127.0.0.1:" + taken.getLocalPort());
        }
    }
}
