package io.ozone.integration.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import tools.jackson.databind.json.JsonMapper;

/** Each command for the block layer, once for people and once with {@code --json}, on a healthy cluster. */
final class BlockCommands {
    private final Settings settings;
    private final boolean json;

    private BlockCommands(Settings settings, boolean json) {
        this.settings = settings;
        this.json = json;
    }

    /** The datanode is taken out of service and back. */
    static void runAll(Settings settings, long closedContainer, String datanodeUuid) {
        for (boolean json : List.of(false, true)) {
            BlockCommands commands = new BlockCommands(settings, json);
            commands.containers(Long.toString(closedContainer));
            commands.pipelines();
            commands.datanodes(datanodeUuid);
        }
    }

    private void containers(String id) {
        run("container report", "HEALTHY");
        run("container list", "RATIS/3");
        run("container info " + id, "CLOSED");
        run("container reconcile " + id, json ? id : "compare their replicas");
        run("container reconcile --status " + id, "CLOSED");
        run("replicationmanager stop", "running");
        run("replicationmanager start", "running");
        run("replicationmanager status", "true");
        run("scm deletedBlocksTxn summary", "parked");
        run("containerbalancer start -t 100", json ? "running" : "started");
        run("containerbalancer status -v", "100");
        run("containerbalancer stop", json ? "running" : "stopped");
    }

    private void pipelines() {
        Matcher created = Pattern.compile("[0-9a-f-]{36}").matcher(run("pipeline create --replication ONE", "-"));
        assertThat(created.find()).isTrue();
        String id = created.group();
        run("pipeline list", id);
        Awaitility.await("the pipeline is open")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> run("pipeline deactivate " + id, id));
        run("pipeline activate " + id, id);
        run("pipeline close " + id, id);
    }

    private void datanodes(String uuid) {
        run("printTopology", "/default-rack");
        run("datanode usageinfo", uuid);
        for (String leave : List.of("maintenance", "decommission")) {
            run("datanode " + leave + " " + uuid, uuid);
            run("datanode status " + leave, uuid);
            run("datanode recommission " + uuid, uuid);
        }
        run("datanode list", "IN_SERVICE");
    }

    private String run(String command, String expected) {
        String output = Invocation.output(settings, "admin " + command + (json ? " --json" : ""));
        assertThat(output).as(command).contains(expected);
        if (json) {
            assertThat(JsonMapper.shared().readTree(output).isContainer())
                    .as(command)
                    .isTrue();
        }
        return output;
    }
}
