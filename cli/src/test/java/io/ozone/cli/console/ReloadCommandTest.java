package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.LiveSettings.Change;
import io.ozone.common.settings.LiveSettings.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The first OM and the SCM run in one process. */
class ReloadCommandTest {
    private static final String BANDWIDTH = "ozone.datanode.replication.bandwidth";
    private static final String WEBHOOKS = "ozone.om.notification.webhook.names";
    private static final String CHECK = "POST /reload?dryRun=true";
    private static final String APPLY = "POST /reload";
    private static final Outcome UNCHANGED = new Outcome(List.of(), List.of(), Map.of(), Map.of(), List.of());
    private static final Outcome FASTER = new Outcome(
            List.of(new Change(BANDWIDTH, null, "20MB")),
            List.of("ozone.replication"),
            Map.of(),
            Map.of(),
            List.of("a name is unknown"));

    private FakeConsoles cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new FakeConsoles(directory);
        answer(FASTER, UNCHANGED, CHECK, APPLY);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void everyDaemonChecksItsFileAndEachProcessAppliesItOnce() throws IOException {
        assertThat(cluster.run("reload")).as(cluster.err()).isZero();

        assertThat(cluster.requests()).filteredOn(CHECK::equals).hasSize(3);
        assertThat(cluster.requests()).filteredOn(APPLY::equals).hasSize(2);
        assertThat(cluster.out())
                .containsPattern("\\((om, scm|scm, om)\\), /first/ozone-site.xml:")
                .containsPattern("\\(om\\), /second/ozone-site.xml:\\R  nothing to apply")
                .contains(
                        "  changed " + BANDWIDTH + ": not set -> 20MB",
                        "  needs a restart: ozone.replication",
                        "  Warning: a name is unknown");
    }

    @Test
    void aDryRunOnlyShowsTheChanges() throws IOException {
        assertThat(cluster.run("reload", "--dry-run")).as(cluster.err()).isZero();

        assertThat(cluster.out()).contains("would change " + BANDWIDTH + ": not set -> 20MB");
        assertThat(cluster.requests()).doesNotContain(APPLY);
    }

    @Test
    void aNamedConsoleIsTheOnlyOneCalled() throws IOException {
        assertThat(cluster.run("reload", "--json", cluster.om1.address()))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.requests()).containsExactly(CHECK, APPLY);
        JsonNode process = JsonMapper.shared().readTree(cluster.out()).at("/processes/0");
        assertThat(process.at("/changes/0/before").isNull()).isTrue();
        assertThat(process.at("/changes/0/after").asString()).isEqualTo("20MB");
        assertThat(process.at("/needRestart/0").asString()).isEqualTo("ozone.replication");
    }

    @Test
    void aValueThatOneDaemonRefusesChangesNothingAnywhere() throws IOException {
        cluster.om2.serve(CHECK, 400, "'fast' is no size");

        assertThat(cluster.run("reload")).isEqualTo(2);

        assertThat(cluster.err()).contains("Nothing was changed.", "127.0.0.1: 'fast' is no size");
        assertThat(cluster.requests()).doesNotContain(APPLY);
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECK, APPLY})
    void aDaemonThatFailsIsNamedAndTheOthersReload(String request) throws IOException {
        cluster.om2.serve(request, 500, "out of memory");

        assertThat(cluster.run("reload")).isEqualTo(1);

        assertThat(cluster.out()).contains("om at " + cluster.om2.address() + " failed: ", "changed " + BANDWIDTH);
        assertThat(cluster.err()).contains("may still use their old settings").doesNotContain("Not all OMs");
    }

    @Test
    void aDatanodeThatScmListsMustAnswer() throws IOException {
        cluster.scm.serve("GET /datanodes", FakeConsole.HOST);

        assertThat(cluster.run("reload")).isEqualTo(1);
        assertThat(cluster.out()).contains("datanode at " + cluster.stoppedAddress() + " failed: ");
    }

    @Test
    void withoutTheListOfDatanodesTheReloadIsIncomplete() throws IOException {
        cluster.scm.serve("GET /datanodes", 503, "starting");

        assertThat(cluster.run("reload")).isEqualTo(1);
        assertThat(cluster.out()).contains("No SCM has listed the datanodes", "changed " + BANDWIDTH);
    }

    @Test
    void allOmsMustHaveTheSameWebhooksInAnyOrder() throws IOException {
        answer(webhooks("audit,index"), webhooks("audit"), CHECK, APPLY);
        assertThat(cluster.run("reload")).isEqualTo(2);
        assertThat(cluster.err()).contains("Nothing was changed. The OMs would have different webhooks");
        assertThat(cluster.requests()).doesNotContain(APPLY);

        answer(webhooks("audit,index"), webhooks("index, audit"), CHECK, APPLY);
        assertThat(cluster.run("reload")).as(cluster.err()).isZero();
        assertThat(cluster.err()).doesNotContain("Not all OMs");
    }

    @Test
    void newWebhooksOnOnlySomeOmsGetAWarning() throws IOException {
        answer(webhooks("audit"), webhooks("audit"), CHECK, APPLY);

        assertThat(cluster.run("reload", cluster.om1.address()))
                .as(cluster.err())
                .isZero();
        assertThat(cluster.err()).contains("Warning: Not all OMs were reached");
    }

    @Test
    void aValueThatIsSetLastsUntilTheRestart() throws IOException {
        String query = "name=" + BANDWIDTH + "&value=20MB";
        Outcome set = new Outcome(List.of(), List.of(), Map.of(BANDWIDTH, "20MB"), Map.of(), List.of());
        answer(set, set, CHECK + "&" + query, APPLY + "?" + query);

        assertThat(cluster.run("reload", "--set", BANDWIDTH + "=20MB"))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.out()).contains(BANDWIDTH + "=20MB lasts only until the restart");
        assertThat(cluster.om2.requests).containsExactly(CHECK + "&" + query, APPLY + "?" + query);
    }

    @Test
    void anEmptyValueWithdrawsTheOneThatWasSet() throws IOException {
        String query = "name=" + BANDWIDTH + "&value=";
        answer(UNCHANGED, UNCHANGED, CHECK + "&" + query, APPLY + "?" + query);

        assertThat(cluster.run("reload", "--set", BANDWIDTH + "="))
                .as(cluster.err())
                .isZero();
        assertThat(cluster.om2.requests).contains(APPLY + "?" + query);
    }

    @ParameterizedTest
    @CsvSource({"some.token=hunter2, needs a size", "some.token, needs a size", "=20MB, needs the name of a setting"})
    void whatCouldBeASecretIsNeitherSentNorPrinted(String assignment, String refusal) throws IOException {
        assertThat(cluster.run("reload", "--set", assignment)).isEqualTo(2);

        assertThat(cluster.err()).contains(refusal).doesNotContain("hunter2");
        assertThat(cluster.requests()).noneMatch(request -> request.startsWith(APPLY));
    }

    private static Outcome webhooks(String names) {
        return new Outcome(
                List.of(new Change(WEBHOOKS, null, names)), List.of(), Map.of(), Map.of(WEBHOOKS, names), List.of());
    }

    private void answer(Outcome first, Outcome second, String... requests) {
        for (String request : requests) {
            cluster.om1.serve(request, reply("first", first));
            cluster.scm.serve(request, reply("first", first));
            cluster.om2.serve(request, reply("second", second));
        }
    }

    private static String reply(String process, Outcome outcome) {
        return JsonMapper.shared()
                .writeValueAsString(
                        Map.of("process", process, "file", "/" + process + "/ozone-site.xml", "outcome", outcome));
    }
}
