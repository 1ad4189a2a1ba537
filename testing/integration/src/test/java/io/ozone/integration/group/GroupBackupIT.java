package io.ozone.integration.group;

import static io.ozone.integration.group.OtherGroup.LONGEST_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.Group;
import io.ozone.backup.History;
import io.ozone.backup.Replay;
import io.ozone.backup.Restore;
import io.ozone.backup.Steps;
import io.ozone.backup.Verification;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.Main;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores of a root with a second group. Each restored OM waits 15 s for the silence of the former. */
@Timeout(400)
final class GroupBackupIT {
    private static final String V = "volume";
    private static final String B = "bucket";
    private static final String KEY = "5f0c9d2e7b41a8366e1d4c0b9a7f3e28";

    @TempDir
    Path directory;

    private EmbeddedCluster cluster;
    private Settings settings;
    private OtherGroup second;
    private OzoneClient client;
    private int restores;

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .withoutS3()
                .datanodes(1)
                .set("ozone.scm.pipeline.destroy.timeout", "1s")
                .set("hdds.scm.replication.under.replicated.interval", "1s")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        settings = cluster.clientSettings()
                .with(BackupSettings.DESTINATION, directory.resolve("backup").toString());
        client = cluster.client();
        client.createVolume(V, VolumeOptions.DEFAULT);
        client.createBucket(V, B, BucketOptions.DEFAULT);
        put("first");
    }

    @AfterEach
    void stop() {
        client.close();
        second.close();
        cluster.close();
    }

    @Test
    void allGroupsReturnToATimeBeforeOneWasAdded() throws Exception {
        long beforeGroup = backUp();
        second = new OtherGroup(cluster, "second");
        assertThatThrownBy(() -> client.omGroups().move(V, B, "second", false))
                .hasMessageContaining("has no checkpoint of group second");
        backUp();
        moveToSecond();
        client.bucket(V, B).delete("first");
        backUp();
        assertThat(Verification.of(archive(), Steps.QUIET).problems()).isEmpty();

        restoreRoot(beforeGroup);
        assertThat(confirm().err()).contains("don't fit together", "/volume/bucket");
        assertThatThrownBy(() -> put("revived")).hasMessageContaining("restore confirm");

        restoreSecond(beforeGroup);
        assertThat(confirm().out()).contains("is confirmed");
        assertThat(get("first")).isEqualTo("first");
        moveToSecond();
        put("afterwards");
        assertThat(get("first")).isEqualTo("first");
    }

    @Test
    void oneGroupIsRestoredAloneUnlessTheRootHasFreedWhatItNeeds() throws Exception {
        second = new OtherGroup(cluster, "second");
        moveToSecond();
        long earlier = backUp();
        client.bucket(V, B).delete("first");
        put("undone");
        long later = backUp();
        assertThat(command(
                        "fetch",
                        "volume/bucket/first",
                        "--to",
                        "volume/bucket/fetched",
                        "--until",
                        Instant.ofEpochMilli(earlier).toString()))
                .doesNotContain("ERROR");
        assertThat(get("fetched")).isEqualTo("first");

        restoreSecond(earlier);
        assertThat(Invocation.output(settings, "admin restore status")).contains("second");
        assertThat(confirm().out()).contains("is confirmed");
        assertThat(get("first")).isEqualTo("first");

        Invocation.output(settings, "admin pipeline close --all");
        await().atMost(LONGEST_WAIT)
                .untilAsserted(() -> assertThat(Invocation.output(settings, "admin container list"))
                        .doesNotContain("CLOSING"));
        assertThat(command("check", "--free-orphans"))
                .contains("Keys: 1. Unreadable: 0. Orphaned blocks, now queued for deletion: 2.");

        restoreSecond(later);
        assertThat(confirm().err()).contains("the root has freed orphans");
    }

    @Test
    void aBackupThatLacksAGroupDoesNotReplaceTheRoot() throws Exception {
        backUp();
        String id = archive().info(archive().histories(Group.OM)).getId();
        second = new OtherGroup(cluster, "second");
        Backup.release(settings, id);
        moveToSecond();

        assertThatThrownBy(() -> restoreRoot(Replay.NEWEST))
                .hasMessageContaining("Restore a backup that has all groups");
    }

    @Test
    void theLastTimeThatAllGroupsShareDoesNotExpire() throws Exception {
        second = new OtherGroup(cluster, "second");
        moveToSecond();
        backUp();
        List<History.CheckpointName> shared =
                archive().histories(Group.OM).getFirst().checkpoints();
        settings = settings.with(BackupSettings.KEEP, "1ms").with(BackupSettings.CHECKPOINT_INTERVAL, "1ms");
        Path files = directory.resolve("backup/groups");
        Files.move(files, directory.resolve("aside"));
        Files.createFile(files);

        assertThatThrownBy(this::backUp).hasMessageContaining("In OM group second");
        assertThatThrownBy(this::backUp).hasMessageContaining("In OM group second");
        assertThat(archive().histories(Group.OM).getFirst().checkpoints()).containsAll(shared);

        Files.delete(files);
        Files.move(directory.resolve("aside"), files);
        // The root's files expire before the group is current.
        backUp();
        backUp();
        assertThat(archive().histories(Group.OM).getFirst().checkpoints()).doesNotContainAnyElementsOf(shared);
    }

    private Archive archive() {
        return Archive.open(settings, new Environment(Map.of(Archive.KEY_VARIABLE, KEY)));
    }

    /** Returns a time after all earlier changes, and before all later ones. */
    private long backUp() throws InterruptedException {
        try (Backup backup = new Backup(settings, archive(), Steps.QUIET)) {
            backup.update(false);
            long millis = System.currentTimeMillis();
            await().until(() -> System.currentTimeMillis() > millis);
            return millis;
        }
    }

    /** The root learns of a group's checkpoint with that group's next report. */
    private void moveToSecond() {
        await().atMost(LONGEST_WAIT).ignoreExceptions().untilAsserted(() -> OtherGroup.move(client, V, B, "second"));
    }

    private void restoreRoot(long millis) throws IOException {
        cluster.killOm();
        restore(settings, cluster.directory().resolve("om"), millis);
        cluster.startOm();
    }

    private void restoreSecond(long millis) throws IOException {
        second.close();
        restore(second.settings(), cluster.directory().resolve("second"), millis);
        second.start();
    }

    private void restore(Settings own, Path home, long millis) throws IOException {
        Files.move(home, directory.resolve("aside" + ++restores));
        new Restore(own.with("ozone.metadata.dirs", home.toString()), archive(), false, Steps.QUIET).om(millis);
    }

    private Invocation confirm() {
        return Invocation.of(settings, "admin restore confirm");
    }

    private void put(String key) {
        client.bucket(V, B).put(key, ByteString.copyFromUtf8(key), PutOptions.DEFAULT);
    }

    private String get(String key) throws IOException {
        try (InputStream in = client.bucket(V, B).get(key)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** All output of a command of {@code ozone backup}, which runs only as a process of its own. */
    private String command(String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> words = new ArrayList<>(
                List.of(java, "-cp", System.getProperty("java.class.path"), Main.class.getName(), "backup"));
        words.addAll(List.of(arguments));
        settings.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().put(Archive.KEY_VARIABLE, KEY);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
