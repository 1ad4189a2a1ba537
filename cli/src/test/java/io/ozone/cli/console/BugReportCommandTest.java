package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.SecuritySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The first OM and the SCM run in one process. */
class BugReportCommandTest {
    private FakeConsoles cluster;
    private Path report;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new FakeConsoles(directory);
        report = directory.resolve("report.zip");
        serve(cluster.om1, "aaaaaaaa");
        serve(cluster.scm, "aaaaaaaa");
        serve(cluster.om2, "bbbbbbbb");
        // The status then fails at once, and calls no daemon.
        cluster.settings.put("ozone.security.enabled", "true");
        cluster.settings.put(
                SecuritySettings.TOKEN_FILE.name(),
                directory.resolve("token-of-alice").toString());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void theReportHasTheFilesOfEachDaemonAndOneLogForEachProcess() throws IOException {
        assertThat(cluster.run("bug-report", "-o", report.toString()))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.out()).contains("Wrote " + report + " with 3 of 3 daemons.");
        assertThat(Files.getPosixFilePermissions(report)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(files())
                .containsOnlyKeys(
                        "contents.json",
                        folder("om", cluster.om1) + "daemon.json",
                        folder("om", cluster.om1) + "metrics.txt",
                        folder("om", cluster.om2) + "daemon.json",
                        folder("om", cluster.om2) + "metrics.txt",
                        folder("scm", cluster.scm) + "daemon.json",
                        folder("scm", cluster.scm) + "metrics.txt",
                        "127.0.0.1/process-aaaaaaaa/log.txt",
                        "127.0.0.1/process-aaaaaaaa/stacks.txt",
                        "127.0.0.1/process-bbbbbbbb/log.txt",
                        "127.0.0.1/process-bbbbbbbb/stacks.txt")
                .containsEntry("127.0.0.1/process-bbbbbbbb/log.txt", "log of bbbbbbbb\n");
        assertThat(contents()
                        .path("logAndStacks")
                        .path("scm at " + cluster.scm.address())
                        .asString())
                .isEqualTo("127.0.0.1/process-aaaaaaaa/");
    }

    @Test
    void theReportHasOnlyTheCodesOfErrorsAndNoSettingsOfTheCommand() throws IOException {
        cluster.om2.serve("GET /report", 403, "alice is no administrator");
        cluster.settings.put("some.password", "hunter2");

        assertThat(cluster.run("bug-report", "-o", report.toString()))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.out()).contains("alice is no administrator", "with 2 of 3 daemons.");
        assertThat(cluster.err()).containsPattern("The report lacks the status: .*token-of-alice");
        assertThat(contents()
                        .path("failed")
                        .path("om at " + cluster.om2.address())
                        .asString())
                .isEqualTo("PERMISSION_DENIED");
        assertThat(contents().has("statusError")).isTrue();
        assertThat(String.join("", files().values())).doesNotContain("alice", "hunter2");
    }

    @Test
    void theStatusGetsTheSettingsOfTheCommandLine() throws IOException {
        String file = SecuritySettings.TOKEN_FILE.name() + "=" + report.resolveSibling("token-of-bob");

        assertThat(cluster.run("bug-report", "-o", report.toString(), "-D", file))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.err()).containsPattern("The report lacks the status: .*token-of-bob");
    }

    @Test
    void theStacksOfADaemonWithoutMetricsAreKept() throws IOException {
        cluster.om2.serve("GET /report?part=metrics", 500, "stuck");

        assertThat(cluster.run("bug-report", "-o", report.toString()))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.out()).contains("om at " + cluster.om2.address() + " is missing or incomplete");
        assertThat(files()).containsEntry("127.0.0.1/process-bbbbbbbb/stacks.txt", "stacks of bbbbbbbb\n");
    }

    @Test
    void anExistingFileIsNotOverwritten() throws IOException {
        Files.writeString(report, "earlier");

        assertThat(cluster.run("bug-report", "-o", report.toString())).isEqualTo(2);

        assertThat(cluster.err()).contains("exists already");
        assertThat(report).hasContent("earlier");
    }

    @Test
    void aDryRunShowsWhoAnswersAndWritesNoFile() throws IOException {
        assertThat(cluster.run("bug-report", "--dry-run", "-o", report.toString()))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.out()).contains("scm at " + cluster.scm.address() + " answers", "Would write " + report);
        assertThat(report).doesNotExist();
    }

    @Test
    void theCommandFailsWhenNoDaemonAnswers() throws IOException {
        assertThat(cluster.run("bug-report", "--dry-run", cluster.stoppedAddress()))
                .isEqualTo(1);

        assertThat(cluster.out()).containsPattern("ozone-report-\\d{8}-\\d{6}\\.zip with 0 of 1 daemons");
        assertThat(cluster.err()).contains("No daemon has answered");
    }

    private static void serve(FakeConsole console, String process) {
        console.serve("GET /report", "{\"process\": \"" + process + "-0000-0000-0000-000000000000\"}");
        for (String part : List.of("stacks", "log", "metrics")) {
            console.serve("GET /report?part=" + part, part + " of " + process);
        }
    }

    private static String folder(String daemon, FakeConsole console) {
        return "127.0.0.1/" + daemon + "-" + console.port() + "/";
    }

    private JsonNode contents() throws IOException {
        return JsonMapper.shared().readTree(files().get("contents.json"));
    }

    private Map<String, String> files() throws IOException {
        return ReportArchiveTest.unzip(Files.readAllBytes(report));
    }
}
