package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The search calls only SCM, and only when no host is named. So the other hosts and ports need not exist. */
class ClusterConsolesTest {
    private final Map<String, String> values = new HashMap<>(Map.of(
            "ozone.om.address", "host1",
            "ozone.scm.names", "host2",
            "ozone.recon.address", "host1",
            "ozone.s3g.webadmin.http-address", "host1:19878"));

    @Test
    void aNamedHostIsTriedForAllDaemonsThatItMayRun() throws InterruptedException {
        assertThat(find("HOST1").consoles())
                .containsExactlyInAnyOrder(
                        new DaemonConsole("om", "host1", 9874, true),
                        new DaemonConsole("s3g", "host1", 19878, true),
                        new DaemonConsole("recon", "host1", 9888, false),
                        new DaemonConsole("datanode", "HOST1", 9882, false));
    }

    @Test
    void aNamedPortMustAnswer() throws InterruptedException {
        assertThat(find("host1", "host1:9888").consoles()).contains(new DaemonConsole("recon", "host1", 9888, true));
        assertThat(find("host1:7000").consoles()).containsExactly(new DaemonConsole("daemon", "host1", 7000, true));
        assertThatThrownBy(() -> find("host1:port")).hasMessageContaining("'host1:port'");
    }

    @Test
    void withOnlyHttpsTheEncryptedPortsAreCalled() throws InterruptedException {
        values.put("ozone.http.policy", "https_only");
        values.put("hdds.datanode.https-address", "0.0.0.0:7443");

        assertThat(find("host2").consoles())
                .map(DaemonConsole::toString)
                .containsExactly("datanode at host2:7443", "scm at host2:9877", "s3g at host2:19879");
    }

    @Test
    void scmNamesTheDatanodesAndARemovedOneNeedNotAnswer() throws IOException, InterruptedException {
        try (FakeConsole scm = new FakeConsole()) {
            scm.serve("GET /datanodes", "host3\nhost4 removed\nhost5\nhost5\nhost5");
            values.put("ozone.scm.http-address", scm.address());
            values.put("hdds.datanode.hostname", "host6");

            ClusterConsoles.Found found = find();

            assertThat(found.consoles())
                    .filteredOn(console -> console.daemon().equals("datanode"))
                    .map(console -> console.host() + (console.isExpected() ? "" : "?"))
                    .containsExactly("127.0.0.1?", "host1?", "host3", "host4?", "host5", "host6?");
            assertThat(found.gaps()).singleElement().asString().startsWith("host5 has several datanodes");
        }
    }

    private ClusterConsoles.Found find(String... hosts) throws InterruptedException {
        Settings settings = Settings.of(values);
        try (ConsoleCalls calls = new ConsoleCalls(settings, Duration.ofMinutes(1))) {
            return ClusterConsoles.find(settings, calls, List.of(hosts));
        }
    }
}
