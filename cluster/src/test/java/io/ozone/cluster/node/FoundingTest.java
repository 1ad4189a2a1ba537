package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.cluster.node.Founding.Answer;
import io.ozone.cluster.node.Founding.Decision;
import io.ozone.cluster.node.Founding.Report;
import io.ozone.cluster.node.Founding.Silence;
import io.ozone.cluster.node.Founding.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FoundingTest {
    private static final Peers PEERS = peers("c, A,b");
    private static final Map<String, Answer> ANSWERS = Map.of(
            "empty", new Report(PEERS, true),
            "used", new Report(PEERS, false),
            "silent", new Silence("does not answer"),
            "empty elsewhere", new Report(peers("a,b,d"), true),
            "used elsewhere", new Report(peers("b,c,d"), false),
            "used alone", new Report(peers("b"), false));

    private static Peers peers(String list) {
        return Peers.of(List.of(list.split(",")));
    }

    @ParameterizedTest
    @CsvSource({
        "a, true, empty, empty, FOUND, ''",
        "b, true, empty, empty, WAIT, a to found",
        "a, true, empty, silent, WAIT, 'c, which does not answer'",
        "a, true, silent, used, JOIN, ''",
        "a, true, empty, used, JOIN, ''",
        "a, false, empty, used, JOIN, ''",
        "a, false, empty, empty, WAIT, the cluster of its own directories",
        "a, true, empty elsewhere, empty, WAIT, 'b to be restarted with --peers a,b,c'",
        "a, true, empty elsewhere, empty elsewhere, WAIT, 'a restart with --peers a,b,d, because its own list'",
        "a, true, used elsewhere, silent, WAIT, 'a restart with --peers b,c,d, because its own list'",
        "a, true, used alone, silent, WAIT, 'b to be restarted with --peers a,b,c'",
        "a, true, used alone, empty, WAIT, 'b to be restarted with --peers a,b,c'"
    })
    void onlyTheFirstFoundsAndOnlyIfAllAreEmpty(
            String self, boolean isEmpty, String one, String other, Step step, String awaited) {
        List<String> others = PEERS.without(self);

        Decision decision = Founding.decide(
                PEERS, self, isEmpty, Map.of(others.get(0), ANSWERS.get(one), others.get(1), ANSWERS.get(other)));

        assertThat(decision.step()).isEqualTo(step);
        assertThat(decision.awaited()).startsWith(awaited);
    }

    @Test
    void onePeerFoundsAlone() {
        assertThat(Founding.decide(peers("a"), "a", true, Map.of()).step()).isEqualTo(Step.FOUND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a,b", "a,b,A", "a.b,a-b,c", "a:9860,b,c", "a/x,b,c", "${a},b,c"})
    void aListThatGivesNoGroupIsRefused(String list) {
        assertThatThrownBy(() -> peers(list)).hasMessageContaining("--peers");
    }

    @Test
    void addressesArePeersToo() {
        assertThat(peers("[2001:DB8::1],192.0.2.1,my_host.example.com,").hosts())
                .containsExactly("192.0.2.1", "2001:db8::1", "my_host.example.com");
    }

    @Test
    void onlyAPeerThatIsKnownToBeNoMemberCreatesItsDirectories() {
        assertThat(creationWithMembers("a", "b")).isEmpty();
        assertThat(creationWithMembers()).isPresent();
        assertThatThrownBy(() -> creationWithMembers("a", "b", "c")).hasMessageContaining("c is a member");
    }

    private static Optional<String> creationWithMembers(String... members) {
        return Founding.checkCreation(
                List.of(Path.of("/disk")),
                PEERS,
                "c",
                Map.of("a", new Report(PEERS, false, Optional.of(List.of(members)))));
    }
}
