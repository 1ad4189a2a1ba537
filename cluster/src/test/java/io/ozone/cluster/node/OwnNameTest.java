package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OwnNameTest {
    @Test
    void aNodeIsThePeerWithItsAddress() {
        assertThat(OwnName.find(Peers.of(List.of("127.0.0.2")), false)).isEqualTo("127.0.0.2");
    }

    @Test
    void aNodeDoesNotGuessBetweenPeersOnOneMachine() {
        Peers peers = Peers.of(List.of("127.0.0.1", "127.0.0.2", "127.0.0.3"));

        assertThatThrownBy(() -> OwnName.find(peers, true)).hasMessageContaining("say with --host");
    }
}
