package io.ozone.integration.operations;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import io.ozone.harness.cluster.Machines;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the commands of the operating pages in a shell, as they are printed, unless a scenario of {@link
 * PrintedCommands} does. A new line runs by itself and must succeed, unless a table below says otherwise. The tables'
 * keys match any part of a line.
 */
@Tag("soak")
@Timeout(1200)
@ResourceLock(Network.INTERFACES)
final class OperatingPagesIT {
    private static final List<String> HOSTS = List.of("host1 om1", "host2", "host3", "host4", "host5");
    private static final String START =
            "ozone --daemon start node --peers host1,host2,host3 --data-dir /disk1/ozone,/disk2/ozone";

    private static final String LOGIN = """
            export OZONE_LOG_DIR=/data/logs OZONE_PID_DIR=/data/run HOME=/data TOKEN=3f1c9a7e5b2d8046
            export OZONE_NODE_OPTS='-Xmx512m -XX:TieredStopAtLevel=1'
            export OZONE_SITE_OZONE_OM_DB_CHECKPOINT_TOKEN=$TOKEN
            cd /data
            """;

    private static final String SECRETS = """
            export OZONE_CLUSTER_SECRET=4b8e1f60c92d7a35e0f4b61d8c27a9e3 OZONE_BACKUP_KEY=9d2c7b1e40a85f63d1c09e7b2a64f835
            export OZONE_S3_ACCESS_KEY=admin OZONE_S3_SECRET_KEY=6a1d0c5e7b3f92481c0d
            """;

    /** What the reader puts in the place of a placeholder or an example's value. */
    private static final Map<String, String> VALUES = Map.ofEntries(
            entry("DIR(?=.*containers)", "/disk1/ozone/metadata/scm.db"),
            entry("(?<!_)DIR(?!.*containers)", "/disk1/ozone/metadata/om.db"),
            entry("LOG_DIR/current/log_inprogress_0", "$(find /disk1/ozone/metadata/om -name 'log_inprogress_*')"),
            entry("(OM_)?HOST", "host1"),
            entry("host7", "host4"),
            entry("/ready$", "/ready --fail"),
            entry("REQUEST_ID", "$(<request-id)"),
            entry(" 7[, ]12$", " 7000"),
            entry("--until 1h", "--until 1s"),
            entry("-u admin", "-f -u admin:$(cat /disk1/ozone/metadata/recon-password)"));

    /** Scripts around the lines that need a preparation, or don't end by themselves. */
    private static final Map<String, String> SCRIPTS = Map.ofEntries(
            entry("--watch|--keep 7d", "timeout 15 %s || [ $? = 124 ]"),
            entry("backup open", "%s >open.out 2>&1 & echo $! >open.pid"),
            entry(
                    "127.0.0.1:9864",
                    "until grep -q 9864 open.out; do sleep 1; done\n%s\ncmp key1.bin file\nkill $(<open.pid)"),
            entry("datanode status decommission", "%s && ozone admin datanode recommission host5"));

    /** The cluster lacks what these lines name, so they must refuse with this text. */
    private static final Map<String, String> REFUSALS =
            Map.of("1041 1042", "No datanode reports container 1041", " 7[, ]12$", "7000");

    /** Other lines need the nodes that these take away. */
    private static final List<String> LAST = List.of("ozone admin node remove", "ozone admin cert revoke");

    @TempDir
    Path directory;

    private Machines machines;

    @BeforeEach
    void requireNamespaces() {
        Optional<String> unavailable = NamespaceNetwork.unavailable();
        assumeTrue(unavailable.isEmpty(), () -> "skipped, for " + unavailable.orElseThrow());
    }

    @AfterEach
    void switchOff() throws Exception {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    void nodesTakeAllOtherCommands() throws Exception {
        List<String> lines = PrintedCommands.withoutScenario();
        Stream.of(VALUES, SCRIPTS, REFUSALS)
                .flatMap(table -> table.keySet().stream())
                .forEach(key ->
                        assertThat(lines).as(key).anyMatch(Pattern.compile(key).asPredicate()));
        startNodes();

        List<String> failures = lines.stream()
                .sorted(Comparator.comparing(line -> Iterables.indexOf(LAST, line::startsWith)))
                .flatMap(line -> findFailure(line).stream())
                .toList();

        assertThat(failures).isEmpty();
    }

    private void startNodes() throws Exception {
        machines = Machines.boot(directory, HOSTS, "/opt/ozone", LOGIN + SECRETS);
        Path backup = Files.createDirectories(directory.resolve("backup"));
        machines.onEach(machines.names(), """
                for disk in disk1 disk2 disk3; do
                  mkdir -p /data/$disk/ozone /$disk && mount --bind /data/$disk /$disk
                done
                ln -sT %s /backup && %s --host $(hostname)
                """.formatted(backup, START));
        machines.get("host1").run("""
                set -e
                until ozone status; do :; done
                echo content >file && echo 0c4e7a1b9d3f5268e1a7 >alice.secret
                ozone sh volume create vol1 && ozone sh bucket create vol1/bucket1
                ozone sh bucket create s3v/photos
                ozone sh key put vol1/bucket1/key1 file && ozone sh key put s3v/photos/2026/a file
                ozone iam user create alice && ozone iam role create ci --trust-user alice
                ozone s3 createkey && ozone s3 createkey NAME
                ozone backup --once --to /backup/ozone
                curl -si http://host1:9878/ | grep -oP '^x-amz-request-id: \\K\\w+' >request-id
                """);
    }

    private Optional<String> findFailure(String printed) {
        String line = printed;
        for (Map.Entry<String, String> value : VALUES.entrySet()) {
            line = line.replaceAll(value.getKey(), Matcher.quoteReplacement(value.getValue()));
        }
        Shell.Result result = machines.get("host1")
                .tryRun("set -e\n" + lookUp(SCRIPTS, printed).orElse("%s").formatted(line));
        boolean isExpected = lookUp(REFUSALS, printed)
                .map(refusal -> !result.succeeded() && result.output().contains(refusal))
                .orElse(result.succeeded());
        return isExpected ? Optional.empty() : Optional.of("%n%s%n%s".formatted(line, result));
    }

    private static Optional<String> lookUp(Map<String, String> table, String line) {
        return table.entrySet().stream()
                .filter(row -> Pattern.compile(row.getKey()).matcher(line).find())
                .map(Map.Entry::getValue)
                .findAny();
    }
}
