package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.cluster.node.Founding.Report;
import io.ozone.cluster.node.Founding.Silence;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.Metrics;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.security.ClusterSecret;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerReportsTest {
    private static final String HOST = "127.0.0.1";
    private static final ClusterSecret SECRET = ClusterSecret.of("test", "7c1d09e4b35fa8620d94c7be1a53f86e");
    private static final Report EMPTY = new Report(Peers.of(List.of(HOST, "b", "c")), true);

    private final Metrics metrics = new Metrics();
    private final HttpConsole console = new HttpConsole("Node", Settings.defaults(), List.of(), metrics)
            .start("test.http-address", InetSocketAddress.createUnresolved(HOST, 0));
    private final int port = Units.parseAddress(console.address(), "", 0).getPort();
    private final PeerReports reports = new PeerReports(SECRET, port);

    @AfterEach
    void close() {
        console.close();
        metrics.close();
    }

    @Test
    void aReportArrivesAsItWasGiven() {
        for (Report report : List.of(
                EMPTY,
                new Report(EMPTY.peers(), false, Optional.of(List.of())),
                new Report(EMPTY.peers(), false, Optional.of(List.of("b", "::1"))))) {
            console.route(PeerReports.PATH, query -> reports.answer(query, HOST, report));
            assertThat(reports.ask(HOST)).isEqualTo(report);
        }
    }

    @Test
    void aPeerWithAnotherSecretIsNotHeard() {
        PeerReports other = new PeerReports(ClusterSecret.of("test", "e86f35a1eb7c49d0268af53b4e90d1c7"), port);
        console.route(PeerReports.PATH, query -> other.answer(query, HOST, EMPTY));

        assertThat(reports.ask(HOST)).isEqualTo(new Silence("has another OZONE_CLUSTER_SECRET"));
    }

    @Test
    void anEarlierReportCantBeRepeated() {
        AtomicReference<ConsoleResponse> first = new AtomicReference<>();
        console.route(
                PeerReports.PATH,
                query -> first.updateAndGet(kept -> kept != null ? kept : reports.answer(query, HOST, EMPTY)));

        assertThat(reports.ask(HOST)).isEqualTo(EMPTY);
        assertThat(reports.ask(HOST)).isEqualTo(new Silence("does not know the cluster secret"));
    }

    @Test
    void onePeerCantAnswerForAnother() {
        console.route(PeerReports.PATH, query -> reports.answer(query, "b", EMPTY));

        assertThat(reports.ask(HOST)).isInstanceOf(Silence.class).asString().contains("calls itself b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "short",
                "passwordpasswordpasswordpassword",
                "01101001100101101001011001101002",
                "12345678901234567890123456789012"
            })
    void aWeakSecretIsRefusedAndNotShown(String secret) {
        assertThatThrownBy(() -> ClusterSecret.of("X", secret))
                .hasMessageContaining("openssl rand")
                .hasMessageNotContaining(secret);
    }
}
