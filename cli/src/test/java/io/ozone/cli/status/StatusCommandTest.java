package io.ozone.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.Shell;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.scm.ContainerHealth;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
class StatusCommandTest {
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    private final Shell shell = new Shell();
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void start() {
        cluster.start(3, 0);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aClusterWithoutProblemsIsOk() {
        assertThat(shell.run(cluster.command("status"))).as(shell.err()).isZero();

        assertThat(lines())
                .containsExactly(
                        "Health OK",
                        "Survives the failure of any 1 node (limited by the OM group)",
                        "Space 3.0 GB used (25 %), 9.0 GB free, counting all replicas",
                        "Repair none is running",
                        "Backup none; see docs/operating/backups.md",
                        "",
                        "NODE STATE ROLES VERSION DISKS USED FREE",
                        "127.0.0.1 up OM leader, SCM leader, datanode 0.4.0 1 1.0 GB 3.0 GB",
                        "127.0.0.2 up OM, SCM, datanode 0.4.0 1 1.0 GB 3.0 GB",
                        "127.0.0.3 up OM, SCM, datanode 0.4.0 1 1.0 GB 3.0 GB",
                        "",
                        "Note: Quotas, mirrors and the keys of lost containers are not checked, because that needs Recon.");
    }

    @Test
    void aSilentNodeIsARiskWithANextStep() {
        cluster.stop("127.0.0.3");

        assertThat(shell.run(cluster.command("status"))).as(shell.err()).isEqualTo(1);

        assertThat(lines())
                .startsWith("Health AT RISK", "Survives no further failure (limited by the OM group)")
                .contains("127.0.0.3 down OM, SCM, datanode - 1 1.0 GB 3.0 GB")
                .containsSequence("AT RISK: Node 127.0.0.3 is silent", " 127.0.0.3 does not serve");
        assertThat(shell.out()).contains("  Next: On 127.0.0.3, read the end of the node's log");
    }

    @Test
    void theStatusWorksWhileAMajorityIsDown() {
        cluster.stop("127.0.0.1");
        cluster.stop("127.0.0.2");

        assertThat(shell.run(cluster.command("status"))).as(shell.err()).isEqualTo(2);

        assertThat(lines())
                .contains("Health OUTAGE", "Space not known", "Repair not known", "Backup not known")
                .contains("127.0.0.1 down OM, SCM - - - -", "127.0.0.3 up OM, SCM - - - -")
                .contains("OUTAGE: No OM leads", "OUTAGE: No SCM leads");
    }

    @ParameterizedTest
    @CsvSource({
        "CONTAINER_OVER_REPLICATED, OK, 0",
        "CONTAINER_MIS_REPLICATED, WARNING, 1",
        "CONTAINER_UNDER_REPLICATED, AT_RISK, 1",
        "CONTAINER_MISSING, DATA_LOSS, 2"
    })
    void theExitCodeFollowsTheHealthInJson(ContainerHealth container, String health, int exitCode) {
        cluster.set(state -> state.addContainer(container));

        assertThat(shell.run(cluster.command("status --json"))).as(shell.err()).isEqualTo(exitCode);

        assertThat(health(shell.out())).isEqualTo(health);
    }

    @Test
    void aCallerThatIsRefusedReportsNoOutage() {
        for (String host : List.of("127.0.0.1", "127.0.0.2", "127.0.0.3")) {
            cluster.set(host, node -> node.failure = Optional.of(ErrorCode.PERMISSION_DENIED));
        }

        assertThat(shell.run(cluster.command("status"))).isEqualTo(7);

        assertThat(shell.out()).isEmpty();
    }

    @Test
    void aWatchInJsonPrintsOneLineForEachLookUntilNobodyReads() {
        assertThat(watchUntilANodeIsDown("status --json --watch 1ms", true).lines())
                .map(StatusCommandTest::health)
                .containsExactly("OK", "AT_RISK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWatchClearsTheScreenOnlyOnATerminal(boolean interactive) {
        String separator = interactive ? CLEAR_SCREEN : System.lineSeparator();

        assertThat(watchUntilANodeIsDown("status --watch 1ms", interactive))
                .startsWith(separator + "Health    OK")
                .contains(separator + "Health    AT RISK");
    }

    /** A node stops after the first status, and the reader leaves when it has seen that. */
    private String watchUntilANodeIsDown(String line, boolean interactive) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8) {
            @Override
            public boolean checkError() {
                String text = bytes.toString(StandardCharsets.UTF_8);
                if (text.contains("Quotas")) {
                    cluster.stop("127.0.0.3");
                }
                return text.contains("is silent");
            }
        };
        PrintStream err = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, err, interactive);

        assertThat(OzoneCommand.run(terminal, cluster.command(line))).isEqualTo(1);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static String health(String json) {
        return JsonMapper.shared().readTree(json).get("health").asString();
    }

    private List<String> lines() {
        return shell.out().lines().map(line -> line.replaceAll(" +", " ")).toList();
    }
}
