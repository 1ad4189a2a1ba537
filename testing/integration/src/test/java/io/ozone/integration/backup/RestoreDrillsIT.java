package io.ozone.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.backup.ClusterCalls;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.Invocation;
import io.ozone.harness.Repository;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Spawner;
import io.ozone.server.security.JoinSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The three disasters, each overcome with the commands that the manual prints. */
@Tag("slow")
@Timeout(1200)
@ResourceLock(ProcessCluster.MACHINE)
final class RestoreDrillsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String BACKUP = "/backup/ozone";

    @TempDir
    Path directory;

    private final Map<String, String> expected = new TreeMap<>();
    private ProcessCluster cluster;
    private boolean secure;
    private String manual;

    @Test
    void aSecureClusterWithOneOmAndScmOvercomesAllThree() throws IOException {
        drill(new Shape(1, 1, 1, 0), true);
    }

    @Tag("soak")
    @Test
    void aSecureClusterWithThreeOmsAndScmsOvercomesAllThree() throws IOException {
        drill(new Shape(3, 3, 1, 0), true);
    }

    @Tag("soak")
    @Test
    void aPlainClusterWithOneOmAndScmOvercomesAllThree() throws IOException {
        drill(new Shape(1, 1, 3, 0), false);
    }

    private void drill(Shape shape, boolean withSecurity) throws IOException {
        secure = withSecurity;
        manual = Files.readString(Repository.resolve("docs/operating/backups.md"))
                + Files.readString(Repository.resolve("docs/operating/restoring.md"));
        ProcessCluster.Builder builder = ProcessCluster.in(directory)
                .shape(shape)
                .with(
                        "ozone.backup.key.file",
                        Files.writeString(directory.resolve("key"), "5f0c9d2e7b41a8366e1d4c0b9a7f3e28\n")
                                .toString())
                .with("ozone.backup.interval", "200ms")
                .with("ozone.block.deleting.unused.delay", "0s")
                .with("ozone.security.refresh.interval", "2s");
        try (ProcessCluster started = (secure ? builder.secure() : builder).start()) {
            cluster = started;
            cluster.writeClientSite(directory.resolve("conf"));
            try (OzoneClient client = cluster.client()) {
                client.createVolume("vol1", VolumeOptions.DEFAULT);
                client.createBucket("vol1", "bucket1", BucketOptions.DEFAULT);
                client.setS3Secret("robot", "secret-of-robot", "robot");
            }
            write("first");
            killTheBackupAndDamageIt();
            emptyTheBucket();
            loseAllOmsAndScms();
        }
    }

    private void killTheBackupAndDamageIt() throws IOException {
        Process killed = start("killed", "ozone backup --to " + BACKUP + " --keep 7d");
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> Files.exists(directory.resolve("backup/om/pieces")));
        killed.destroyForcibly().onExit().join();
        run("ozone backup --once --to " + BACKUP);
        for (String keep : List.of("30", "3M")) {
            Process mistyped = start("mistyped", "ozone backup --to " + BACKUP + " --keep 7d", "7d", keep)
                    .onExit()
                    .join();
            assertThat(mistyped.exitValue()).isNotZero();
        }
        assertThat(output("mistyped")).contains("add --shorten");
        write("second");
        run("ozone backup --once --full --to " + BACKUP);

        // The restores below must fall back to the first checkpoint.
        Path newest;
        try (Stream<Path> files = Files.walk(directory.resolve("backup/om"))) {
            newest = files.filter(file -> file.getFileName().toString().startsWith("checkpoint-"))
                    .max(Comparator.comparing(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
        Files.write(newest, Arrays.copyOf(Files.readAllBytes(newest), 100));
        Process verify =
                start("verify", "ozone backup verify " + BACKUP).onExit().join();
        assertThat(verify.exitValue()).isOne();
        assertThat(output("verify")).contains(newest.getFileName() + " of the backup is damaged");
    }

    private void emptyTheBucket() throws IOException {
        Instant before = Instant.now().plusMillis(50);
        Process running = start("running", "ozone backup --to " + BACKUP + " --keep 7d");
        awaitOutput(running, "running", "is up at");
        try (OzoneClient client = cluster.client()) {
            client.bucket("vol1", "bucket1").deleteAll(List.copyOf(expected.keySet()));
        }

        Process opened = start(
                "open",
                "ozone backup open " + BACKUP + " --until 1h",
                "1h",
                before.toString(),
                "open",
                "open --listen 127.0.0.1:0");
        String address = awaitOutput(opened, "open", "It has the state").replaceFirst("(?s).* is up at (\\S+).*", "$1");
        Path fetched = directory.resolve("key1.bin");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> admin(
                        "ozone sh key get o3://127.0.0.1:9864/vol1/bucket1/key1 key1.bin",
                        "127.0.0.1:9864",
                        address,
                        "key1.bin",
                        fetched.toString(),
                        "bucket1/key1",
                        "bucket1/first1"));
        assertThat(fetched).hasContent(expected.get("first1"));
        opened.destroy();

        lose(Role.OM);
        restore(Role.OM, "ozone om --restore " + BACKUP + " --until 1h", "1h", before.toString());
        confirm();
        write("third");
        join(Role.OM);

        // The backup has run throughout, and continues with the restored group.
        long written = System.currentTimeMillis();
        try (ClusterCalls calls = new ClusterCalls(cluster.settings())) {
            await().atMost(TIMEOUT).until(() -> calls.status().getHolds(0).getBackedUpMillis() > written);
        }
        running.destroyForcibly().onExit().join();
    }

    private void loseAllOmsAndScms() throws IOException {
        Path sealingKeys = cluster.all(Role.OM).get(0).host().data().resolve("metadata/certs/sealing-keys");
        byte[] sealedBy = secure ? Files.readAllBytes(sealingKeys) : new byte[0];

        lose(Role.OM);
        lose(Role.SCM);
        assertThat(run("ozone backup list " + BACKUP).lines().filter(line -> line.startsWith("OM")))
                .hasSize(2);
        List<Daemon> mistaken = cluster.all(Role.SCM).stream().skip(2).toList();
        mistaken.forEach(
                scm -> scm.prepare("--restore", directory.resolve("backup").toString()));
        restore(Role.SCM, "ozone scm --restore " + BACKUP);
        for (Daemon scm : mistaken) {
            assertThat(scm.refusal()).contains("Restore only one SCM");
            scm.wipe();
        }
        if (secure) {
            Files.writeString(
                    directory.resolve("join-secret"),
                    await().atMost(TIMEOUT)
                            .ignoreExceptions()
                            .until(() -> JoinSecrets.create(cluster.settings(), Duration.ofHours(1)), any -> true));
        }
        restore(Role.OM, "ozone om --restore " + BACKUP);
        admin("ozone admin container adopt");
        assertThat(admin("ozone admin safemode status")).contains("RestoreSafeModeRule");
        confirm();
        join(Role.SCM);
        join(Role.OM);
        write("fourth");
        readAll();
        assertThat(run("ozone backup check")).contains("Unreadable: 0");
        if (secure) {
            assertThat(sealingKeys).hasBinaryContent(sealedBy);
        } else {
            try (OzoneClient client = cluster.client()) {
                assertThat(client.s3Secret("robot").secret()).isEqualTo("secret-of-robot");
            }
        }

        if (cluster.all(Role.OM).size() > 1) {
            // The members that have joined carry the cluster without the restored ones.
            cluster.all(Role.OM).get(0).kill();
            write("fifth");
            readAll();
        }
    }

    private void lose(Role role) {
        for (Daemon daemon : cluster.all(role)) {
            daemon.kill();
            daemon.wipe();
        }
    }

    private void restore(Role role, String command, String... replacements) {
        Daemon first = cluster.all(role).get(0);
        first.prepare(words(command, replacements).stream().skip(1).toArray(String[]::new));
        first.start();
        first.awaitUp();
    }

    private void confirm() throws IOException {
        readAll();
        assertThat(admin("ozone admin restore status")).containsPattern("unconfirmed *: true");
        try (OzoneClient client = cluster.client()) {
            assertThatThrownBy(() -> client.createVolume("vol2", VolumeOptions.DEFAULT))
                    .hasMessageContaining("restore confirm");
        }
        admin("ozone admin restore confirm");
    }

    private void join(Role role) {
        List<Daemon> others = cluster.all(role).stream().skip(1).toList();
        for (Daemon other : others) {
            other.prepare(words("ozone " + role.command() + " --bootstrap").get(1));
            other.start();
        }
        others.forEach(Daemon::awaitUp);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(admin("ozone admin " + role.command() + " roles")
                                .lines()
                                .filter(line -> line.contains("FOLLOWER")))
                        .hasSameSizeAs(others));
    }

    private void write(String prefix) {
        try (OzoneClient client = cluster.client()) {
            for (int i = 0; i < 10; i++) {
                expected.put(prefix + i, (prefix + i).repeat(1000 * i + 1));
                client.bucket("vol1", "bucket1")
                        .put(prefix + i, ByteString.copyFromUtf8(expected.get(prefix + i)), PutOptions.DEFAULT);
            }
        }
    }

    private void readAll() throws IOException {
        try (OzoneClient client = cluster.client()) {
            OzoneBucket bucket = client.bucket("vol1", "bucket1");
            assertThat(bucket.list("", "", "", 0).keys())
                    .extracting(KeyInfo::name)
                    .containsExactlyElementsOf(expected.keySet());
            for (String key : expected.keySet()) {
                try (InputStream in = bucket.get(key)) {
                    assertThat(in).hasContent(expected.get(key));
                }
            }
        }
    }

    /**
     * The words after "ozone" of a command that the manual prints, with this test's values in place of its examples.
     */
    private List<String> words(String command, String... replacements) {
        assertThat(manual).contains(command);
        String line = command;
        for (int i = 0; i < replacements.length; i += 2) {
            line = line.replace(replacements[i], replacements[i + 1]);
        }
        return Stream.of(line.replace(BACKUP, directory.resolve("backup").toString())
                        .split(" "))
                .skip(1)
                .toList();
    }

    private String admin(String command, String... replacements) {
        return Invocation.output(cluster.settings(), String.join(" ", words(command, replacements)));
    }

    /** On the host of the first OM, as the manual says for a secure cluster. */
    private Process start(String name, String command, String... replacements) {
        List<String> arguments = new ArrayList<>(words(command, replacements));
        arguments.addAll(List.of(
                "--config",
                cluster.all(Role.OM).get(0).host().home().resolve("conf").toString()));
        return Spawner.start(
                JavaCommand.of(JavaCommand.small(), arguments),
                Map.of("OZONE_LOG_DIR", directory.resolve("logs").toString()),
                directory.resolve(name + ".txt"));
    }

    private String run(String command) throws IOException {
        Files.deleteIfExists(directory.resolve("command.txt"));
        assertThat(start("command", command).onExit().join().exitValue())
                .as("%s: %s", command, output("command"))
                .isZero();
        return output("command");
    }

    private String awaitOutput(Process process, String name, String text) throws IOException {
        await().atMost(TIMEOUT).until(() -> !process.isAlive() || output(name).contains(text));
        assertThat(output(name)).contains(text);
        return output(name);
    }

    private String output(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".txt"));
    }
}
