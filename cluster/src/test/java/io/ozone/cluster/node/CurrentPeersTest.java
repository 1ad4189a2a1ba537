package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurrentPeersTest {
    @TempDir
    Path directory;

    private CurrentPeers started(String given, String self) {
        CurrentPeers peers = new CurrentPeers(Peers.of(List.of(given.split(",", -1))), directory.resolve("peers"));
        peers.recall(self);
        return peers;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a,b,c | a | a,b,d   | a,b,d",
                "a,b,c | x | b,d,e   | b,d,e",
                "a,b,d | d | a,b,c   | a,b,c,d",
                "a,b,c | b | a       | a,b,c"
            })
    void thePeersAreTheMembersAndThoseThatAreAboutToJoin(String given, String self, String members, String expected) {
        CurrentPeers peers = started(given, self);

        peers.learn(List.of(members.split(",", -1)), self);
        peers.learn(List.of(), self);

        assertThat(peers.get()).hasToString(expected);
    }

    @Test
    void aRestartRemembersThePeersUnlessTheOperatorNamesOthers() {
        started("a,b,c", "x").learn(List.of("d", "e", "f"), "x");

        assertThat(started("a,b,c", "x").get()).hasToString("d,e,f");
        assertThat(started("g,h,i", "x").get()).hasToString("g,h,i");
    }
}
