package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.cluster.Main;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.wire.BlockId;
import io.ozone.wire.backup.CheckProgress;
import io.ozone.wire.raft.NewCheckpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A check that is killed, and continued in the same directory. It commits after each container and each row. */
@NullUnmarked
@Timeout(120)
final class InterruptedCheckIT {
    private static BackedUpCluster cluster;
    private static BlockId orphan;

    @TempDir
    Path directory;

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final List<Object> found = new ArrayList<>();

    /** Removing a row behind OM's back makes an orphan sooner than a restore does. */
    @BeforeAll
    static void start(@TempDir Path home) {
        cluster = new BackedUpCluster(home);
        cluster.put("a", "b", "c", "lost");
        cluster.closeContainers();
        cluster.daemons.om().node().store().flush();
        cluster.daemons.killOm();
        try (Store store = Store.open(home.resolve("om/om.db"), OmTables.SCHEMA, StoreOptions.defaults())) {
            String row = Rows.key("volume", "bucket", "lost");
            orphan = store.get(OmTables.KEYS, row).orElseThrow().getBlocks(0).getId();
            Batch batch = store.batch();
            batch.delete(OmTables.KEYS, row);
            store.write(batch);
        }
        cluster.daemons.startOm();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private BlockCheck.Result check(BackedUpCluster of, boolean free, Predicate<String> kills) throws IOException {
        reports.clear();
        found.clear();
        Steps steps = new Steps() {
            @Override
            public void warn(String warning) {
                warnings.add(warning);
            }

            @Override
            public void progress(String step, long done, long total) {
                reports.add(step);
                if (kills.test(step)) {
                    throw new IllegalStateException("killed");
                }
            }
        };
        BlockCheck.Findings findings = new BlockCheck.Findings() {
            @Override
            public void unreadable(String name, BlockId block) {
                found.add(name);
            }

            @Override
            public void orphaned(BlockId block) {
                found.add(block);
            }
        };
        try (ClusterCalls calls = new ClusterCalls(of.settings)) {
            return new BlockCheck(of.settings, calls, steps, findings, 1).resume(directory, free);
        }
    }

    private BlockCheck.Result check(boolean free) throws IOException {
        return check(cluster, free, step -> false);
    }

    private void killAt(String step) {
        assertThatThrownBy(() -> check(cluster, false, step::equals)).hasMessage("killed");
    }

    private void changeProgress(Consumer<CheckProgress.Builder> change) throws IOException {
        CheckFiles files = new CheckFiles(directory, 1);
        files.startAt(files.findProgress().orElseThrow());
        change.accept(files.progress());
        files.commit();
    }

    /** The check reports each block before it frees that block. */
    private void assertNothingIsFreed() {
        assertThat(found).isEmpty();
    }

    @Test
    void aCheckThatIsKilledInEveryStepRepeatsNoneAndFindsTheSame() throws IOException {
        BlockCheck.Result undisturbed = check(false);
        assertThat(found).containsExactly(orphan);

        killAt("Listing blocks");
        killAt("Fetching OM");
        for (int key = 0; key < undisturbed.keys(); key++) {
            killAt("Reading keys");
            assertThat(reports).doesNotContain("Listing blocks");
        }
        killAt("Comparing blocks");
        assertThat(reports).containsExactly("Comparing blocks");

        assertThat(check(false)).isEqualTo(undisturbed);
        assertThat(found).containsExactly(orphan);
        assertThat(directory).isEmptyDirectory();
    }

    /** Listing again after the checkpoint would make orphans of the new keys. */
    @Test
    void keysThatAreWrittenBetweenTheAttemptsAreNeitherOrphansNorUnreadable() throws IOException {
        killAt("Fetching OM");
        cluster.put("before-the-checkpoint");
        killAt("Reading keys");
        cluster.put("after-the-checkpoint");
        cluster.closeContainers();

        check(false);

        assertThat(found).containsExactly(orphan);
    }

    @Test
    void aCheckpointThatHasLostItsFilesFreesNothing() throws IOException {
        killAt("Reading keys");
        StoreFiles.delete(directory.resolve("om.db"));

        assertThatThrownBy(() -> check(true)).hasMessageContaining("is not the checkpoint that was fetched");

        assertNothingIsFreed();
        check(false);
        assertThat(found).containsExactly(orphan);
    }

    @Test
    void aLostRunFreesNothing() throws IOException {
        killAt("Comparing blocks");
        int runs = new CheckFiles(directory, 1).findProgress().orElseThrow().getRuns();
        Files.delete(directory.resolve("run-" + (runs - 1)));

        assertThatThrownBy(() -> check(true)).hasMessageContaining("is missing. The next check begins anew");

        assertNothingIsFreed();
    }

    /** So the progress looks when the checkpoint has come from an outdated copy of OM's directories. */
    @Test
    void aCheckpointThatIsBehindTheEpochOfScmFreesNothing() throws IOException {
        killAt("Reading keys");
        changeProgress(progress -> progress.getWitnessedBuilder(0).setNumber(Long.MAX_VALUE));

        assertThatThrownBy(() -> check(true)).hasMessageContaining("No block is freed");

        assertNothingIsFreed();
    }

    @Test
    void anOldCheckAndOneThatIsAheadOfOmBeginAnew() throws IOException {
        killAt("Reading keys");
        changeProgress(progress -> progress.setBeganMillis(
                Clock.SYSTEM.millis() - Duration.ofDays(2).toMillis()));
        killAt("Reading keys");
        assertThat(reports).contains("Listing blocks");

        changeProgress(progress -> {
            NewCheckpoint.Builder ahead = progress.getCheckpointsOrThrow("").toBuilder();
            ahead.getFilesBuilder().setIndex(Long.MAX_VALUE);
            progress.putCheckpoints("", ahead.build());
        });
        check(false);
        assertThat(reports).contains("Listing blocks");
    }

    @Test
    void aRepeatedCommandListsAgainUnlessItIsToldToContinue(@TempDir Path home) throws Exception {
        try (BackedUpCluster other = new BackedUpCluster(home)) {
            String work = useTheDirectoryOfTheCommand();
            interruptAfterTheListing(other);
            other.daemons.killDatanode(0);

            assertThat(command(other, work)).contains("Unreadable: 1");
        }
    }

    @Test
    void theCommandContinuesOnRequestAndSaysSoWhenItFails() throws Exception {
        String work = useTheDirectoryOfTheCommand();
        killAt("Listing blocks");
        Path obstacle = Files.createDirectories(directory.resolve("run-1"));

        assertThat(command(cluster, work, "--continue"))
                .contains("This continues the check", "The check is not complete. Repeat it with --continue");

        Files.delete(obstacle);
        assertThat(command(cluster, work, "--continue"))
                .contains("This continues the check", "Unreadable: 0")
                .doesNotContain("The check is not complete");
        assertThat(command(cluster, "--continue")).contains("--continue needs");
    }

    /** Returns the option that makes the command use it. */
    private String useTheDirectoryOfTheCommand() throws IOException {
        String option = "--work-dir=" + directory;
        directory = directory.resolve("ozone-backup-check");
        PrivateDirectories.createMissing(directory);
        return option;
    }

    /** All output of {@code ozone backup check}, which runs only as a process of its own. */
    private static String command(BackedUpCluster of, String... options) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> words = new ArrayList<>(
                List.of(java, "-cp", System.getProperty("java.class.path"), Main.class.getName(), "backup", "check"));
        words.addAll(List.of(options));
        of.settings.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    @Test
    void aCheckBeginsAnewWhenADatanodeOfItsListingIsGone(@TempDir Path home) throws IOException {
        try (BackedUpCluster other = new BackedUpCluster(home)) {
            interruptAfterTheListing(other);
            other.daemons.killDatanode(0);
            // A new SCM knows at once that the datanode is absent.
            other.daemons.killScm();
            other.daemons.startScm();

            assertThat(check(other, false, step -> false).unreadable()).isEqualTo(1);
        }
    }

    private void interruptAfterTheListing(BackedUpCluster of) {
        of.put("key");
        of.closeContainers();
        assertThatThrownBy(() -> check(of, false, "Reading keys"::equals)).hasMessage("killed");
    }

    /** Slow, because a restored OM waits for the silence of the former one. */
    @Test
    @Tag("slow")
    void theWorkOfAnotherClusterOrOfAHistoryBeforeARestoreIsDiscarded(@TempDir Path home) throws Exception {
        try (BackedUpCluster other = new BackedUpCluster(home.resolve("cluster"))) {
            other.put("revived");
            other.closeContainers();
            Archive archive = new Archive(new DirectoryDestination(home.resolve("backup")), BackedUpCluster.KEY);
            try (Backup backup = new Backup(other.settings, archive, Steps.QUIET)) {
                backup.update(false);
            }
            other.bucket.delete("revived");
            killAt("Comparing blocks");

            assertThatThrownBy(() -> check(other, true, "Comparing blocks"::equals))
                    .hasMessage("killed");
            assertThat(reports).contains("Listing blocks", "Fetching OM");
            other.restoreOm(archive, home.resolve("aside"));

            assertThat(check(other, true, step -> false).keys()).isEqualTo(1);
            assertThat(found).isEmpty();
            assertThat(warnings)
                    .filteredOn(warning -> warning.contains("another cluster or history"))
                    .hasSize(2);
        }
    }
}
