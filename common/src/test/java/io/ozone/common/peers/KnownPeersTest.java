package io.ozone.common.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.datanode.FindOmsRequest;
import io.ozone.wire.datanode.OmAddresses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KnownPeersTest {
    private final List<String> omsOfNode = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private Server datanode;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        datanode = InProcessServerBuilder.forName(name)
                .directExecutor()
                .addService(new DatanodeStatesGrpc.DatanodeStatesImplBase() {
                    @Override
                    public void findOms(FindOmsRequest request, StreamObserver<OmAddresses> observer) {
                        Rpc.reply(
                                observer,
                                OmAddresses.newBuilder()
                                        .addAllAddresses(omsOfNode)
                                        .build());
                    }
                })
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        datanode.shutdownNow();
    }

    @Test
    void aNodeWithoutAnOmIsAskedUntilItNamesTheOms() {
        KnownPeers peers = given("host5:9862");
        assertThat(afterFailure(peers)).containsExactly("host5:9862");

        omsOfNode.add("host1:9862");
        assertThat(afterFailure(peers)).containsExactly("host5:9862", "host1:9862");

        afterFailure(peers);
        assertThat(asked).containsExactly("host5:9859", "host5:9859");
    }

    @Test
    void noNodeIsAskedForAListOrAnotherPortOrACallerWithoutAToken() {
        afterFailure(given("host1:9862", "host2:9862"));
        afterFailure(given("host1:19862"));
        afterFailure(KnownPeers.discovering(() -> List.of("host1:9862"), Clock.SYSTEM));

        assertThat(asked).isEmpty();
    }

    @Test
    void theOmsOfAnotherServiceAreNotTaken() {
        omsOfNode.add("east1:9862");

        assertThat(afterFailure(given("host5:9862"))).containsExactly("host5:9862");
    }

    private static KnownPeers given(String... addresses) {
        return KnownPeers.discoveringAtAnyNode(List.of(addresses), List.of("host1:9862"), Clock.SYSTEM);
    }

    private List<String> afterFailure(KnownPeers peers) {
        peers.askNode(address -> {
            asked.add(address);
            return channel;
        });
        return peers.addresses();
    }
}
