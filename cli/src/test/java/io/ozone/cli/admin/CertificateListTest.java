package io.ozone.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.cli.Shell;
import io.ozone.cli.Terminal;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.ScmSecurityGrpc.ScmSecurityBlockingStub;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CertificateListTest {
    @Test
    void certificatesAreSortedByRoleNameAndExpiry() {
        assertThat(list("--json").values())
                .map(row ->
                        row.path("serial").asString() + " " + row.path("state").asString() + " "
                                + row.path("daysLeft").asLong())
                .containsExactly("d1 EXPIRED 0", "d2 VALID 30", "d3 REVOKED 5", "o1 VALID 10", "r1 VALID 900");
    }

    @ParameterizedTest
    @CsvSource({
        "--role datanode, d1 d2 d3",
        "--role root, r1",
        "--state revoked, d3",
        "--type EXPIRED, d1",
        "--role datanode --state VALID, d2"
    })
    void optionsChooseByRoleAndState(String options, String serials) {
        assertThat(list("--json " + options).values())
                .map(row -> row.path("serial").asString())
                .containsExactly(serials.split(" ", -1));
    }

    @Test
    void anUnknownRoleOrStateIsRefusedWithTheKnownOnes() {
        assertThatThrownBy(() -> list("--role gateway"))
                .hasMessageContaining("no role 'gateway'; there are root, scm, om, datanode, s3g, recon, authority");
        assertThatThrownBy(() -> list("--state old"))
                .hasMessageContaining("'old' is none of VALID, REVOKED and EXPIRED");
    }

    @Test
    void aClusterWithoutSecurityHasNoCertificates() {
        Shell shell = new Shell();

        assertThat(shell.run("admin", "cert", "list", "-D", "ozone.security.enabled=false"))
                .isEqualTo(2);
        assertThat(shell.err()).contains("The cluster has no certificates");
    }

    /** Leaves out the connection to SCM, which would need an authority and a login. */
    private static JsonNode list(String options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        CertificateCommand.All command =
                CommandLine.populateCommand(new CertificateCommand.All(), options.split(" ", -1));
        command.attach(new Terminal(InputStream.nullInputStream(), printed, printed, false));
        command.run(new Scm());
        return JsonMapper.shared().readTree(out.toString(StandardCharsets.UTF_8));
    }

    private static final class Scm implements CertificateCommand.Calls {
        @Override
        public <T> T call(Function<ScmSecurityBlockingStub, T> call) {
            throw new AssertionError("A listing needs no other call");
        }

        @Override
        public List<CertificateRow> list() {
            return List.of(
                    row("r1", "root", "cluster", 900).build(),
                    row("d3", "datanode", "host2", 5).setRevokedMillis(1).build(),
                    row("o1", "om", "host1", 10).build(),
                    row("d2", "datanode", "host1", 30).build(),
                    row("d1", "datanode", "host1", -3).build());
        }

        private static CertificateRow.Builder row(String serial, String role, String name, int daysLeft) {
            Instant until = Instant.now().plus(Duration.ofDays(daysLeft).plusHours(12));
            return CertificateRow.newBuilder()
                    .setSerial(serial)
                    .setRole(role)
                    .setName(name)
                    .setUntilMillis(until.toEpochMilli());
        }
    }
}
