package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerResolverTest {
    /** 127.1 stands for names with an underscore: both need the machine's resolver. */
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.1", "[::1]"})
    void ratisReachesPeersWhoseNameIsNoHostOfAUri(String host) throws Exception {
        assertThat(URI.create("//127.1").getHost()).isNull();
        Assumptions.assumeTrue(
                !host.startsWith("[") || NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null);
        Server server = NettyServerBuilder.forPort(0).build().start();
        // Ratis opens channels to peers in this way.
        ManagedChannel channel = NettyChannelBuilder.forTarget(host + ":" + server.getPort())
                .usePlaintext()
                .build();
        try {
            Awaitility.await().until(() -> channel.getState(true) == ConnectivityState.READY);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
