package io.ozone.datanode.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DiskChangesTest {
    private static final String NODE = "6ba7b810-9dad-11d1-80b4-00c04fd430c9";

    @TempDir
    Path directory;

    private Path identity;
    private Volumes volumes;
    private DiskChanges changes;

    @BeforeEach
    void createIdentity() throws IOException {
        identity = Files.createFile(
                Files.createDirectories(directory.resolve("a/metadata")).resolve("datanode.id"));
        Files.createFile(directory.resolve("fstab"));
        Files.createFile(directory.resolve("mounted"));
    }

    private void start(String... names) {
        stop();
        DiskList list = new DiskList(Stream.of(names).map(directory::resolve).toList(), directory.resolve("records"));
        MountTable table = new MountTable(directory.resolve("fstab"), directory.resolve("mounted"));
        volumes = Volumes.open(
                list.roots(),
                new KnownDisks(list.readDisks(), MountPoints.read(directory.resolve("mounts"), table)),
                "CID-" + NODE,
                NODE,
                new SpaceGuard(0, 0, 0, 0),
                StoreOptions.defaults(),
                Clock.SYSTEM,
                new Random(1));
        list.forgetOutdated();
        changes = new DiskChanges(volumes, list, identity, List.of(identity.getParent()));
    }

    @AfterEach
    void stop() {
        if (volumes != null) {
            volumes.close();
            volumes = null;
        }
    }

    private DiskPlace at(String name) {
        return changes.find(directory.resolve(name));
    }

    private void add(String name) {
        assertThat(changes.checkAddition(at(name))).isFalse();
        changes.add(at(name), changes.open(at(name)));
    }

    private void move(String from, String to) throws IOException {
        stop();
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private void assertDisks(int working, int failed) {
        assertThat(volumes.working()).hasSize(working);
        assertThat(volumes.report().getVolumesList())
                .filteredOn(VolumeReport::getFailed)
                .hasSize(failed);
    }

    @Test
    void anAddedDiskIsUsedAfterARestartUntilTheSettingsTakeItOver() {
        start("a");
        add("b");
        start("a");
        assertDisks(2, 0);

        start("a", "b");
        assertDisks(2, 0);
        start("a");
        assertDisks(1, 1);
    }

    @Test
    void aReplacedDiskStaysMissingUntilItIsReleasedAlsoAcrossARestart() throws IOException {
        start("a", "b");
        move("b", "old");
        start("a", "b");
        add("b");
        assertDisks(2, 1);
        start("a", "b");
        assertDisks(2, 1);

        changes.release(at("b"));
        assertDisks(2, 0);
        start("a", "b");
        assertDisks(2, 0);
    }

    @Test
    void anAttemptThatFormattedTheNewDiskIsRepeatedAndTheOldDiskReturnsElsewhere() throws IOException {
        start("a", "b");
        volumes.working().get(1).fail("broken");
        Files.move(directory.resolve("b"), directory.resolve("old"));
        changes.open(at("b")).abandon();

        add("b");
        assertThat(changes.checkAddition(at("old"))).isTrue();
        changes.addAtNextStart(at("old"));

        start("a", "b");
        assertDisks(3, 0);
    }

    @Test
    void aRetiredDirectoryIsNotFormattedButMayHoldADiskThatHasMoved() throws IOException {
        start("a", "b", "c");
        move("b", "old");
        start("a", "b", "c");
        changes.release(at("b"));
        start("a", "b", "c");
        assertDisks(2, 0);
        assertThat(directory.resolve("b")).doesNotExist();

        move("c", "b");
        start("a", "b");
        assertDisks(2, 0);
    }

    @Test
    void aFailedDiskWithoutARecordStaysFailedUntilItIsReleased() throws IOException {
        Files.createDirectories(directory.resolve("b/hdds"));
        Files.writeString(directory.resolve("b/hdds/VERSION"), "damaged");
        start("a", "b");
        List<String> lost = at("b").lostIds();
        assertThat(lost).hasSize(1);
        Files.move(directory.resolve("b"), directory.resolve("old"));

        add("b");
        assertDisks(2, 1);
        start("a", "b");
        assertDisks(2, 1);
        assertThat(at("b").lostIds()).isEqualTo(lost);

        changes.release(at("b"));
        start("a", "b");
        assertDisks(2, 0);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aDiskThatHangsIsWaitedForOnlyForAWhile() throws Exception {
        start("a");
        Path hung = directory.resolve("hung");
        Path pipe = Files.createDirectories(hung.resolve("hdds")).resolve("VERSION");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        DiskList list = new DiskList(
                List.of(directory.resolve("a"), hung),
                directory.resolve("records"),
                new DiskTimeLimit(Duration.ofMillis(50)));
        list.retire(hung);
        changes = new DiskChanges(volumes, list, identity, List.of());

        try {
            assertThat(list.roots()).containsExactly(directory.resolve("a"));
            list.forgetOutdated();
            assertThat(at("hung").retired()).isTrue();
            assertThatThrownBy(() -> changes.checkAddition(at("hung"))).hasMessageContaining("has not answered");
            assertThatThrownBy(() -> changes.open(at("hung"))).hasMessageContaining("has not answered");
            assertThatThrownBy(() -> changes.checkAddition(at("hung"))).hasMessageContaining("still hangs");
        } finally {
            new RandomAccessFile(pipe.toFile(), "rw").close();
        }
    }

    @Test
    void aDirectoryThatIsNoNewDiskIsRefused() throws IOException {
        start("a", "b");
        volumes.working().get(1).fail("broken");
        Files.writeString(directory.resolve("fstab"), "x " + directory.resolve("unmounted") + " xfs nofail\n");
        Files.createDirectories(directory.resolve("unmounted/ozone"));
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("a"));

        assertThatThrownBy(() -> add("unmounted/ozone")).hasMessageContaining("is not mounted");
        assertThatThrownBy(() -> add("typo/ozone")).hasMessageContaining("can write or create");
        assertThatThrownBy(() -> add("b")).hasMessageContaining("still has the old disk");
        Files.createSymbolicLink(directory.resolve("failed"), directory.resolve("b"));
        assertThatThrownBy(() -> add("failed")).hasMessageContaining("uses each disk once");
        assertThatThrownBy(() -> add("link")).hasMessageContaining("uses each disk once");
        assertThatThrownBy(() -> add("a/inner")).hasMessageContaining("is inside the disk");
        Files.createDirectories(directory.resolve("written/hdds/CID-" + NODE + "/current/containerDir0/1"));
        assertThatThrownBy(() -> add("written")).hasMessageContaining("is not empty");
        Files.delete(identity);
        assertThatThrownBy(() -> add("c")).hasMessageContaining("metadata is lost");
    }

    @Test
    void aDiskThatTheDatanodeNeedsIsNotRetired() {
        start("a", "b");

        assertThatThrownBy(() -> changes.checkRetirement(at("a"))).hasMessageContaining("also holds");
        assertThatThrownBy(() -> changes.checkRoom(at("b"), Long.MAX_VALUE)).hasMessageContaining("room for only");
        volumes.working().get(0).setDraining(true);
        assertThatThrownBy(() -> changes.checkRetirement(at("b"))).hasMessageContaining("no working disk");
    }
}
